/**
 * Maintenance of a host: it is emptied by live migration, taken out of service for the work, and put back. One that cannot be emptied
 * is tried again some times; then what is still on it is powered off, or it is left out. Each host's maintenance is an incident of
 * its own.
 *
 * What happens elsewhere only wakes a timer for the same instant: what maintenance does then never interrupts the
 * mechanism that told it, and many changes at once are looked at once.
 */

import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { ShortLists } from "../../../kernel/short-lists.ts";
import type { Change } from "../../../model/changes.ts";
import { engineCause } from "../../../model/parts.ts";
import { RUNNING, STARTING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Hosts } from "../hosts.ts";
import type { Instances } from "../instances.ts";
import type { Migrations } from "../migration/migration.ts";
import { MAINTENANCE } from "../migration/outcomes.ts";
import { ANY_HOST, ORDINARY, type Placement } from "../placement/placement.ts";
import type { Restart } from "../recovery/restart.ts";
import type { Volumes } from "../storage/volumes.ts";

/** The mechanisms that maintenance makes use of. */
interface Uses {
  readonly migrations: Migrations;
  readonly placement: Placement;
  readonly instances: Pick<Instances, "powerOff">;
  readonly hosts: Pick<Hosts, "takeOut" | "putBack">;
  readonly restart: Pick<Restart, "evict" | "hostReturned">;
  readonly volumes: Pick<Volumes, "canSpare">;
}

/** What is done with a host. */
const NOTHING = 0;
const EMPTYING = 1;
const WORK = 2;

export class Maintenance {
  private readonly context: Context;
  private readonly uses: Uses;
  private readonly cause: number;
  private readonly lookTimer: number;
  private readonly retryTimer: number;
  private readonly workTimer: number;
  private readonly stream: Int32Array;

  /** By cluster: hosts at it now. */
  private readonly busy: Int32Array;
  /** By cluster, the hosts that are being emptied. */
  private readonly emptying: ShortLists;
  /** By host: what is done with it, for which change or NONE, retries used, and the incident. */
  private readonly change: Int32Array;
  private readonly stage: Uint8Array;
  private readonly retries: Int32Array;
  private readonly incident: Int32Array;

  constructor(context: Context, uses: Uses) {
    this.context = context;
    this.uses = uses;
    const { model, engine } = context;
    const { timers, arrays } = engine;
    const clusterCount = model.clusters.length;
    const hostCount = model.hosts.length;
    this.cause = engineCause(model, "maintenance");
    this.lookTimer = timers.block(hostCount, (host) => this.look(host));
    this.retryTimer = timers.block(hostCount, (host) => this.retry(host));
    this.workTimer = timers.block(hostCount, (host) => this.workDone(host));
    this.stream = Int32Array.from(model.hosts, ({ name }) => engine.stream(`${name}|maintenance`));
    this.busy = arrays.int32(clusterCount);
    this.emptying = new ShortLists(arrays, clusterCount, hostCount);
    this.stage = arrays.uint8(hostCount);
    this.change = arrays.int32(hostCount);
    this.retries = arrays.int32(hostCount);
    this.incident = arrays.int32(hostCount);
  }

  /** Begins with a host, unless it is down or out of touch. Outside of any round it goes as with the first change of its cluster. */
  maintain(host: number, change = this.usualChange(host)): void {
    if (this.stage[host] !== NOTHING || !this.context.state.isOpen(host)) return;
    this.change[host] = change;
    this.begin(host);
  }

  /** A host that is being emptied stays in service. */
  callOff(host: number): void {
    if (this.stage[host] === EMPTYING) this.leaveOut(host);
  }

  /** Hosts that are being emptied or worked on. */
  busyIn(cluster: number): number {
    return this.busy[cluster];
  }

  /** Whether a host is being emptied: what was powered off there stays off. */
  isEmptying(host: number): boolean {
    return this.stage[host] === EMPTYING;
  }

  /** Hosts, instances, room or management of a cluster are not what they were: whoever waits may go on. */
  capacityOrHealthChanged(cluster: number): void {
    this.wakeHosts(cluster);
  }

  /** A running instance has left `source`, perhaps for a host that is being emptied too. */
  instanceMoved(instance: number, source: number): void {
    const { departing, countOn, hostOf } = this.context.state;
    // While all others are on their way there is nothing to do but wait for the last.
    if (departing[source] === 0 || departing[source] < countOn[source]) this.wakeHost(source);
    this.wakeHost(hostOf[instance]);
  }

  /** An instance stays where it is; from a host being emptied it is tried again after the policy's time. */
  migrationFailed(instance: number): void {
    const { state } = this.context;
    const host = state.hostOf[instance];
    if (this.stage[host] === EMPTYING) this.scheduleRetry(host);
    // It may have been the last one on its way to a host being emptied.
    this.wakeHosts(state.clusterOf(instance));
  }

  /** A host went down while it was being emptied: its repair takes the place of its maintenance. */
  hostLost(host: number): void {
    if (this.stage[host] === EMPTYING) this.release(host);
  }

  private usualChange(host: number): number {
    const { changes, hosts } = this.context.model;
    return changes.findIndex(({ stages }) =>
      stages.some(
        ({ kind, subjects }) => kind === "host" && hosts[subjects[0]].cluster === hosts[host].cluster,
      ),
    );
  }

  private changeOf(host: number): Change | undefined {
    return this.context.model.changes[this.change[host]];
  }

