/**
 * The two rebalancing strategies of the Kubernetes descheduler's LowNodeUtilization plugin. Under
 * `low-utilization`, a host's load is the largest of its reserved fractions of CPU, memory and pods, and the
 * thresholds are fixed. Under `above-mean`, the load is CPU demand, and the thresholds follow the mean load.
 *
 * A run evicts instances from the hosts above the upper threshold, lowest priority first. It stops when these
 * hosts are relieved, or when the evicted instances would fill the underutilized hosts up to that threshold.
 * The descheduler does not choose where an instance goes, so an eviction may just move the overload to
 * another host.
 */
import { NONE } from "../../../kernel/none.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "../placement/options.ts";
import type { ClusterLoadView, RebalancingMoveFinder } from "./balance.ts";

/** The tolerance for rounding errors in sums of reservations, as a share of a host's capacity. */
const ROUNDING = 1e-9;

/** The number of resources that the descheduler counts, which are CPU, memory and pods in this order. */
const RESOURCES = 3;

export class DeschedulerMoveFinder implements RebalancingMoveFinder {
  private readonly balance: ClusterLoadView;
  private readonly isAboveMean: boolean;

  // These fields hold the state of the current run, which works on the loads as they were at its start.
  /** The load above which a host is overutilized. */
  private above = 0;
  /**
   * The positions of the overutilized hosts from which this run has yet to evict instances, in ascending
   * order of load.
   */
  private readonly sources: Int32Array;
  private sourceCount = 0;
  /** The host from which instances are currently being evicted, or -1. */
  private source = NONE;
  /** For each resource, the amount by which the host `source` exceeds the upper threshold. */
  private readonly excess = new Float64Array(RESOURCES);
  /**
   * For each resource, how much more the underutilized hosts can accept in total before they reach the upper
   * threshold.
   */
  private readonly room = new Float64Array(RESOURCES);

  instance = NONE;
  host = NONE;

  private readonly isOther = (host: number): boolean => host !== this.source;
  private readonly isUntainted = (host: number): boolean =>
    host !== this.source && this.balance.loadOf(host) <= this.above + ROUNDING;

  constructor(balance: ClusterLoadView) {
    this.balance = balance;
    this.isAboveMean = balance.policy.strategy === "above-mean";
    this.sources = new Int32Array(balance.hosts.length);
  }

  begin(): void {
    const { loads, policy, hosts } = this.balance;
    this.balance.measure();
    this.source = NONE;
    this.above = this.isAboveMean ? loads.mean + policy.deviation : policy.above;
    const below = this.isAboveMean ? loads.mean : policy.below;
    this.sourceCount = loads.sortAbove(this.above + ROUNDING, this.sources);
    if (this.sourceCount === 0) return;
    const { load } = loads;
    const highest = Math.min(below, this.above) + ROUNDING;
    this.room.fill(0);
    for (let position = 0; position < hosts.length; position++) {
      if (load[position] > highest) continue;
      this.measureExcess(hosts[position], -ROUNDING);
      for (let i = 0; i < RESOURCES; i++) this.room[i] -= this.excess[i];
    }
  }

  find(): boolean {
    const { excess, room } = this;
    while (this.source !== NONE || this.sourceCount > 0) {
      if (room[0] <= 0 || room[1] <= 0 || room[2] <= 0) return false;
      if (this.source === NONE) {
        this.source = this.balance.hosts[this.sources[--this.sourceCount]];
        this.measureExcess(this.source, ROUNDING);
      }
      if ((excess[0] > 0 || excess[1] > 0 || excess[2] > 0) && this.selectInstance()) return true;
      this.source = NONE;
    }
    return false;
  }

  /**
   * Stores in `excess` the amount of each resource that `host` uses above the load `above + tolerance`. The
   * amount is negative if the host uses less, and -Infinity for a resource that does not count.
   */
  private measureExcess(host: number, tolerance: number): void {
    const { balance, excess } = this;
    const { cores, memory } = balance.state.model.hosts[host];
    const limit = this.above + tolerance;
    excess[2] = -Infinity;
    if (this.isAboveMean) {
      excess[0] = (balance.loadOf(host) - limit) * cores;
      excess[1] = -Infinity;
      return;
    }
    const claims = balance.claimsOn(host);
    const { podsPerHost } = balance.policy;
    excess[0] = claims[0] - limit * cores;
    excess[1] = claims[1] - limit * memory;
    if (podsPerHost > 0) excess[2] = claims[2] - limit * podsPerHost;
  }

  /**
   * Selects the lowest-priority instance that can be evicted from the host `source`, and deducts its usage
   * from `excess` and `room`. Returns false if there is none.
   */
  private selectInstance(): boolean {
    const { state, uses } = this.balance;
    let lowest = NONE;
    for (let instance = state.firstOn[this.source]; instance !== NONE; instance = state.nextOn[instance]) {
      const { priority } = state.groupOf(instance);
      if (priority <= lowest || !uses.evictions.isPossible(instance)) continue;
      const isRestarted = uses.evictions.isRestarted(instance);
      const host = isRestarted ? NONE : this.scheduledHost(instance);
      if (host === NONE && !isRestarted) continue;
      lowest = priority;
      this.instance = instance;
      this.host = host;
    }
    if (lowest === NONE) return false;
    const { reservedCpu, reservedMemory } = state.groupOf(this.instance);
    this.deduct(0, this.isAboveMean ? this.balance.demandOf(this.instance) : reservedCpu);
    this.deduct(1, reservedMemory);
    this.deduct(2, 1);
    return true;
  }

  private deduct(resource: number, amount: number): void {
    this.excess[resource] -= amount;
    this.room[resource] -= amount;
  }

  /**
   * Returns the host that the scheduler chooses for the migration of `instance`, or -1. Under `above-mean`,
   * it avoids overutilized hosts where it can, because OpenShift gives them a soft taint.
   */
  private scheduledHost(instance: number): number {
    const { placement } = this.balance.uses;
    const host = this.isAboveMean
      ? placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, this.isUntainted)
      : NONE;
    return host === NONE ? placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, this.isOther) : host;
  }
}
