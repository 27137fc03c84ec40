/**
 * Migrates displaced instances back to their home host, as Nutanix AHV does (policy `returnsHome`). An
 * instance's home is its initial host, or the last host that rebalancing or a placement rule moved it to. A
 * failure, a failure warning or maintenance can displace the instance. It returns once its home is available
 * and has capacity. If the policy sets only `returnsAfterMaintenance`, as on Proxmox VE, the host on which an
 * instance restarts becomes its home.
 *
 * When capacity becomes free, the return migrations are requested from a zero-delay timer. This lets restarts
 * of failed instances claim the capacity first.
 */
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import { SortedListSet } from "../../../kernel/short-lists.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { HostSelector } from "../placement/placement.ts";
import type { Migrations } from "./migration.ts";
import {
  OVERLOAD_MIGRATION,
  PLACEMENT_RULE_MIGRATION,
  REBALANCING_MIGRATION,
  RETURN_HOME_MIGRATION,
} from "./outcomes.ts";

export class HomeHostMigrator implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly migrations: Migrations;
  private readonly placement: HostSelector;
  private readonly checkTimer: number;
  private readonly home: Int32Array;
  /**
   * 1 for each instance whose current or most recent host is not its home. `away` lists these instances by
   * cluster.
   */
  private readonly isAway: Uint8Array;
  private readonly away: SortedListSet;
  /**
   * For each instance, the incident that displaced it from its home host. The migration back home belongs to
   * the same incident.
   */
  private readonly incident: Int32Array;
  private readonly journal: UndoJournal;

  constructor(context: MechanismContext, migrations: Migrations, placement: HostSelector) {
    this.context = context;
    this.migrations = migrations;
    this.placement = placement;
    const { model, engine } = context;
    this.checkTimer = engine.timers.block(model.clusters.length, (cluster) => this.requestReturns(cluster));
    this.journal = engine.arrays.journal(model.instances.length);
    this.home = this.journal.int32().fill(NONE);
    this.isAway = this.journal.uint8();
    this.away = new SortedListSet(engine.arrays, model.clusters.length, model.instances.length);
    this.incident = this.journal.int32();
  }

  /** Records the initial host of each instance as its home. Call this after the initial placement. */
  start(): void {
    this.home.set(this.context.state.hostOf);
  }

  /**
   * Records whether a restarted instance is away from its home host. Its current host becomes its home if it
   * has no home yet, or if its cluster does not return instances after a failure.
   */
  instanceRunning(instance: number): void {
    if (!this.returnsHome(instance)) return;
    const { state } = this.context;
    if (this.home[instance] === NONE || !this.returnsAfterFailure(instance)) {
      this.journal.changing(instance);
      this.home[instance] = state.hostOf[instance];
    }
    this.updateAway(instance);
    this.wake(state.clusterOf(instance));
  }

  /**
   * Records whether a migrated instance is away from its home host. After a move for rebalancing, overload or
   * a placement rule, the new host becomes the instance's home.
   */
  instanceMoved(instance: number): void {
    if (!this.returnsHome(instance)) return;
    const { state } = this.context;
    const reason = this.migrations.reasonOf(instance);
    if (
      reason === REBALANCING_MIGRATION ||
      reason === OVERLOAD_MIGRATION ||
      reason === PLACEMENT_RULE_MIGRATION
    ) {
      this.journal.changing(instance);
      this.home[instance] = state.hostOf[instance];
    }
    this.updateAway(instance);
    this.wake(state.clusterOf(instance));
  }

  /**
   * Schedules an attempt to return displaced instances after capacity, a host or the management plane has
   * come back.
   */
  capacityFreed(cluster: number): void {
    this.wake(cluster);
  }

  private returnsHome(instance: number): boolean {
    const { model, state } = this.context;
    const { cluster, recovery: own } = state.groupOf(instance);
    const { returnsHome, returnsAfterMaintenance = false } = model.clusters[cluster].recovery;
    return returnsHome || (returnsAfterMaintenance && own === undefined);
  }

  private returnsAfterFailure(instance: number): boolean {
    const { model, state } = this.context;
    return model.clusters[state.clusterOf(instance)].recovery.returnsHome;
  }

  private updateAway(instance: number): void {
    const { state, engine } = this.context;
    const isAway = state.hostOf[instance] === this.home[instance] ? 0 : 1;
    if (isAway > this.isAway[instance]) {
      this.away.add(state.clusterOf(instance), instance);
      this.journal.changing(instance);
      this.incident[instance] = engine.queue.incident;
    } else if (isAway < this.isAway[instance]) this.away.remove(state.clusterOf(instance), instance);
    this.journal.changing(instance);
    this.isAway[instance] = isAway;
  }

  private wake(cluster: number): void {
    const { queue } = this.context.engine;
    if (this.away.count(cluster) === 0 || queue.isPending(this.checkTimer + cluster)) return;
    queue.schedule(this.checkTimer + cluster, queue.now);
  }

  /** Requests a migration for each displaced instance of `cluster` whose home host can take it. */
  private requestReturns(cluster: number): void {
    const { state, engine } = this.context;
    for (let instance = this.away.first(cluster); instance !== NONE; instance = this.away.next(instance)) {
      if (state.phase[instance] !== INSTANCE_RUNNING) continue;
      const home = this.home[instance];
      if (!this.migrations.isPossible(instance, home) || !this.placement.fits(instance, home)) continue;
      if (!this.placement.obeysRules(instance, home, "must")) continue;
      engine.queue.incident = this.incident[instance];
      this.migrations.request(instance, home, RETURN_HOME_MIGRATION);
    }
  }
}
