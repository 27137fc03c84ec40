/**
 * Decides what an eviction by the Kubernetes descheduler does to an instance, and ends eviction loops.
 *
 * A loop arises when an instance would overload any host, so that every descheduler run evicts it again.
 * Operators are assumed to tolerate loops for a total time of the policy's `loopLimit`. After that, they
 * exempt each instance that is about to be evicted again. This also bounds the number of events that a loop
 * adds to a replication.
 */
import type { JournaledTimes } from "../../../kernel/times.ts";
import { isDeschedulerStrategy } from "../../../model/policies/rebalancing.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { Migrations } from "../migration/migration.ts";

/** An eviction is part of a loop if the instance was last evicted at most this many seconds before. */
const LOOP_WINDOW = 3600;

export class DeschedulerEvictions {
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

  constructor(context: MechanismContext, migrations: Migrations) {
    const { model, engine } = context;
    this.context = context;
    this.migrations = migrations;
    const isUsed = model.clusters.some(
      ({ rebalancing }) => rebalancing.enabled && isDeschedulerStrategy(rebalancing),
    );
    this.evictedAt = engine.arrays.times(isUsed ? model.instances.length : 0, -Infinity);
    this.looped = engine.arrays.float64(isUsed ? model.clusters.length : 0);
    this.loopedAt = engine.arrays.float64(this.looped.length);
  }

  /** Returns whether an eviction shuts `instance` down, so that it restarts instead of migrating. */
  isRestarted(instance: number): boolean {
    const { eviction } = this.context.state.groupOf(instance);
    return eviction === "restart" || (eviction === "migrate-if-possible" && !this.canMigrate(instance));
  }

  /**
   * Returns whether the descheduler can evict `instance`. It leaves alone an instance that is bound to its
   * host's disks, that must migrate but cannot, or that operators have exempted.
   */
  isPossible(instance: number): boolean {
    const { state } = this.context;
    return (
      state.phase[instance] === INSTANCE_RUNNING &&
      this.evictedAt.of(instance) !== Infinity &&
      !this.migrations.isMigrating(instance) &&
      state.isConnected(state.hostOf[instance]) &&
      (this.isRestarted(instance) ? state.groupOf(instance).restartsElsewhere : this.canMigrate(instance))
    );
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
    const isLoop = now - this.evictedAt.of(instance) <= Math.max(LOOP_WINDOW, interval);
    // Time in the warm-up does not count toward `loopLimit`, because a loop that ended during the warm-up
    // would be missing from the results.
    if (isLoop && now > this.loopedAt[cluster] && now >= model.warmUp) {
      this.looped[cluster] += interval;
      this.loopedAt[cluster] = now;
    }
    const isExempt = isLoop && this.looped[cluster] > loopLimit;
    this.evictedAt.set(instance, isExempt ? Infinity : now);
    return !isExempt;
  }

  private canMigrate(instance: number): boolean {
    const { model, state } = this.context;
    const { migratable, cluster } = state.groupOf(instance);
    return migratable && model.clusters[cluster].migration.enabled;
  }
}
