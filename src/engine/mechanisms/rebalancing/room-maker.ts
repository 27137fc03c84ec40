/**
 * Migrates VMs so that one which fits on no host can restart, as DRS does when vSphere HA asks it to. It
 * works for one VM at a time, in the order of the restart queue. HA restarts the VM once the capacity is
 * free.
 */

import { NONE } from "../../../kernel/none.ts";
import { makesRoomForRestarts } from "../../../model/clusters.ts";
import { INSTANCE_LOST } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { UnplacedRestart } from "../events.ts";
import type { Migrations } from "../migration/migration.ts";
import { RESTART_MIGRATION } from "../migration/outcomes.ts";
import { FailedSearches } from "../placement/failed-searches.ts";
import { restartPlacementOptions } from "../placement/options.ts";
import type { HostSelector } from "../placement/placement.ts";
import { type RoomMove, RoomSearch } from "./room-search.ts";

/** The number of waiting VMs for which the search is repeated when another VM has booted. */
const WATCHED_MAX = 8;

export class RoomMaker implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly migrations: Migrations;
  private readonly search: RoomSearch;
  private readonly failed: FailedSearches;
  private readonly timer: number;
  /** For each cluster, the instant at which its delay or its last move ended. Moves can begin only then. */
  private readonly dueAt: Float64Array;
  /** For each cluster, the first `WATCHED_MAX` VMs of its latest request, padded with -1. */
  private readonly watched: Int32Array;

  constructor(context: MechanismContext, placement: HostSelector, migrations: Migrations) {
    const { model, engine, state } = context;
    this.context = context;
    this.migrations = migrations;
    this.search = new RoomSearch(context, placement, migrations);
    this.failed = new FailedSearches(state);
    this.dueAt = engine.arrays.float64(model.clusters.length).fill(-Infinity);
    this.watched = engine.arrays.int32(WATCHED_MAX * model.clusters.length).fill(NONE);
    this.timer = engine.timers.block(model.clusters.length, (cluster) => {
      this.dueAt[cluster] = engine.queue.now;
      context.events.capacityFreed(cluster);
    });
  }

  /** Returns whether a migration for a restart is in progress in `cluster`. */
  isMoving(cluster: number): boolean {
    const { migrations } = this;
    const { model, state } = this.context;
    if (migrations.pendingIn(cluster) === 0 || !makesRoomForRestarts(model.clusters[cluster])) return false;
    for (let vm = migrations.migrating.next(0); vm !== NONE; vm = migrations.migrating.next(vm + 1))
      if (migrations.reasonOf(vm) === RESTART_MIGRATION && state.clusterOf(vm) === cluster) return true;
    return false;
  }

  /** Lets the moves for the next VM follow without another delay. */
  instanceMoved(vm: number): void {
    const { state, engine } = this.context;
    if (this.migrations.reasonOf(vm) === RESTART_MIGRATION)
      this.dueAt[state.clusterOf(vm)] = engine.queue.now;
  }

  restartsUnplaced(cluster: number, restarts: readonly UnplacedRestart[]): void {
    const { model, engine } = this.context;
    const { queue } = engine;
    for (let i = 0; i < WATCHED_MAX; i++)
      this.watched[WATCHED_MAX * cluster + i] = restarts.at(i)?.instance ?? NONE;
    if (!this.isReady(cluster)) return;
    const options = restartPlacementOptions(model.clusters[cluster]);
    for (const { instance, incident } of restarts) {
      if (this.failed.has(instance, options)) continue;
      const moves = this.search.find(instance);
      if (moves === undefined) {
        this.failed.add(instance, options);
        continue;
      }
      queue.incident = incident;
      if (this.dueAt[cluster] === queue.now) this.move(instance, moves);
      else this.beginDelay(cluster);
      return;
    }
  }

  /** Repeats the search on the host of a VM that has booted, and therefore can migrate. */
  instanceRunning(booted: number): void {
    const { state } = this.context;
    const cluster = state.clusterOf(booted);
    for (let i = 0; i < WATCHED_MAX; i++) {
      const vm = this.watched[WATCHED_MAX * cluster + i];
      if (vm === NONE) return;
      if (state.phase[vm] !== INSTANCE_LOST || state.hostOf[vm] !== NONE || !this.isReady(cluster)) continue;
      if (this.search.find(vm, state.hostOf[booted]) !== undefined) this.beginDelay(cluster);
    }
  }

  private isReady(cluster: number): boolean {
    const { state, engine } = this.context;
    return (
      state.isManaged(cluster) && !engine.queue.isPending(this.timer + cluster) && !this.isMoving(cluster)
    );
  }

  private beginDelay(cluster: number): void {
    const { model, engine } = this.context;
    const { makesRoomAfter = Infinity } = model.clusters[cluster].rebalancing;
    engine.queue.schedule(this.timer + cluster, engine.queue.now + makesRoomAfter);
  }

  private move(waiting: number, moves: readonly RoomMove[]): void {
    const { events, parts } = this.context;
    for (const { vm, target } of moves) {
      events.noted("moved to make room", vm, parts.firstInstance + waiting);
      this.migrations.request(vm, target, RESTART_MIGRATION);
    }
  }
}
