/**
 * Decides what an eviction by the Kubernetes descheduler does to an instance, and ends eviction loops.
 *
 * A loop arises when an instance would overload any host, so that every descheduler run evicts it again.
 * A cooldown slows the loops of migrating instances (cooldowns.ts). Operators are assumed to tolerate other
 * loops for a total time of the policy's `loopLimit`. After that, they exempt each instance that is about to
 * be evicted again. This also bounds the number of events that a loop adds to a replication.
 */
import type { JournaledTimes } from "../../../kernel/times.ts";
import { isDeschedulerStrategy } from "../../../model/policies/rebalancing.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { Migrations } from "../migration/migration.ts";
import { PLACEMENT_RULE_MIGRATION, REBALANCING_MIGRATION } from "../migration/outcomes.ts";
import { MigrationCooldowns } from "./cooldowns.ts";

/** An eviction is part of a loop if the instance was last evicted at most this many seconds before. */
const LOOP_WINDOW = 3600;
const EVICTION_REASONS: readonly number[] = [REBALANCING_MIGRATION, PLACEMENT_RULE_MIGRATION];

export class DeschedulerEvictions {
  readonly cooldowns: MigrationCooldowns;
  /** The earliest end of a cooldown that prevented an eviction in the current run, or Infinity. */
  nextCooledAt = Infinity;
  private readonly context: MechanismContext;
  private readonly migrations: Migrations;
  /**
   * For each instance, the time of its last eviction in seconds, or Infinity once the instance is exempt from
   * evictions.
   */
  private readonly evictedAt: JournaledTimes;
  /**
   * For each cluster, the time spent in eviction loops, in seconds. Each descheduler run that repeats an
   * eviction adds one interval.
   */
  private readonly looped: Float64Array;
  /** For each cluster, the time of the last descheduler run that repeated an eviction, in seconds. */
  private readonly loopedAt: Float64Array;
  /** The evictions from each host that count against the limit of the current run. */
  private readonly fromHost = new Map<number, number>();

  constructor(context: MechanismContext, migrations: Migrations) {
    const { model, engine } = context;
    this.context = context;
    this.migrations = migrations;
    this.cooldowns = new MigrationCooldowns(context);
    const isUsed = model.clusters.some(
      ({ rebalancing }) => rebalancing.enabled && isDeschedulerStrategy(rebalancing),
    );
    this.evictedAt = engine.arrays.times(isUsed ? model.instances.length : 0, -Infinity);
    this.looped = engine.arrays.float64(isUsed ? model.clusters.length : 0);
    this.loopedAt = engine.arrays.float64(this.looped.length);
  }

  /** Begins a run in `cluster`, and returns how many earlier evictions still count against its limits. */
  beginRun(cluster: number): number {
    const { migrations } = this;
    const { model, state } = this.context;
    const { rebalancing } = model.clusters[cluster];
    if (this.fromHost.size > 0) this.fromHost.clear();
    this.nextCooledAt = Infinity;
    if (!rebalancing.countsPendingEvictions || migrations.pendingIn(cluster) === 0) return 0;
    const pending = migrations.migrating
      .between(0, model.instances.length)
      .filter(
        (instance) =>
          state.clusterOf(instance) === cluster && EVICTION_REASONS.includes(migrations.reasonOf(instance)),
      );
    for (const instance of pending) this.countEviction(instance);
    return pending.length;
  }

  private countEviction(instance: number): void {
    const host = this.context.state.hostOf[instance];
    this.fromHost.set(host, (this.fromHost.get(host) ?? 0) + 1);
  }

  /** Returns whether an eviction shuts `instance` down, so that it restarts instead of migrating. */
  isRestarted(instance: number): boolean {
    const { eviction } = this.context.state.groupOf(instance);
    return eviction === "restart" || (eviction === "migrate-if-possible" && !this.canMigrate(instance));
  }

  /**
   * Returns whether the descheduler can evict `instance`. It leaves alone an instance that is bound to its
   * host's disks, that must migrate but cannot, that operators have exempted, that is in its cooldown, or
   * whose host is at its limit.
   */
  isPossible(instance: number): boolean {
    const { model, state } = this.context;
    const { evictionsPerHost = Infinity } = model.clusters[state.clusterOf(instance)].rebalancing;
    return (
      (this.fromHost.get(state.hostOf[instance]) ?? 0) < evictionsPerHost &&
      state.phase[instance] === INSTANCE_RUNNING &&
      this.evictedAt.of(instance) !== Infinity &&
      !this.migrations.isMigrating(instance) &&
      state.isConnected(state.hostOf[instance]) &&
      (this.isRestarted(instance) ? state.groupOf(instance).restartsElsewhere : this.canMigrate(instance)) &&
      this.hasCooled(instance)
    );
  }

  private hasCooled(instance: number): boolean {
    const end = this.cooldowns.endOf(instance);
    if (end <= this.context.engine.queue.now) return true;
    this.nextCooledAt = Math.min(this.nextCooledAt, end);
    return false;
  }

  /**
   * Records the eviction of `instance` and returns true. There is one exception: the instance is being
   * evicted repeatedly, and the cluster has spent longer than `loopLimit` in such eviction loops. The method
   * then exempts the instance from all further evictions and returns false.
   */
  admit(instance: number): boolean {
    const { model, state, engine } = this.context;
    const { now } = engine.queue;
    const cluster = state.clusterOf(instance);
    const { interval, loopLimit } = model.clusters[cluster].rebalancing;
    const hasCooldown = this.cooldowns.firstOf(instance) > 0 && !this.isRestarted(instance);
    const isLoop = !hasCooldown && now - this.evictedAt.of(instance) <= Math.max(LOOP_WINDOW, interval);
    // Time in the warm-up does not count toward `loopLimit`, because a loop that ended during the warm-up
    // would be missing from the results.
    if (isLoop && now > this.loopedAt[cluster] && now >= model.warmUp) {
      this.looped[cluster] += interval;
      this.loopedAt[cluster] = now;
    }
    const isExempt = isLoop && this.looped[cluster] > loopLimit;
    this.evictedAt.set(instance, isExempt ? Infinity : now);
    if (!isExempt) this.countEviction(instance);
    return !isExempt;
  }

  private canMigrate(instance: number): boolean {
    const { model, state } = this.context;
    const { migratable, cluster } = state.groupOf(instance);
    return migratable && model.clusters[cluster].migration.enabled;
  }
}
