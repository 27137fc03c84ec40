/**
 * The attach-detach controller (pkg/controller/volume/attachdetach), for volumes that only one node at a time
 * can attach. A volume stays attached while any pod of its replica is bound to the node, even a terminating
 * pod on a dead node. Once that pod is gone, the volume is detached if the kubelet confirms the unmount, the
 * node is out of service, or Longhorn releases the volume. Otherwise the volume is detached by force after
 * six minutes. Neither step begins while the CSI controller or the API that it calls is down, and a disk
 * of a VM stays while its hypervisor is (held-disks.ts).
 */

import { NONE } from "../../../kernel/none.ts";
import type { KubernetesSettings } from "../../../model/kubernetes.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import { HeldDisks } from "./held-disks.ts";
import type { NodeController } from "./node-controller.ts";
import { POD_BOUND, PODS_PER_REPLICA, type PodTable } from "./pod-table.ts";
import type { PodReplicaSynchronizer } from "./replica-states.ts";
import type { PodStartGate } from "./start-needs.ts";

/** The wait before a forced detach (ReconcilerMaxWaitForUnmountDuration), in seconds. */
export const FORCED_DETACH_AFTER = 360;
/** The interval at which the controller runs (ReconcilerLoopPeriod), in seconds. */
const LOOP_PERIOD = 0.1;

/**
 * The state of a volume that is attached to no node. The states that follow refer to the volume's node in
 * `VolumeAttachments.node`.
 */
const DETACHED = 0;
const ATTACHING = 1;
const ATTACHED = 2;
/** The state of a volume that no pod on its node needs, but whose unmount has not been confirmed. */
const ABANDONED = 3;
const DETACHING = 4;
/** The state of a volume that its hypervisor refuses to detach. */
const HELD = 5;

interface AttachmentDeps {
  readonly planes: ControlPlaneTracker;
  readonly pods: PodTable;
  readonly replicas: PodReplicaSynchronizer;
  readonly nodes: NodeController;
  readonly isOutOfService: Uint8Array;
  readonly startNeeds: PodStartGate;
}

export class VolumeAttachments {
  readonly heldDisks: HeldDisks;
  private readonly context: MechanismContext;
  private readonly deps: AttachmentDeps;
  private readonly checkTimers: ControllerTimers;
  /** For each replica, the timer that advances its volume to the next attachment state. */
  private readonly stepTimers: ControllerTimers;
  private readonly status: Uint8Array;
  private readonly node: Int32Array;
  /** For each replica, the component without which its volume cannot be attached or detached now, or -1. */
  private readonly awaited: Int32Array;
  /** For each cluster, the replicas with a volume that only one node at a time can attach. */
  private readonly replicasIn: readonly (readonly number[])[];

