/**
 * Node replacement by Cluster API's MachineHealthCheck. A machine whose node stays NotReady is deleted,
 * unless too many machines are unhealthy. Its node is drained first, which respects disruption budgets but
 * does not wait for the pods of an unreachable node to terminate. The VM and its Node are then deleted, which
 * needs the management plane of the underlying virtualization cluster. The old VM is gone before the new one
 * is created, so only the new VM needs capacity. A physical node is deleted and power-cycled instead, and
 * registers again when it is back. control-plane-machines.ts has the further conditions for a control plane
 * machine.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import {
  type MachineHealthCheck,
  type MachineReplacementObstacle,
  resolveCountOrShare,
} from "../../../model/kubernetes.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "../placement/options.ts";
import { ANY_HOST, type HostSelector } from "../placement/placement.ts";
import type { QuorumGroups } from "../quorums/groups.ts";
import { ControlPlaneReplacementRules } from "./control-plane-machines.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { NodeDrainer } from "./drains.ts";
import type { NodeController } from "./node-controller.ts";

/**
 * The stage of a machine that needs no replacement. The stages that follow are listed in the order in which a
 * replacement goes through them.
 */
const HEALTHY = 0;
const UNHEALTHY = 1;
const DRAINING = 2;
/** The stage in which a machine waits for the underlying virtualization cluster to delete its VM. */
const AWAITING_VM = 3;
/** The stage in which a machine has been deleted and no host has room for its replacement VM. */
const AWAITING_ROOM = 4;
const PROVISIONING = 5;

interface MachineHealthDeps {
  readonly planes: ControlPlaneTracker;
  readonly nodes: NodeController;
  readonly drains: NodeDrainer;
  readonly placement: HostSelector;
  readonly quorums: QuorumGroups;
}

/** Replaces the machines of nodes that stay NotReady, as Cluster API's MachineHealthCheck does. */
export class UnhealthyMachineReplacer {
  private readonly context: MechanismContext;
  private readonly deps: MachineHealthDeps;
  /** For each node, the timer that fires when its health check or its drain times out. */
  private readonly timeoutTimers: ControllerTimers;
  private readonly stepTimers: ControllerTimers;
  private readonly stage: Uint8Array;
  /** The nodes whose stage is not `HEALTHY`. */
  private readonly unhealthy: BitSet;
  /**
   * For each node, 1 once `replacementWithheld` has been emitted for its current wait, so that the wait is
   * reported only once.
   */
  private readonly isAnnounced: Uint8Array;
  private readonly stream: Int32Array;
  private readonly controlPlanes: ControlPlaneReplacementRules;
  private readonly isBeingReplaced = (node: number): boolean => this.stage[node] >= DRAINING;

  constructor(context: MechanismContext, deps: MachineHealthDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    this.controlPlanes = new ControlPlaneReplacementRules(context, deps.quorums, deps.nodes);
    this.timeoutTimers = deps.planes.hostTimers((node) => this.timedOut(node));
    this.stepTimers = deps.planes.hostTimers((node) => this.step(node));
    this.stage = engine.arrays.uint8(model.hosts.length);
    this.unhealthy = new BitSet(model.hosts.length, (length) => engine.arrays.int32(length));
    this.isAnnounced = engine.arrays.uint8(model.hosts.length);
    this.stream = Int32Array.from(model.hosts, ({ name }, node) =>
      this.checkOf(node) === undefined ? NONE : engine.stream(`${name}|provisioning`),
    );
  }

  /**
   * Starts the health check's timeout for a NotReady node. A node that planned work has cordoned is exempt,
   * as with the skip-remediation annotation, unless `skipsPlannedWork` is false.
   */
  nodeNotReady(node: number): void {
    const { state, engine } = this.context;
    const check = this.checkOf(node);
    if (check === undefined || this.stage[node] !== HEALTHY) return;
    if (check.skipsPlannedWork !== false && state.draining[node] > this.deps.nodes.manualCordons[node])
      return;
    this.timeoutTimers.schedule(node, engine.queue.now + check.timeout);
  }

  /** Starts the health check's timeout for a NotReady node once planned work no longer cordons it. */
  cordonChanged(node: number): void {
    if (this.deps.nodes.isNotReady[node] === 1 && !this.timeoutTimers.isPending(node))
      this.nodeNotReady(node);
  }

  /**
   * Ends the machine replacement of `node`, because the node has become ready on either its old machine or a
   * new one.
   */
  nodeReady(node: number): void {
    this.timeoutTimers.cancel(node);
    if (this.stage[node] === HEALTHY) return;
    if (this.stage[node] === DRAINING || this.stage[node] === AWAITING_VM) this.uncordon(node);
    this.stage[node] = HEALTHY;
    this.isAnnounced[node] = 0;
    this.unhealthy.set(node, false);
    this.wake();
  }

