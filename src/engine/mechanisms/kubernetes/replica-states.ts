/**
 * Derives the state of each replica's instance from the replica's pods. Services count instances rather than
 * pods. The instance normally tracks the current pod. A deleted pod can keep serving while its kubelet has
 * not learned of the deletion, and the instance then tracks that pod until its successor runs.
 */
import { NONE } from "../../../kernel/none.ts";
import { INSTANCE_RUNNING, INSTANCE_STARTING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { InstanceLifecycle } from "../instances.ts";
import { NO_POD, POD_RUNNING, POD_STARTING, type PodTable, replicaOfPod } from "./pod-table.ts";

/**
 * The value in `shown` for a replica whose pod was removed from the Kubernetes API, but still runs because
 * its kubelet is disconnected.
 */
const ORPHAN = -2;

/** Keeps the instance of each replica in step with the state of the replica's pods. */
export class PodReplicaSynchronizer {
  private readonly context: MechanismContext;
  private readonly pods: PodTable;
  private readonly instances: InstanceLifecycle;
  /**
   * For each replica, the pod whose state its instance tracks. The value can also be `ORPHAN`, or -1 for no
   * pod.
   */
  private readonly shown: Int32Array;

  constructor(context: MechanismContext, pods: PodTable, instances: InstanceLifecycle) {
    this.context = context;
    this.pods = pods;
    this.instances = instances;
    this.shown = context.engine.arrays.int32(context.model.instances.length).fill(NONE);
  }

  /**
   * Makes the instance of `replica` track the replica's current pod. This is part of the initial placement.
   */
  begin(replica: number): void {
    this.shown[replica] = this.pods.current[replica];
  }

  /**
   * Returns the pod that the instance of `replica` tracks. Returns -1 if there is no such pod, or if that pod
   * is an orphan.
   */
  podOf(replica: number): number {
    return Math.max(NONE, this.shown[replica]);
  }

  /**
   * Call this before `pod` is removed from the API. If the pod is running and its kubelet is disconnected,
   * the pod keeps serving as an orphan.
   */
  removing(pod: number): void {
    const { status, node } = this.pods;
    const isUnheard = status[pod] === POD_RUNNING && !this.context.state.isConnected(node[pod]);
    if (isUnheard && this.shown[replicaOfPod(pod)] === pod) this.shown[replicaOfPod(pod)] = ORPHAN;
  }

  /**
   * Stops the orphans on `node`: the pods that kept running after they were removed from the API. Called when
   * the node has reconnected or gone down.
   */
  stopOrphans(node: number): void {
    for (const replica of this.context.state.instancesOn(node))
      if (this.shown[replica] === ORPHAN) this.show(replica, this.pods.current[replica]);
  }

  /**
   * Returns whether the instance of the pod's replica tracks `pod` and is waiting for that pod to start. If
   * so, the current incident is also set to the one that took the replica down, so that the caller can
   * announce what the pod is waiting for.
   */
  isAwaited(pod: number): boolean {
    const { state, engine } = this.context;
    const replica = replicaOfPod(pod);
    if (this.shown[replica] !== pod || state.phase[replica] >= INSTANCE_STARTING) return false;
    engine.queue.incident = this.pods.incident[replica];
    return true;
  }

  /** Takes the instance of `replica` down without a graceful shutdown, after its containers have died. */
  crash(replica: number): void {
    if (this.context.state.phase[replica] >= INSTANCE_STARTING) this.instances.lose(replica);
    this.refresh(replica);
  }

  /** Updates the instance of `replica` after one of its pods has changed. */
  refresh(replica: number): void {
    const pod = this.choose(replica);
    if (pod !== ORPHAN) this.show(replica, pod);
  }

  private show(replica: number, pod: number): void {
    const { state, events } = this.context;
    const status = pod === NONE ? NO_POD : this.pods.status[pod];
    const isOther = pod !== this.shown[replica];
    this.shown[replica] = pod;
    if (isOther) events.podChanged(replica);
    if (status === POD_RUNNING && state.phase[replica] === INSTANCE_RUNNING) {
      if (!isOther) return;
      const source = state.hostOf[replica];
      this.moveTo(replica, pod);
      events.podReplaced(replica, source);
      return;
    }
    if (state.phase[replica] >= INSTANCE_STARTING && (isOther || status < POD_STARTING)) {
      events.instanceStopping(replica);
      this.instances.lose(replica);
      events.instanceWaiting(replica);
    }
    if (status < POD_STARTING) {
      if (isOther || pod === NONE || this.pods.isTerminating[pod] === 1) state.detach(replica);
    } else this.start(replica, pod);
  }

  private choose(replica: number): number {
    const { status, isTerminating, current } = this.pods;
    const shown = this.shown[replica];
    const pod = current[replica];
    const outlivesDeletion =
      shown === ORPHAN || (isTerminating[shown] === 1 && status[shown] === POD_RUNNING);
    if (!outlivesDeletion) return pod;
    const isReplaced = pod !== NONE && status[pod] === POD_RUNNING;
    return this.context.state.available[replica] === 1 && !isReplaced ? shown : pod;
  }

  private start(replica: number, pod: number): void {
    const { state, engine, events } = this.context;
    const { incident } = engine.queue;
    engine.queue.incident = this.pods.incident[replica];
    if (state.phase[replica] < INSTANCE_STARTING) {
      this.moveTo(replica, pod);
      state.setPhase(replica, INSTANCE_STARTING);
      events.instanceStarting(replica);
    }
    if (this.pods.status[pod] === POD_RUNNING) {
      state.setPhase(replica, INSTANCE_RUNNING);
      events.instanceRunning(replica);
    }
    engine.queue.incident = incident;
  }

  private moveTo(replica: number, pod: number): void {
    const { state } = this.context;
    if (state.hostOf[replica] === this.pods.node[pod]) return;
    state.detach(replica);
    state.attach(replica, this.pods.node[pod]);
  }
}
