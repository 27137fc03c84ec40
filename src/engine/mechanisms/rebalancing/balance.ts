/**
 * The view of a cluster that all rebalancing strategies share: which hosts take part, their loads, and which
 * instances can move where. A migrating instance counts toward its target host. Loads are recomputed only for
 * hosts that have changed.
 */

import { NONE } from "../../../kernel/none.ts";
import { type RebalancingPolicy, repairsSoftRules } from "../../../model/policies/rebalancing.ts";
import { usableHosts } from "../../../model/structure/usable-hosts.ts";
import type { CapacityIndex } from "../../state/capacity-index.ts";
import {
  type DisjointCapacityIndexes,
  indexedHostCount,
  type PlacementRuleFilter,
} from "../../state/free-capacity.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { ClusterState } from "../../state/state.ts";
import type { MechanismContext } from "../context.ts";
import type { CpuDemandTracker } from "../demand/demand.ts";
import type { Migrations } from "../migration/migration.ts";
import { HARD_RULES_ONLY } from "../placement/host-check.ts";
import type { HostSelector } from "../placement/placement.ts";
import { SOFT_RULE_RANK, type SoftRuleRanks } from "../placement/preferences.ts";
import type { DeschedulerEvictions } from "./evictions.ts";
import { HostMeter } from "./host-meter.ts";
import { EXCLUDED_HOST_LOAD, HostLoads } from "./loads.ts";

/**
 * The largest fraction of a cluster's hosts that `targetsFor` sorts separately. If an instance may run on at
 * most this fraction of the hosts, sorting just those hosts by load is faster than scanning the whole
 * cluster. The hosts must also lie in at most `FEW_PLACES` failure domains (or hosts, for a per-host rule).
 */
const NARROW = 1 / 8;
const FEW_PLACES = 16;
const NO_TARGETS = new Int32Array(0);

/** The entry of `memoryUsage` for a host that has changed. */
export const UNMEASURED = -1;

/** A rebalancing strategy, which proposes migrations within one cluster. */
export interface RebalancingMoveFinder {
  /** Resets the strategy's state at the start of a rebalancing run. */
  begin?(): void;
  /**
   * Finds the next worthwhile move and stores it in `instance` and `host`, or returns false if there is none.
   * The caller is expected to make the move.
   */
  find(): boolean;
  /** The CPU load up to which a host sheds no instance, if the strategy has such a limit. */
  readonly loadLimit?: number;
  /** Returns whether a move would cause more contention than it relieves. */
  wouldOverload?(instance: number, host: number): boolean;
  /**
   * The instance and the target host that the last successful `find` chose. `host` is -1 if the instance is
   * to be restarted instead of migrated.
   */
  readonly instance: number;
  readonly host: number;
}

/** The mechanisms that rebalancing depends on. */
export interface RebalancingDependencies {
  readonly migrations: Migrations;
  readonly demand: CpuDemandTracker;
  readonly placement: HostSelector;
  readonly evictions: DeschedulerEvictions;
}

/** The host loads and possible moves of one cluster, which all rebalancing strategies share. */
export class ClusterLoadView {
  readonly state: ClusterState;
  readonly uses: RebalancingDependencies;
  readonly cluster: number;
  readonly policy: RebalancingPolicy;
  /** The hosts of the cluster. A host's position is its index in this array. */
  readonly hosts: Int32Array;
  readonly meter: HostMeter;
  /** The host loads as of the last `measure`. */
  readonly loads: HostLoads;
  /**
   * A cache for the rebalancing strategies, indexed by a host's position in the cluster. It holds the
   * smallest load difference between that host and a target host at which a migration could be worthwhile. An
   * entry is reset to 0 when the host's load changes.
   */
  readonly minGap: Float64Array;
  /** A cache of the used fraction of the memory at each position, which DRS fills. */
  readonly memoryUsage: Float64Array;
  private readonly usable: ReadonlySet<number>;
  /** The lowest load among the hosts of each index that `targetsFor` has used since the last `measure`. */
  private readonly lowestLoads = new Map<CapacityIndex, number>();
  /** The index of the simulated hour in which the host loads were last measured, in a one-element array. */
  private readonly step: Int32Array;
  private readonly isEnforced: PlacementRuleFilter = ({ must }) => must || repairsSoftRules(this.policy);

  constructor(context: MechanismContext, uses: RebalancingDependencies, cluster: number) {
    const { model, engine, state } = context;
    const { hosts, rebalancing } = model.clusters[cluster];
    this.state = state;
    this.uses = uses;
    this.cluster = cluster;
    this.policy = rebalancing;
    this.hosts = Int32Array.from(hosts);
    this.usable = usableHosts(model, cluster);
    this.meter = new HostMeter(context, uses.demand, cluster);
    this.loads = new HostLoads(engine.arrays, this.meter.cpus, (a, b) =>
      state.ranks.compare(hosts[a], hosts[b]),
    );
    this.minGap = engine.arrays.float64(hosts.length);
    this.memoryUsage = engine.arrays.float64(hosts.length).fill(UNMEASURED);
    this.step = engine.arrays.int32(1);
  }

