/** Carries out the scripted actions on nodes and pods. An action waits while the cluster's API is down. */
import { NONE } from "../../../kernel/none.ts";
import type { ScriptedKubernetesAction } from "../../../model/kubernetes.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { NodeController } from "./node-controller.ts";
import type { PodEvictions } from "./pod-evictions.ts";
import { PODS_PER_REPLICA, type PodTable } from "./pod-table.ts";
import type { RollingUpdates } from "./rolling-updates.ts";
import type { WorkloadControllers } from "./workloads.ts";

interface KubectlDeps {
  readonly planes: ControlPlaneTracker;
  readonly pods: PodTable;
  readonly nodes: NodeController;
  readonly workloads: WorkloadControllers;
  readonly evictions: PodEvictions;
  readonly updates: RollingUpdates;
}

export class Kubectl {
  private readonly context: MechanismContext;
  private readonly deps: KubectlDeps;
  private readonly beginTimers: ControllerTimers;
  private readonly endTimers: ControllerTimers;
  /** For each script entry that has begun, its position in the order in which the entries began. */
  private readonly order: Int32Array;
  /**
   * For each node, the number of script entries that had begun when `endCordons` was last called for the
   * node. That call happens, for example, when the Node object is deleted. It lifted the cordons of those
   * entries, so they must not uncordon the node when they end.
   */
  private readonly deletedAfter: Int32Array;
  private readonly begun: Int32Array;

  constructor(context: MechanismContext, deps: KubectlDeps) {
    this.context = context;
    this.deps = deps;
    const { script } = context.model;
    const { arrays } = context.engine;
    this.order = arrays.int32(script.length);
    this.deletedAfter = arrays.int32(context.model.hosts.length);
    this.begun = arrays.int32(1);
    const clusterOf = (event: number): number => this.actionOf(event).cluster;
    this.beginTimers = deps.planes.timers(script.length, clusterOf, (event) => this.begin(event));
    this.endTimers = deps.planes.timers(script.length, clusterOf, (event) => this.end(event));
  }

  /** Carries out the action of the script entry `event`, as part of the current incident. */
  run(event: number): void {
    this.beginTimers.wake(event);
  }

  /** Ends the scripted cordons of `node`, because deleting a Node object also removes its cordon. */
  nodeDeleted(node: number): void {
    this.endCordons(node);
  }

  /** Ends all scripted cordons and drains of `node` now. */
  endCordons(node: number): void {
    this.deletedAfter[node] = this.begun[0];
    const { manualCordons, bareCordons } = this.deps.nodes;
    while (manualCordons[node] > 0) this.uncordon(node, bareCordons[node] > 0);
  }

  private uncordon(node: number, isBare: boolean): void {
    if (isBare) this.deps.nodes.bareCordons[node]--;
    this.deps.nodes.manualCordons[node]--;
    this.context.state.endDraining(node);
    this.context.events.cordonChanged(node);
  }

  private actionOf(event: number): ScriptedKubernetesAction {
    return this.context.model.script[event].action as ScriptedKubernetesAction;
  }

  private begin(event: number): void {
    const { state, engine, events } = this.context;
    const { nodes, evictions, updates } = this.deps;
    const { kind, subjects, duration, isForced, isBroken } = this.actionOf(event);
    const { incident } = engine.queue;
    this.order[event] = this.begun[0]++;
    this.endTimers.schedule(event, engine.queue.now + duration);
    if (kind === "update") updates.update(subjects, isBroken);
    else if (kind === "undo") updates.undo(subjects);
    for (const subject of subjects) {
      engine.queue.incident = incident;
      if (kind === "delete-pod") this.deletePod(subject, isForced);
      else if (kind === "delete-node") nodes.deregister(subject);
      else if (kind === "out-of-service") evictions.setOutOfService(subject, true);
      else if (kind === "drain" || kind === "cordon") {
        if (kind === "cordon") nodes.bareCordons[subject]++;
        nodes.manualCordons[subject]++;
        state.beginDraining(subject);
        events.cordonChanged(subject);
      }
    }
  }

  private end(event: number): void {
    const { kind, subjects } = this.actionOf(event);
    for (const node of subjects) {
      if (kind === "out-of-service") this.deps.evictions.setOutOfService(node, false);
      else if (this.order[event] >= this.deletedAfter[node]) this.uncordon(node, kind === "cordon");
    }
  }

  /**
   * Deletes the current pod of `replica`. If `isForced` is set, the deletion takes effect at once, and
   * applies instead to the replica's terminating pod if there is one.
   */
  private deletePod(replica: number, isForced: boolean): void {
    const { pods, workloads } = this.deps;
    let pod = pods.current[replica];
    if (isForced)
      for (let other = PODS_PER_REPLICA * replica; other < PODS_PER_REPLICA * (replica + 1); other++)
        if (pods.isTerminating[other] === 1) pod = other;
    if (pod === NONE) return;
    if (isForced) workloads.remove(pod);
    else workloads.delete(pod);
  }
}
