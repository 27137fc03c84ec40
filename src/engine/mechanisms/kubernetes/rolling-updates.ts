/**
 * Updates of workloads (pkg/controller/deployment/rolling.go and the StatefulSet controller). A Deployment
 * has at most `maxSurge` extra pods and keeps all but `maxUnavailable` replicas ready. With the Recreate
 * strategy, it stops all pods first instead. A StatefulSet replaces one pod at a time, starting from the
 * highest ordinal. An update that cannot proceed waits, because nothing rolls it back.
 */
import { NONE } from "../../../kernel/none.ts";
import { builtInCauseIndex } from "../../../model/parts.ts";
import { POD_UNREADY, POD_UNSCHEDULABLE } from "../changes/obstacles.ts";
import { RolloutWaitTracker } from "../changes/rollout-waits.ts";
import type { StageRunner } from "../changes/rollouts.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import { POD_PENDING, type PodTable, replicaOfPod } from "./pod-table.ts";
import type { WorkloadControllers } from "./workloads.ts";

/**
 * The time without progress after which an update is reported as stalled (progressDeadlineSeconds), in
 * seconds.
 */
const PROGRESS_DEADLINE = 600;

export class RollingUpdates implements StageRunner {
  private readonly context: MechanismContext;
  private readonly pods: PodTable;
  private readonly workloads: WorkloadControllers;
  private readonly stepTimers: ControllerTimers;
  private readonly deadlineTimers: ControllerTimers;
  private readonly waits: RolloutWaitTracker;
  /** For each workload, the incident of its update, or -1 while no update is in progress. */
  private readonly incident: Int32Array;
  /** For each workload, the number of its latest version, which rises with every update. */
  private readonly versions: Int32Array;
  /** For each replica, its desired version before the latest update. */
  private readonly previous: Int32Array;
  /** For each change, the workload that its rollout is updating, or -1. */
  private readonly groupOfChange: Int32Array;
  /** For each replica, the change that it has yet to receive, or -1. */
  private readonly change: Int32Array;

  constructor(
    context: MechanismContext,
    planes: ControlPlaneTracker,
    pods: PodTable,
    workloads: WorkloadControllers,
  ) {
    this.context = context;
    this.pods = pods;
    this.workloads = workloads;
    const { model, engine } = context;
    this.stepTimers = planes.groupTimers((group) => this.step(group));
    this.deadlineTimers = planes.groupTimers((group) => this.reportStall(group));
    this.waits = new RolloutWaitTracker(context);
    this.incident = engine.arrays.int32(model.groups.length).fill(NONE);
    this.versions = engine.arrays.int32(model.groups.length);
    this.previous = engine.arrays.int32(model.instances.length);
    this.groupOfChange = engine.arrays.int32(model.changes.length).fill(NONE);
    this.change = engine.arrays.int32(model.instances.length).fill(NONE);
  }

  beginStage(change: number, stage: number): void {
    const { model, parts, events, state } = this.context;
    const { subjects } = model.changes[change].stages[stage];
    events.incidentOpened(
      builtInCauseIndex(model, "rollout"),
      parts.firstCluster + state.clusterOf(subjects[0]),
    );
    this.groupOfChange[change] = model.instances[subjects[0]].group;
    for (const replica of subjects) this.change[replica] = change;
    this.update(subjects, false);
  }

  /** Withdraws the update of `change`. Every replica keeps the version that it has now. */
  stopStage(change: number): void {
    const group = this.groupOfChange[change];
    const { current, version, replicasOf } = this.pods;
    for (const replica of replicasOf[group]) {
      if (this.change[replica] !== change) continue;
      this.change[replica] = NONE;
      if (current[replica] !== NONE) this.workloads.desired[replica] = version[current[replica]];
    }
    this.stepTimers.schedule(group, this.context.engine.queue.now, this.incident[group]);
  }

  /**
   * Starts to update `replicas` to a new version, as part of the current incident. If `isBroken` is true, the
   * new version number is negative.
   */
  update(replicas: readonly number[], isBroken: boolean): void {
    const { instances } = this.context.model;
    for (const group of new Set(replicas.map((replica) => instances[replica].group))) this.versions[group]++;
    for (const replica of replicas)
      this.setDesired(replica, (isBroken ? -1 : 1) * this.versions[instances[replica].group]);
  }

