/**
 * The rebalancing controller of each cluster. It runs at fixed intervals, but only if something has changed
 * since its last run. It first moves instances that violate placement rules, if the platform repairs those,
 * and then makes the moves that its strategy finds, up to `movesPerRun` in total. A move is a live migration,
 * except where the descheduler evicts an instance that does not migrate.
 */

import { NONE } from "../../../kernel/none.ts";
import { isRebalanced } from "../../../model/clusters.ts";
import { builtInCauseIndex } from "../../../model/parts.ts";
import {
  isDeschedulerStrategy,
  type RebalancingPolicy,
  repairsSoftRules,
  restoresPreferences,
} from "../../../model/policies/rebalancing.ts";
import { isPreference } from "../../../model/rules.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { CpuDemandTracker } from "../demand/demand.ts";
import type { Migrations } from "../migration/migration.ts";
import {
  type MigrationReason,
  PLACEMENT_RULE_MIGRATION,
  REBALANCING_MIGRATION,
} from "../migration/outcomes.ts";
import type { HostSelector } from "../placement/placement.ts";
import type { RestartCoordinator } from "../recovery/restart.ts";
import { AboveMeanMoveFinder } from "./above-mean-moves.ts";
import { ClusterLoadView, type RebalancingMoveFinder } from "./balance.ts";
import type { MigrationCooldowns } from "./cooldowns.ts";
import { DeviationMoveFinder } from "./deviation-moves.ts";
import { DrsMoveFinder } from "./drs-moves.ts";
import { DeschedulerEvictions } from "./evictions.ts";
import { LowUtilizationMoveFinder } from "./low-utilization-moves.ts";
import { OverloadMoveFinder } from "./overload-moves.ts";
import { RelativeDeviationMoveFinder } from "./relative-deviation-moves.ts";
import type { RoomMaker } from "./room-maker.ts";
import { RuleRepairPlanner } from "./rule-repair.ts";
import { surplusByPlace } from "./spread-surplus.ts";

const STRATEGIES: Record<
  RebalancingPolicy["strategy"],
  new (
    balance: ClusterLoadView,
  ) => RebalancingMoveFinder
> = {
  drs: DrsMoveFinder,
  deviation: DeviationMoveFinder,
  overload: OverloadMoveFinder,
  "low-utilization": LowUtilizationMoveFinder,
  "above-mean": AboveMeanMoveFinder,
  "relative-deviation": RelativeDeviationMoveFinder,
};

interface Controller {
  readonly balance: ClusterLoadView;
  readonly moves: RebalancingMoveFinder;
}

/**
 * Runs the rebalancing controllers of all clusters. Under constant demand, every strategy eventually stops
 * moving instances, except in eviction loops (evictions.ts).
 */
export class Rebalancing implements Mechanism {
  readonly hasUnfinishedWork = false;
  readonly cooldowns: MigrationCooldowns;
  /** The moves that the strategies have made of each instance, on all paths. No rollback undoes them. */
  readonly movesOf: Float64Array;
  private readonly context: MechanismContext;
  private readonly migrations: Migrations;
  private readonly restart: Pick<RestartCoordinator, "evict">;
  private readonly room: Pick<RoomMaker, "isMoving">;
  private readonly evictions: DeschedulerEvictions;
  private readonly rules: RuleRepairPlanner;
  /** The rebalancing controller of each cluster, or undefined for a cluster without rebalancing. */
  private readonly controllers: readonly (Controller | undefined)[];
  private readonly cause: number;
  private readonly timer: number;
  /** For each cluster, the timer at the end of the first cooldown that its descheduler waits for. */
  private readonly cooldownTimer: number;
  /** 1 for each cluster that missed its last rebalancing run. */
  private readonly missed: Uint8Array;
  private readonly moves: Float64Array;

  // These fields hold the state of the current rebalancing run, and each run resets them.
  private movesLeft = 0;
  private isIncidentOpen = false;

  constructor(
    context: MechanismContext,
    migrations: Migrations,
    demand: CpuDemandTracker,
    placement: HostSelector,
    restart: Pick<RestartCoordinator, "evict">,
    room: Pick<RoomMaker, "isMoving">,
  ) {
    this.room = room;
    this.context = context;
    this.migrations = migrations;
    this.restart = restart;
    const { model, engine } = context;
    const evictions = new DeschedulerEvictions(context, migrations);
    this.evictions = evictions;
    this.cooldowns = evictions.cooldowns;
    this.rules = new RuleRepairPlanner(context, placement);
    this.controllers = model.clusters.map((cluster, index) => {
      if (!isRebalanced(cluster)) return undefined;
      const balance = new ClusterLoadView(context, { migrations, demand, placement, evictions }, index);
      return { balance, moves: new STRATEGIES[cluster.rebalancing.strategy](balance) };
    });
    this.cause = builtInCauseIndex(model, "rebalancing");
    this.timer = engine.timers.block(model.clusters.length, (cluster) => this.run(cluster));
    this.cooldownTimer = engine.timers.block(model.clusters.length, (cluster) => this.changed(cluster));
    this.movesOf = new Float64Array(model.instances.length);
    this.moves = engine.arrays.float64(1);
    this.missed = engine.arrays.uint8(model.clusters.length);
  }

