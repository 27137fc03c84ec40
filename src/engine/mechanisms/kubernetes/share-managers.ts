/**
 * Models Longhorn's share managers (NFS servers), one for each workload with a ReadWriteMany volume. All pods
 * of a workload block while its share manager is unavailable. Longhorn recreates a share manager as soon as
 * its node is NotReady or drained, without any toleration period.
 */
import { NONE } from "../../../kernel/none.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { NodeController } from "./node-controller.ts";
import type { PodTable } from "./pod-table.ts";

/**
 * The time until a new share manager pod serves its volume, in seconds (longhorn,
 * enhancements/20240325-nfs-server-ha.md).
 */
const START = 20;

const SERVING = 0;
/** The stage of a share manager that still runs on a node which is cut off. */
const UNREACHABLE = 1;
const STOPPED = 2;
const STARTING = 3;

export interface ShareManagerDeps {
  readonly planes: ControlPlaneTracker;
  readonly pods: PodTable;
  readonly nodes: NodeController;
}

export class LonghornShareManagers {
  private readonly context: MechanismContext;
  private readonly deps: ShareManagerDeps;
  private readonly onChange: (replica: number) => void;
  /** The workloads that have a share manager. The arrays and timers below follow this order. */
  private readonly groups: readonly number[];
  private readonly node: Int32Array;
  private readonly stage: Uint8Array;
  /**
   * For each share manager, 1 if a client pod was lost together with it, so that the NFS grace period runs in
   * full.
   */
  private readonly hasLostClient: Uint8Array;
  private readonly moves: Int32Array;
  private readonly controllerTimers: ControllerTimers;
  private readonly startTimer: number;

  /** `onChange` is called for each replica whose share manager has stopped or resumed. */
  constructor(context: MechanismContext, deps: ShareManagerDeps, onChange: (replica: number) => void) {
    this.context = context;
    this.deps = deps;
    this.onChange = onChange;
    const { model, engine } = context;
    this.groups = model.groups.flatMap(({ workload }, group) => (workload?.hasShareManager ? group : []));
    const { length } = this.groups;
    this.node = engine.arrays.int32(length).fill(NONE);
    this.stage = engine.arrays.uint8(length);
    this.hasLostClient = engine.arrays.uint8(length);
    this.moves = engine.arrays.int32(length);
    this.controllerTimers = deps.planes.timers(
      length,
      (share) => model.groups[this.groups[share]].cluster,
      (share) => this.reconcile(share),
    );
    this.startTimer = engine.timers.block(length, (share) => {
      this.hasLostClient[share] = 0;
      this.enter(share, SERVING);
    });
  }

  start(): void {
    for (const [share, group] of this.groups.entries()) {
      const stated = this.context.model.groups[group].workload?.shareManagerNode;
      this.node[share] = stated !== undefined && this.isSchedulable(stated) ? stated : this.chooseNode(share);
    }
  }

  /** Returns whether the workload `group` has a share manager that is currently unavailable. */
  isAway(group: number): boolean {
    return (this.stage[this.groups.indexOf(group)] ?? SERVING) !== SERVING;
  }

  /** Reacts to a change in the power, network, readiness or cordon of `node`. */
  nodeChanged(node: number): void {
    const { state } = this.context;
    const { pods } = this.deps;
    for (let share = 0; share < this.groups.length; share++) {
      const stage = this.stage[share];
      if (this.node[share] === node && !this.works(node)) {
        if (pods.podsOn(node).some((pod) => pods.groupOf(pod) === this.groups[share]))
          this.hasLostClient[share] = 1;
        this.enter(share, state.hostPhase[node] === HOST_UP && stage <= UNREACHABLE ? UNREACHABLE : STOPPED);
      } else if (this.node[share] === node && stage === UNREACHABLE) {
        this.hasLostClient[share] = 0;
        this.enter(share, SERVING);
      }
      if (this.node[share] === node || this.node[share] === NONE) this.controllerTimers.wake(share);
    }
  }

  private reconcile(share: number): void {
    const { model, engine } = this.context;
    if (
      this.node[share] === NONE ||
      !this.isSchedulable(this.node[share], this.deps.nodes.bareCordons[this.node[share]])
    ) {
      this.enter(share, STOPPED);
      this.node[share] = this.chooseNode(share);
    }
    const node = this.node[share];
    if (this.stage[share] !== STOPPED || node === NONE || !this.works(node)) return;
    const grace = model.clusters[model.hosts[node].cluster].kubernetes?.nfsGracePeriod ?? 0;
    this.enter(share, STARTING);
    engine.queue.schedule(
      this.startTimer + share,
      engine.queue.now + START + this.hasLostClient[share] * grace,
    );
  }

  private enter(share: number, stage: number): void {
    const { engine, events } = this.context;
    const wasServing = this.stage[share] === SERVING;
    this.stage[share] = stage;
    engine.queue.cancel(this.startTimer + share);
    if (wasServing === (stage === SERVING)) return;
    for (const replica of this.deps.pods.replicasOf[this.groups[share]]) {
      if (wasServing) events.noted("share manager lost", replica);
      this.onChange(replica);
    }
  }

  /** Returns one of the workload's schedulable nodes at random, or -1. */
  private chooseNode(share: number): number {
    const { model, state } = this.context;
    const { cluster, workload } = model.groups[this.groups[share]];
    const { hosts } = model.clusters[cluster];
    const nodes = hosts.filter((node) => workload?.allowed?.[node] !== 0 && this.isSchedulable(node));
    // Negative round numbers keep these random draws apart from those of the pod scheduler, which uses
    // positive ones.
    const round = -2 - share - this.groups.length * this.moves[share]++;
    return nodes[Math.floor(nodes.length * state.ranks.uniform(hosts[0], round))] ?? NONE;
  }

  private isSchedulable(node: number, ignoredCordons = 0): boolean {
    const { isRegistered, isNotReady } = this.deps.nodes;
    return (
      isRegistered[node] === 1 &&
      isNotReady[node] === 0 &&
      this.context.state.draining[node] === ignoredCordons
    );
  }

  private works(node: number): boolean {
    const { state } = this.context;
    return state.hostPhase[node] === HOST_UP && !state.isCutOff(node);
  }
}
