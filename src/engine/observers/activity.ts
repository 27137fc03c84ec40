/**
 * Counts the platform's activity in one replication (failures, restarts, migrations and so on) and measures
 * the CPU demand that it could not serve. The default warm-up does not count.
 */

import type { Engine } from "../../kernel/engine.ts";
import type { JournaledTimes } from "../../kernel/times.ts";
import type { Model } from "../../model/model.ts";
import { sum } from "../../statistics/sum.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import { ACTIVITY_TABLE } from "../../tables/tables.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import {
  MIGRATION_COMPLETED,
  type MigrationOutcome,
  type MigrationReason,
  REBALANCING_MIGRATION,
} from "../mechanisms/migration/outcomes.ts";
import { observedNow, Stopwatches } from "./stopwatches.ts";

type Counter = Exclude<
  Extract<(typeof ACTIVITY_TABLE.columns)[number], { readonly type: "uint32" }>["name"],
  "replication" | "incidents"
>;

/** The names of the activity table's counter columns, in table order. */
export const ACTIVITY_COUNTERS = ACTIVITY_TABLE.columns
  .filter(({ name, type }) => type === "uint32" && name !== "replication" && name !== "incidents")
  .map(({ name }) => name as Counter);

/** Maps the name of each counter column to its index in `ACTIVITY_COUNTERS`. */
const COUNTER = Object.fromEntries(ACTIVITY_COUNTERS.map((name, index) => [name, index])) as Record<
  Counter,
  number
>;

/** The value of `strandedSince` for an instance that is not waiting for a host to take it. */
const NOT_STRANDED = -1;

export class ActivityObserver extends Listener {
  readonly rows = new TableRowCollector(ACTIVITY_TABLE);
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly counts: Float64Array;
  private readonly strandedSince: JournaledTimes;
  private readonly strandedSeconds: Float64Array;
  /** The time in seconds up to which each cluster's CPU demand has been accumulated. */
  private readonly demandSince: Float64Array;
  /** Each cluster's current CPU demand, in cores. */
  private readonly demandNow: Float64Array;
  /** Each cluster's current unmet CPU demand, in cores. */
  private readonly unmetNow: Float64Array;
  /** Each cluster's accumulated CPU demand, in core-seconds. */
  private readonly demanded: Float64Array;
  /** Each cluster's accumulated unmet CPU demand, in core-seconds. */
  private readonly unmet: Float64Array;
  private readonly evictions: Float64Array;
  private readonly drainsBlocked: Float64Array;
  private readonly drainsAbandoned: Float64Array;
  /** The total time for which drains have been blocked, with one stopwatch per host. */
  private readonly blockedTime: Stopwatches;
  private readonly stunnedSeconds: Float64Array;
  /** The total time for which rollouts have been waiting, with one stopwatch per change. */
  private readonly waitingTime: Stopwatches;

  constructor({ model, engine }: MechanismContext) {
    super();
    this.model = model;
    this.engine = engine;
    const { arrays } = engine;
    this.counts = arrays.float64(ACTIVITY_COUNTERS.length);
    this.strandedSince = arrays.times(model.instances.length, NOT_STRANDED);
    this.strandedSeconds = arrays.float64(1);
    this.stunnedSeconds = arrays.float64(1);
    this.demandSince = arrays.float64(model.clusters.length);
    this.demandNow = arrays.float64(model.clusters.length);
    this.unmetNow = arrays.float64(model.clusters.length);
    this.demanded = arrays.float64(model.clusters.length);
    this.unmet = arrays.float64(model.clusters.length);
    this.evictions = arrays.float64(1);
    this.drainsBlocked = arrays.float64(1);
    this.drainsAbandoned = arrays.float64(1);
    this.blockedTime = new Stopwatches(engine, model.hosts.length);
    this.waitingTime = new Stopwatches(engine, model.changes.length);
  }

  /** This handler and the following ones each increment one counter column of the activity table. */
  override readonly hostLost = () => this.count(COUNTER.host_failures);
  override readonly instanceLost = () => this.count(COUNTER.instance_failures);
  override readonly restartFailed = () => this.count(COUNTER.restarts_failed);
  override readonly instanceRunning = () => this.count(COUNTER.restarts);
  override readonly drainBegan = () => this.count(COUNTER.maintenance_hosts);
  override readonly leaderElected = () => this.count(COUNTER.elections);
  override readonly quorumLost = () => this.count(COUNTER.quorum_losses);
  override readonly dataLost = () => this.count(COUNTER.data_losses);
  override readonly hostFenced = () => this.count(COUNTER.fencings);
  override readonly volumeDown = () => this.count(COUNTER.volume_outages);
  override readonly volumeLost = () => this.count(COUNTER.volumes_lost);
  override readonly replicaRebuilt = () => this.count(COUNTER.rebuilds);