  constructor(context: MechanismContext, deps: AttachmentDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine, state } = context;
    this.checkTimers = deps.planes.instanceTimers((replica) => this.check(replica));
    this.stepTimers = deps.planes.instanceTimers((replica) => this.endStep(replica));
    this.status = engine.arrays.uint8(model.instances.length);
    this.node = engine.arrays.int32(model.instances.length).fill(NONE);
    this.heldDisks = new HeldDisks(context, this.node, (replica) => this.podsChanged(replica));
    this.awaited = engine.arrays.int32(model.instances.length).fill(NONE);
    this.replicasIn = model.clusters.map(({ instances }) =>
      instances.filter((instance) => state.groupOf(instance).workload?.attachesVolume),
    );
  }

  /** Attaches the volume of `replica` to `node` in the initial placement. */
  begin(replica: number, node: number): void {
    this.status[replica] = ATTACHED;
    this.node[replica] = node;
  }

  /** Returns whether a pod of `replica` on `node` has its volume, or needs none. */
  isMountable(replica: number, node: number): boolean {
    if (!this.deps.pods.workloadOf(replica).attachesVolume) return true;
    return this.status[replica] === ATTACHED && this.node[replica] === node;
  }

  /** Returns whether a terminating pod of `replica` keeps its volume attached. */
  isHeldByOldPod(replica: number): boolean {
    const { pods } = this.deps;
    if (!pods.workloadOf(replica).attachesVolume || this.status[replica] !== ATTACHED) return false;
    for (let pod = PODS_PER_REPLICA * replica; pod < PODS_PER_REPLICA * (replica + 1); pod++)
      if (pods.isTerminating[pod] === 1 && pods.node[pod] === this.node[replica]) return true;
    return false;
  }

  /**
   * Schedules a check of the volume of `replica`, because one of the replica's pods has been bound or
   * removed. The volume stays attached if a pod is recreated on the same node before that check.
   */
  podsChanged(replica: number): void {
    if (this.deps.pods.workloadOf(replica).attachesVolume && !this.checkTimers.isPending(replica))
      this.checkTimers.schedule(replica, this.context.engine.queue.now + LOOP_PERIOD);
  }

  /** Checks the abandoned volumes of `node`, which has reconnected or was tainted as out of service. */
  nodeChanged(node: number): void {
    for (const replica of this.replicasIn[this.context.model.hosts[node].cluster])
      if (this.node[replica] === node && this.status[replica] === ABANDONED) this.checkTimers.wake(replica);
  }

  /**
   * Restarts the forced-detach timeout of each abandoned volume in `cluster`, because a new controller has
   * become the leader.
   */
  restart(cluster: number): void {
    for (const replica of this.replicasIn[cluster])
      if (this.status[replica] === ABANDONED) this.beginStep(replica, ABANDONED, FORCED_DETACH_AFTER);
  }

  /** Returns the node that has the volume of `replica` attached for one of its pods, if there is one. */
  holderOf(replica: number): number | undefined {
    return this.status[replica] === ATTACHED ? this.node[replica] : undefined;
  }

  /** Returns the component for which the volume of `replica` waits, or -1. */
  awaitedBy(replica: number): number {
    return this.awaited[replica];
  }

  /** Returns the hypervisor that would refuse to detach the volume of `replica`, or -1. */
  hypervisorHolding(replica: number): number {
    return this.status[replica] === DETACHED ? NONE : this.heldDisks.hypervisorHolding(replica);
  }

  private check(replica: number): void {
    const { events } = this.context;
    const { nodes, isOutOfService } = this.deps;
    const status = this.status[replica];
    const node = this.node[replica];
    if (this.awaited[replica] !== NONE) this.beginOperation(replica, status);
    else if (status === HELD) this.beginOperation(replica, DETACHING);
    else if (status === DETACHED) this.attach(replica);
    if (status >= DETACHING || this.awaited[replica] !== NONE) this.announceWait(replica);
    if (status !== ATTACHED && status !== ABANDONED) return;
    if (this.hasPodOn(replica, node)) {
      this.stepTimers.cancel(replica);
      this.status[replica] = ATTACHED;
      events.volumeAttached(replica);
      return;
    }
    const isReleased =
      this.deps.pods.workloadOf(replica).isReleased &&
      (nodes.isNotReady[node] === 1 || nodes.isRegistered[node] === 0);
    if (nodes.isReporting(node) || isOutOfService[node] === 1 || isReleased)
      this.beginOperation(replica, DETACHING);
    else if (status === ATTACHED) this.beginStep(replica, ABANDONED, FORCED_DETACH_AFTER);
    this.announceWait(replica);
  }

  private announceWait(replica: number): void {
    const { pods, replicas } = this.deps;
    const pod = pods.current[replica];
    if (pod === NONE || pods.status[pod] !== POD_BOUND || !replicas.isAwaited(pod)) return;
    const { events } = this.context;
    if (this.awaited[replica] === NONE) events.detachAwaited(replica, this.node[replica]);
    else events.dependencyAwaited(replica, this.awaited[replica]);
  }

  private hasPodOn(replica: number, node: number): boolean {
    for (let pod = PODS_PER_REPLICA * replica; pod < PODS_PER_REPLICA * (replica + 1); pod++)
      if (this.deps.pods.node[pod] === node) return true;
    return false;
  }

  private attach(replica: number): void {
    const { current, surge, node } = this.deps.pods;
    const nodeOf = (pod: number): number => (pod === NONE ? NONE : node[pod]);
    this.node[replica] = nodeOf(current[replica]) === NONE ? nodeOf(surge[replica]) : node[current[replica]];
    if (this.node[replica] !== NONE) this.beginOperation(replica, ATTACHING);
  }

  /** Begins ATTACHING or DETACHING, or waits in that state for what the driver needs. */
  private beginOperation(replica: number, status: number): void {
    const { attach, detach } = this.settingsOf(replica);
    this.awaited[replica] = this.deps.startNeeds.holdVolume(replica);
    if (this.awaited[replica] !== NONE) this.beginStep(replica, status, Infinity);
    else if (status === ATTACHING) this.beginStep(replica, status, attach);
    else if (this.heldDisks.hold(replica)) this.beginStep(replica, HELD, Infinity);
    else this.beginStep(replica, status, detach);
  }

  private beginStep(replica: number, status: number, seconds: number): void {
    this.status[replica] = status;
    const end = this.context.engine.queue.now + seconds;
    this.stepTimers.schedule(replica, end, this.deps.pods.incident[replica]);
  }

  private endStep(replica: number): void {
    if (this.status[replica] === ABANDONED) {
      if (this.heldDisks.hypervisorHolding(replica) === NONE)
        this.context.events.noted("volume forced off", replica, this.node[replica]);
      this.beginOperation(replica, DETACHING);
      if (this.awaited[replica] !== NONE) this.announceWait(replica);
      return;
    }
    this.status[replica] = this.status[replica] === ATTACHING ? ATTACHED : DETACHED;
    this.check(replica);
  }

  private settingsOf(replica: number): KubernetesSettings {
    const { model, state } = this.context;
    return model.clusters[state.clusterOf(replica)].kubernetes as KubernetesSettings;
  }
}
