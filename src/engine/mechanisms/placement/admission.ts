/**
 * Admission control: whether a cluster may power on one more instance, or spare one host, and would still have room for
 * all that is powered on after the loss of the hosts it is to tolerate. It never limits restarts after a failure.
 * Hosts count while they are up and stay so: not in maintenance, and not being emptied for it.
 *
 * An answer costs a look at each size of reservation and at the hosts to be tolerated; with slots one at each size of host.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Host } from "../../../model/hosts.ts";
import { HOST_UP, RUNNING, STARTING } from "../../state/state.ts";
import type { Context } from "../context.ts";

/** Cores, bytes or slots by which sums of the same reservations may differ. */
const ROUNDING = 1e-6;

export class AdmissionControl {
  private readonly context: Context;
  /** By group, what an instance counts: its reservation, or the policy's least for one without. */
  private readonly cpu: Float64Array;
  private readonly memory: Float64Array;
  /** By cluster: one group for each claim. */
  private readonly groups: readonly (readonly number[])[];
  /** Hosts of each cluster from the largest to the smallest. */
  private readonly byCores: readonly (readonly number[])[];
  private readonly byMemory: readonly (readonly number[])[];
  /** By cluster: one host of each size. */
  private readonly samples: readonly (readonly number[])[];

  constructor(context: Context) {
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
    this.groups = groups.map((own) => [...own.values()]);
    this.byCores = model.clusters.map(({ hosts }) =>
      hosts.toSorted((a, b) => model.hosts[b].cores - model.hosts[a].cores),
    );
    this.byMemory = model.clusters.map(({ hosts }) =>
      hosts.toSorted((a, b) => model.hosts[b].memory - model.hosts[a].memory),
    );
    this.samples = model.clusters.map(({ hosts }) => [
      ...new Map(hosts.map((host) => [sizeOf[host], host])).values(),
    ]);
  }

  /** Whether an instance that is off may be powered on now. */
  admits(instance: number): boolean {
    return this.holds(this.context.state.clusterOf(instance), instance, NONE);
  }

  /** Whether a host may leave for maintenance. */
  admitsWithout(host: number): boolean {
    return this.holds(this.context.model.hosts[host].cluster, NONE, host);
  }

  private holds(cluster: number, extra: number, without: number): boolean {
    switch (this.context.model.clusters[cluster].admission.policy) {
      case "percentage":
        return this.holdsByPercentage(cluster, extra, without);
      case "slots":
        return this.holdsBySlots(cluster, extra, without);
      // Dedicated hosts are kept free by placement, which never puts anything there.
      default:
        return true;
    }
  }

  /** (total - reserved) / total >= the share of the tolerated hosts, for CPU and memory each. */
  private holdsByPercentage(cluster: number, extra: number, without: number): boolean {
    const { totals } = this.context.state;
    let cpu = 0;
    let memory = 0;
    for (const group of this.groups[cluster]) {
      const count = this.countOn(group, extra);
      cpu += count * this.cpu[group];
      memory += count * this.memory[group];
    }
    const cores = totals.cores[cluster] - this.missing(cluster, this.byCores[cluster], "cores", without);
    const bytes = totals.memory[cluster] - this.missing(cluster, this.byMemory[cluster], "memory", without);
    return cpu <= cores + ROUNDING && memory <= bytes + ROUNDING;
  }

  /** What a host that is to leave has, and the largest others, as many as the cluster is to tolerate the loss of. */
  private missing(
    cluster: number,
    largestFirst: readonly number[],
    size: keyof Pick<Host, "cores" | "memory">,
    without: number,
  ): number {
    const { model } = this.context;
    let left = model.clusters[cluster].admission.hosts;
    let missing = without !== NONE && this.counts(without, NONE) ? model.hosts[without][size] : 0;
    for (let rank = 0; rank < largestFirst.length && left > 0; rank++) {
      const host = largestFirst[rank];
      if (!this.counts(host, without)) continue;
      missing += model.hosts[host][size];
      left--;
    }
    return missing;
  }

  /** All that is powered on has one slot each, as large as the largest needs, outside the hosts with most slots. */
  private holdsBySlots(cluster: number, extra: number, without: number): boolean {
    const { model } = this.context;
    const { admission } = model.clusters[cluster];
    let count = 0;
    let cpu = admission.slotCpu;
    let memory = admission.slotMemory;
    for (const group of this.groups[cluster]) {
      const own = this.countOn(group, extra);
      if (own === 0) continue;
      count += own;
      cpu = Math.max(cpu, this.cpu[group]);
      memory = Math.max(memory, this.memory[group]);
    }
    return count === 0 || this.slotsWithoutLargest(cluster, cpu, memory, without) >= count;
  }

  private slotsWithoutLargest(cluster: number, cpu: number, memory: number, without: number): number {
    const { model, state } = this.context;
    const { sizeOf, ofSize } = state.totals;
    const leaving = without !== NONE && this.counts(without, NONE) ? sizeOf[without] : NONE;
    const sizes = this.samples[cluster].map((host) => ({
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

  /** Instances with the claim of a group that are powered on, with an extra one that is not yet. */
  private countOn(group: number, extra: number): number {
    const { model, state } = this.context;
    const { totals } = state;
    const claim = totals.claimOf[group];
    const on = totals.ofClaim(claim, STARTING) + totals.ofClaim(claim, RUNNING);
    const isExtra =
      extra !== NONE &&
      totals.claimOf[model.instances[extra].group] === claim &&
      state.phase[extra] < STARTING;
    return isExtra ? on + 1 : on;
  }

  private counts(host: number, without: number): boolean {
    const { state } = this.context;
    return host !== without && state.hostPhase[host] === HOST_UP && state.draining[host] === 0;
  }
}