  private begin(host: number): void {
    const { model, state, events, engine } = this.context;
    events.incidentOpened(this.cause, host);
    this.incident[host] = engine.queue.incident;
    this.busy[model.hosts[host].cluster]++;
    this.emptying.add(model.hosts[host].cluster, host);
    this.stage[host] = EMPTYING;
    this.retries[host] = 0;
    state.beginDraining(host);
    events.maintenanceBegan(host);
    this.uses.migrations.cancelQueuedTo(host);
    this.look(host);
  }

  /**
   * Asks for the migration of all that still runs on a host being emptied, unless it has to wait for another try;
   * takes the host out when nothing is left.
   */
  private look(host: number): void {
    if (this.stage[host] !== EMPTYING) return;
    const { state, engine } = this.context;
    const isWaiting = engine.queue.isPending(this.retryTimer + host);
    let isEmpty =
      this.uses.migrations.headingFor(host) === 0 && this.uses.migrations.fetchingFrom(host) === 0;
    let isBlocked = false;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (state.phase[instance] === RUNNING && this.isEvicted(instance)) this.uses.restart.evict(instance);
      else if (state.phase[instance] >= STARTING) {
        isEmpty = false;
        if (state.phase[instance] === RUNNING && !isWaiting && !this.migrate(instance)) isBlocked = true;
      }
      instance = next;
    }
    if (isEmpty) {
      // Volumes may have lost other pieces meanwhile: then it serves on until they are rebuilt.
      if (this.uses.volumes.canSpare(host)) this.beginWork(host);
      else this.scheduleRetry(host);
    } else if (isBlocked) this.scheduleRetry(host);
  }

  /** Whether an instance is restarted elsewhere instead of being migrated. */
  private isEvicted(instance: number): boolean {
    const { model, state } = this.context;
    const { eviction, migratable, restartsElsewhere, cluster } = state.groupOf(instance);
    if (eviction === "migrate" || !restartsElsewhere) return false;
    return eviction === "restart" || !migratable || !model.clusters[cluster].migration.enabled;
  }

  /** Whether an instance is on its way now. */
  private migrate(instance: number): boolean {
    if (this.uses.migrations.isMigrating(instance)) return true;
    const target = this.uses.placement.choose(instance, ORDINARY, ANY_HOST);
    return target >= 0 && this.uses.migrations.request(instance, target, MAINTENANCE);
  }

  private scheduleRetry(host: number): void {
    const { model, engine } = this.context;
    if (engine.queue.isPending(this.retryTimer + host)) return;
    const { retryAfter } = model.clusters[model.hosts[host].cluster].maintenance;
    this.scheduleFor(host, this.retryTimer + host, engine.queue.now + retryAfter);
  }

  /** Time for another try, or for the end of trying. */
  private retry(host: number): void {
    const { cluster } = this.context.model.hosts[host];
    const { maintenance } = this.context.model.clusters[cluster];
    const whenBlocked = this.changeOf(host)?.whenBlocked ?? maintenance.whenBlocked;
    // Without management no try was made.
    if (this.context.state.isManaged(cluster)) this.retries[host]++;
    if (this.retries[host] <= maintenance.retries) this.look(host);
    else if (whenBlocked === "power-off" && this.uses.volumes.canSpare(host)) {
      this.powerOffRest(host);
    } else {
      this.context.events.hostLeftOut(host);
      this.leaveOut(host);
    }
  }

  /** Powers off all that is not on its way to another host. */
  private powerOffRest(host: number): void {
    const { state } = this.context;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      const runsOn = state.phase[instance] === RUNNING && !this.uses.migrations.isMigrating(instance);
      if (runsOn) this.uses.instances.powerOff(instance);
      instance = next;
    }
    this.look(host);
  }

  private leaveOut(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
      this.uses.migrations.cancelQueued(instance);
    }
    this.release(host);
    this.uses.restart.hostReturned(host);
  }

  private beginWork(host: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const { cluster } = model.hosts[host];
    const work = this.changeOf(host)?.takes ?? model.clusters[cluster].maintenance.work;
    this.emptying.remove(cluster, host);
    this.stage[host] = WORK;
    queue.cancel(this.retryTimer + host);
    const duration = sample(work, streams, this.stream[host]);
    this.scheduleFor(host, this.workTimer + host, queue.now + duration);
    this.uses.hosts.takeOut(host);
    this.context.events.workBegan(this.change[host], host);
  }

  private workDone(host: number): void {
    const { events } = this.context;
    events.workDone(this.change[host], host);
    this.release(host);
    this.uses.hosts.putBack(host);
    events.changeApplied(this.change[host], host);
  }

  /** Maintenance of a host is over, done or not. */
  private release(host: number): void {
    const { model, state, engine, events } = this.context;
    const { cluster } = model.hosts[host];
    if (this.stage[host] === EMPTYING) this.emptying.remove(cluster, host);
    this.stage[host] = NOTHING;
    engine.queue.cancel(this.retryTimer + host);
    this.busy[cluster]--;
    state.endDraining(host);
    events.maintenanceEnded(host);
    if (state.isOpen(host)) events.capacityFreed(cluster);
  }

  private wakeHosts(cluster: number): void {
    const emptying = this.emptying;
    for (let host = emptying.first(cluster); host !== NONE; host = emptying.next(host)) this.wakeHost(host);
  }

  private wakeHost(host: number): void {
    if (this.stage[host] !== EMPTYING) return;
    const { queue } = this.context.engine;
    if (!queue.isPending(this.lookTimer + host)) this.scheduleFor(host, this.lookTimer + host, queue.now);
  }

  /** Schedules what belongs to the incident of a host's maintenance, whoever causes it. */
  private scheduleFor(host: number, timer: number, time: number): void {
    const { queue } = this.context.engine;
    const current = queue.incident;
    queue.incident = this.incident[host];
    queue.schedule(timer, time);
    queue.incident = current;
  }
}
