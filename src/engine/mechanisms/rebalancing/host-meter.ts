/**
 * Measures the load of a cluster's hosts as its rebalancer does. A migrating instance counts toward its
 * target host. A host's position is its index among the hosts of the cluster.
 */
import { NONE } from "../../../kernel/none.ts";
import { usedBytesOf } from "../../../model/instances.ts";
import type { RebalancingPolicy } from "../../../model/policies/rebalancing.ts";
import type { ClusterState } from "../../state/state.ts";
import type { MechanismContext } from "../context.ts";
import type { CpuDemandTracker } from "../demand/demand.ts";

/**
 * The number of rounding units in a host's capacity. Its reserved fraction is rounded to a multiple of 1 /
 * SHARE_UNITS, so that rounding errors in sums do not break ties.
 */
const SHARE_UNITS = 1e10;

export class HostMeter {
  /** The cores or logical CPUs by which the CPU usage of the host at each position is divided. */
  readonly cpus: readonly number[];
  /** Whether the loads change with the hourly CPU demand. */
  readonly followsDemand: boolean;
  /**
   * The used fraction of the memory at each position as of its last `loadOf`, if the rebalancer counts it.
   */
  readonly memoryShare: Float64Array | undefined;
  /** `memoryShare`, if it is a term of the load. */
  readonly addedShare: Float64Array | undefined;
  private readonly state: ClusterState;
  private readonly demand: CpuDemandTracker;
  private readonly cluster: number;
  private readonly policy: RebalancingPolicy;
  /** The result of the last call of `claimsOn`. */
  private readonly claims = new Float64Array(3);

  constructor({ model, engine, state }: MechanismContext, demand: CpuDemandTracker, cluster: number) {
    const { hosts, rebalancing } = model.clusters[cluster];
    const { strategy, countsThreads, countsAllocation, countsMemory } = rebalancing;
    this.state = state;
    this.demand = demand;
    this.cluster = cluster;
    this.policy = rebalancing;
    this.cpus = hosts.map((host) =>
      countsThreads ? model.hosts[host].size.threads : model.hosts[host].cores,
    );
    this.followsDemand = strategy !== "low-utilization" && !countsAllocation;
    const addsMemory = strategy === "relative-deviation";
    if (addsMemory || countsMemory) this.memoryShare = engine.arrays.float64(hosts.length);
    if (addsMemory) this.addedShare = this.memoryShare;
  }

  /**
   * Returns the load of `host`, which is the used fraction of its CPU. The relative-deviation strategy adds
   * that of its memory. The low-utilization strategy takes the largest reserved fraction instead.
   */
  loadOf(host: number, position: number): number {
    if (this.policy.strategy === "low-utilization") return this.claimedShare(host);
    if (this.memoryShare !== undefined) this.memoryShare[position] = this.memoryShareOf(host);
    const cores = this.followsDemand ? this.demandOn(host) : this.totalOn(host, (each) => this.cpuOf(each));
    return cores / this.cpus[position] + (this.addedShare?.[position] ?? 0);
  }

  /** Returns the cores that `instance` counts for. */
  cpuOf(instance: number): number {
    return this.policy.countsAllocation
      ? this.state.groupOf(instance).cpu
      : this.demand.forecast.ofInstance(instance, this.cluster);
  }

  /** Returns the bytes of memory that `instance` counts for. */
  memoryOf(instance: number): number {
    const group = this.state.groupOf(instance);
    return this.policy.countsAllocation ? group.memory : usedBytesOf(group);
  }

  /**
   * Returns the reserved cores, the reserved bytes and the number of instances on `host`. The next call
   * overwrites the result.
   */
  claimsOn(host: number): Float64Array {
    const { state, claims } = this;
    claims[0] = state.reservedCpu[host];
    claims[1] = state.reservedMemory[host];
    claims[2] = state.arriving.count(host);
    for (let instance = state.firstOn[host]; instance !== NONE; instance = state.nextOn[instance]) {
      if (state.targetOf[instance] === NONE) claims[2]++;
      else {
        claims[0] -= state.groupOf(instance).reservedCpu;
        claims[1] -= state.groupOf(instance).reservedMemory;
      }
    }
    return claims;
  }

  /** Measured usage includes the memory that the platform reserves for itself. */
  private memoryShareOf(host: number): number {
    const { size, reserved } = this.state.model.hosts[host];
    const own = this.policy.countsAllocation ? 0 : (reserved?.memory ?? 0);
    return (own + this.totalOn(host, (instance) => this.memoryOf(instance))) / size.memory;
  }

  private totalOn(host: number, amountOf: (instance: number) => number): number {
    const { arriving, firstOn, nextOn, targetOf } = this.state;
    let total = 0;
    for (let instance = firstOn[host]; instance !== NONE; instance = nextOn[instance]) {
      if (targetOf[instance] === NONE) total += amountOf(instance);
    }
    for (let instance = arriving.first(host); instance !== NONE; instance = arriving.next(instance))
      total += amountOf(instance);
    return total;
  }

  /** Corrects the tracked demand of `host` for its migrations, which is faster than `totalOn`. */
  private demandOn(host: number): number {
    const { arriving, departing, firstOn, nextOn, targetOf } = this.state;
    let demand = this.demand.demandOn[host];
    for (let instance = arriving.first(host); instance !== NONE; instance = arriving.next(instance))
      demand += this.cpuOf(instance);
    for (let instance = firstOn[host], left = departing[host]; left > 0; instance = nextOn[instance]) {
      if (targetOf[instance] === NONE) continue;
      demand -= this.cpuOf(instance);
      left--;
    }
    return demand;
  }

  /** Returns the largest of the reserved fractions of CPU, memory and pods on `host`. */
  private claimedShare(host: number): number {
    const { cores, memory } = this.state.model.hosts[host];
    const { podsPerHost } = this.policy;
    const claims = this.claimsOn(host);
    const share = Math.max(
      claims[0] / cores,
      claims[1] / memory,
      podsPerHost > 0 ? claims[2] / podsPerHost : 0,
    );
    return Math.round(share * SHARE_UNITS) / SHARE_UNITS;
  }
}
