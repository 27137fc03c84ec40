/**
 * Stages of changes that work on hosts: each in turn is given to maintenance. Nothing is begun outside of the change's hours, while
 * management is down, the cluster is degraded, admission control cannot spare a host, or volumes lack copies that the store waits for.
 * A cluster has one stage at a time; others wait.
 *
 * What happens elsewhere only wakes a timer for the same instant: what is done here then never interrupts the mechanism that told it,
 * and many changes at once are looked at once.
 */
import { NONE } from "../../../kernel/none.ts";
import { nextOpen } from "../../../model/hours.ts";
import { LOST, STARTING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { AdmissionControl } from "../placement/admission.ts";
import type { Volumes } from "../storage/volumes.ts";
import type { Maintenance } from "./maintenance.ts";
import type { Worker } from "./rounds.ts";

interface Uses {
  readonly maintenance: Maintenance;
  readonly admission: AdmissionControl;
  readonly volumes: Pick<Volumes, "canSpare" | "areWholeFor">;
}

export class HostStages implements Worker {
  private readonly context: Context;
  private readonly uses: Uses;
  private readonly nextTimer: number;
  /** By cluster: the change that works on it, or NONE. */
  private readonly change: Int32Array;
  /** By change: its stage, the cluster that this waits for or NONE, and hosts begun. */
  private readonly stage: Int32Array;
  private readonly awaited: Int32Array;
  private readonly begun: Int32Array;

  constructor(context: Context, uses: Uses) {
    this.context = context;
    this.uses = uses;
    const { clusters, changes } = context.model;
    const { timers, arrays } = context.engine;
    this.nextTimer = timers.block(clusters.length, (cluster) => this.next(cluster));
    this.change = arrays.int32(clusters.length).fill(NONE);
    this.stage = arrays.int32(changes.length);
    this.awaited = arrays.int32(changes.length).fill(NONE);
    this.begun = arrays.int32(changes.length);
  }

  beginStage(change: number, stage: number): void {
    this.stage[change] = stage;
    this.begun[change] = 0;
    const cluster = this.clusterOf(change);
    this.awaited[change] = cluster;
    if (this.change[cluster] === NONE) this.admitAfter(change, cluster);
  }

  /** It ends with the hosts that are at work; what is being emptied stays in service. */
  stopStage(change: number): void {
    const hosts = this.hostsOf(change);
    this.begun[change] = hosts.length;
    const cluster = this.clusterOf(change);
    if (this.change[cluster] !== change) return;
    this.context.engine.queue.cancel(this.nextTimer + cluster);
    this.wake(cluster);
    for (const host of hosts) this.uses.maintenance.callOff(host);
  }

  /** A host could not be emptied. */
  hostLeftOut(host: number): void {
    const { hosts, clusters, changes } = this.context.model;
    const { cluster } = hosts[host];
    const change = this.change[cluster];
    if (change !== NONE && clusters[cluster].maintenance.stopsWhenBlocked && changes[change].atOnce === 1)
      this.begun[change] = this.hostsOf(change).length;
  }

  isAtWorkIn(cluster: number): boolean {
    return this.change[cluster] !== NONE;
  }

  /** Hosts, instances, room or management of a cluster are not what they were. A timer that waits for the hours stays. */
  wake(cluster: number): void {
    const { queue } = this.context.engine;
    if (this.change[cluster] !== NONE && !queue.isPending(this.nextTimer + cluster))
      queue.schedule(this.nextTimer + cluster, queue.now);
  }

  /** Changes that wait take turns. */
  private admitAfter(last: number, cluster: number): void {
    const later = this.awaited.indexOf(cluster, last + 1);
    const change = later === NONE ? this.awaited.indexOf(cluster) : later;
    this.change[cluster] = change;
    if (change === NONE) return;
    this.awaited[change] = NONE;
    this.context.events.clusterChecked(cluster);
    this.next(cluster);
  }

  /** Begins with as many hosts as may be begun with now; ends the stage after the last. */
  private next(cluster: number): void {
    const change = this.change[cluster];
    if (change === NONE) return;
    const { model, engine, state, events } = this.context;
    const { maintenance } = this.uses;
    const { hours, atOnce } = model.changes[change];
    const hosts = this.hostsOf(change);
    while (this.begun[change] < hosts.length) {
      if (maintenance.busyIn(cluster) >= atOnce) return;
      const open = nextOpen(hours, engine.queue.now);
      if (open > engine.queue.now) engine.queue.schedule(this.nextTimer + cluster, open);
      if (open > engine.queue.now || !this.isReady(cluster)) return;
      const host = hosts[this.begun[change]];
      // A host that is down or out of touch is left out of this round.
      if (state.isOpen(host) && !this.canSpare(host)) return;
      this.begun[change]++;
      maintenance.maintain(host, change);
    }
    if (maintenance.busyIn(cluster) > 0) return;
    events.stageEnded(change);
    this.admitAfter(change, cluster);
  }

  private isReady(cluster: number): boolean {
    const { pauseWhenDegraded } = this.context.model.clusters[cluster].maintenance;
    return this.context.state.isManaged(cluster) && !(pauseWhenDegraded && this.isDegraded(cluster));
  }

  /** Whether the rest of the cluster has room enough without a host, and its volumes the copies they need. */
  private canSpare(host: number): boolean {
    const { admission, volumes } = this.uses;
    return volumes.areWholeFor(host) && admission.admitsWithout(host) && volumes.canSpare(host);
  }

  /** A host is down or out of touch, or an instance is lost or just starting. */
  private isDegraded(cluster: number): boolean {
    const { totals } = this.context.state;
    // Those under maintenance are closed for its sake.
    if (totals.closed[cluster] > this.uses.maintenance.busyIn(cluster)) return true;
    return totals.ofCluster(cluster, STARTING) + totals.ofCluster(cluster, LOST) > 0;
  }

  private hostsOf(change: number): readonly number[] {
    return this.context.model.changes[change].stages[this.stage[change]].subjects;
  }

  private clusterOf(change: number): number {
    return this.context.model.hosts[this.hostsOf(change)[0]].cluster;
  }
}