  /** The number of moves that the strategies have made on the current path. */
  get moveCount(): number {
    return this.moves[0];
  }

  /**
   * Schedules a rebalancing run for the controller's first tick after `since`, the time in seconds at which
   * loads, hosts or placements in `cluster` changed. Proxmox VE instead waits until an imbalance has lasted
   * for a whole interval.
   */
  changed(cluster: number, since = this.context.engine.queue.now): void {
    const { model, engine } = this.context;
    if (this.controllers[cluster] === undefined || engine.queue.isPending(this.timer + cluster)) return;
    const { interval, strategy } = model.clusters[cluster].rebalancing;
    const isOnTicks = interval > 0 && strategy !== "relative-deviation";
    const next = isOnTicks ? (Math.floor(since / interval) + 1) * interval : since + interval;
    if (next >= engine.queue.now) engine.queue.schedule(this.timer + cluster, next);
  }

  /** Schedules a rebalancing run if `cluster` missed one while its management plane was down. */
  managementReturned(cluster: number): void {
    if (this.missed[cluster] === 1) this.changed(cluster);
  }

  /** Schedules a rebalancing run if `cluster` missed one while it waited for a migration to end. */
  migrationFailed(cluster: number): void {
    if (this.missed[cluster] === 1 && this.context.state.isManaged(cluster)) this.changed(cluster);
  }

  private run(cluster: number): void {
    if (this.context.path.isIdle(cluster)) return;
    const { movesPerRun, repairsRules } = this.context.model.clusters[cluster].rebalancing;
    // DRS must not fill the room that it is making for a restart.
    const mayRun =
      this.context.state.isManaged(cluster) && !this.isBusy(cluster) && !this.room.isMoving(cluster);
    this.missed[cluster] = mayRun ? 0 : 1;
    if (!mayRun) return;
    const pending = this.evictions.beginRun(cluster);
    if (pending > 0) this.changed(cluster);
    this.movesLeft = movesPerRun - pending;
    this.isIncidentOpen = false;
    const { balance, moves } = this.controllers[cluster] as Controller;
    const wereSatisfied = !repairsRules || this.repairRules(cluster);
    // An importance-sampling branch may skip load balancing while no host is at risk of overload. Evictions
    // are never skipped, because they restart instances.
    const isCalm =
      this.context.path.isCalm &&
      !isDeschedulerStrategy(balance.policy) &&
      !balance.uses.demand.isAnyAtRisk(cluster);
    if (isCalm && !this.isMemoryOvercommitted(balance)) return;
    this.balance(balance, moves);
    const { nextCooledAt } = this.evictions;
    if (nextCooledAt < Infinity)
      this.context.engine.queue.schedule(this.cooldownTimer + cluster, nextCooledAt);
    if (wereSatisfied && moves.loadLimit !== undefined) balance.restBelow(moves.loadLimit);
  }

  /** Proxmox VE does not balance while any migration is in progress, nor Watcher while its plan is. */
  private isBusy(cluster: number): boolean {
    const { strategy, movesAtOnce } = this.context.model.clusters[cluster].rebalancing;
    if (strategy === "relative-deviation") return this.migrations.pendingIn(cluster) > 0;
    return Boolean(movesAtOnce) && this.migrations.slots.rebalancingIn(cluster) > 0;
  }

  private isMemoryOvercommitted({ hosts }: ClusterLoadView): boolean {
    const { model, state } = this.context;
    return hosts.some((host) => state.allocatedMemory[host] > model.hosts[host].memory);
  }

  /**
   * Requests migrations that repair the violated placement rules of `cluster`, hard rules first. Returns true
   * if no rule was violated.
   */
  private repairRules(cluster: number): boolean {
    const { model, state } = this.context;
    const { broken } = state.rules;
    let wereSatisfied = this.joinAffinityGroups(cluster);
    if (broken.count === 0) return wereSatisfied;
    const policy = model.clusters[cluster].rebalancing;
    for (const must of [true, false]) {
      for (let rule = broken.next(0); rule !== NONE; rule = broken.next(rule + 1)) {
        const spec = model.rules[rule];
        if (spec.must !== must || state.clusterOf(spec.instances[0]) !== cluster) continue;
        if (!must && !(isPreference(spec) ? restoresPreferences(policy) : repairsSoftRules(policy))) continue;
        wereSatisfied = false;
        if (isPreference(spec)) this.restorePreference(cluster, rule);
        else if (spec.kind === "spread" && isDeschedulerStrategy(policy)) this.evictSurplus(cluster, rule);
        else this.repair(cluster, rule);
      }
    }
    return wereSatisfied;
  }

