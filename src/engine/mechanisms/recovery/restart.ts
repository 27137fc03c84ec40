/**
 * Restart: what was lost is started again, by whoever comes first. A host that is back starts what it still holds, where its
 * platform does so. The platform starts elsewhere what a dead host ran. All else is for people, who are told once and then stay
 * at it.
 *
 * A guest that hangs is reset once its storage is back: by the platform if it watches its guests, or by people, who look at one
 * after the other.
 *
 * What a start needs, and when it is tried, is in starts.ts.
 */

import { NONE } from "../../../kernel/none.ts";
import type { Times } from "../../../kernel/times.ts";
import { LOST, OFF, RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Instances } from "../instances.ts";
import type { AdmissionControl } from "../placement/admission.ts";
import type { Placement } from "../placement/placement.ts";
import type { Responders } from "../responders.ts";
import type { Detection } from "./detection.ts";
import { People } from "./people.ts";
import { Starts } from "./starts.ts";

export class Restart {
  private readonly context: Context;
  private readonly instances: Instances;
  private readonly people: People;
  private readonly starts: Starts;
  /** By instance: when it was lost, s. */
  private readonly lostAt: Times;

  constructor(
    context: Context,
    responders: Responders,
    instances: Instances,
    placement: Placement,
    admission: AdmissionControl,
    detection: Detection,
  ) {
    this.context = context;
    this.instances = instances;
    const people = new People(
      context,
      responders,
      (instance) => this.peopleRespond(instance),
      (cluster) => this.capacityFreed(cluster),
    );
    this.people = people;
    const needed = { instances, placement, admission, detection, people };
    this.starts = new Starts(context, needed, (instance) =>
      this.starts.tellPeople(instance, context.engine.queue.now),
    );
    this.lostAt = context.engine.arrays.times(context.model.instances.length);
  }

  instanceLost(instance: number): void {
    const { now } = this.context.engine.queue;
    this.starts.instanceLost(instance);
    this.lostAt.set(instance, now);
    if (this.starts.carriesManagement(instance)) this.starts.tellPeople(instance, now);
  }

  hostShuttingDown(host: number): void {
    this.starts.hostShuttingDown(host);
  }

  hostLost(host: number): void {
    this.starts.hostLost(host);
  }

  /** What was lost with a host is to be started elsewhere: by the platform, or by people. */
  hostDeclaredDead(host: number): void {
    const { state, engine } = this.context;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (state.phase[instance] === LOST) {
        const { by } = state.recoveryOf(instance);
        if (this.starts.isLeftOff(instance)) this.starts.tellPeople(instance, this.lostAt.of(instance));
        else if (by === "automatic" && state.groupOf(instance).restartsElsewhere)
          this.starts.request(instance);
        else if (by === "operator") this.starts.tellPeople(instance, engine.queue.now);
      }
      instance = next;
    }
  }

  /** The platform leaves a lost host alone; people need not. */
  verdictWithheld(host: number): void {
    const { state, engine } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
      if (state.phase[instance] === LOST && this.starts.mayStartElsewhere(instance))
        this.starts.tellPeople(instance, engine.queue.now);
    }
  }

  /**
   * A host that is back starts what was powered off for its maintenance, and what it lost and still holds if its platform does
   * so. The rest is for people, who may have known of the loss for long, unless the platform is about to start it elsewhere.
   */
  hostReturned(host: number): void {
    const { model, state } = this.context;
    const { cluster } = model.hosts[host];
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (this.starts.hasDisks(instance, host)) {
        if (state.phase[instance] === OFF) this.starts.startOn(instance, host, 0);
        else if (state.phase[instance] !== LOST || this.starts.isHung(instance)) {
          // It runs, is about to, or waits for its reset.
        } else if (state.recoveryOf(instance).restartOnReturn && !this.starts.isLeftOff(instance))
          this.starts.resume(instance, host, cluster);
        else if (!this.starts.isRestartedElsewhere(instance, host))
          this.starts.tellPeople(instance, this.lostAt.of(instance));
      }
      instance = next;
    }
    this.capacityFreed(cluster);
  }

  /** Kills an instance, to be started where there is room, or on its own host if only that can. */
  kill(instance: number): void {
    const { state, engine } = this.context;
    if (state.phase[instance] !== LOST) this.instances.lose(instance);
    this.starts.isOff(instance);
    if (state.groupOf(instance).recovery !== undefined) this.starts.tellPeople(instance, engine.queue.now);
    else this.starts.request(instance);
  }

  /** Whether its guest waits for a reset. */
  isHung(instance: number): boolean {
    return this.starts.isHung(instance);
  }

  /** Its guest hangs for good: nothing of it works until it is started anew. */
  guestHung(instance: number): void {
    const { model, state, engine } = this.context;
    this.hang(instance);
    if (model.clusters[state.clusterOf(instance)].recovery.monitorsGuests) this.starts.enqueue(instance);
    else this.starts.tellPeople(instance, engine.queue.now);
  }

  /** Its guest was seen to have crashed. A health check resets it where it is, and needs nobody for that. */
  guestCrashed(instance: number, resetBy: "platform" | "people"): void {
    const { state, engine } = this.context;
    if (state.phase[instance] !== RUNNING) return;
    this.hang(instance);
    if (resetBy === "platform") this.starts.startOn(instance, state.hostOf[instance], 0);
    else this.starts.tellPeople(instance, engine.queue.now);
  }

  /** Shuts a running instance down in good order, and starts it where it is after so long, s. */
  reboot(instance: number, after: number): void {
    this.instances.powerOff(instance);
    this.starts.startOn(instance, this.context.state.hostOf[instance], after);
  }

  /** Its guest began to start and never began to work, which no platform notices. People know of its loss. */
  startStuck(instance: number): void {
    const lostAt = this.lostAt.of(instance);
    this.hang(instance);
    this.starts.tellPeople(instance, lostAt);
  }

  private hang(instance: number): void {
    this.instances.lose(instance);
    this.starts.needsReset(instance);
  }

  /** Shuts a running instance down, which takes so long, s, to be started on another host, or where there is room. */
  evict(instance: number, shutDown = 0): void {
    this.context.events.instanceStopping(instance);
    this.instances.lose(instance);
    this.starts.requestAfter(instance, shutDown);
  }

  /** The volume of an instance serves again, or not. */
  volumeChanged(instance: number): void {
    this.starts.volumeChanged(instance);
  }

  /** An instance there was no room for at the beginning waits for some. */
  neverStarted(instance: number): void {
    this.starts.neverStarted(instance);
  }

  /** Something has changed that a start may have lacked. */
  capacityFreed(cluster: number): void {
    this.starts.capacityFreed(cluster);
  }

  /** From now on somebody is at it, until it starts; unless the platform is about to start it. */
  private peopleRespond(instance: number): void {
    const { state } = this.context;
    const cluster = state.clusterOf(instance);
    const host = state.hostOf[instance];
    if (host !== NONE && this.starts.mayStart(cluster) && this.starts.isRestartedElsewhere(instance, host)) {
      this.people.drop(instance);
      return;
    }
    this.people.takeUp(instance);
    if (this.starts.isWaiting(instance)) this.capacityFreed(cluster);
    else this.starts.enqueue(instance);
  }
}
