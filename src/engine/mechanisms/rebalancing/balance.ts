/**
 * What the strategies of rebalancing go by: which hosts of a cluster take part and how they are loaded, what is being migrated
 * counted at its target; what can be moved, and where to. Only hosts that have changed are measured anew.
 */
import { NONE } from "../../../kernel/none.ts";
import type { RebalancingPolicy } from "../../../model/policies/rebalancing.ts";
import { hostsIn, type Kept } from "../../state/room.ts";
import { type ClusterState, RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Demand } from "../demand/demand.ts";
import type { Migrations } from "../migration/migration.ts";
import type { Placement } from "../placement/placement.ts";
import { ABSENT, Loads } from "./loads.ts";

/** Parts of a host that claims are counted in, so that rounding in their sums decides no tie. */
const PARTS = 1e10;

/** Where rules leave an instance this part of the hosts or less, at a few places, it is quicker to sort those than to seek them among all. */
const NARROW = 1 / 8;
const FEW_PLACES = 16;
const NO_TARGETS = new Int32Array(0);

/** A strategy of rebalancing, for one cluster. */
export interface Moves {
  /** A look begins. */
  begin?(): void;
  /** Finds the next move worth making, which is then made; false when there is none. */
  find(): boolean;
  /** Up to this standard deviation of demand over cores it makes no move. */
  tolerated?(): number;
  /** The move found: which instance goes to which host. */
  readonly instance: number;
  readonly host: number;
}

/** The mechanisms that rebalancing makes use of. */
export interface Uses {
  readonly migrations: Migrations;
  readonly demand: Demand;
  readonly placement: Placement;
}

export class Balance {
  readonly state: ClusterState;
  readonly uses: Uses;
  readonly cluster: number;
  readonly policy: RebalancingPolicy;
  /** By position. */
  readonly hosts: Int32Array;
  /** Demand over cores, or the claimed share of what is scarcer; as of the last `measure`. */
  readonly loads: Loads;
  /** By position, for a strategy to note: no move from there pays to a host whose load is lower by less. 0 after any change. */
  readonly leastGap: Float64Array;
  private readonly isByClaims: boolean;
  /** The step of demand that was measured last. */
  private readonly step: Int32Array;
  private readonly isKept: Kept = ({ must }) => must || this.policy.repairsRules;

  constructor({ model, engine, state }: Context, uses: Uses, cluster: number) {
    const { hosts, rebalancing } = model.clusters[cluster];
    this.state = state;
    this.uses = uses;
    this.cluster = cluster;
    this.policy = rebalancing;
    this.hosts = Int32Array.from(hosts);
    this.loads = new Loads(
      engine.arrays,
      hosts.map((host) => model.hosts[host].cores),
    );
    this.leastGap = engine.arrays.float64(hosts.length);
    this.isByClaims = rebalancing.strategy === "low-utilization";
    this.step = engine.arrays.int32(1);
  }

  /** Brings the loads up to date. */
  measure(): void {
    const { state, cluster } = this;
    this.uses.demand.wake(cluster);
    const step = this.uses.demand.forecast.steps[cluster];
    if (step !== this.step[0] && !this.isByClaims) this.measureAll();
    this.step[0] = step;
    for (
      let host = state.changedHosts.take(cluster);
      host !== NONE;
      host = state.changedHosts.take(cluster)
    ) {
      const position = state.positionOf(host);
      this.leastGap[position] = 0;
      if (!this.takesPart(host)) this.loads.set(position, ABSENT);
      else if (this.isByClaims) this.loads.set(position, this.claimsWith(host, 0, 0));
      else this.loads.set(position, this.demandOn(host) / this.loads.cores[position]);
    }
  }

  /** No look is needed until demand makes loads deviate by more than this, or something else changes. */
  restWithin(deviation: number): void {
    const { uses, loads, cluster } = this;
    if (uses.migrations.pendingIn(cluster) === 0)
      uses.demand.rest(cluster, loads.perCore, loads.count, deviation);
  }

  /** Demand is another everywhere. */
  private measureAll(): void {
    const { state, hosts, cluster, uses } = this;
    this.loads.setAll(hosts, uses.demand.demandOn);
    this.leastGap.fill(0);
    if (uses.migrations.pendingIn(cluster) === 0) return;
    for (const host of hosts) {
      if (state.departing[host] + state.arriving.count(host) > 0) state.changedHosts.put(cluster, host);
    }
  }

  /** Cores asked for by an instance. */
  demandOf(instance: number): number {
    return this.uses.demand.forecast.ofInstance(instance, this.cluster);
  }

  /** Cores asked of a host. */
  private demandOn(host: number): number {
    const { arriving, departing, firstOn, nextOn, targetOf } = this.state;
    let demand = this.uses.demand.demandOn[host];
    for (let one = arriving.first(host); one !== NONE; one = arriving.next(one)) demand += this.demandOf(one);
    for (let one = firstOn[host], left = departing[host]; left > 0; one = nextOn[one]) {
      if (targetOf[one] === NONE) continue;
      demand -= this.demandOf(one);
      left--;
    }
    return demand;
  }

  /** The reserved share of a host's CPU or memory, whichever is larger, with so many cores and bytes more. */
  claimsWith(host: number, moreCpu: number, moreMemory: number): number {
    const { state } = this;
    const { cores, memory } = state.model.hosts[host];
    let cpu = state.reservedCpu[host] + moreCpu;
    let bytes = state.reservedMemory[host] + moreMemory;
    for (let one = state.firstOn[host]; one !== NONE; one = state.nextOn[one]) {
      if (state.targetOf[one] === NONE) continue;
      cpu -= state.groupOf(one).reservedCpu;
      bytes -= state.groupOf(one).reservedMemory;
    }
    return Math.round(Math.max(cpu / cores, bytes / memory) * PARTS) / PARTS;
  }

  /** Whether a host is open and not kept free for failover. */
  private takesPart(host: number): boolean {
    return this.state.isOpen(host) && !this.uses.placement.isKeptFree(host);
  }

  isMovable(instance: number): boolean {
    const { state } = this;
    return (
      state.phase[instance] === RUNNING &&
      state.groupOf(instance).migratable &&
      !this.uses.migrations.isMigrating(instance)
    );
  }

  /** Positions by rising load, among which are all that are loaded less than `limit` and may take an instance. */
  targetsFor(instance: number, limit: number): Int32Array {
    const { state, loads } = this;
    const allowed = state.room.confining(instance, this.isKept, FEW_PLACES);
    if (allowed === undefined || hostsIn(allowed) > NARROW * this.hosts.length) return loads.order();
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
      : Int32Array.from(positions.sort((a, b) => load[a] - load[b] || a - b));
  }

  /** Whether a position may take an instance under its must rules; under its should rules too where they are repaired. */
  mayTake(instance: number, position: number): boolean {
    const { placement } = this.uses;
    const host = this.hosts[position];
    return (
      (!this.policy.repairsRules || placement.obeysRules(instance, host, "should")) &&
      placement.obeysRules(instance, host, "must") &&
      placement.fits(instance, host)
    );
  }
}
