/**
 * Removes pods from failed nodes (pkg/controller/tainteviction and pkg/controller/podgc). A pod is marked for
 * deletion when its toleration of the node's taint ends, but it stays until its kubelet confirms that it has
 * stopped. Two cases need no confirmation:
 * - The garbage collector removes the pod if the Node is deleted or tainted as out of service.
 * - Longhorn removes the pod if Longhorn's pod deletion policy covers it.
 */
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { NodeController } from "./node-controller.ts";
import { PODS_PER_REPLICA, type PodTable, replicaOfPod } from "./pod-table.ts";
import type { WorkloadControllers } from "./workloads.ts";

/** The interval at which the garbage collector runs (gcCheckPeriod), in seconds. */
const COLLECTION_PERIOD = 20;
/** The time for which the pods of a deleted Node are left alone (quarantineTime), in seconds. */
const QUARANTINE = 40;
/**
 * The default `terminationGracePeriodSeconds` of a pod, in seconds. Longhorn waits this long before it
 * deletes the pod by force.
 */
const GRACE_PERIOD = 30;

interface EvictionDeps {
  readonly planes: ControlPlaneTracker;
  readonly pods: PodTable;
  readonly nodes: NodeController;
  readonly workloads: WorkloadControllers;
  readonly isOutOfService: Uint8Array;
}

export class PodEvictions {
  private readonly context: MechanismContext;
  private readonly deps: EvictionDeps;
  private readonly tolerationTimers: ControllerTimers;
  private readonly collectionTimers: ControllerTimers;
  private readonly releaseTimers: ControllerTimers;
  private readonly stream: Int32Array;

  constructor(context: MechanismContext, deps: EvictionDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    this.tolerationTimers = deps.planes.hostTimers((node) => this.evictDue(node));
    this.collectionTimers = deps.planes.hostTimers((node) => this.collect(node));
    this.releaseTimers = deps.planes.instanceTimers((replica) => this.release(replica));
    this.stream = Int32Array.from(model.hosts, ({ name, cluster }) =>
      model.clusters[cluster].kubernetes === undefined ? NONE : engine.stream(`${name}|pod collection`),
    );
  }

  /** Schedules the next eviction from `node`, after it has gained or lost its NoExecute taint. */
  taintChanged(node: number): void {
    const { pods, nodes } = this.deps;
    let next = Infinity;
    if (nodes.taintedAt[node] < Infinity && !this.context.model.liveState?.brokenNodes.has(node))
      for (const pod of pods.podsOn(node)) next = Math.min(next, this.evictionTime(pod, node));
    this.tolerationTimers.schedule(node, Math.max(next, this.context.engine.queue.now), nodes.incident[node]);
  }

  /** Marks the pods of a node that has just become NotReady as unready. */
  nodeNotReady(node: number): void {
    const { pods, isOutOfService } = this.deps;
    for (const pod of pods.podsOn(node)) {
      pods.setReady(pod, false);
      if (pods.isTerminating[pod] === 1) this.podDeleted(pod);
    }
    if (isOutOfService[node] === 1) this.collectAfter(node, 0, 1);
  }

  /**
   * Schedules the removal of the pods of a deleted Node. One run of the garbage collector notices the pods.
   * The first or second run after the `QUARANTINE` period removes them.
   */
  nodeDeleted(node: number): void {
    this.collectAfter(node, QUARANTINE, 2);
  }

  /**
   * Restarts the `QUARANTINE` period for the pods of the deleted Nodes of `cluster`, because a new controller
   * has taken over.
   */
  restart(cluster: number): void {
    for (const node of this.context.model.clusters[cluster].hosts)
      if (this.deps.nodes.isRegistered[node] === 0 && this.collectionTimers.isPending(node))
        this.nodeDeleted(node);
  }

  /** Adds or removes the out-of-service taint, which no pod tolerates. */
  setOutOfService(node: number, isTainted: boolean): void {
    const { pods, workloads, isOutOfService } = this.deps;
    if (isOutOfService[node] === (isTainted ? 1 : 0)) return;
    isOutOfService[node] = isTainted ? 1 : 0;
    this.context.events.outOfServiceChanged(node, isTainted);
    if (!isTainted) return;
    for (const pod of pods.shuffledOn(node)) if (pods.node[pod] === node) workloads.delete(pod);
    this.collectAfter(node, 0, 1);
  }

  /**
   * Schedules Longhorn's forced deletion of the terminating `pod` for the end of its grace period, if
   * Longhorn's pod deletion policy covers it.
   */
  podDeleted(pod: number): void {
    const replica = replicaOfPod(pod);
    if (this.deps.pods.workloadOf(replica).isReleased)
      this.releaseTimers.schedule(replica, this.context.engine.queue.now + GRACE_PERIOD);
  }

  private release(replica: number): void {
    const { pods, nodes, workloads } = this.deps;
    for (let pod = PODS_PER_REPLICA * replica; pod < PODS_PER_REPLICA * (replica + 1); pod++)
      if (pods.isTerminating[pod] === 1 && nodes.isNotReady[pods.node[pod]] === 1) workloads.remove(pod);
  }

  private evictionTime(pod: number, node: number): number {
    const { pods, nodes } = this.deps;
    if (pods.isTerminating[pod] === 1) return Infinity;
    return nodes.taintedAt[node] + pods.workloadOf(replicaOfPod(pod)).toleration;
  }

  private evictDue(node: number): void {
    const { engine, events } = this.context;
    const { pods, nodes } = this.deps;
    for (const pod of pods.shuffledOn(node)) {
      if (pods.node[pod] !== node || this.evictionTime(pod, node) > engine.queue.now) continue;
      engine.queue.incident = nodes.incident[node];
      events.podEvicted(pod);
    }
    this.taintChanged(node);
  }

  /**
   * Schedules the garbage collection of the pods on `node`. It runs after `delay` seconds plus a random wait
   * of up to `periods` collection periods.
   */
  private collectAfter(node: number, delay: number, periods: number): void {
    const { queue, streams } = this.context.engine;
    const wait = delay + periods * COLLECTION_PERIOD * streams.uniform(this.stream[node]);
    this.collectionTimers.schedule(node, queue.now + wait);
  }

  private collect(node: number): void {
    const { pods, nodes, workloads, isOutOfService } = this.deps;
    const isAbandoned = isOutOfService[node] === 1 && nodes.isNotReady[node] === 1;
    if (nodes.isRegistered[node] === 1 && !isAbandoned) return;
    for (const pod of pods.shuffledOn(node)) if (pods.node[pod] === node) workloads.remove(pod);
  }
}
