/**
 * Host maintenance: the host is drained by live migration, taken out of service for the work, and put back. A
 * blocked drain is retried a limited number of times, after which the remaining instances are powered off or
 * the host is skipped. The maintenance of each host is a separate incident.
 * Event handlers here only schedule a timer for the same instant, so this class never acts in the middle of
 * another mechanism's update, and it handles simultaneous events in one pass.
 */

import { sample } from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import { SortedListSet } from "../../../kernel/short-lists.ts";
import type { PlannedChange } from "../../../model/changes.ts";
import { builtInCauseIndex } from "../../../model/parts.ts";
import { INSTANCE_RUNNING, INSTANCE_STARTING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { HostLifecycle } from "../hosts.ts";
import type { PlannedDrains } from "../kubernetes/planned-drains.ts";
import type { Migrations } from "../migration/migration.ts";
import type { HostSelector } from "../placement/placement.ts";
import type { RestartCoordinator } from "../recovery/restart.ts";
import type { StorageDrainGate } from "../storage/drain-gate.ts";
import type { DrainMigrationRequester } from "./drain-moves.ts";
import { instancesToMigrateFirst } from "./drain-order.ts";
import {
  CANNOT_SPARE_REPLICAS,
  type MaintenanceObstacle,
  MIGRATION_FAILED,
  NOT_MIGRATABLE,
} from "./obstacles.ts";

/** The mechanisms that `Maintenance` calls directly. */
interface MaintenanceDeps {
  readonly migrations: Migrations;
  readonly placement: HostSelector;
  readonly moves: DrainMigrationRequester;
  readonly hosts: Pick<HostLifecycle, "takeOut" | "putBack">;
  readonly restart: Pick<RestartCoordinator, "evict" | "stopWithHost" | "hostReturned">;
  readonly volumes: Pick<StorageDrainGate, "canSpare">;
  readonly drains: PlannedDrains | undefined;
}

/**
 * The maintenance stage of a host that is not in maintenance. The other stages are `DRAINING` and `WORK` (out
 * of service for the work).
 */
const IDLE = 0;
const DRAINING = 1;
const WORK = 2;

export class Maintenance implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly deps: MaintenanceDeps;
  private readonly cause: number;
  private readonly drainTimer: number;
  private readonly retryTimer: number;
  private readonly workTimer: number;
  private readonly stream: Int32Array;

  /** For each cluster, the number of hosts that are draining or being worked on. */
  private readonly busy: Int32Array;
  /** For each cluster, the hosts that are draining. */
  private readonly draining: SortedListSet;
  /**
   * For each host in maintenance, the index of the planned change (such as a patch rollout) that requested
   * the maintenance, or `NONE`.
   */
  private readonly change: Int32Array;
  /**
   * For each host in maintenance, the duration that a script has set for the work, in seconds, or 0 for the
   * default duration.
   */
  private readonly scriptedWork: Float64Array;
  /** For each host, its maintenance stage: `IDLE`, `DRAINING` or `WORK`. */
  private readonly stage: Uint8Array;
  /** For each host, the number of times that its current drain has been retried. */
  private readonly retries: Int32Array;
  /**
   * For each host, the sum of its drain's retry delays during the initial exponential backoff, in seconds.
   * The backoff ends when this sum reaches `retryAfter`.
   */
  private readonly backedOff: Float64Array;
  /** For each draining host, the latest obstacle to its drain, or `NONE` if it has met none. */
  private readonly obstacle: Int32Array;
  /** For each host with a blocked drain, the component that is responsible for the latest obstacle. */
  private readonly blocker: Int32Array;
  /**
   * For each host under maintenance, the number of the incident record to which the consequences of that
   * maintenance are attributed.
   */
  private readonly incident: Int32Array;
  /** The undo log of the arrays that describe the drain of each host. */
  private readonly journal: UndoJournal;

  constructor(context: MechanismContext, deps: MaintenanceDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    const { timers, arrays } = engine;
    const clusterCount = model.clusters.length;
    const hostCount = model.hosts.length;
    this.cause = builtInCauseIndex(model, "maintenance");
    this.drainTimer = timers.block(hostCount, (host) => this.continueDrain(host));
    this.retryTimer = timers.block(hostCount, (host) => this.retry(host));
    this.workTimer = timers.block(hostCount, (host) => this.workDone(host));
    this.stream = Int32Array.from(model.hosts, ({ name }) => engine.stream(`${name}|maintenance`));
    this.busy = arrays.int32(clusterCount);
    this.draining = new SortedListSet(arrays, clusterCount, hostCount);
    this.stage = arrays.uint8(hostCount);
    this.journal = arrays.journal(hostCount);
    this.change = this.journal.int32();
    this.scriptedWork = this.journal.float64();
    this.retries = this.journal.int32();
    this.backedOff = this.journal.float64();
    this.obstacle = this.journal.int32();
    this.blocker = this.journal.int32();
    this.incident = this.journal.int32();
  }

  /**
   * Starts draining `host` for maintenance, unless it is already in maintenance or accepts no new instances,
   * as when it is down or disabled. `change` is the index of the planned change, such as patching, and
   * defaults to the first one that updates hosts of this cluster. A nonzero `work` overrides the duration of
   * the maintenance, in seconds.
   */
  maintain(host: number, change = this.defaultChange(host), work = 0): void {
    if (this.stage[host] !== IDLE || !this.context.state.isOpenAndManageable(host)) return;
    this.journal.changing(host);
    this.change[host] = change;
    this.scriptedWork[host] = work;
    this.begin(host);
  }

  /** Cancels the drain of `host`, if one is in progress, and leaves the host in service. */
  cancelDrain(host: number): void {
    if (this.stage[host] === DRAINING) this.skip(host);
  }

  /** Ends the work on `host` now, if it has begun, and puts the host back into service. */
  endWork(host: number): void {
    if (this.stage[host] !== WORK) return;
    this.context.engine.queue.cancel(this.workTimer + host);
    this.workDone(host);
  }

  /** Returns the number of hosts of `cluster` that are draining or being worked on. */
  busyIn(cluster: number): number {
    return this.busy[cluster];
  }

  /**
   * Returns whether `host` is draining. Instances that were powered off for the drain must stay off
   * meanwhile.
   */
  isBeingDrained(host: number): boolean {
    return this.stage[host] === DRAINING;
  }

  /**
   * Rechecks the draining hosts of `cluster` after its hosts, instances, capacity or management plane have
   * changed.
   */
  capacityOrHealthChanged(cluster: number): void {
    this.wakeHosts(cluster);
  }

  /**
   * Rechecks the drain progress of the source and target hosts of a completed migration. The target may have
   * started draining too.
   */
  instanceMoved(instance: number, source: number): void {
    const { departing, countOn, hostOf } = this.context.state;
    // Check again whether the source host is drained. Skip the check while all its remaining instances are
    // migrating away, because the last one to leave will trigger it.
    if (departing[source] === 0 || departing[source] < countOn[source]) this.wakeHost(source);
    this.wakeHost(hostOf[instance]);
  }

  /** Schedules a retry after the policy's delay if `instance` failed to migrate off a draining host. */
  migrationFailed(instance: number): void {
    const { state } = this.context;
    const host = state.hostOf[instance];
    if (this.stage[host] === DRAINING)
      this.block(host, MIGRATION_FAILED, this.context.parts.firstInstance + instance);
    // The migration may have been the last inbound one that a draining host was waiting for.
    this.wakeHosts(state.clusterOf(instance));
  }

  /**
   * Retries the drain of the host of `instance` at once, without waiting for the retry delay, because the
   * instance no longer blocks it.
   */
  instanceUnblocked(instance: number): void {
    const host = this.context.state.hostOf[instance];
    if (host === NONE || this.stage[host] !== DRAINING) return;
    this.context.engine.queue.cancel(this.retryTimer + host);
    this.wakeHost(host);
  }

  /** Abandons the maintenance of a host that has failed during its drain. The host is repaired instead. */
  hostLost(host: number): void {
    if (this.stage[host] === DRAINING) this.release(host);
  }

  private defaultChange(host: number): number {
    const { changes, hosts } = this.context.model;
    return changes.findIndex(({ stages }) =>
      stages.some(
        ({ kind, subjects }) =>
          kind === "host" && subjects.some((other) => hosts[other].cluster === hosts[host].cluster),
      ),
    );
  }

  private changeOf(host: number): PlannedChange | undefined {
    return this.context.model.changes[this.change[host]];
  }

  private begin(host: number): void {
    const { model, state, events, engine } = this.context;
    events.incidentOpened(this.cause, host);
    this.journal.changing(host);
    this.incident[host] = engine.queue.incident;
    this.busy[model.hosts[host].cluster]++;
    this.draining.add(model.hosts[host].cluster, host);
    this.stage[host] = DRAINING;
    this.retries[host] = 0;
    this.backedOff[host] = 0;
    this.obstacle[host] = NONE;
    state.beginDraining(host);
    events.maintenanceBegan(host);
    this.deps.migrations.cancelQueuedTo(host);
    this.continueDrain(host);
  }

  /**
   * Requests the migration of every instance that still runs on a draining host, unless a retry delay is in
   * progress. Takes the host out of service once it is empty.
   */
  private continueDrain(host: number): void {
    if (this.stage[host] !== DRAINING) return;
    const { model, state, engine, parts } = this.context;
    const { drains, moves } = this.deps;
    if (drains !== undefined && model.clusters[model.hosts[host].cluster].kubernetes !== undefined) {
      this.continueNodeDrain(host, drains);
      return;
    }
    const isWaiting = engine.queue.isPending(this.retryTimer + host);
    let isEmpty =
      this.deps.migrations.headingFor(host) === 0 && this.deps.migrations.fetchingFrom(host) === 0;
    if (!isWaiting) this.requestFirstMoves(host);
    let stuck: { instance: number; obstacle: MaintenanceObstacle } | undefined;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (state.phase[instance] === INSTANCE_RUNNING && this.isEvicted(instance)) {
        if (!this.mayStop(instance)) isEmpty = false;
        else if (state.groupOf(instance).restartsElsewhere) this.deps.restart.evict(instance);
        else this.deps.restart.stopWithHost(instance);
      } else if (state.phase[instance] >= INSTANCE_STARTING) {
        isEmpty = false;
        const obstacle =
          state.phase[instance] === INSTANCE_RUNNING && !isWaiting ? moves.migrate(instance) : undefined;
        if (obstacle !== undefined) stuck = { instance, obstacle };
      }
      instance = next;
    }
    if (isEmpty) {
      // Volumes may have lost other replicas during the drain. If so, the host stays in service until those
      // replicas are rebuilt.
      if (this.deps.volumes.canSpare(host)) this.beginWork(host);
      else this.block(host, CANNOT_SPARE_REPLICAS, host);
    } else if (stuck !== undefined) this.block(host, stuck.obstacle, parts.firstInstance + stuck.instance);
  }

  private requestFirstMoves(host: number): void {
    const { model, state } = this.context;
    const { moves, placement } = this.deps;
    if (model.clusters[model.hosts[host].cluster].migration.pendingTimeout)
      for (const vm of state.instancesOn(host)) if (!this.isEvicted(vm)) moves.holdSlotIfUnschedulable(vm);
    for (const vm of instancesToMigrateFirst(this.context, placement, host))
      if (!this.isEvicted(vm)) moves.migrate(vm);
  }

  /**
   * Takes a Kubernetes node out of service once it is drained and its datastore can spare it. If the drain
   * times out, the node is taken out anyway or skipped, as the `whenBlocked` policy says.
   */
  private continueNodeDrain(node: number, drains: PlannedDrains): void {
    const outcome = drains.outcomeOf(node);
    if (outcome === "waiting") return;
    const goesAhead = outcome === "drained" || this.powersOff(node);
    if (goesAhead && !this.deps.volumes.canSpare(node)) return;
    if (outcome === "timed-out") drains.giveUp(node, goesAhead);
    if (goesAhead) this.beginWork(node);
    else this.release(node);
  }

  /** Returns whether `instance` may be shut down now. A Kubernetes node must be drained first. */
  private mayStop(instance: number): boolean {
    return this.deps.drains === undefined || this.deps.drains.prepareToStop(instance, true) === "drained";
  }

  /**
   * Returns whether a drain stops `instance` instead of migrating it. One with a local disk awaits its host.
   */
  private isEvicted(instance: number): boolean {
    const { model, state } = this.context;
    const { eviction, migratable, cluster } = state.groupOf(instance);
    if (eviction === "migrate") return false;
    return eviction === "restart" || !migratable || !model.clusters[cluster].migration.enabled;
  }

  /**
   * Records an obstacle to the drain of `host`, and schedules a retry. The delay starts at `firstRetryAfter`
   * and doubles until the delays add up to `retryAfter`. From then on, every delay is `retryAfter`. The
   * retries during this backoff together count as one retry, so they do not make the drain give up sooner.
   */
  private block(host: number, obstacle: MaintenanceObstacle, blocker: number): void {
    const { model, engine, events } = this.context;
    const { queue } = engine;
    if (!this.isPowerOffRoutine(host, obstacle)) {
      const current = queue.incident;
      queue.incident = this.incident[host];
      if (this.obstacle[host] === NONE) events.drainBlocked(host, obstacle, blocker);
      queue.incident = current;
      this.journal.changing(host);
      this.obstacle[host] = obstacle;
      this.blocker[host] = blocker;
    }
    if (queue.isPending(this.retryTimer + host)) return;
    const { retryAfter, firstRetryAfter } = model.clusters[model.hosts[host].cluster].maintenance;
    const spent = this.backedOff[host];
    this.journal.changing(host);
    this.backedOff[host] = Math.min(retryAfter, 2 * spent + firstRetryAfter);
    const delay = spent < retryAfter ? this.backedOff[host] - spent : retryAfter;
    this.scheduleFor(host, this.retryTimer + host, queue.now + delay);
  }

  /**
   * Returns whether `obstacle` is expected in every drain and so need not be reported. That is the case if
   * the cluster has no live migration and its drains power instances off.
   */
  private isPowerOffRoutine(host: number, obstacle: MaintenanceObstacle): boolean {
    const { clusters, hosts } = this.context.model;
    const { enabled } = clusters[hosts[host].cluster].migration;
    return obstacle === NOT_MIGRATABLE && !enabled && this.powersOff(host);
  }

  private powersOff(host: number): boolean {
    const { clusters, hosts } = this.context.model;
    const { whenBlocked } = clusters[hosts[host].cluster].maintenance;
    return (this.changeOf(host)?.whenBlocked ?? whenBlocked) === "power-off";
  }

  /**
   * Retries a blocked drain. Once the retries are used up, powers off the remaining instances or skips the
   * host.
   */
  private retry(host: number): void {
    const { model, state, events } = this.context;
    const { cluster } = model.hosts[host];
    const { retries, retryAfter } = model.clusters[cluster].maintenance;
    const obstacle = this.obstacle[host] as MaintenanceObstacle | typeof NONE;
    // A retry counts only if the management plane is up and the initial backoff has ended. No attempt is
    // possible without the management plane.
    if (state.isManaged(cluster) && this.backedOff[host] === retryAfter) {
      this.journal.changing(host);
      this.retries[host]++;
    }
    if (this.retries[host] <= retries) {
      if (obstacle !== NONE) events.noted("drain retried", host);
      this.continueDrain(host);
    } else if (this.powersOff(host) && this.deps.volumes.canSpare(host)) {
      if (obstacle !== NONE) events.drainGivenUp(host, obstacle, this.blocker[host], true);
      this.powerOffRest(host);
    } else {
      // If the policy allows powering off instances, this branch is reached only because the datastore needs
      // this host's replicas. Record that as the obstacle.
      if (this.powersOff(host)) this.block(host, CANNOT_SPARE_REPLICAS, host);
      events.drainGivenUp(host, this.obstacle[host] as MaintenanceObstacle, this.blocker[host], false);
      events.hostSkipped(host);
      this.skip(host);
    }
  }

  /** Powers off the instances on `host` that are running and not migrating. */
  private powerOffRest(host: number): void {
    const { state } = this.context;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      const runsOn =
        state.phase[instance] === INSTANCE_RUNNING && !this.deps.migrations.isMigrating(instance);
      if (runsOn && this.mayStop(instance)) this.deps.restart.stopWithHost(instance);
      instance = next;
    }
    this.continueDrain(host);
  }

  private skip(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
      this.deps.moves.cancel(instance);
      this.deps.drains?.cancel(instance);
    }
    this.release(host);
    this.deps.restart.hostReturned(host);
  }

  private beginWork(host: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const { cluster } = model.hosts[host];
    const work = this.changeOf(host)?.takes ?? model.clusters[cluster].maintenance.work;
    this.draining.remove(cluster, host);
    this.stage[host] = WORK;
    queue.cancel(this.retryTimer + host);
    const duration = this.scriptedWork[host] || sample(work, streams, this.stream[host]);
    this.scheduleFor(host, this.workTimer + host, queue.now + duration);
    this.deps.hosts.takeOut(host);
    this.context.events.workBegan(this.change[host], host);
  }

  private workDone(host: number): void {
    const { events } = this.context;
    events.workDone(this.change[host], host);
    this.release(host);
    this.deps.hosts.putBack(host);
    events.changeApplied(this.change[host], host);
  }

  /** Ends the maintenance of `host`, whether or not the work was done. */
  private release(host: number): void {
    const { model, state, engine, events } = this.context;
    const { cluster } = model.hosts[host];
    if (this.stage[host] === DRAINING) this.draining.remove(cluster, host);
    this.stage[host] = IDLE;
    engine.queue.cancel(this.retryTimer + host);
    this.busy[cluster]--;
    state.endDraining(host);
    events.maintenanceEnded(host);
    if (state.isOpen(host)) events.capacityFreed(cluster);
  }

  private wakeHosts(cluster: number): void {
    const draining = this.draining;
    for (let host = draining.first(cluster); host !== NONE; host = draining.next(host)) this.wakeHost(host);
  }

  private wakeHost(host: number): void {
    if (this.stage[host] !== DRAINING) return;
    const { queue } = this.context.engine;
    if (!queue.isPending(this.drainTimer + host)) this.scheduleFor(host, this.drainTimer + host, queue.now);
  }

  /**
   * Schedules `timer`, and attributes its event to the maintenance of `host` rather than to the incident that
   * is currently being handled.
   */
  private scheduleFor(host: number, timer: number, time: number): void {
    const { queue } = this.context.engine;
    const current = queue.incident;
    queue.incident = this.incident[host];
    queue.schedule(timer, time);
    queue.incident = current;
  }
}