  /** Brings the host loads up to date with the current demand and placement. */
  measure(): void {
    const { state, cluster } = this;
    if (this.lowestLoads.size > 0) this.lowestLoads.clear();
    this.uses.demand.wake(cluster);
    const step = this.uses.demand.forecast.steps[cluster];
    if (step !== this.step[0] && this.meter.followsDemand) this.measureAll();
    this.step[0] = step;
    for (let host = state.changedHosts.pop(cluster); host !== NONE; host = state.changedHosts.pop(cluster)) {
      const position = state.positionOf(host);
      this.minGap[position] = 0;
      this.memoryUsage[position] = UNMEASURED;
      this.loads.set(position, this.takesPart(host) ? this.meter.loadOf(host, position) : EXCLUDED_HOST_LOAD);
    }
  }

  /** Returns the load of `host` as of the last `measure`. */
  loadOf(host: number): number {
    return this.loads.load[this.state.positionOf(host)];
  }

  /**
   * Skips the hourly demand updates that would not trigger rebalancing, to save work. The day's demand is
   * known in advance, so future host loads can be computed. Updates resume no later than the first hour in
   * which one of those loads exceeds `limit`, or when the cluster changes. Does
   * nothing while migrations are pending.
   */
  restBelow(limit: number): void {
    const { uses, loads, cluster } = this;
    if (uses.migrations.pendingIn(cluster) === 0) uses.demand.rest(cluster, loads.perCore, limit);
  }

  /** Recomputes all host loads after the hourly demand has changed. */
  private measureAll(): void {
    const { state, hosts, cluster, uses } = this;
    this.loads.setAll(hosts, uses.demand.demandOn, this.meter.addedShare);
    this.minGap.fill(0);
    if (uses.migrations.pendingIn(cluster) === 0) return;
    for (const host of hosts) {
      if (state.departing[host] + state.arriving.count(host) > 0) state.changedHosts.push(cluster, host);
    }
  }

  /** Returns the cores that `instance` currently demands. */
  demandOf(instance: number): number {
    return this.uses.demand.forecast.ofInstance(instance, this.cluster);
  }

  /**
   * Returns whether `host` takes part in rebalancing, which requires that it can run instances, is accepting
   * them, and is not a dedicated failover host.
   */
  private takesPart(host: number): boolean {
    return (
      this.usable.has(host) &&
      this.state.isOpenAndManageable(host) &&
      !this.uses.placement.isReservedForFailover(host)
    );
  }

  /**
   * Returns whether load balancing may move the instance alone, which excludes members of affinity groups.
   */
  isMovable(instance: number): boolean {
    return !this.state.isInAffinityGroup(instance) && this.canMigrate(instance);
  }

  canMigrate(instance: number): boolean {
    const { state } = this;
    return (
      state.phase[instance] === INSTANCE_RUNNING &&
      state.groupOf(instance).migratable &&
      !this.uses.migrations.isMigrating(instance)
    );
  }

  /**
   * Returns candidate target hosts for `instance`, as indices into `hosts`, in ascending order of load. The
   * result includes every host with a load below `limit` that may take the instance, and possibly others.
   */
  targetsFor(instance: number, limit: number): Int32Array {
    const { state, loads } = this;
    const isEnforced = this.uses.placement.preferences.has(instance) ? HARD_RULES_ONLY : this.isEnforced;
    const allowed = state.freeCapacity.confining(instance, isEnforced, FEW_PLACES);
    if (allowed === undefined) return loads.order();
    if (indexedHostCount(allowed) > NARROW * this.hosts.length)
      return loads.orderFrom(this.lowestLoadIn(allowed));
    const { load } = loads;
    const positions: number[] = [];
    for (const { hosts } of allowed) {
      for (let i = 0; i < hosts.length; i++) {
        const position = state.positionOf(hosts[i]);
        if (load[position] < limit) positions.push(position);
      }
    }
    return positions.length === 0
      ? NO_TARGETS
      : Int32Array.from(positions.sort((a, b) => load[a] - load[b] || loads.compareTied(a, b)));
  }

  private lowestLoadIn(indexes: DisjointCapacityIndexes): number {
    let lowest = Infinity;
    for (const index of indexes) {
      let own = this.lowestLoads.get(index);
      if (own === undefined) {
        own = Infinity;
        for (const host of index.hosts) own = Math.min(own, this.loadOf(host));
        this.lowestLoads.set(index, own);
      }
      lowest = Math.min(lowest, own);
    }
    return lowest;
  }

  /**
   * Returns whether the host at index `position` of `hosts` has capacity for `instance` and satisfies the
   * instance's hard placement rules. Soft rules must hold too if the rebalancing policy repairs their
   * violations. No move leaves the preferred hosts, unless `waived` allows that.
   */
  mayTake(instance: number, position: number, waived: SoftRuleRanks = 0): boolean {
    const { placement } = this.uses;
    const host = this.hosts[position];
    return (
      this.keepsSoftRules(instance, host, waived) &&
      placement.obeysRules(instance, host, "must") &&
      placement.fits(instance, host)
    );
  }

  private keepsSoftRules(instance: number, host: number, waived: SoftRuleRanks): boolean {
    const { placement } = this.uses;
    if (!placement.preferences.has(instance))
      return !repairsSoftRules(this.policy) || placement.obeysRules(instance, host, "should");
    const broken = placement.softRulesBrokenByMove(instance, host) & ~waived;
    if (repairsSoftRules(this.policy)) return broken === 0;
    const { hasPreferences } = this.state.model.clusters[this.cluster].placement;
    return !hasPreferences || (broken & SOFT_RULE_RANK.pin) === 0;
  }
}
