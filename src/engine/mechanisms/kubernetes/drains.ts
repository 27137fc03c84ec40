/**
 * Drains nodes as `kubectl drain` does. Every pod of a cordoned node is evicted unless its disruption budget
 * forbids that (pkg/registry/core/pod/storage/eviction.go), and refused evictions are retried every five
 * seconds. The node is drained once all its pods are gone. An eviction does not wait for the replacement pod.
 */

import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import {
  DISRUPTION_BUDGET_EXHAUSTED,
  type MaintenanceObstacle,
  POD_TERMINATING,
} from "../changes/obstacles.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { NodeController } from "./node-controller.ts";
import { type PodTable, replicaOfPod } from "./pod-table.ts";
import type { WorkloadControllers } from "./workloads.ts";

/** The interval at which a refused eviction is retried, in seconds. */
const RETRY_INTERVAL = 5;
/**
 * A drain that has evicted no pod for this many seconds is reported as blocked. A shorter wait counts as
 * normal pacing by disruption budgets.
 */
const BLOCKED_AFTER = 300;

interface DrainDeps {
  readonly planes: ControlPlaneTracker;
  readonly pods: PodTable;
  readonly nodes: NodeController;
  readonly workloads: WorkloadControllers;
}

export class NodeDrainer {
  private readonly nodes: NodeController;
  private readonly context: MechanismContext;
  private readonly pods: PodTable;
  private readonly workloads: WorkloadControllers;
  private readonly evictionTimers: ControllerTimers;
  private readonly blockedTimers: ControllerTimers;
  private readonly isCordoned: Uint8Array;
  /** The nodes whose drain has begun and is not complete. */
  private readonly active: BitSet;
  private readonly retryStream: Int32Array;
  private readonly incident: Int32Array;
  /** For each node, 1 once its current drain has been reported as blocked. */
  private readonly isReported: Uint8Array;

  constructor(context: MechanismContext, { planes, pods, nodes, workloads }: DrainDeps) {
    this.nodes = nodes;
    this.context = context;
    this.pods = pods;
    this.workloads = workloads;
    const { model, engine } = context;
    this.evictionTimers = planes.hostTimers((node) => this.evict(node));
    this.blockedTimers = planes.hostTimers((node) => this.reportBlocked(node));
    this.active = new BitSet(model.hosts.length, (length) => engine.arrays.int32(length));
    this.isCordoned = engine.arrays.uint8(model.hosts.length);
    this.retryStream = Int32Array.from(model.hosts, ({ name, cluster }) =>
      model.clusters[cluster].kubernetes === undefined ? NONE : engine.stream(`${name}|eviction retry`),
    );
    this.incident = engine.arrays.int32(model.hosts.length);
    this.isReported = engine.arrays.uint8(model.hosts.length);
  }

  /**
   * Starts the drain of `node` if the node has been cordoned for a drain, and ends the drain once that cordon
   * is lifted. A plain `kubectl cordon` starts no drain. A drain belongs to the incident that is current when
   * it starts.
   */
  cordonChanged(node: number): void {
    const { state, engine, events } = this.context;
    const wasCordoned = this.isCordoned[node] === 1;
    this.isCordoned[node] = Number(state.draining[node] > this.nodes.bareCordons[node]);
    if (this.isCordoned[node] === 0) this.end(node);
    else if (!wasCordoned) {
      this.active.set(node, true);
      this.incident[node] = engine.queue.incident;
      this.isReported[node] = 0;
      this.evictionTimers.schedule(node, engine.queue.now);
      this.blockedTimers.schedule(node, engine.queue.now + BLOCKED_AFTER);
      events.drainBegan(node);
    }
  }

  /** Returns whether the drain of the cordoned `node` is complete. */
  isDrained(node: number): boolean {
    return !this.active.has(node);
  }

  /** Returns whether every pod that must leave `node` is gone or marked for deletion. */
  isEvicted(node: number): boolean {
    return this.remainingOn(node).every((pod) => this.pods.isTerminating[pod] === 1);
  }

