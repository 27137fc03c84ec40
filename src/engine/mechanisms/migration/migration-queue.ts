/**
 * The concurrency limits of live migration, and the first-come, first-served queue of the migrations that
 * wait for them. A slot is the place of one active migration under the limits of its hosts and its cluster.
 */
import { NONE } from "../../../kernel/none.ts";
import { QueueSet } from "../../../kernel/queue-set.ts";
import type { MechanismContext } from "../context.ts";
import { type MigrationReason, REBALANCING_MIGRATION } from "./outcomes.ts";

/** The migrations that wait in a `MigrationQueue`, each identified by its instance. */
export interface QueuedMigrations {
  readonly source: Int32Array;
  readonly target: Int32Array;
  reasonOf(instance: number): MigrationReason;
  /** Returns whether migrations wait for the network of `host` to return. */
  isAwaited(host: number): boolean;
  isStillPossible(instance: number): boolean;
  /** Starts a migration that has been given its slot. */
  begin(instance: number): void;
  /** Fails a migration that has become impossible, and then calls `beginQueued`. */
  giveUp(instance: number): void;
}

export class MigrationQueue {
  private readonly context: MechanismContext;
  private readonly migrations: QueuedMigrations;
  /** For each cluster, the limit on concurrent migrations to or from one host. */
  private readonly maxPerHost: readonly number[];
  /** For each cluster, the limit on concurrent migrations away from one host. */
  private readonly maxOutbound: readonly number[];
  /** For each host, the number of active migrations to or from it. `outbound` counts only those from it. */
  private readonly activeOnHost: Int32Array;
  private readonly outbound: Int32Array;
  /** For each cluster, the number of migrations that have started and not yet ended. */
  private readonly active: Int32Array;
  /** For each cluster, how many of the active migrations balance load. */
  private readonly rebalancing: Int32Array;
  private readonly queued: QueueSet;

  constructor(context: MechanismContext, migrations: QueuedMigrations) {
    const { model, engine } = context;
    const { arrays } = engine;
    this.context = context;
    this.migrations = migrations;
    this.maxPerHost = model.clusters.map(({ migration }) =>
      Math.min(migration.perHost, migration.perNetwork),
    );
    this.maxOutbound = model.clusters.map(({ migration }) => migration.outboundPerHost);
    this.activeOnHost = arrays.int32(model.hosts.length);
    this.outbound = arrays.int32(model.hosts.length);
    this.active = arrays.int32(model.clusters.length);
    this.rebalancing = arrays.int32(model.clusters.length);
    this.queued = new QueueSet(arrays, model.clusters.length, model.instances.length);
  }

  /** Returns the number of active migrations to or from `host`. */
  activeOn(host: number): number {
    return this.activeOnHost[host];
  }

  /** Returns the number of active migrations that balance the load of `cluster`. */
  rebalancingIn(cluster: number): number {
    return this.rebalancing[cluster];
  }

  /** Starts the migration of `instance` if a slot is free, and otherwise queues it. */
  add(instance: number): void {
    // Every queued migration is currently blocked, so starting this one immediately does not overtake any
    // that could run.
    if (this.mayBegin(instance)) this.begin(instance);
    else this.queued.add(instance, this.context.state.clusterOf(instance));
  }

  removeQueued(instance: number): void {
    this.queued.remove(instance);
  }

  /** Frees the slot of an active migration. The caller must then call `beginQueued`. */
  removeActive(instance: number): void {
    this.countActive(instance, -1);
  }

  /**
   * Counts a migration that has no target host against the concurrency limits of `source` and its cluster.
   * Returns false, without counting it, if a limit has been reached.
   */
  takeSlot(source: number): boolean {
    if (!this.hasSlotAt(source)) return false;
    this.outbound[source]++;
    this.active[this.context.model.hosts[source].cluster]++;
    return true;
  }

  freeSlot(source: number): void {
    const { cluster } = this.context.model.hosts[source];
    this.outbound[source]--;
    this.active[cluster]--;
    this.beginQueued(cluster);
  }

  /**
   * Starts, in order, the queued migrations of `cluster` that fit the concurrency limits, and fails those
   * that have become impossible. A migration whose source or target is waiting for its network keeps its
   * place in the queue.
   */
  beginQueued(cluster: number): void {
    const { migrations } = this;
    const { source, target } = migrations;
    let instance = this.queued.first[cluster];
    while (instance !== NONE) {
      const next = this.queued.next[instance];
      if (migrations.isAwaited(source[instance]) || migrations.isAwaited(target[instance])) {
        instance = next;
        continue;
      }
      if (!migrations.isStillPossible(instance)) {
        // Listeners notified of the failed migration may change the queue, so stop iterating. `giveUp` calls
        // this method again for the rest of the queue.
        migrations.giveUp(instance);
        return;
      }
      if (this.mayBegin(instance)) {
        this.queued.remove(instance);
        this.begin(instance);
      }
      instance = next;
    }
  }

  private hasSlotAt(source: number): boolean {
    const { model, state } = this.context;
    const { cluster } = model.hosts[source];
    return (
      this.active[cluster] < model.clusters[cluster].migration.perCluster &&
      this.outbound[source] < this.maxOutbound[cluster] &&
      state.canMoveVms(cluster)
    );
  }

  private mayBegin(instance: number): boolean {
    const cluster = this.context.state.clusterOf(instance);
    const { movesAtOnce } = this.context.model.clusters[cluster].rebalancing;
    if (movesAtOnce && this.rebalancing[cluster] >= movesAtOnce && this.isRebalancing(instance)) return false;
    const maxPerHost = this.maxPerHost[cluster];
    const source = this.migrations.source[instance];
    return (
      this.hasSlotAt(source) &&
      this.activeOnHost[source] < maxPerHost &&
      this.activeOnHost[this.migrations.target[instance]] < maxPerHost
    );
  }

  private isRebalancing(instance: number): boolean {
    return this.migrations.reasonOf(instance) === REBALANCING_MIGRATION;
  }

  private begin(instance: number): void {
    this.countActive(instance, 1);
    this.migrations.begin(instance);
  }

  private countActive(instance: number, change: 1 | -1): void {
    const source = this.migrations.source[instance];
    this.activeOnHost[source] += change;
    this.activeOnHost[this.migrations.target[instance]] += change;
    this.outbound[source] += change;
    const cluster = this.context.state.clusterOf(instance);
    this.active[cluster] += change;
    if (this.isRebalancing(instance)) this.rebalancing[cluster] += change;
  }
}
