/**
 * The part of the VMware DRS model that handles hosts without enough CPU or memory. An instance moves off
 * such a host whatever the migration costs, provided that a target's usage of the scarce resource
 * is lower by more than `LEAST_USAGE_GAP`. A host's contention is the sum of the squared
 * fractions by which its CPU and memory exceed capacity. No move may raise the total contention, so moves for
 * CPU and moves for memory never undo each other.
 */

import { NONE } from "../../../kernel/none.ts";
import { heldMemoryOf } from "../../../model/overload.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import { SOFT_RULE_RANK, type SoftRuleRanks } from "../placement/preferences.ts";
import { type ClusterLoadView, type RebalancingMoveFinder, UNMEASURED } from "./balance.ts";
import { LEAST_USAGE_GAP } from "./drs-formulas.ts";
import { LOAD_TOLERANCE } from "./loads.ts";

/**
 * The used fraction of a host's CPU or memory above which the host is short of that resource. It includes a
 * tolerance for rounding errors.
 */
const FULL = 1 + 1e-9;

export class DrsContentionMoveFinder implements RebalancingMoveFinder {
  private readonly balance: ClusterLoadView;
  /**
   * For each instance group, the bytes of memory that one instance occupies. The value is 0 for groups of
   * other clusters, or if this cluster does not model overload.
   */
  private readonly heldMemory: Float64Array;
  /** The memory of each host, in bytes, indexed by its position in `balance.hosts`. */
  private readonly memory: Float64Array;
  /**
   * For each host, indexed by position, the most memory in bytes that can be allocated to its instances
   * without any risk of a shortage.
   */
  private readonly safeAllocation: Float64Array;
  private readonly groupOf: Int32Array;
  private readonly hasPreferences: boolean;
  /** Whether this run has found no overloaded host. Its later moves cannot overload one. */
  private isClear = false;
  instance = NONE;
  host = NONE;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
    const { model } = balance.state;
    this.hasPreferences = model.clusters[balance.cluster].instances.some((vm) =>
      balance.uses.placement.preferences.has(vm),
    );
    this.groupOf = Int32Array.from(model.instances, ({ group }) => group);
    const isCounted = model.clusters[balance.cluster].overload !== undefined;
    this.heldMemory = Float64Array.from(model.groups, (group) =>
      isCounted && group.cluster === balance.cluster ? heldMemoryOf(group) : 0,
    );
    const heldPerByte = model.groups.reduce(
      (most, { memory }, group) => (memory > 0 ? Math.max(most, this.heldMemory[group] / memory) : most),
      0,
    );
    this.memory = Float64Array.from(balance.hosts, (host) => model.hosts[host].memory);
    this.safeAllocation = this.memory.map((memory) => (heldPerByte > 0 ? memory / heldPerByte : Infinity));
  }

  begin(): void {
    this.isClear = false;
  }

  /**
   * Finds a move that lowers contention. It takes the first source host, in descending order of CPU load,
   * that has such a move, and selects that host's best move.
   */
  find(): boolean {
    const { loads } = this.balance;
    this.isClear ||= !this.isAnyOverloaded();
    if (this.isClear) return false;
    const order = loads.order();
    let leastMemory = Infinity;
    for (let rank = 0; rank < loads.count; rank++)
      leastMemory = Math.min(leastMemory, this.memoryUsageAt(order[rank]));
    for (let rank = loads.count - 1; rank >= 0; rank--) {
      const from = order[rank];
      const cpuLimit = loads.load[from] > FULL ? loads.load[from] - LEAST_USAGE_GAP : 0;
      const memory = this.memoryUsageAt(from);
      const memoryLimit = memory > FULL ? memory - LEAST_USAGE_GAP : 0;
      if (loads.load[order[0]] >= cpuLimit && leastMemory >= memoryLimit) continue;
      if (this.findFrom(from, cpuLimit, memoryLimit, 0)) return true;
      // An instance leaves its preferred hosts only if no other move relieves the host.
      if (this.hasPreferences && this.findFrom(from, cpuLimit, memoryLimit, SOFT_RULE_RANK.pin)) return true;
    }
    return false;
  }

  /**
   * Returns whether moving `instance` would raise the total contention. `from` and `to` are the positions of
   * the source and target in `balance.hosts`.
   */
  isHarmful(instance: number, from: number, to: number): boolean {
    const { state, hosts, loads } = this.balance;
    const hasMemory =
      state.allocatedMemory[hosts[to]] + state.groupOf(instance).memory <= this.safeAllocation[to];
    if (hasMemory && loads.load[to] + this.balance.demandOf(instance) / loads.cores[to] <= 1) return false;
    return this.changeAt(from, instance, -1) + this.changeAt(to, instance, 1) > LOAD_TOLERANCE;
  }

  private isAnyOverloaded(): boolean {
    const { loads, hosts, state } = this.balance;
    const { load } = loads;
    for (let position = 0; position < load.length; position++) {
      if (load[position] === Infinity) continue;
      if (load[position] > FULL) return true;
      const mayLackMemory = state.allocatedMemory[hosts[position]] > this.safeAllocation[position];
      if (mayLackMemory && this.memoryUsageAt(position) > FULL) return true;
    }
    return false;
  }

  /**
   * Selects the move that lowers contention most, from the host at position `from` to a host whose CPU load
   * is below `cpuLimit` or whose memory usage is below `memoryLimit`. Returns false if no move helps.
   */
  private findFrom(from: number, cpuLimit: number, memoryLimit: number, waived: SoftRuleRanks): boolean {
    const { balance } = this;
    const { state, loads, hosts } = balance;
    const order = loads.order();
    let best = 0;
    for (let instance = state.firstOn[hosts[from]]; instance !== NONE; instance = state.nextOn[instance]) {
      const relief = this.changeAt(from, instance, -1);
      if (relief >= best - LOAD_TOLERANCE || !balance.isMovable(instance)) continue;
      for (let rank = 0; rank < loads.count && relief < best - LOAD_TOLERANCE; rank++) {
        const to = order[rank];
        if (loads.load[to] >= cpuLimit && this.memoryUsageAt(to) >= memoryLimit) continue;
        const change = relief + this.changeAt(to, instance, 1);
        if (change >= best - LOAD_TOLERANCE || !balance.mayTake(instance, to, waived)) continue;
        best = change;
        this.instance = instance;
        this.host = hosts[to];
      }
    }
    return best < 0;
  }

  /**
   * Returns the change in contention if the host at `position` gains `instance` (`sign` is 1) or loses it
   * (`sign` is -1).
   */
  private changeAt(position: number, instance: number, sign: 1 | -1): number {
    const { loads } = this.balance;
    const cpu = loads.load[position];
    const memory = this.memoryUsageAt(position);
    return (
      contentionOf(cpu + (sign * this.balance.demandOf(instance)) / loads.cores[position]) -
      contentionOf(cpu) +
      contentionOf(memory + this.memoryShareOf(sign * this.heldBy(instance), position)) -
      contentionOf(memory)
    );
  }

  /** Returns the used fraction of a host's memory, counting migrating instances at their target. */
  private memoryUsageAt(position: number): number {
    const { memoryUsage } = this.balance;
    if (memoryUsage[position] === UNMEASURED) memoryUsage[position] = this.measureMemoryAt(position);
    return memoryUsage[position];
  }

  private measureMemoryAt(position: number): number {
    const { state, hosts } = this.balance;
    const { arriving } = state;
    let bytes = 0;
    for (
      let instance = state.firstOn[hosts[position]];
      instance !== NONE;
      instance = state.nextOn[instance]
    ) {
      if (state.phase[instance] === INSTANCE_RUNNING && state.targetOf[instance] === NONE)
        bytes += this.heldBy(instance);
    }
    for (
      let instance = arriving.first(hosts[position]);
      instance !== NONE;
      instance = arriving.next(instance)
    )
      bytes += this.heldBy(instance);
    return this.memoryShareOf(bytes, position);
  }

  private memoryShareOf(bytes: number, position: number): number {
    return bytes === 0 ? 0 : bytes / this.memory[position];
  }

  private heldBy(instance: number): number {
    return this.heldMemory[this.groupOf[instance]];
  }
}

function contentionOf(usage: number): number {
  return usage > 1 ? (usage - 1) * (usage - 1) : 0;
}
