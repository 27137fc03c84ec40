/**
 * Admission control, which decides whether a cluster may power on an instance or take a host out of service.
 * All powered-on instances must still fit after the number of host failures that the cluster has to tolerate.
 * Restarts after a failure are never limited. Only hosts that are up and not draining count.
 *
 * A decision runs in O(r + f) time under the percentage policy and O(r + h) under the slot policy. Here r is
 * the number of distinct reservation sizes, f of tolerated host failures, and h of distinct host sizes.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Host } from "../../../model/hosts.ts";
import { HOST_UP, INSTANCE_RUNNING, INSTANCE_STARTING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";

/** The tolerance for rounding errors in sums of reservations, in cores, bytes or slots. */
const ROUNDING = 1e-6;

export class AdmissionControl implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  /**
   * For each instance group, the cores that admission control counts per instance. This is the instance's
   * reservation, or the policy's minimum if the instance reserves no CPU. `memory` holds the corresponding
   * bytes.
   */
  private readonly cpu: Float64Array;
  private readonly memory: Float64Array;
  /**
   * For each cluster, one representative instance group per distinct reservation size (the cores and memory
   * reserved per instance).
   */
  private readonly groups: readonly (readonly number[])[];
  /** The hosts of each cluster in descending order of cores. `byMemory` orders them by memory. */
  private readonly byCores: readonly (readonly number[])[];
  private readonly byMemory: readonly (readonly number[])[];
  /** For each cluster, one representative host per distinct host size. */
  private readonly hostPerSize: readonly (readonly number[])[];

  constructor(context: MechanismContext) {
    this.context = context;
    const { model } = context;
    const countedOr = (reserved: number, least: number) => (reserved > 0 ? reserved : least);
    this.cpu = Float64Array.from(model.groups, ({ reservedCpu, cluster }) =>
      countedOr(reservedCpu, model.clusters[cluster].admission.slotCpu),
    );
    this.memory = Float64Array.from(model.groups, ({ reservedMemory, cluster }) =>
      countedOr(reservedMemory, model.clusters[cluster].admission.slotMemory),
    );
    const { claimOf, sizeOf } = context.state.totals;
    const groups = model.clusters.map(() => new Map<number, number>());
    for (const [group, { cluster }] of model.groups.entries()) groups[cluster].set(claimOf[group], group);
    this.groups = groups.map((groupByClaim) => [...groupByClaim.values()]);
    this.byCores = model.clusters.map(({ hosts }) =>
      hosts.toSorted((a, b) => model.hosts[b].cores - model.hosts[a].cores),
    );
    this.byMemory = model.clusters.map(({ hosts }) =>
      hosts.toSorted((a, b) => model.hosts[b].memory - model.hosts[a].memory),
    );
    this.hostPerSize = model.clusters.map(({ hosts }) => [
      ...new Map(hosts.map((host) => [sizeOf[host], host])).values(),
    ]);
  }

  /** Returns whether admission control allows `instance` to be powered on now. */
  admits(instance: number): boolean {
    return this.holds(this.context.state.clusterOf(instance), instance, NONE);
  }

  /** Returns whether admission control allows `host` to be taken out of service for maintenance. */
  admitsWithout(host: number): boolean {
    return this.holds(this.context.model.hosts[host].cluster, NONE, host);
  }

  private holds(cluster: number, extra: number, without: number): boolean {
    switch (this.context.model.clusters[cluster].admission.policy) {
      case "percentage":
        return this.holdsByPercentage(cluster, extra, without);
      case "slots":
        return this.holdsBySlots(cluster, extra, without);
      // The policy of dedicated failover hosts needs no check here, because placement keeps those hosts
      // empty.
      default:
        return true;
    }
  }

  /**
   * Returns whether the reserved CPU and memory each fit in `cluster` after its largest hosts fail. `extra`
   * is an instance to add and `without` a host to remove, or -1 for none.
   */
  private holdsByPercentage(cluster: number, extra: number, without: number): boolean {
    const { totals } = this.context.state;
    let cpu = 0;
    let memory = 0;
    for (const group of this.groups[cluster]) {
      const count = this.countPoweredOn(group, extra);
      cpu += count * this.cpu[group];
      memory += count * this.memory[group];
    }
    const cores =
      totals.cores[cluster] - this.excludedCapacity(cluster, this.byCores[cluster], "cores", without);
    const bytes =
      totals.memory[cluster] - this.excludedCapacity(cluster, this.byMemory[cluster], "memory", without);
    return cpu <= cores + ROUNDING && memory <= bytes + ROUNDING;
  }

  /**
   * Returns the cores or bytes that admission control cannot count on. This is the capacity of the host
   * `without` plus that of the f largest other hosts, where f is the number of host failures to tolerate.
   */
  private excludedCapacity(
    cluster: number,
    largestFirst: readonly number[],
    size: keyof Pick<Host, "cores" | "memory">,
    without: number,
  ): number {
    const { model } = this.context;
    let left = model.clusters[cluster].admission.hosts;
    let excluded = without !== NONE && this.isCounted(without, NONE) ? model.hosts[without][size] : 0;
    for (let rank = 0; rank < largestFirst.length && left > 0; rank++) {
      const host = largestFirst[rank];
      if (!this.isCounted(host, without)) continue;
      excluded += model.hosts[host][size];
      left--;
    }
    return excluded;
  }

  /**
   * Returns whether each powered-on instance still has a slot after the hosts with the most slots fail. A
   * slot is sized by the largest CPU and memory reservations.
   */
  private holdsBySlots(cluster: number, extra: number, without: number): boolean {
    const { model } = this.context;
    const { admission } = model.clusters[cluster];
    let count = 0;
    let cpu = admission.slotCpu;
    let memory = admission.slotMemory;
    for (const group of this.groups[cluster]) {
      const poweredOn = this.countPoweredOn(group, extra);
      if (poweredOn === 0) continue;
      count += poweredOn;
      cpu = Math.max(cpu, this.cpu[group]);
      memory = Math.max(memory, this.memory[group]);
    }
    return count === 0 || this.slotsWithoutLargest(cluster, cpu, memory, without) >= count;
  }

  private slotsWithoutLargest(cluster: number, cpu: number, memory: number, without: number): number {
    const { model, state } = this.context;
    const { sizeOf, ofSize } = state.totals;
    const leaving = without !== NONE && this.isCounted(without, NONE) ? sizeOf[without] : NONE;
    const sizes = this.hostPerSize[cluster].map((host) => ({
      hosts: ofSize[sizeOf[host]] - (sizeOf[host] === leaving ? 1 : 0),
      slots: Math.floor(
        Math.min(model.hosts[host].cores / cpu, model.hosts[host].memory / memory) + ROUNDING,
      ),
    }));
    let tolerated = model.clusters[cluster].admission.hosts;
    let left = 0;
    for (const { hosts, slots } of sizes.sort((a, b) => b.slots - a.slots)) {
      if (hosts > tolerated) left += (hosts - tolerated) * slots;
      tolerated = Math.max(0, tolerated - hosts);
    }
    return left;
  }

  /**
   * Counts the powered-on instances that reserve the same resources as an instance of `group`. `extra` is an
   * instance to count as if it were already powered on, or -1 for none.
   */
  private countPoweredOn(group: number, extra: number): number {
    const { model, state } = this.context;
    const { totals } = state;
    const claim = totals.claimOf[group];
    const on = totals.ofClaim(claim, INSTANCE_STARTING) + totals.ofClaim(claim, INSTANCE_RUNNING);
    const isExtra =
      extra !== NONE &&
      totals.claimOf[model.instances[extra].group] === claim &&
      state.phase[extra] < INSTANCE_STARTING;
    return isExtra ? on + 1 : on;
  }

  private isCounted(host: number, without: number): boolean {
    const { state } = this.context;
    return host !== without && state.hostPhase[host] === HOST_UP && state.draining[host] === 0;
  }
}
