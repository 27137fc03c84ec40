/**
 * The ReplicaSet and StatefulSet controllers, which keep one pod per replica. A Deployment replaces a pod as
 * soon as it is marked for deletion. A StatefulSet waits until the old pod is gone, and by default also until
 * all replicas with lower ordinals are ready.
 */
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { Kubelets } from "./kubelets.ts";
import { NO_POD, PODS_PER_REPLICA, type PodTable, replicaOfPod } from "./pod-table.ts";
import type { PodReplicaSynchronizer } from "./replica-states.ts";
import type { PodScheduler } from "./scheduler.ts";
import type { VolumeAttachments } from "./volume-attachments.ts";

interface WorkloadDeps {
  readonly planes: ControlPlaneTracker;
  readonly pods: PodTable;
  readonly replicas: PodReplicaSynchronizer;
  readonly scheduler: PodScheduler;
  readonly kubelets: Kubelets;
  readonly attachments: VolumeAttachments;
}

export class WorkloadControllers {
  /** For each replica, the version that its pods should have. */
  readonly desired: Int32Array;
  private readonly context: MechanismContext;
  private readonly deps: WorkloadDeps;
  private readonly timers: ControllerTimers;
  /** For each workload, the number of replicas without a current pod. */
  private readonly missing: Int32Array;

  constructor(context: MechanismContext, deps: WorkloadDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    this.desired = engine.arrays.int32(model.instances.length);
    this.missing = engine.arrays.int32(model.groups.length);
    this.timers = deps.planes.groupTimers((group) => this.createMissing(group));
  }

  /** Marks `pod` for deletion. A Deployment replaces it with a pod of the same version. */
  delete(pod: number): void {
    const { pods } = this.deps;
    if (pods.status[pod] === NO_POD || pods.isTerminating[pod] === 1) return;
    this.replace(pod, pods.version[pod]);
  }

  /**
   * Marks `pod` for deletion. If it is the current pod of a Deployment's replica, the surge pod takes its
   * place. If there is no surge pod, a new pod of `version` is created. If there is no `version` either, the
   * replica waits until all old pods of the workload are gone. A static pod is restarted in place instead of
   * being deleted.
   */
  replace(pod: number, version: number | undefined): void {
    const { pods, replicas, scheduler, kubelets } = this.deps;
    const replica = replicaOfPod(pod);
    if (pods.workloadOf(replica).isStatic) {
      pods.version[pod] = this.desired[replica];
      if (this.context.state.isConnected(pods.node[pod])) kubelets.restart(replica);
      return;
    }
    const { current, surge } = pods;
    const isReplaced = current[replica] === pod && pods.workloadOf(replica).kind === "Deployment";
    const successor = surge[replica];
    pods.markTerminating(pod);
    scheduler.remove(pod);
    this.context.events.podDeleted(pod);
    if (isReplaced || successor === pod) surge[replica] = NONE;
    if (isReplaced) current[replica] = successor;
    if (isReplaced && successor === NONE) {
      if (version === undefined) this.missing[pods.groupOf(pod)]++;
      else current[replica] = this.createPod(replica, version, pod);
    }
    if (pods.node[pod] === NONE) this.remove(pod);
    else kubelets.sync(pod);
    replicas.refresh(replica);
    if (isReplaced && successor === NONE && version !== undefined) scheduler.add(current[replica]);
    else scheduler.wake(this.context.state.clusterOf(replica));
  }

  /** Removes `pod` from the API, because its kubelet has stopped it or because it is deleted by force. */
  remove(pod: number): void {
    const { pods, replicas, kubelets } = this.deps;
    if (pods.isTerminating[pod] === 0) this.delete(pod);
    if (pods.isTerminating[pod] === 0) return;
    const replica = replicaOfPod(pod);
    const node = pods.node[pod];
    replicas.removing(pod);
    kubelets.forget(pod);
    pods.remove(pod);
    if (pods.current[replica] === pod) {
      pods.current[replica] = NONE;
      this.missing[pods.groupOf(pod)]++;
    }
    replicas.refresh(replica);
    this.wake(pods.groupOf(pod));
    this.context.events.podRemoved(replica, node);
  }

  /** Creates a surge pod of the desired version beside the current pod of `replica`. */
  addSurge(replica: number): void {
    const { pods, scheduler } = this.deps;
    pods.surge[replica] = this.createPod(replica, this.desired[replica], NONE);
    scheduler.add(pods.surge[replica]);
  }

  /** Schedules an attempt to create pods for the replicas of `group` that have none. */
  wake(group: number): void {
    if (this.missing[group] > 0) this.timers.wake(group);
  }

  private createMissing(group: number): void {
    const { engine, events } = this.context;
    const { pods, replicas, scheduler } = this.deps;
    const members = pods.replicasOf[group];
    const { kind, isOrdered } = pods.workloadOf(members[0]);
    if (kind === "Deployment" && pods.terminatingIn[group] > 0) return;
    let unready = NONE;
    for (const replica of members) {
      if (pods.current[replica] === NONE) {
        engine.queue.incident = pods.incident[replica];
        if (unready !== NONE) events.predecessorAwaited(replica, unready);
        else {
          this.missing[group]--;
          pods.current[replica] = this.createPod(replica, this.desired[replica], NONE);
          replicas.refresh(replica);
          scheduler.add(pods.current[replica]);
        }
      }
      if (isOrdered && unready === NONE && !pods.isReadyPod(pods.current[replica])) unready = replica;
    }
  }

  /**
   * Creates and returns a pending pod of `replica`. If the replica has no free entry in the pod table, a
   * terminating pod other than `kept` is removed first.
   */
  private createPod(replica: number, version: number, kept: number): number {
    const { pods } = this.deps;
    if (pods.freeEntry(replica) === NONE) this.remove(this.expendablePod(replica, kept));
    const pod = pods.freeEntry(replica);
    pods.create(pod, version);
    return pod;
  }

  /**
   * Returns the terminating pod to remove when `replica` has no free entry in the pod table. It never chooses
   * `kept`, and prefers a pod on a node to which the volume is not attached.
   */
  private expendablePod(replica: number, kept: number): number {
    const { pods, attachments } = this.deps;
    let found = NONE;
    for (let pod = PODS_PER_REPLICA * replica; pod < PODS_PER_REPLICA * (replica + 1); pod++) {
      if (pod === kept || pods.isTerminating[pod] === 0) continue;
      if (found === NONE || attachments.isMountable(replica, pods.node[found])) found = pod;
    }
    return found;
  }
}