  /** Starts to return `replicas` to the version that they had before their latest update. */
  undo(replicas: readonly number[]): void {
    for (const replica of replicas) this.setDesired(replica, this.previous[replica]);
  }

  /** Continues the update of `group`, if there is one, after one of its pods has changed. */
  wake(group: number): void {
    if (this.incident[group] !== NONE) this.stepTimers.wake(group);
  }

  private setDesired(replica: number, version: number): void {
    const { model, engine } = this.context;
    const { group } = model.instances[replica];
    this.previous[replica] = this.workloads.desired[replica];
    this.workloads.desired[replica] = version;
    this.incident[group] = engine.queue.incident;
    this.stepTimers.wake(group);
    this.deadlineTimers.schedule(group, engine.queue.now + PROGRESS_DEADLINE);
  }

  private step(group: number): void {
    const { pods } = this;
    if (this.incident[group] === NONE) return;
    const replicas = pods.replicasOf[group];
    const { kind, recreates } = pods.workloadOf(replicas[0]);
    let isAnyApplied = false;
    for (const replica of replicas) isAnyApplied = this.settle(replica, group) || isAnyApplied;
    this.context.engine.queue.incident = this.incident[group];
    if (isAnyApplied) {
      // Continue after the other events of this instant, so that a version that fails at once halts the
      // update.
      this.stepTimers.wake(group);
      return;
    }
    if (kind === "StatefulSet") this.replaceHighest(replicas);
    else if (!recreates) this.roll(group);
    else for (const replica of replicas) if (this.isOutdated(replica)) this.replace(replica, undefined);
    if (replicas.every((replica) => this.isDone(replica))) this.finish(group);
  }

  /**
   * Deletes the surge pod of `replica` if it is obsolete, or deletes the old pod if the surge pod is ready.
   * Returns whether this call has completed the replica's pending change.
   */
  private settle(replica: number, group: number): boolean {
    const { engine, events, parts } = this.context;
    const { pods, workloads } = this;
    const surge = pods.surge[replica];
    engine.queue.incident = this.incident[group];
    if (surge !== NONE && (pods.version[surge] !== workloads.desired[replica] || !this.isOutdated(replica)))
      workloads.delete(surge);
    else if (pods.isReadyPod(surge)) workloads.delete(pods.current[replica]);
    const change = this.change[replica];
    if (change === NONE || this.isOutdated(replica) || !pods.isReadyPod(pods.current[replica])) return false;
    this.change[replica] = NONE;
    this.waits.end(change);
    this.deadlineTimers.schedule(group, engine.queue.now + PROGRESS_DEADLINE);
    events.workDone(change, parts.firstInstance + replica);
    events.changeApplied(change, parts.firstInstance + replica);
    return true;
  }

  private isOutdated(replica: number): boolean {
    const pod = this.pods.current[replica];
    return pod !== NONE && this.pods.version[pod] !== this.workloads.desired[replica];
  }

  private isDone(replica: number): boolean {
    return this.change[replica] === NONE && !this.isOutdated(replica) && this.pods.surge[replica] === NONE;
  }

  /**
   * Advances the rolling update of the Deployment `group`. Adds surge pods up to `maxSurge`, and then
   * replaces as many outdated pods as `maxUnavailable` allows.
   */
  private roll(group: number): void {
    const { pods } = this;
    const replicas = pods.replicasOf[group];
    const { maxSurge, maxUnavailable } = pods.workloadOf(replicas[0]);
    const isReady = (replica: number): boolean => pods.isReadyPod(pods.current[replica]);
    const hasSurge = (replica: number): boolean => pods.surge[replica] !== NONE;
    let allowance = maxUnavailable;
    let surges = 0;
    for (const replica of replicas) {
      if (this.isOutdated(replica)) surges += Number(hasSurge(replica));
      else if (!isReady(replica)) allowance--;
    }
    if (surges === maxSurge && allowance <= 0) return;
    const outdated = this.inOrderOfRemoval(replicas.filter((replica) => this.isOutdated(replica)));
    const [ready, unready] = [outdated.filter(isReady), outdated.filter((replica) => !isReady(replica))];
    // Surge pods go first to the unready pods that exceed the `maxUnavailable` allowance. The first `inPlace`
    // unready pods fit within the allowance and are replaced directly, so they get surge pods last.
    const inPlace = Math.max(0, allowance);
    for (const replica of [...unready.slice(inPlace), ...ready.toReversed(), ...unready.slice(0, inPlace)]) {
      if (surges === maxSurge) break;
      if (hasSurge(replica)) continue;
      surges++;
      this.beginWork(replica);
      this.workloads.addSurge(replica);
    }
    if (allowance <= 0) return;
    for (const replica of [...unready, ...ready.sort((a, b) => Number(hasSurge(a)) - Number(hasSurge(b)))]) {
      if (allowance-- <= 0) break;
      this.replace(replica, this.workloads.desired[replica]);
    }
  }

