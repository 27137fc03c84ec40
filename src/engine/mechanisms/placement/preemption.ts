/**
 * Simulates preemption among VMs, as kube-scheduler applies it to their pods
 * (pkg/scheduler/framework/preemption). On each host that lacks only capacity, it assumes that all
 * lower-priority VMs are gone, and then spares as many as possible, highest priority first. The host whose
 * victims have the lowest priority wins, and ties go to the host with the fewest victims.
 * kubernetes/preemption.ts does the same for pods, which also have disruption budgets.
 */
import { isCapacityShortage } from "../../../model/placement-refusals.ts";
import { fitsInto } from "../../state/capacity-index.ts";
import { INSTANCE_STARTING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import { FailedSearches } from "./failed-searches.ts";
import type { PlacementOptions } from "./options.ts";
import type { HostSelector } from "./placement.ts";

/** A host, and the VMs that must leave it to make room, in descending order of priority. */
export interface VmPreemption {
  readonly host: number;
  readonly victims: readonly number[];
}

export class VmPreemptionPlanner {
  private readonly context: MechanismContext;
  private readonly placement: HostSelector;
  /** For each cluster, the `priority` of its least important VM, or -1 if its platform does not preempt. */
  private readonly lowest: readonly number[];
  private readonly failed: FailedSearches;

  constructor(context: MechanismContext, placement: HostSelector) {
    this.context = context;
    this.placement = placement;
    const { model, state } = context;
    this.failed = new FailedSearches(state);
    this.lowest = model.clusters.map(({ placement: { preempts }, instances }) =>
      preempts ? instances.reduce((lowest, vm) => Math.max(lowest, state.groupOf(vm).priority), -1) : -1,
    );
  }

  /**
   * Returns the best host and the instances to preempt on it to make room for `instance`, which no host can
   * take now. Returns undefined if preemption cannot make room.
   */
  find(instance: number, options: PlacementOptions): VmPreemption | undefined {
    const { state } = this.context;
    const { cluster, priority, neverPreempts, numaBound } = state.groupOf(instance);
    if (priority >= this.lowest[cluster] || neverPreempts) return undefined;
    if (numaBound || state.isInAffinityGroup(instance)) return undefined;
    if (this.failed.has(instance, options)) return undefined;
    let best: VmPreemption | undefined;
    for (const index of this.placement.indexesWithinRules(instance, options))
      if (!index.isEmpty) best = this.cheapestAmong(index.hosts, instance, options, best);
    if (best === undefined) this.failed.add(instance, options);
    return best;
  }

  /** Returns the cheapest preemption on `hosts`, or `earlier` if none is cheaper than that. */
  private cheapestAmong(
    hosts: Int32Array,
    instance: number,
    options: PlacementOptions,
    earlier: VmPreemption | undefined,
  ): VmPreemption | undefined {
    let best = earlier;
    for (const host of hosts) {
      const reason = this.placement.refusal(instance, host, options)?.reason;
      if (reason === undefined || !(isCapacityShortage(reason) || reason === "instance limit")) continue;
      const found = { host, victims: this.victimsOn(host, instance) };
      if (found.victims.length > 0 && (best === undefined || this.isCheaper(found, best))) best = found;
    }
    return best;
  }

  /**
   * Returns the VMs that must leave `host` to make room for `instance`. The list is empty if preemption
   * cannot make enough room.
   */
  private victimsOn(host: number, instance: number): number[] {
    const { model, state } = this.context;
    const { priority, reservedCpu, reservedMemory } = state.groupOf(instance);
    const free = {
      cpu: model.hosts[host].cores - state.reservedCpu[host],
      memory: model.hosts[host].memory - state.reservedMemory[host],
      slots: 0,
    };
    const release = (vm: number, sign: 1 | -1): void => {
      free.cpu += sign * state.groupOf(vm).reservedCpu;
      free.memory += sign * state.groupOf(vm).reservedMemory;
      free.slots += sign;
    };
    const fits = (): boolean =>
      fitsInto(free.cpu, reservedCpu) &&
      fitsInto(free.memory, reservedMemory) &&
      !state.isFull(host, 1 - free.slots);
    // A VM with a local disk keeps its reservation on its host even while it is off, so preempting it would
    // free nothing.
    const lower = state
      .instancesOn(host)
      .filter((vm) => state.phase[vm] >= INSTANCE_STARTING && state.groupOf(vm).restartsElsewhere)
      .filter((vm) => state.groupOf(vm).priority > priority)
      .sort((a, b) => state.groupOf(a).priority - state.groupOf(b).priority || a - b);
    for (const vm of lower) release(vm, 1);
    if (!fits()) return [];
    return lower.filter((vm) => {
      release(vm, -1);
      if (fits()) return false;
      release(vm, 1);
      return true;
    });
  }

  private isCheaper(one: VmPreemption, other: VmPreemption): boolean {
    const { state } = this.context;
    const lead =
      state.groupOf(one.victims[0]).priority - state.groupOf(other.victims[0]).priority ||
      other.victims.length - one.victims.length ||
      state.ranks.compare(other.host, one.host);
    return lead > 0;
  }
}
