/**
 * Tracks the data on mirrored arrays. When one array is lost, I/O pauses and then continues on the other, and
 * the lost array is stale until it has caught up. Responders can force an up-to-date array into service even
 * though it lacks a majority of the votes. If every up-to-date array is destroyed, the volumes are restored
 * from backup.
 */

import { BitSet } from "../../../kernel/bit-set.ts";
import { type Distribution, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MirroredDatastore } from "../../../model/datastores.ts";
import { possibleClientsByDatastore } from "../../../model/structure/disk-arrays.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import { canRestoreElseReschedule } from "../storage/backups.ts";
import type { DatastoreCopies, DatastoreVoteResult } from "./arbiter.ts";

export interface MirrorListener {
  /** Called when the data of a mirror has changed, so that the datastore's votes must be counted again. */
  readonly changed: (store: number) => void;
  /** Responders have forced the array of `side` into service. */
  readonly forced: (store: number, side: number) => void;
}

/**
 * The indexes of the timers that each mirrored datastore has. `RESUME` ends the pause of I/O after the loss
 * of an array.
 */
const RESUME = 0;
const RESYNC = 1;
const TAKEOVER = 2;
const RESTORE = 3;
const TIMERS = 4;

export class MirroredArrays {
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly listener: MirrorListener;
  private readonly stores: readonly number[];
  private readonly possibleClients: readonly (readonly number[])[];
  private readonly timer: number;
  private readonly streams: Int32Array;
  /** For each datastore, the sides whose arrays have all the data, as a bit mask. */
  private readonly current: Int32Array;
  /** For each datastore, the sides whose arrays are up and reachable, as a bit mask. */
  private readonly reachable: Int32Array;
  /** For each datastore, 1 while it has the votes and the data to serve, even if its I/O is paused. */
  private readonly isUp: Uint8Array;
  /** The instances whose writes wait for a slow link. */
  private readonly held: BitSet;

  constructor(context: MechanismContext, responders: Responders, listener: MirrorListener) {
    this.context = context;
    this.responders = responders;
    this.listener = listener;
    const { model, engine } = context;
    const { length } = model.stores;
    this.stores = model.stores.flatMap(({ kind }, store) => (kind === "mirrored" ? [store] : []));
    this.possibleClients = possibleClientsByDatastore(model);
    this.timer = engine.timers.block(length * TIMERS, (at) =>
      this.expired(Math.floor(at / TIMERS), at % TIMERS),
    );
    this.streams = Int32Array.from(model.stores, ({ name }) => engine.stream(`${name}|mirror`));
    this.current = engine.arrays.int32(length);
    this.reachable = engine.arrays.int32(length);
    this.held = new BitSet(model.instances.length, (words) => engine.arrays.int32(words));
    this.isUp = engine.arrays.uint8(length).fill(1);
    for (const store of this.stores) this.current[store] = this.reachable[store] = this.allSidesOf(store);
  }

  /** Returns whether any array is stale or empty. */
  isAnyBehind(): boolean {
    return this.stores.some((store) => this.current[store] !== this.allSidesOf(store));
  }

  copiesOf(store: number): DatastoreCopies {
    const holders = this.mirror(store).arrays.map((array) => [this.context.parts.firstDomain + array]);
    const isCurrent = (side: number): boolean => (this.current[store] & (1 << side)) !== 0;
    return {
      holdersOf: (side) => holders[side],
      hasCurrent: (side, counts) => isCurrent(side) && counts(holders[side][0]),
      missingOn: (side) => (isCurrent(side) ? 0 : 1),
      isResyncing: () => this.current[store] !== this.allSidesOf(store),
      apply: (verdict) => this.apply(store, verdict),
    };
  }

  /**
   * Stalls each volume of `store` whose writes cross a slow link, and releases the others. `isCrossing`
   * receives the component indexes of a volume's instance and of the reachable arrays, and returns whether
   * writes between them cross such a link.
   */
  hold(store: number, isCrossing: (parts: readonly number[]) => boolean): void {
    const { firstDomain, firstInstance } = this.context.parts;
    const arrays = this.mirror(store)
      .arrays.filter((_, side) => (this.reachable[store] & (1 << side)) !== 0)
      .map((array) => firstDomain + array);
    for (const instance of this.instancesOf(store)) {
      this.held.set(instance, isCrossing([firstInstance + instance, ...arrays]));
      this.reportVolume(store, instance);
    }
  }

  arrayDestroyed(domain: number): void {
    for (const store of this.stores) {
      const side = this.mirror(store).arrays.indexOf(domain);
      if (side === NONE || (this.current[store] & (1 << side)) === 0) continue;
      this.current[store] &= ~(1 << side);
      if (this.current[store] === 0)
        for (const instance of this.instancesOf(store)) this.context.events.volumeLost(instance);
      this.listener.changed(store);
    }
  }