  override migrationEnded(
    _instance: number,
    _source: number,
    _target: number,
    reason: MigrationReason,
    outcome: MigrationOutcome,
    started: number,
    downtime: number,
  ): void {
    if (started < 0) return;
    this.stunnedSeconds[0] += downtime;
    this.count(COUNTER.migrations);
    if (outcome !== MIGRATION_COMPLETED) this.count(COUNTER.migrations_failed);
    if (reason === REBALANCING_MIGRATION) this.count(COUNTER.rebalancing_moves);
  }

  override rebalancerEvicting(): void {
    if (this.isObserving) this.evictions[0]++;
  }

  override maintenanceBegan(host: number): void {
    // Kubernetes nodes are counted in `drainBegan` instead, which also counts drains for reasons other than
    // maintenance.
    const { hosts, clusters } = this.model;
    if (clusters[hosts[host].cluster].kubernetes === undefined) this.count(COUNTER.maintenance_hosts);
  }

  override drainBlocked(host: number): void {
    if (this.isObserving) this.drainsBlocked[0]++;
    this.blockedTime.start(host);
  }

  override hostSkipped(): void {
    if (this.isObserving) this.drainsAbandoned[0]++;
  }

  override readonly hostTakenOut = (host: number) => this.blockedTime.stop(host);
  override readonly maintenanceEnded = (host: number) => this.blockedTime.stop(host);
  override readonly maintenanceWaitEnded = (host: number) => this.blockedTime.stop(host);
  override readonly drainEnded = (node: number) => this.blockedTime.stop(node);
  override readonly rolloutWaiting = (change: number) => this.waitingTime.start(change);
  override readonly rolloutWaitEnded = (change: number) => this.waitingTime.stop(change);

  override instanceStranded(instance: number): void {
    if (this.strandedSince.of(instance) === NOT_STRANDED)
      this.strandedSince.set(instance, observedNow(this.engine));
  }

  override instanceStarting(instance: number): void {
    if (this.strandedSince.of(instance) === NOT_STRANDED) return;
    this.strandedSeconds[0] += observedNow(this.engine) - this.strandedSince.of(instance);
    this.strandedSince.set(instance, NOT_STRANDED);
  }

  override demandChanged(cluster: number, demanded: number, unmet: number, since: number): void {
    this.accumulateDemand(cluster, Math.max(0, since));
    this.demandNow[cluster] = demanded;
    this.unmetNow[cluster] = unmet;
  }

  end(events: number, incidents: number): void {
    for (let instance = 0; instance < this.model.instances.length; instance++)
      this.instanceStarting(instance);
    for (let cluster = 0; cluster < this.demandSince.length; cluster++)
      this.accumulateDemand(cluster, this.engine.queue.now);
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.events[row] = events;
    columns.simulated_s[row] = this.model.horizon;
    columns.incidents[row] = incidents;
    for (const counter of ACTIVITY_COUNTERS) columns[counter][row] = this.counts[COUNTER[counter]];
    columns.stranded_instance_s[row] = this.strandedSeconds[0];
    columns.stun_s[row] = this.stunnedSeconds[0];
    columns.unmet_cpu_core_s[row] = sum(this.unmet);
    columns.demanded_cpu_core_s[row] = sum(this.demanded);
    columns.rebalancing_evictions[row] = this.evictions[0];
    columns.drains_blocked[row] = this.drainsBlocked[0];
    columns.drains_abandoned[row] = this.drainsAbandoned[0];
    columns.drain_blocked_s[row] = this.blockedTime.stopAll();
    columns.rollout_waiting_s[row] = this.waitingTime.stopAll();
  }

  private get isObserving(): boolean {
    return this.engine.queue.now >= 0;
  }

  /** Increments a counter. `counter` is a value of `COUNTER`. */
  private count(counter: number): void {
    if (this.isObserving) this.counts[counter]++;
  }

  private accumulateDemand(cluster: number, until: number): void {
    const elapsed = until - this.demandSince[cluster];
    this.demanded[cluster] += elapsed * this.demandNow[cluster];
    this.unmet[cluster] += elapsed * this.unmetNow[cluster];
    this.demandSince[cluster] = until;
  }
}