  /**
   * Moves the instances of each affinity group that restarts have split back together. Returns true if no
   * group in `cluster` was split.
   */
  private joinAffinityGroups(cluster: number): boolean {
    const { model, state } = this.context;
    if (model.affinityGroups === undefined) return true;
    const split = model.affinityGroups.filter(
      ({ instances }) => state.clusterOf(instances[0]) === cluster && this.rules.isSplit(instances),
    );
    for (const { instances } of split)
      for (const instance of instances) {
        if (this.movesLeft <= 0 || !this.rules.isSplit(instances)) break;
        const host = state.phase[instance] === INSTANCE_RUNNING ? this.rules.hostJoining(instance) : NONE;
        if (host !== NONE) this.request(cluster, instance, host, PLACEMENT_RULE_MIGRATION);
      }
    return split.length === 0;
  }

  private repair(cluster: number, rule: number): void {
    const { model, state } = this.context;
    for (const instance of model.rules[rule].instances) {
      if (this.movesLeft <= 0 || !state.rules.broken.has(rule)) return;
      if (!this.rules.isBroken(rule, instance) || this.migrations.isMigrating(instance)) continue;
      const host = this.rules.hostObeying(rule, instance);
      if (host >= 0) this.request(cluster, instance, host, PLACEMENT_RULE_MIGRATION);
    }
  }

  private restorePreference(cluster: number, rule: number): void {
    const { model, state, events } = this.context;
    const { balance, moves } = this.controllers[cluster] as Controller;
    const { instances, allowed } = model.rules[rule];
    if (!balance.hosts.some((host) => allowed[host] === 1 && state.isServing(host))) return;
    const isEviction = isDeschedulerStrategy(balance.policy);
    for (const instance of instances) {
      if (this.movesLeft <= 0) return;
      if (!this.rules.isBroken(rule, instance) || this.migrations.isMigrating(instance)) continue;
      balance.measure();
      // The descheduler evicts as soon as a preferred node is ready, even if that node has no room.
      const host = isEviction
        ? this.rules.hostJoining(instance)
        : this.rules.preferredHost(rule, instance, (target) => !moves.wouldOverload?.(instance, target));
      if (host === NONE && !(isEviction && this.evictions.isRestarted(instance))) continue;
      if (this.request(cluster, instance, host, PLACEMENT_RULE_MIGRATION))
        events.noted("moved for preference", instance);
    }
  }

  /** Evicts the whole surplus of a spread at once, even if that takes a quorum down. */
  private evictSurplus(cluster: number, rule: number): void {
    const { model, state } = this.context;
    const { instances, placeOfHost } = model.rules[rule];
    const surplus = surplusByPlace(state, model.rules[rule]);
    for (const instance of instances) {
      if (this.movesLeft <= 0) return;
      const place = placeOfHost[state.hostOf[instance]];
      if (!this.evictions.isPossible(instance) || !(surplus[place] > 0)) continue;
      const host = this.rules.hostObeying(rule, instance);
      if (host === NONE) continue;
      surplus[place]--;
      this.request(cluster, instance, host, PLACEMENT_RULE_MIGRATION);
    }
  }

  private balance(balance: ClusterLoadView, moves: RebalancingMoveFinder): void {
    moves.begin?.();
    for (let left = this.movesLeft; left > 0; left--) {
      balance.measure();
      if (!moves.find()) return;
      if (!this.request(balance.cluster, moves.instance, moves.host, REBALANCING_MIGRATION)) continue;
      this.moves[0]++;
      this.movesOf[moves.instance]++;
    }
  }

  /**
   * Migrates `instance` to `host` if possible. Under a descheduler strategy, an instance whose eviction
   * policy calls for a restart is restarted instead. The first move of a rebalancing run opens the incident
   * that all moves of that run belong to. Returns whether the instance moves.
   */
  private request(cluster: number, instance: number, host: number, reason: MigrationReason): boolean {
    const { evictions } = this;
    const isEviction = isDeschedulerStrategy(this.context.model.clusters[cluster].rebalancing);
    const isRestart = isEviction && evictions.isRestarted(instance);
    if (!isRestart && !this.migrations.isPossible(instance, host)) return false;
    if (isEviction) {
      if (!evictions.isPossible(instance)) return false;
      this.changed(cluster);
      if (!evictions.admit(instance)) return false;
    }
    if (!this.isIncidentOpen) {
      const { events, parts } = this.context;
      events.incidentOpened(this.cause, parts.firstCluster + cluster);
      this.isIncidentOpen = true;
    }
    if (isRestart) {
      this.context.events.rebalancerEvicting(instance);
      this.restart.evict(instance);
    } else this.migrations.request(instance, host, reason);
    this.movesLeft--;
    return true;
  }
}