  private apply(store: number, { mayWrite, sides }: DatastoreVoteResult): void {
    const { queue } = this.context.engine;
    const { pause, resync, restore } = this.mirror(store);
    const current = this.current[store];
    const isUp = mayWrite && (sides & current) !== 0;
    const hasLostOne = (this.reachable[store] & ~sides) !== 0;
    const wasUp = this.isUp[store] === 1;
    this.reachable[store] = sides;
    this.isUp[store] = isUp ? 1 : 0;
    // A pause of I/O lasts until the `RESUME` timer expires, unless the lost array returns first.
    const isOneAbsent = sides !== this.allSidesOf(store);
    const isPausing = hasLostOne || (queue.isPending(this.timerOf(store, RESUME)) && isOneAbsent);
    this.run(store, RESUME, isUp && wasUp && isPausing, pause);
    if (isUp && !queue.isPending(this.timerOf(store, RESUME))) this.current[store] &= sides;
    this.run(store, RESYNC, isUp && (sides & ~current) !== 0, resync);
    this.run(store, RESTORE, current === 0 && sides !== 0, restore);
    this.awaitTakeover(store, !mayWrite && (sides & current) !== 0);
    this.report(store, wasUp && !isUp);
  }

  /**
   * If `isDue` is true, starts the timer `kind` of `store` unless it is already running. Otherwise cancels
   * the timer. `duration` counts from the time `from()`, or from now if `from` is omitted.
   */
  private run(
    store: number,
    kind: number,
    isDue: boolean,
    duration: Distribution,
    from?: () => number,
  ): void {
    const { queue, streams } = this.context.engine;
    const timer = this.timerOf(store, kind);
    if (!isDue) queue.cancel(timer);
    else if (!queue.isPending(timer))
      queue.schedule(timer, (from?.() ?? queue.now) + sample(duration, streams, this.streams[store]));
  }

  private awaitTakeover(store: number, isNeeded: boolean): void {
    const { engine, events } = this.context;
    const { queue } = engine;
    const { cluster, takeover } = this.mirror(store);
    const wasAwaited = queue.isPending(this.timerOf(store, TAKEOVER));
    this.run(store, TAKEOVER, isNeeded, takeover, () =>
      this.responders.taskFrom(cluster, queue.incident, queue.now),
    );
    if (!wasAwaited && queue.isPending(this.timerOf(store, TAKEOVER)))
      events.noted("takeover awaited", store);
  }

  private expired(store: number, kind: number): void {
    const reachable = this.reachable[store];
    const usable = reachable & this.current[store];
    if (kind === RESTORE && !canRestoreElseReschedule(this.context, this.timerOf(store, kind))) return;
    if (kind === RESUME) this.current[store] = usable;
    else if (kind === TAKEOVER) this.listener.forced(store, (usable & 1) === 1 ? 0 : 1);
    else this.current[store] |= reachable;
    if (kind === RESTORE) this.listener.forced(store, (reachable & 1) === 1 ? 0 : 1);
    this.listener.changed(store);
  }

  private report(store: number, hasStopped: boolean): void {
    const { state, events } = this.context;
    const instances = this.instancesOf(store);
    if (instances.length === 0) return;
    const isReported = (state.volumeDown[instances[0]] === 1) === this.isStopped(store);
    if (!hasStopped && isReported && !this.held.has(instances[0])) return;
    for (const instance of instances) {
      if (hasStopped) events.volumeDown(instance);
      this.reportVolume(store, instance);
    }
  }

  private reportVolume(store: number, instance: number): void {
    const { state, events } = this.context;
    const isDown = this.isStopped(store) || this.held.has(instance) ? 1 : 0;
    if (state.volumeDown[instance] === isDown) return;
    state.conditionJournal.changing(instance);
    state.volumeDown[instance] = isDown;
    events.volumeChanged(instance);
  }

  private instancesOf(store: number): readonly number[] {
    const { model, state } = this.context;
    const clients = this.possibleClients[store];
    const isFixed = model.clusters[this.mirror(store).cluster].storeOfHost === undefined;
    return isFixed ? clients : clients.filter((instance) => state.storeOf(instance) === store);
  }

  private isStopped(store: number): boolean {
    return this.isUp[store] === 0 || this.context.engine.queue.isPending(this.timerOf(store, RESUME));
  }

  private timerOf(store: number, kind: number): number {
    return this.timer + store * TIMERS + kind;
  }

  private allSidesOf(store: number): number {
    return 2 ** this.mirror(store).arrays.length - 1;
  }

  private mirror(store: number): MirroredDatastore {
    return this.context.model.stores[store] as MirroredDatastore;
  }
}
