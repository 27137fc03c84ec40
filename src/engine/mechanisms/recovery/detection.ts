/**
 * Detection: how a cluster notices that a host is gone or cut off, and what it makes of it.
 *
 * Either one host is the primary and watches the others. When another host dies the primary declares it dead after its
 * clocks have run out; when the primary itself dies the rest first elect a successor, and nothing is noticed meanwhile.
 * A host that loses its management network declares itself isolated (isolation.ts).
 *
 * Or the management service watches (a Kubernetes control plane, a cluster manager with a quorum of the hosts). The clocks
 * of a host that has gone silent run only while it is up and begin anew when it is back. A silent host may still run; where
 * the platform fences, it is reset at the verdict, and only then is what it ran restarted elsewhere; others give it up after a
 * while (late-hosts.ts). No verdict is given while too few hosts are healthy: then it is probably not the hosts that are ill.
 */

import { Bits } from "../../../kernel/bits.ts";
import { type Distribution, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Cluster } from "../../../model/clusters.ts";
import { HOST_UP } from "../../state/state.ts";
import type { Context } from "../context.ts";

/** Of hosts, when a share of them is compared with a number. */
const ROUNDING = 1e-9;

export class Detection {
  private readonly context: Context;
  private readonly fenceTimer: number;
  private readonly verdictTimer: number;
  private readonly watchTimer: number;
  private readonly graceTimer: number;
  private readonly streams: Int32Array;
  private readonly managementStreams: Int32Array;
  /** By cluster: its primary, and the time until which nobody watches. */
  private readonly primary: Int32Array;
  private readonly blindnessEnds: Float64Array;
  /** Hosts from their silence to the verdict. */
  private readonly unnoticed: Bits;
  /** By host: 1 from the loss of what it ran to the verdict, though it may be up and seen again. */
  private readonly hasLost: Uint8Array;
  /** By host: what its clocks take in all and after fencing; when they run out. */
  private readonly clocks: Float64Array;
  private readonly afterFencing: Float64Array;
  private readonly due: Float64Array;
  private readonly incident: Int32Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine } = context;
    const hosts = model.hosts.length;
    const clusters = model.clusters.length;
    this.fenceTimer = engine.timers.block(hosts, (host) => this.fence(host));
    this.verdictTimer = engine.timers.block(hosts, (host) => this.declareDead(host));
    this.watchTimer = engine.timers.block(clusters, (cluster) => context.events.capacityFreed(cluster));
    this.graceTimer = engine.timers.block(clusters, (cluster) => this.stopWatching(cluster));
    this.streams = Int32Array.from(model.hosts, ({ name }) => engine.stream(`${name}|detection`));
    this.managementStreams = Int32Array.from(model.clusters, ({ name }) =>
      engine.stream(`${name}|management back`),
    );
    this.primary = engine.arrays.int32(clusters);
    this.blindnessEnds = engine.arrays.float64(clusters);
    this.unnoticed = new Bits(hosts, (length) => engine.arrays.int32(length));
    this.hasLost = engine.arrays.uint8(hosts);
    this.clocks = engine.arrays.float64(hosts);
    this.afterFencing = engine.arrays.float64(hosts);
    this.due = engine.arrays.float64(hosts);
    this.incident = engine.arrays.int32(hosts);
    model.clusters.forEach(({ hosts: members, recovery }, cluster) => {
      this.primary[cluster] = recovery.detection === "primary" ? members[members.length - 1] : NONE;
    });
  }

  /** Time 0: who is up watches already. */
  begin(): void {
    const { model, engine } = this.context;
    model.clusters.forEach(({ recovery }, cluster) => {
      if (recovery.detection === "none") return;
      const isByPrimary = recovery.detection === "primary";
      // Hosts that are instances may not be up yet.
      if (isByPrimary) this.primary[cluster] = this.successor(cluster);
      const isWatched = isByPrimary ? this.primary[cluster] !== NONE : this.context.state.isManaged(cluster);
      this.blindnessEnds[cluster] = isWatched ? 0 : Number.POSITIVE_INFINITY;
      engine.queue.cancel(this.watchTimer + cluster);
      engine.queue.cancel(this.graceTimer + cluster);
    });
  }

  /** Whether somebody can restart instances now: whoever watches is there and has taken over, or nobody is needed. */
  isWatching(cluster: number): boolean {
    const { model, engine } = this.context;
    return (
      model.clusters[cluster].recovery.detection === "none" || engine.queue.now >= this.blindnessEnds[cluster]
    );
  }

  /** Whether whoever watches is about to give a verdict on a host. */
  isDeciding(host: number): boolean {
    return this.context.engine.queue.isPending(this.verdictTimer + host);
  }

  /** The cluster's primary, or -1. */
  primaryOf(cluster: number): number {
    return this.primary[cluster];
  }

  /** Time from which somebody watches a cluster again, s. */
  blindUntil(cluster: number): number {
    return this.blindnessEnds[cluster];
  }

  hostLost(host: number): void {
    const { cluster } = this.context.model.hosts[host];
    this.hasLost[host] = 1;
    this.hostSilent(host);
    if (host === this.primary[cluster]) this.electPrimary(cluster, host);
  }

  hostReturned(host: number): void {
    const { model, state } = this.context;
    const { cluster } = model.hosts[host];
    const { detection } = model.clusters[cluster].recovery;
    if (detection === "primary" && this.primary[cluster] === NONE) this.electPrimary(cluster, host);
    if (!state.isInTouch(host)) return;
    if (detection === "management") this.forget(host);
    this.reconsider(cluster);
  }

  /** The host leaves for maintenance: if it is the primary it hands over, which costs no time. */
  hostTakenOut(host: number): void {
    const { cluster } = this.context.model.hosts[host];
    if (host !== this.primary[cluster]) return;
    const successor = this.successor(cluster);
    if (successor === NONE) this.electPrimary(cluster, host);
    else this.primary[cluster] = successor;
  }

  /** The host, which is up, lost its management network, alone or with a part of the cluster. */
  hostCutOff(host: number): void {
    const { model } = this.context;
    const { cluster } = model.hosts[host];
    if (host === this.primary[cluster]) this.electPrimary(cluster, host);
    if (model.clusters[cluster].recovery.whenSilent !== "leave") this.hostSilent(host);
  }

  /** A reason for the host to be out of touch is gone; if it was the last and the host ran on, nothing was noticed. */
  hostReconnected(host: number): void {
    const { whenSilent } = this.clusterOf(host).recovery;
    const ranOn = this.hasLost[host] === 0;
    if (whenSilent !== "leave" && ranOn && this.context.state.isInTouch(host)) this.forget(host);
    this.hostReturned(host);
  }

  managementLost(cluster: number): void {
    const { model, engine } = this.context;
    const { detection, managementGrace } = model.clusters[cluster].recovery;
    if (detection !== "management") return;
    if (managementGrace === 0) this.stopWatching(cluster);
    else engine.queue.schedule(this.graceTimer + cluster, engine.queue.now + managementGrace);
  }

  managementReturned(cluster: number): void {
    const { model, engine } = this.context;
    const { detection, managementBackAfter } = model.clusters[cluster].recovery;
    if (detection !== "management") return;
    const { queue, streams } = engine;
    if (queue.isPending(this.graceTimer + cluster)) {
      queue.cancel(this.graceTimer + cluster);
      return;
    }
    this.blindnessEnds[cluster] =
      queue.now + sample(managementBackAfter, streams, this.managementStreams[cluster]);
    queue.schedule(this.watchTimer + cluster, this.blindnessEnds[cluster]);
    this.beginAnew(cluster);
  }

  /** What a host that powered its instances off leaves to be restarted, after the platform's preparation. */
  awaitPreparation(host: number): void {
    const { recovery } = this.clusterOf(host);
    this.hasLost[host] = 1;
    this.await(host, 0, this.after(host, recovery.preparation));
  }

  /** Starts the clocks of a host that was lost or cut off, if anybody looks. */
  private hostSilent(host: number): void {
    const { recovery } = this.clusterOf(host);
    const isTolerated = recovery.whenSilent === "evict" && this.context.state.hostPhase[host] === HOST_UP;
    const isForNobody = recovery.by === "nobody" && !isTolerated;
    // Without anybody who watches, people see it by themselves.
    if (isForNobody || (recovery.detection === "none" && recovery.by !== "operator")) return;
    if (this.unnoticed.has(host) && recovery.whenSilent === "fence") return;
    const verdict = this.after(host, recovery.deadAfter) + (isTolerated ? recovery.tolerates : 0);
    const fencing = this.after(host, recovery.fencing);
    this.await(host, verdict + fencing, this.after(host, recovery.preparation));
  }

  /** The host is seen again before anything was decided. */
  private forget(host: number): void {
    const { queue } = this.context.engine;
    this.unnoticed.set(host, false);
    this.hasLost[host] = 0;
    queue.cancel(this.fenceTimer + host);
    queue.cancel(this.verdictTimer + host);
  }

  /** Whoever can watch takes over; what was being noticed has to wait for it. */
  private electPrimary(cluster: number, lost: number): void {
    const { model, engine, events } = this.context;
    const { hosts, recovery } = model.clusters[cluster];
    const successor = this.successor(cluster);
    this.primary[cluster] = successor;
    this.blindnessEnds[cluster] =
      successor === NONE
        ? Number.POSITIVE_INFINITY
        : engine.queue.now + this.after(lost, recovery.primaryLostAfter);
    engine.queue.schedule(this.watchTimer + cluster, this.blindnessEnds[cluster]);
    for (const host of this.unnoticed.among(hosts)) this.scheduleVerdict(host);
    events.primaryElected(cluster);
  }

  /** The highest-numbered host that is up and in touch, or -1. */
  private successor(cluster: number): number {
    const { model, state } = this.context;
    const { hosts } = model.clusters[cluster];
    for (let i = hosts.length - 1; i >= 0; i--) {
      const host = hosts[i];
      const isInTouch = state.isolated[host] === 0 && state.partitioned[host] === 0;
      if (state.hostPhase[host] === HOST_UP && isInTouch) return host;
    }
    return NONE;
  }

  /** What the host ran is to be restarted once these times have passed, the first of them until it is surely off. */
  private await(host: number, untilOff: number, preparation: number): void {
    const { queue } = this.context.engine;
    const { cluster } = this.context.model.hosts[host];
    const { recovery } = this.clusterOf(host);
    this.unnoticed.set(host, true);
    this.clocks[host] = untilOff + preparation;
    this.afterFencing[host] = preparation;
    const start = recovery.detection === "management" ? this.clockStart(cluster) : queue.now;
    this.due[host] = start + this.clocks[host];
    this.incident[host] = queue.incident;
    this.scheduleVerdict(host);
  }

  /** Management has been away for too long: what was being noticed will be noticed anew. */
  private stopWatching(cluster: number): void {
    this.blindnessEnds[cluster] = Number.POSITIVE_INFINITY;
    this.beginAnew(cluster);
  }

  /** The clocks of all silent hosts of a cluster begin when management watches. */
  private beginAnew(cluster: number): void {
    for (const host of this.unnoticed.among(this.context.model.clusters[cluster].hosts)) {
      this.due[host] = this.clockStart(cluster) + this.clocks[host];
      this.scheduleVerdict(host);
    }
  }

  private clockStart(cluster: number): number {
    return Math.max(this.context.engine.queue.now, this.blindnessEnds[cluster]);
  }

  private scheduleVerdict(host: number): void {
    const { model, engine, state } = this.context;
    const current = engine.queue.incident;
    const blindUntil = this.blindnessEnds[model.hosts[host].cluster];
    engine.queue.incident = this.incident[host];
    engine.queue.schedule(this.verdictTimer + host, Math.max(this.due[host], blindUntil));
    if (state.hostPhase[host] === HOST_UP && this.clusterOf(host).recovery.whenSilent === "fence") {
      const fencing = Math.max(this.due[host] - this.afterFencing[host], blindUntil, engine.queue.now);
      engine.queue.schedule(this.fenceTimer + host, fencing);
    }
    engine.queue.incident = current;
  }

  /** Makes sure that a silent host is off before anything it ran is started elsewhere. */
  private fence(host: number): void {
    const { state, events } = this.context;
    const isSilent = state.hostPhase[host] === HOST_UP && !state.isInTouch(host);
    if (isSilent && this.areEnoughHealthy(host)) events.hostFenced(host);
  }

  private declareDead(host: number): void {
    if (!this.areEnoughHealthy(host)) {
      this.context.events.verdictWithheld(host);
      return;
    }
    const { state, events } = this.context;
    const { whenSilent } = this.clusterOf(host).recovery;
    if (whenSilent === "fence") this.fence(host);
    this.unnoticed.set(host, false);
    this.hasLost[host] = 0;
    if (whenSilent === "evict" && state.hostPhase[host] === HOST_UP) events.hostGivenUp(host);
    else events.hostDeclaredDead(host);
  }

  /** Verdicts that were not given because too few hosts were healthy. */
  private reconsider(cluster: number): void {
    const { model, engine } = this.context;
    if (model.clusters[cluster].recovery.minHealthy === 0) return;
    for (const host of this.unnoticed.among(model.clusters[cluster].hosts)) {
      if (this.due[host] > engine.queue.now) continue;
      this.due[host] = engine.queue.now;
      this.scheduleVerdict(host);
    }
  }

  private areEnoughHealthy(host: number): boolean {
    const { model, state } = this.context;
    const { cluster } = model.hosts[host];
    const { inTouch, joined } = state.totals;
    return inTouch[cluster] >= model.clusters[cluster].recovery.minHealthy * joined[cluster] - ROUNDING;
  }

  private clusterOf(host: number): Cluster {
    const { model } = this.context;
    return model.clusters[model.hosts[host].cluster];
  }

  private after(host: number, clock: Distribution): number {
    return sample(clock, this.context.engine.streams, this.streams[host]);
  }
}