  /**
   * Resumes the machine replacements that are waiting for a drain, for the underlying virtualization cluster,
   * for a member of etcd, or for fewer machines to be unhealthy.
   */
  wake(): void {
    if (this.unhealthy.count === 0) return;
    const { now } = this.context.engine.queue;
    for (let node = this.unhealthy.next(0); node !== NONE; node = this.unhealthy.next(node + 1))
      if (this.stage[node] !== PROVISIONING)
        this.stepTimers.schedule(node, now, this.deps.nodes.incident[node]);
  }

  private checkOf(node: number): MachineHealthCheck | undefined {
    const { hosts, clusters } = this.context.model;
    return clusters[hosts[node].cluster].kubernetes?.healthCheck;
  }

  private timedOut(node: number): void {
    this.stage[node] = this.stage[node] === DRAINING ? AWAITING_VM : UNHEALTHY;
    this.unhealthy.set(node, true);
    // Run the next step only after all other timeouts at this instant have fired, so that the step counts all
    // unhealthy machines.
    this.stepTimers.wake(node);
  }

  private step(node: number): void {
    if (this.stage[node] === UNHEALTHY) this.beginDrain(node);
    if (this.stage[node] === DRAINING && this.deps.drains.isEvicted(node)) {
      this.timeoutTimers.cancel(node);
      this.stage[node] = AWAITING_VM;
    }
    if (this.stage[node] === AWAITING_VM || this.stage[node] === AWAITING_ROOM) this.replaceMachine(node);
  }

  private beginDrain(node: number): void {
    const { model, state, engine, events } = this.context;
    const { maxUnhealthy, drainTimeout } = this.checkOf(node) as MachineHealthCheck;
    const { cluster } = model.hosts[node];
    const limit = resolveCountOrShare(maxUnhealthy, state.totals.joined[cluster], "down");
    const areTooMany = this.unhealthy.among(model.clusters[cluster].hosts).length > limit;
    const obstacle = areTooMany ? "health" : this.controlPlanes.obstacleTo(node, this.isBeingReplaced);
    if (obstacle !== undefined) {
      this.withhold(node, obstacle);
      return;
    }
    this.stage[node] = DRAINING;
    this.isAnnounced[node] = 0;
    this.timeoutTimers.schedule(node, engine.queue.now + drainTimeout);
    events.noted("replacement began", node);
    state.beginDraining(node);
    events.cordonChanged(node);
  }

  private replaceMachine(node: number): void {
    const { model, state, engine, events } = this.context;
    const vm = model.hosts[node].nestedIn;
    const isManaged =
      vm === undefined || (state.isManaged(state.clusterOf(vm)) && state.volumeDown[vm] === 0);
    const deletes = isManaged && this.stage[node] === AWAITING_VM;
    // Another member of etcd may have failed during the drain, so Cluster API checks the quorum again.
    const obstacle = deletes ? this.controlPlanes.obstacleTo(node, this.isBeingReplaced) : undefined;
    if (obstacle !== undefined) {
      this.withhold(node, obstacle);
      return;
    }
    if (deletes) {
      this.stage[node] = AWAITING_ROOM;
      this.deps.nodes.deregister(node);
      this.uncordon(node);
    }
    const host = vm === undefined || !isManaged ? NONE : this.hostFor(vm);
    if (vm !== undefined && host === NONE) {
      if (deletes) events.vmDeleted(vm);
      this.withhold(node, "platform");
      return;
    }
    this.stage[node] = PROVISIONING;
    const { provisioning } = this.checkOf(node) as MachineHealthCheck;
    if (vm !== undefined)
      events.vmRecreated(vm, host, sample(provisioning, engine.streams, this.stream[node]));
    else if (state.hostPhase[node] === HOST_UP) events.hostFenced(node);
  }

  private withhold(node: number, obstacle: MachineReplacementObstacle): void {
    if (this.isAnnounced[node] === 0) this.context.events.replacementWithheld(node, obstacle);
    this.isAnnounced[node] = 1;
  }

  /** Returns a host on which the underlying virtualization cluster can recreate `vm` now, or -1. */
  private hostFor(vm: number): number {
    const { state } = this.context;
    const chosen = this.deps.placement.choose(vm, DEFAULT_PLACEMENT_OPTIONS, ANY_HOST);
    // Fall back to the VM's current host. The search above counted the old VM's capacity there as occupied,
    // but deleting the VM frees that capacity.
    const own = state.hostOf[vm];
    return chosen === NONE && own !== NONE && state.isOpen(own) ? own : chosen;
  }

  private uncordon(node: number): void {
    this.context.state.endDraining(node);
    this.context.events.cordonChanged(node);
  }
}
