/**
 * The `low-utilization` rebalancing strategy, modeled on the Kubernetes descheduler's LowNodeUtilization
 * plugin. A host's load is the largest of its reserved fractions of CPU, memory and pods.
 *
 * A run evicts instances from the hosts above the upper threshold, lowest priority first. It stops when these
 * hosts are relieved, or when the evicted instances would fill the underutilized hosts up to that threshold.
 * The descheduler does not choose where an instance goes, so an eviction may just move the overload to
 * another host.
 */
import { NONE } from "../../../kernel/none.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "../placement/options.ts";
import { EvictionMoveFinder } from "./eviction-moves.ts";

/** The tolerance for rounding errors in sums of reservations, as a share of a host's capacity. */
const ROUNDING = 1e-9;

/** The number of resources that the descheduler counts, which are CPU, memory and pods in this order. */
const RESOURCES = 3;

export class LowUtilizationMoveFinder extends EvictionMoveFinder {
  // These fields hold the state of the current run, which works on the loads as they were at its start.
  /** For each resource, the amount by which the host `source` exceeds the upper threshold. */
  private readonly excess = new Float64Array(RESOURCES);
  /**
   * For each resource, how much more the underutilized hosts can accept in total before they reach the upper
   * threshold.
   */
  private readonly room = new Float64Array(RESOURCES);

  private readonly isOther = (host: number): boolean => host !== this.source;

  begin(): void {
    const { loads, policy, hosts } = this.balance;
    this.balance.measure();
    this.source = NONE;
    this.sourceCount = loads.sortAbove(policy.above + ROUNDING, this.sources);
    if (this.sourceCount === 0) return;
    const { load } = loads;
    const highest = Math.min(policy.below, policy.above) + ROUNDING;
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
      if ((excess[0] > 0 || excess[1] > 0 || excess[2] > 0) && this.selectInstance()) {
        const { reservedCpu, reservedMemory } = this.balance.state.groupOf(this.instance);
        this.deduct(0, reservedCpu);
        this.deduct(1, reservedMemory);
        this.deduct(2, 1);
        return true;
      }
      this.source = NONE;
    }
    return false;
  }

  protected scheduledHost(instance: number): number {
    return this.balance.uses.placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, this.isOther);
  }

  /**
   * Stores in `excess` the amount of each resource that `host` uses above the upper threshold plus
   * `tolerance`. The amount is negative if the host uses less, and -Infinity for a resource that does not
   * count.
   */
  private measureExcess(host: number, tolerance: number): void {
    const { balance, excess } = this;
    const { cores, memory } = balance.state.model.hosts[host];
    const { above, podsPerHost } = balance.policy;
    const limit = above + tolerance;
    const claims = balance.meter.claimsOn(host);
    excess[0] = claims[0] - limit * cores;
    excess[1] = claims[1] - limit * memory;
    excess[2] = podsPerHost > 0 ? claims[2] - limit * podsPerHost : -Infinity;
  }

  private deduct(resource: number, amount: number): void {
    this.excess[resource] -= amount;
    this.room[resource] -= amount;
  }
}