  /**
   * Retries the refused evictions in the cluster of `group`, after the readiness of one of its pods changed.
   */
  budgetChanged(group: number): void {
    const { model, state, engine } = this.context;
    const { pods } = this;
    const budget = model.groups[group].workload?.budget;
    // In a model of a live cluster (`liveState`), each replica can have its own disruption budget even if its
    // group has none.
    if (this.active.count === 0 || (budget === undefined && !model.liveState)) return;
    const { among = [group] } = budget ?? {};
    const { now } = engine.queue;
    for (const node of this.active.among(model.clusters[model.groups[group].cluster].hosts)) {
      const hasPod = among.some((each) => pods.active[pods.firstCount[each] + state.positionOf(node)] > 0);
      if (!(hasPod || model.liveState) || this.evictionTimers.isPending(node)) continue;
      const wait = RETRY_INTERVAL * engine.streams.uniform(this.retryStream[node]);
      this.evictionTimers.schedule(node, now + wait, this.incident[node]);
    }
  }

  /** Completes the drain of `node` if its last pod has just been removed. */
  podRemoved(node: number): void {
    if (this.active.has(node) && this.isEmpty(node))
      this.evictionTimers.schedule(node, this.context.engine.queue.now, this.incident[node]);
  }

  /** Returns what the drain of `node` is waiting for, and the component index of the replica responsible. */
  obstacleOn(node: number): readonly [obstacle: MaintenanceObstacle, blocker: number] {
    const { pods } = this;
    const all = this.remainingOn(node);
    const refused = all.find((pod) => pods.isTerminating[pod] === 0);
    const blocker = refused ?? all.at(0);
    return [
      refused === undefined ? POD_TERMINATING : DISRUPTION_BUDGET_EXHAUSTED,
      blocker === undefined ? NONE : this.context.parts.firstInstance + replicaOfPod(blocker),
    ];
  }

  /** Reports the drain of `node` as blocked, unless it has been reported already. */
  reportBlocked(node: number): void {
    if (this.isReported[node] === 1 || this.isEmpty(node)) return;
    this.isReported[node] = 1;
    this.context.events.drainBlocked(node, ...this.obstacleOn(node));
  }

  private evict(node: number): void {
    const { engine, events } = this.context;
    const { pods } = this;
    for (const pod of pods.shuffledOn(node)) {
      if (pods.node[pod] !== node || pods.isTerminating[pod] === 1 || !this.mayEvict(pod)) continue;
      engine.queue.incident = this.incident[node];
      this.blockedTimers.schedule(node, engine.queue.now + BLOCKED_AFTER);
      this.workloads.delete(pod);
    }
    engine.queue.incident = this.incident[node];
    if (this.isEmpty(node)) {
      events.noted("node drained", node);
      this.end(node);
    }
    events.drainProgressed(node);
  }

  private mayEvict(pod: number): boolean {
    const { pods } = this;
    const { budget } = pods.workloadOf(replicaOfPod(pod));
    if (this.stays(pod)) return false;
    if (budget === undefined || pods.hasStarted[pod] === 0) return true;
    const ready = pods.readyInBudget(pod);
    if (pods.isReadyPod(pod)) return ready > budget.minAvailable;
    return budget.alwaysEvictsUnready || ready >= Math.max(1, budget.minAvailable);
  }

  /**
   * Returns whether a drain leaves `pod` on its node. It does so for a static pod, a DaemonSet pod, and a pod
   * that tolerates the cordon and was bound after the node was cordoned.
   */
  private stays(pod: number): boolean {
    const { isStatic, isDaemon = false, ignoresCordon = false } = this.pods.workloadOf(replicaOfPod(pod));
    return isStatic || isDaemon || (ignoresCordon && this.pods.isBoundLate[pod] === 1);
  }

  /** Returns the pods that must leave `node`. */
  private remainingOn(node: number): number[] {
    return this.pods.podsOn(node).filter((pod) => !this.stays(pod));
  }

  private isEmpty(node: number): boolean {
    const { onNode } = this.pods;
    for (let pod = onNode.first[node]; pod !== NONE; pod = onNode.next[pod])
      if (!this.stays(pod)) return false;
    return true;
  }

  private end(node: number): void {
    if (!this.active.has(node)) return;
    this.active.set(node, false);
    this.evictionTimers.cancel(node);
    this.blockedTimers.cancel(node);
    this.context.events.drainEnded(node);
  }
}
