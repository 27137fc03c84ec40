/**
 * Runs the rollout stages that update hosts, by handing each host in turn to `Maintenance`. No drain starts
 * outside the change's maintenance window, or while the management plane is down, the cluster is degraded,
 * admission control cannot spare the host, or the datastore is waiting for replicas. A cluster runs one such
 * stage at a time, and other changes wait. The clusters of one stage proceed independently, each in its own
 * lane. Hosts are drained in a random order, so their order in the scenario does not matter. Event handlers
 * here only schedule a timer for the same instant. This class therefore never acts in the middle of another
 * module's update, and it handles simultaneous events in one pass.
 */

import { NONE } from "../../../kernel/none.ts";
import { nextTimeWithinHours } from "../../../model/hours.ts";
import { lanesOf } from "../../../model/structure/lanes.ts";
import { INSTANCE_LOST, INSTANCE_STARTING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { AdmissionControl } from "../placement/admission.ts";
import type { StorageDrainGate } from "../storage/drain-gate.ts";
import type { Maintenance } from "./maintenance.ts";
import {
  CANNOT_SPARE_CAPACITY,
  CANNOT_SPARE_REPLICAS,
  COMPONENT_DOWN,
  MANAGEMENT_PLANE_DOWN,
  type MaintenanceObstacle,
} from "./obstacles.ts";
import { RolloutWaitTracker } from "./rollout-waits.ts";
import type { StageRunner } from "./rollouts.ts";

interface HostStagesDeps {
  readonly maintenance: Maintenance;
  readonly admission: AdmissionControl;
  readonly volumes: Pick<StorageDrainGate, "canSpare" | "areWholeFor">;
}

/** The hosts of one stage in one cluster. */
interface Lane {
  readonly change: number;
  readonly cluster: number;
  readonly hosts: readonly number[];
  readonly first: number;
}

export class HostStageRunner implements Mechanism, StageRunner {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly deps: HostStagesDeps;
  private readonly nextTimer: number;
  /** The lanes of all stages, in the order of their changes. */
  private readonly lanes: readonly Lane[];
  /** The indexes of the lanes, by change and stage, and by cluster. */
  private readonly lanesOfStage: readonly (readonly number[])[][];
  private readonly lanesOfCluster: readonly (readonly number[])[];
  /** For each cluster, the lane that is working on its hosts, or `NONE`. */
  private readonly lane: Int32Array;
  /** For each lane, 1 while it waits for another rollout to leave its cluster. */
  private readonly isQueued: Uint8Array;
  /** For each lane, the number of hosts whose maintenance has been started or skipped. */
  private readonly begun: Int32Array;
  /** For each change, the number of lanes of its current stage that have not ended. */
  private readonly open: Int32Array;
  private readonly waits: RolloutWaitTracker;
  /** The hosts of each lane in the order in which they are drained, from `Lane.first` on. */
  private readonly order: Int32Array;
  /**
   * For each change, whether it can cause failures. Such failures affect other clusters too, because all
   * clusters share the responders who handle them.
   */
  private readonly canGoWrong: readonly boolean[];

  constructor(context: MechanismContext, deps: HostStagesDeps) {
    this.context = context;
    this.deps = deps;
    const { clusters, changes, badChanges, operatorErrors } = context.model;
    const risky = new Set([...badChanges, ...operatorErrors].map(({ change }) => change));
    this.canGoWrong = changes.map((_, change) => risky.has(change));
    const { timers, arrays } = context.engine;
    this.nextTimer = timers.block(clusters.length, (cluster) => this.next(cluster));
    const lanes: Lane[] = [];
    const lanesOfCluster: number[][] = clusters.map(() => []);
    let total = 0;
    this.lanesOfStage = changes.map(({ stages }, change) =>
      stages.map((stage) =>
        (stage.kind === "host" ? lanesOf(context.model, stage) : []).map(({ subjects: hosts }) => {
          const { cluster } = context.model.hosts[hosts[0]];
          lanesOfCluster[cluster].push(lanes.length);
          total += hosts.length;
          return lanes.push({ change, cluster, hosts, first: total - hosts.length }) - 1;
        }),
      ),
    );
    this.lanes = lanes;
    this.lanesOfCluster = lanesOfCluster;
    this.lane = arrays.int32(clusters.length).fill(NONE);
    this.isQueued = arrays.uint8(lanes.length);
    this.begun = arrays.int32(lanes.length);
    this.open = arrays.int32(changes.length);
    this.waits = new RolloutWaitTracker(context, lanes.length);
    this.order = arrays.int32(total);
  }

  beginStage(change: number, stage: number): void {
    const lanes = this.lanesOfStage[change][stage];
    this.open[change] = lanes.length;
    for (const lane of lanes) {
      const { hosts, first } = this.lanes[lane];
      this.begun[lane] = 0;
      this.isQueued[lane] = 1;
      this.order.set(hosts, first);
      this.order.subarray(first, first + hosts.length).sort(this.context.state.ranks.compare);
    }
    for (const lane of lanes) {
      const { cluster } = this.lanes[lane];
      if (this.lane[cluster] === NONE) this.admitAfter(change, cluster);
    }
  }

  /**
   * Stops the current rollout stage of `change` from starting on further hosts. Hosts that are already out of
   * service finish their maintenance. Drains are canceled, and those hosts stay in service.
   */
  stopStage(change: number, stage: number): void {
    for (const lane of this.lanesOfStage[change][stage]) {
      const { hosts, cluster } = this.lanes[lane];
      this.begun[lane] = hosts.length;
      this.waits.end(change, lane);
      if (this.lane[cluster] !== lane) continue;
      this.context.engine.queue.cancel(this.nextTimer + cluster);
      this.wake(cluster);
      for (const host of hosts) this.deps.maintenance.cancelDrain(host);
    }
  }

  /**
   * Handles a host that could not be drained. If the cluster's policy has `stopsWhenBlocked` and the rollout
   * updates one host at a time, the remaining hosts of the current lane are skipped too.
   */
  hostSkipped(host: number): void {
    const { hosts, clusters, changes } = this.context.model;
    const { cluster } = hosts[host];
    const lane = this.lane[cluster];
    if (lane === NONE || !clusters[cluster].maintenance.stopsWhenBlocked) return;
    if (changes[this.lanes[lane].change].atOnce === 1) this.begun[lane] = this.lanes[lane].hosts.length;
  }

  /** Returns whether a change is being rolled out to the hosts of `cluster`. */
  isAtWorkIn(cluster: number): boolean {
    return this.lane[cluster] !== NONE;
  }

  /**
   * Returns whether a rollout is updating the hosts of `cluster`. A rollout that is only waiting for its
   * maintenance window does not count.
   */
  isUpgrading(cluster: number): boolean {
    if (!this.isAtWorkIn(cluster)) return false;
    const { model, engine } = this.context;
    const open = nextTimeWithinHours(
      model.changes[this.lanes[this.lane[cluster]].change].hours,
      engine.queue.now,
    );
    return open <= engine.queue.now || this.deps.maintenance.busyIn(cluster) > 0;
  }

  /**
   * Schedules a check of whether the next host can be drained, after the hosts, instances, capacity or
   * management plane of `cluster` have changed. A timer that is waiting for the maintenance window is left as
   * it is.
   */
  wake(cluster: number): void {
    const { queue } = this.context.engine;
    if (this.lane[cluster] !== NONE && !queue.isPending(this.nextTimer + cluster))
      queue.schedule(this.nextTimer + cluster, queue.now);
  }

  /**
   * Lets the next change that is waiting for `cluster` start its rollout there. Changes take turns in
   * round-robin order, starting after the change `last`.
   */
  private admitAfter(last: number, cluster: number): void {
    const queued = this.lanesOfCluster[cluster].filter((lane) => this.isQueued[lane] === 1);
    const lane = queued.find((each) => this.lanes[each].change > last) ?? queued.at(0) ?? NONE;
    this.lane[cluster] = lane;
    if (lane === NONE) return;
    this.isQueued[lane] = 0;
    this.context.events.clusterChecked(cluster);
    this.next(cluster);
  }

  /**
   * Continues rolling maintenance in `cluster` by draining as many further hosts as are allowed now. After
   * the last host of the last lane is done, ends the rollout stage.
   */
  private next(cluster: number): void {
    const lane = this.lane[cluster];
    if (lane === NONE) return;
    const { change, hosts, first } = this.lanes[lane];
    const { model, engine, events, path } = this.context;
    if (path.isIdle(cluster) && !this.canGoWrong[change]) return;
    const { maintenance } = this.deps;
    const { hours, atOnce } = model.changes[change];
    while (this.begun[lane] < hosts.length) {
      if (maintenance.busyIn(cluster) >= atOnce) return;
      const open = nextTimeWithinHours(hours, engine.queue.now);
      if (open > engine.queue.now) {
        engine.queue.schedule(this.nextTimer + cluster, open);
        return;
      }
      const host = this.order[first + this.begun[lane]];
      const obstacle = this.obstacleTo(host, cluster);
      if (obstacle !== undefined) {
        this.wait(lane, host, obstacle);
        return;
      }
      this.waits.end(change, lane);
      this.begun[lane]++;
      maintenance.maintain(host, change);
    }
    if (maintenance.busyIn(cluster) > 0) return;
    this.waits.end(change, lane);
    if (--this.open[change] === 0) events.stageEnded(change);
    this.admitAfter(change, cluster);
  }

  /** Returns what keeps `host` from being drained now, or undefined if nothing does. */
  private obstacleTo(host: number, cluster: number): MaintenanceObstacle | undefined {
    const { model, state } = this.context;
    const { admission, volumes } = this.deps;
    if (!state.isManaged(cluster)) return MANAGEMENT_PLANE_DOWN;
    if (model.clusters[cluster].maintenance.pauseWhenDegraded && this.isDegraded(cluster))
      return COMPONENT_DOWN;
    // Skip the storage and admission checks for a host that accepts no new instances, as when it is down or
    // disconnected, because `maintain` skips such a host.
    if (!state.isOpenAndManageable(host)) return undefined;
    if (!volumes.areWholeFor(host)) return CANNOT_SPARE_REPLICAS;
    if (!admission.admitsWithout(host)) return CANNOT_SPARE_CAPACITY;
    return volumes.canSpare(host) ? undefined : CANNOT_SPARE_REPLICAS;
  }

  /**
   * Records that the rollout is waiting because `obstacle` prevents the drain of `host`. Does nothing while
   * other hosts of the cluster are under maintenance, or if that wait is already recorded.
   */
  private wait(lane: number, host: number, obstacle: MaintenanceObstacle): void {
    const { parts } = this.context;
    const { change, cluster } = this.lanes[lane];
    if (this.deps.maintenance.busyIn(cluster) > 0 || this.waits.isWaitingFor(lane, obstacle)) return;
    const blocker = obstacle === COMPONENT_DOWN ? this.firstDownIn(cluster) : host;
    this.waits.begin(
      change,
      parts.firstCluster + cluster,
      obstacle,
      obstacle === MANAGEMENT_PLANE_DOWN ? NONE : blocker,
      lane,
    );
  }

  /**
   * Returns the component index of a host that makes `cluster` degraded or, if there is none, of an instance
   * that is lost or starting. Returns `NONE` if neither exists.
   */
  private firstDownIn(cluster: number): number {
    const { model, state, parts } = this.context;
    const { hosts, instances } = model.clusters[cluster];
    for (const host of hosts) if (state.hasJoined(host) && !state.isOpenAndManageable(host)) return host;
    for (const instance of instances) {
      const phase = state.phase[instance];
      if (phase === INSTANCE_LOST || phase === INSTANCE_STARTING) return parts.firstInstance + instance;
    }
    return NONE;
  }

  /**
   * Returns whether a host of `cluster` is unexpectedly down or disconnected, or an instance is lost or
   * starting.
   */
  private isDegraded(cluster: number): boolean {
    const { totals } = this.context.state;
    // `closed` counts the hosts that accept no new instances. The cluster is degraded if more hosts are
    // closed than are under maintenance.
    if (totals.closed[cluster] > this.deps.maintenance.busyIn(cluster)) return true;
    // Missing pods do not make a Kubernetes cluster count as degraded, because its drains wait for such pods
    // only if a disruption budget requires it.
    if (this.context.model.clusters[cluster].kubernetes !== undefined) return false;
    return totals.ofCluster(cluster, INSTANCE_STARTING) + totals.ofCluster(cluster, INSTANCE_LOST) > 0;
  }
}