  /**
   * Sorts `replicas` of one workload for removal. Unscheduled pods come first, then pods on the nodes that
   * run the most pods of the workload. Ties are broken at random.
   */
  private inOrderOfRemoval(replicas: number[]): number[] {
    const { state } = this.context;
    const { pods } = this;
    const keyOf = (replica: number): number => {
      const pod = pods.current[replica];
      const node = pods.node[pod];
      if (node === NONE) return -1;
      const siblings = pods.active[pods.firstCount[pods.groupOf(pod)] + state.positionOf(node)];
      return 1 / (siblings + state.ranks.uniform(node, pod + this.versions[pods.groupOf(pod)]));
    };
    return replicas
      .map((replica) => ({ replica, key: keyOf(replica) }))
      .sort((a, b) => a.key - b.key)
      .map(({ replica }) => replica);
  }

  /**
   * Deletes the outdated pod with the highest ordinal, provided that all pods with higher ordinals are ready.
   * In an ordered StatefulSet, no pod is deleted unless all pods are ready.
   */
  private replaceHighest(replicas: readonly number[]): void {
    const { pods } = this;
    const isReady = (replica: number): boolean => pods.isReadyPod(pods.current[replica]);
    if (pods.workloadOf(replicas[0]).isOrdered && !replicas.every(isReady)) return;
    const next = replicas.findLast((replica) => this.isOutdated(replica) || !isReady(replica));
    if (next !== undefined && this.isOutdated(next) && pods.isTerminating[pods.current[next]] === 0)
      this.replace(next, undefined);
  }

  private replace(replica: number, version: number | undefined): void {
    if (this.pods.surge[replica] === NONE) this.beginWork(replica);
    this.workloads.replace(this.pods.current[replica], version);
  }

  private beginWork(replica: number): void {
    const { model, state, engine, events, parts } = this.context;
    const incident = this.incident[model.instances[replica].group];
    if (state.available[replica] === 1) this.pods.incident[replica] = incident;
    if (this.change[replica] !== NONE) events.workBegan(this.change[replica], parts.firstInstance + replica);
    engine.queue.incident = incident;
  }

  private finish(group: number): void {
    this.incident[group] = NONE;
    this.deadlineTimers.cancel(group);
    for (let change = 0; change < this.groupOfChange.length; change++) {
      if (this.groupOfChange[change] !== group) continue;
      this.groupOfChange[change] = NONE;
      this.waits.end(change);
      this.context.events.stageEnded(change);
    }
  }

  /**
   * Reports every rollout that is updating the workload `group` as stalled, with a pending or unready pod as
   * the reason.
   */
  private reportStall(group: number): void {
    const { parts } = this.context;
    const { pods } = this;
    const replicas = pods.replicasOf[group];
    const all = replicas.flatMap((replica) => [pods.surge[replica], pods.current[replica]]);
    const blocker = all.find((pod) => pod !== NONE && !pods.isReadyPod(pod));
    const isPending = blocker !== undefined && pods.status[blocker] === POD_PENDING;
    const part = parts.firstInstance + (blocker === undefined ? replicas[0] : replicaOfPod(blocker));
    this.groupOfChange.forEach((updated, change) => {
      if (updated === group)
        this.waits.begin(change, part, isPending ? POD_UNSCHEDULABLE : POD_UNREADY, part);
    });
  }
}
