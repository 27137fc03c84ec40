/**
 * Drains a node before planned work stops it: maintenance of the node itself, or a restart or shutdown of its
 * VM. The work waits for the drain, with no time limit unless the cluster sets `drainTimeout`. A node that
 * was drained for work on its VM is uncordoned when the node is back.
 */
import { NONE } from "../../../kernel/none.ts";
import { nestedHostByInstance } from "../../../model/structure/nesting.ts";
import type { MechanismContext } from "../context.ts";
import type { NodeDrainer } from "./drains.ts";

/** The status of the drain that precedes planned work. */
export type PlannedDrainStatus = "waiting" | "drained" | "timed-out";

/**
 * The stage of a node that is not cordoned for a planned stop of its VM. The other stages are `DRAINING` and
 * `VM_STOPPED`.
 */
const UNAFFECTED = 0;
const DRAINING = 1;
const VM_STOPPED = 2;

export class PlannedDrains {
  private readonly context: MechanismContext;
  private readonly drains: NodeDrainer;
  private readonly timeoutTimer: number;
  /** For each instance, the Kubernetes node that runs as that VM, or -1. */
  private readonly nodeOfVm: Int32Array;
  private readonly vmStage: Uint8Array;
  /** For each node, the time at which its current drain is given up, in seconds. */
  private readonly deadline: Float64Array;

  constructor(context: MechanismContext, drains: NodeDrainer) {
    this.context = context;
    this.drains = drains;
    const { model, engine, events } = context;
    this.timeoutTimer = engine.timers.block(model.hosts.length, (node) => events.drainProgressed(node));
    this.nodeOfVm = nestedHostByInstance(model).map((host) =>
      host !== NONE && model.clusters[model.hosts[host].cluster].kubernetes !== undefined ? host : NONE,
    );
    this.vmStage = engine.arrays.uint8(model.hosts.length);
    this.deadline = engine.arrays.float64(model.hosts.length);
  }

  /** Starts the drain and its time limit, after planned work has cordoned `node`. */
  begin(node: number): void {
    const { model, engine } = this.context;
    const limit = model.clusters[model.hosts[node].cluster].kubernetes?.drainTimeout ?? Infinity;
    this.deadline[node] = engine.queue.now + limit;
    engine.queue.schedule(this.timeoutTimer + node, this.deadline[node]);
    this.context.events.cordonChanged(node);
  }

  outcomeOf(node: number): PlannedDrainStatus {
    if (this.drains.isDrained(node)) return "drained";
    return this.context.engine.queue.now >= this.deadline[node] ? "timed-out" : "waiting";
  }

  /**
   * Announces that the drain of `node` has been abandoned. If `isForced` is set, the planned work goes ahead
   * anyway. Otherwise the node is skipped.
   */
  giveUp(node: number, isForced: boolean): void {
    const { events } = this.context;
    this.drains.reportBlocked(node);
    events.drainGivenUp(node, ...this.drains.obstacleOn(node), isForced);
    if (!isForced) events.hostSkipped(node);
  }

  /**
   * Returns whether `instance` is the VM of a Kubernetes node that is not being drained yet. Such a node must
   * be drained before its VM is stopped.
   */
  needsDrain(instance: number): boolean {
    return this.nodeOfVm[instance] !== NONE && !this.isDraining(instance);
  }

  /**
   * Returns whether `instance` is the VM of a Kubernetes node that is being drained so that the VM can be
   * stopped.
   */
  isDraining(instance: number): boolean {
    return this.nodeOfVm[instance] !== NONE && this.vmStage[this.nodeOfVm[instance]] === DRAINING;
  }

  /** Starts to drain the node that runs as `vm`, as part of the current incident. */
  drainVm(vm: number): void {
    const node = this.nodeOfVm[vm];
    if (this.vmStage[node] === UNAFFECTED) this.context.state.beginDraining(node);
    this.vmStage[node] = DRAINING;
    this.begin(node);
  }

  /**
   * Drains the node that runs as `vm`, if there is one, and returns "drained" if the VM may be stopped now.
   * If the drain times out, `isForced` lets the VM be stopped anyway. Without it, the node is uncordoned and
   * the result is "timed-out".
   */
  prepareToStop(vm: number, isForced: boolean): PlannedDrainStatus {
    const node = this.nodeOfVm[vm];
    if (node === NONE) return "drained";
    if (this.needsDrain(vm)) this.drainVm(vm);
    const outcome = this.outcomeOf(node);
    if (outcome === "waiting") return outcome;
    if (outcome === "timed-out") this.giveUp(node, isForced);
    if (outcome === "timed-out" && !isForced) {
      this.uncordon(node);
      return outcome;
    }
    this.vmStage[node] = VM_STOPPED;
    return "drained";
  }

  /** Uncordons the node that runs as `vm` if it is being drained, because the VM will not be stopped. */
  cancel(vm: number): void {
    if (this.isDraining(vm)) this.uncordon(this.nodeOfVm[vm]);
  }

  /** Uncordons a node that has booted, if the node was cordoned so that planned work could stop its VM. */
  nodeReturned(node: number): void {
    if (this.vmStage[node] !== UNAFFECTED) this.uncordon(node);
  }

  private uncordon(node: number): void {
    const { state, engine, events } = this.context;
    this.vmStage[node] = UNAFFECTED;
    engine.queue.cancel(this.timeoutTimer + node);
    state.endDraining(node);
    events.cordonChanged(node);
  }
}
