/**
 * Volumes: the disks of instances, outside the hosts or replicated on them, and when an instance hangs because its volume
 * cannot serve it. A piece of a replicated volume is missing while its host cannot be reached. I/O hangs for a pause, then
 * goes on without it, as long as enough of the others serve; from then on the piece is stale. Back in time, it is
 * brought up to date; otherwise it is rebuilt elsewhere (rebuilds.ts). When nothing current is left anywhere the data are
 * lost, and restored from backup.
 */

import { Bits } from "../../../kernel/bits.ts";
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { HOST_IN_MAINTENANCE, HOST_UP, RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Links } from "../links.ts";
import { isRestored } from "./backups.ts";
import { type DataSets, dataSetsOf } from "./data-sets.ts";
import { ExternalVolumes } from "./external-volumes.ts";
import { ABSENT, CURRENT, EMPTY, Pieces, STALE } from "./pieces.ts";
import { Rebuilds } from "./rebuilds.ts";

export class Volumes {
  readonly pieces: Pieces;
  readonly rebuilds: Rebuilds;
  /** By data set: I/O hangs although enough pieces serve. */
  readonly isPaused: Uint8Array;

  private readonly context: Context;
  private readonly external: ExternalVolumes;
  private readonly sets: DataSets;
  private readonly setOfInstance: Int32Array;
  /** Timers by piece: it is awaited no longer; it is up to date. By data set: I/O goes on; it is restored. */
  private readonly awaitTimer: number;
  private readonly resyncTimer: number;
  private readonly resumeTimer: number;
  private readonly restoreTimer: number;
  private readonly pauseStream: Int32Array;
  private readonly resyncStream: Int32Array;
  private readonly restoreStream: Int32Array;

  /** By piece: the incident it was lost in. */
  private readonly incident: Int32Array;
  /** By data set: enough pieces serve; when I/O goes on. Those whose data are lost and not yet restored. */
  private readonly isUp: Uint8Array;
  private readonly resumesAt: Float64Array;
  private readonly lost: Bits;
  /** By cluster: all pieces that maintenance waits for are from the first on, and before the end. */
  private readonly firstAwaited: Int32Array;
  private readonly awaitedEnd: Int32Array;

  constructor(context: Context, links: Links) {
    this.context = context;
    this.external = new ExternalVolumes(context);
    const { model, engine } = context;
    const { arrays, timers } = engine;
    const sets = dataSetsOf(model);
    const pieces = sets.setOf.length;
    this.sets = sets;
    this.setOfInstance = new Int32Array(model.instances.length).fill(NONE);
    this.firstAwaited = new Int32Array(model.clusters.length).fill(pieces);
    this.awaitedEnd = new Int32Array(model.clusters.length);
    for (let set = 0; set < sets.count; set++) {
      const { maintenance, cluster } = sets.store[set];
      if (maintenance === "when-whole") {
        this.awaitedEnd[cluster] = sets.firstPiece[set + 1];
        this.firstAwaited[cluster] = Math.min(this.firstAwaited[cluster], sets.firstPiece[set]);
      }
      const { start, items } = sets.instances;
      for (let i = start[set]; i < start[set + 1]; i++) this.setOfInstance[items[i]] = set;
    }
    this.incident = arrays.int32(pieces);
    this.pieces = new Pieces(context, sets);
    this.rebuilds = new Rebuilds(context, links, this.pieces, this.incident, (set) =>
      this.piecesChanged(set),
    );
    this.awaitTimer = timers.block(pieces, (piece) => this.awaited(piece));
    this.resyncTimer = timers.block(pieces, (piece) => this.resynced(piece));
    this.resumeTimer = timers.block(sets.count, (set) => this.resume(set));
    this.restoreTimer = timers.block(sets.count, (set) => {
      if (isRestored(context, this.restoreTimer + set)) this.restore(set);
    });
    const streams = (purpose: string) =>
      Int32Array.from(sets.name, (name) => engine.stream(`${name}|volume ${purpose}`));
    this.pauseStream = streams("pause");
    this.resyncStream = streams("resync");
    this.restoreStream = streams("restore");
    this.isUp = arrays.uint8(sets.count).fill(1);
    this.isPaused = arrays.uint8(sets.count);
    this.resumesAt = arrays.float64(sets.count);
    this.lost = new Bits(sets.count, (length) => arrays.int32(length));
  }

  /** A host went down, came back, or was cut off or reconnected: its pieces may be reachable or not. */
  reachChanged(host: number): void {
    const { state } = this.context;
    const canBeReached =
      state.hostPhase[host] === HOST_UP && state.cutOff[host] === 0 && state.partitioned[host] === 0;
    if (canBeReached === (this.pieces.isReachable[host] === 1)) return;
    this.turnPieces(host, canBeReached);
    if (canBeReached) {
      this.restoreLate();
      this.rebuilds.hostReturned();
    } else this.rebuilds.hostLost(host);
    this.rebuilds.beginQueued();
  }

  /** The disks in a host are destroyed, with all pieces on them. */
  disksLost(host: number): void {
    const { firstOn, nextOn } = this.pieces;
    let piece = firstOn[host];
    while (piece !== NONE) {
      const next = nextOn[piece];
      this.destroyed(piece);
      piece = next;
    }
    this.rebuilds.beginQueued();
  }

  /** A part became available or not: a domain may be the backend of an external store, or vote in a replicated one. */
  partChanged(part: number, up: boolean): void {
    this.external.partChanged(part, up);
    const { model, parts } = this.context;
    if (part < parts.firstDomain || part >= parts.firstQuorum) return;
    const voter = model.hosts.length + part - parts.firstDomain;
    if (up === (this.pieces.isReachable[voter] === 1)) return;
    this.turnPieces(voter, up);
    this.rebuilds.beginQueued();
  }

  /** All pieces of a host, or the votes of a domain, can be reached again, or no more. */
  private turnPieces(host: number, canBeReached: boolean): void {
    const { firstOn, nextOn } = this.pieces;
    this.pieces.setReachable(host, canBeReached);
    let piece = firstOn[host];
    while (piece !== NONE) {
      const next = nextOn[piece];
      if (canBeReached) this.returned(piece);
      else this.missing(piece);
      piece = next;
    }
  }

  /**
   * Whether a host may be taken out for work: where the store cares, every volume on it that is there, or will be when its
   * copies are up to date, has to do without it and those that are being emptied.
   */
  canSpare(host: number): boolean {
    const { firstOn, nextOn } = this.pieces;
    for (let piece = firstOn[host]; piece !== NONE; piece = nextOn[piece]) {
      const set = this.sets.setOf[piece];
      if (this.sets.store[set].maintenance === "anytime" || !this.pieces.hasSource(set)) continue;
      if (!this.pieces.isUpWithout(piece)) return false;
    }
    return true;
  }

  /** Whether every piece holds what was written. */
  get areWhole(): boolean {
    const { doubtful, state } = this.pieces;
    return doubtful
      .between(0, state.length)
      .every((piece) => state[piece] !== STALE && state[piece] !== EMPTY);
  }

  /** Whether all copies are current that have to be before a round of maintenance goes on to this host. */
  areWholeFor(host: number): boolean {
    const { cluster } = this.context.model.hosts[host];
    const { doubtful } = this.pieces;
    const { setOf, store, firstPiece } = this.sets;
    const end = this.awaitedEnd[cluster];
    for (let piece = doubtful.next(this.firstAwaited[cluster], end); piece !== NONE; ) {
      const set = setOf[piece];
      const isAwaited = store[set].maintenance === "when-whole" && store[set].cluster === cluster;
      if (isAwaited && !this.pieces.isWhole(set, host) && this.pieces.hasSource(set)) return false;
      piece = doubtful.next(firstPiece[set + 1], end);
    }
    return true;
  }

  /** The host of a piece cannot be reached any more. */
  private missing(piece: number): void {
    const { engine } = this.context;
    const { queue } = engine;
    const set = this.sets.setOf[piece];
    const state = this.pieces.state[piece];
    if (this.lost.has(set) || state === EMPTY) return;
    queue.cancel(this.resyncTimer + piece);
    this.incident[piece] = queue.incident;
    if (state === ABSENT) return;
    const { rebuildAfter, rebuildAfterWork } = this.sets.store[set];
    const awaited = this.isWorkedOn(piece) ? Math.max(rebuildAfter, rebuildAfterWork) : rebuildAfter;
    queue.schedule(this.awaitTimer + piece, queue.now + awaited);
    this.review(set);
    // If I/O could not go on anyway, it does not when the piece is lost but when it can again.
    if (state === CURRENT && this.isUp[set] === 1) this.pause(set, piece);
  }

  /** The host of a piece can be reached again: what the piece holds is of use, or its disks are new. */
  private returned(piece: number): void {
    const set = this.sets.setOf[piece];
    if (this.lost.has(set)) return;
    this.context.engine.queue.cancel(this.awaitTimer + piece);
    if (this.pieces.state[piece] === EMPTY) this.rebuilds.request(piece);
    else this.rebuilds.withdraw(piece);
    this.review(set);
  }

  private destroyed(piece: number): void {
    const { queue } = this.context.engine;
    const { state } = this.pieces;
    const set = this.sets.setOf[piece];
    if (this.lost.has(set) || state[piece] === EMPTY || state[piece] === ABSENT) return;
    this.pieces.setState(piece, EMPTY);
    this.incident[piece] = queue.incident;
    if (!this.rebuilds.isRequested(piece)) {
      queue.schedule(this.awaitTimer + piece, queue.now + this.sets.store[set].rebuildAfterDiskLoss);
    }
    this.review(set);
  }

  /** A piece is awaited no longer. */
  private awaited(piece: number): void {
    this.rebuilds.request(piece);
    this.piecesChanged(this.sets.setOf[piece]);
  }

  /** A piece that returned has been brought up to date, unless there was nothing left to do that from. */
  private resynced(piece: number): void {
    const set = this.sets.setOf[piece];
    if (this.pieces.hasSource(set)) this.pieces.setState(piece, CURRENT);
    this.piecesChanged(set);
  }

  /** -1 where the volume is not on hosts. */
  dataSetOf(instance: number): number {
    return this.setOfInstance[instance];
  }

  /** Shows `visit` each part that holds a piece of an instance's volume; none where it is not on hosts. */
  visitHolders(instance: number, visit: (part: number) => void): void {
    const { model, parts } = this.context;
    const set = this.setOfInstance[instance];
    if (set === NONE) return;
    const { firstPiece } = this.sets;
    for (let piece = firstPiece[set]; piece < firstPiece[set + 1]; piece++) {
      if (this.pieces.state[piece] === ABSENT) continue;
      const host = this.pieces.hostOf[piece];
      visit(host < model.hosts.length ? host : parts.firstDomain + host - model.hosts.length);
    }
  }

  /** A piece of a data set is current that was not, or is to be rebuilt. */
  private piecesChanged(set: number): void {
    this.review(set);
    this.rebuilds.beginQueued();
    this.context.events.redundancyRestored(this.sets.store[set].cluster);
  }

  /** I/O of a data set that stays available hangs, because of a piece just lost; not if its host left in order, or it only votes. */
  private pause(set: number, piece: number): void {
    const { queue, streams } = this.context.engine;
    const goesOn = this.isWorkedOn(piece) || piece >= this.sets.firstWitness[set];
    const pause = goesOn ? 0 : sample(this.sets.store[set].pause, streams, this.pauseStream[set]);
    this.resumesAt[set] = Math.max(this.resumesAt[set], queue.now + pause);
    if (this.resumesAt[set] > queue.now) this.isPaused[set] = 1;
    queue.schedule(this.resumeTimer + set, this.resumesAt[set]);
    this.tell(set);
  }

  private isWorkedOn(piece: number): boolean {
    return this.context.state.hostPhase[this.pieces.hostOf[piece]] === HOST_IN_MAINTENANCE;
  }

  /** I/O goes on: whatever is missing now misses what is written. */
  private resume(set: number): void {
    const { state, hostOf, isReachable } = this.pieces;
    this.isPaused[set] = 0;
    for (
      let piece = this.pieces.nextDoubtful(set);
      piece !== NONE;
      piece = this.pieces.nextDoubtful(set, piece + 1)
    ) {
      if (state[piece] === CURRENT && isReachable[hostOf[piece]] === 0) this.pieces.setState(piece, STALE);
    }
    this.tell(set);
  }

  /** Draws all conclusions from what the pieces of a data set are now. */
  private review(set: number): void {
    this.rebuilds.placeWitnesses(set);
    if (this.pieces.isLost(set)) {
      this.lose(set);
      return;
    }
    const isUp = this.pieces.isUp(set);
    if (isUp !== (this.isUp[set] === 1)) this.turn(set, isUp);
    if (this.pieces.hasSource(set)) this.resyncReturned(set);
    this.rebuilds.consider(set);
    this.tell(set);
  }

  /** A data set becomes available or unavailable. Nothing is written in between, so nothing becomes stale. */
  private turn(set: number, isUp: boolean): void {
    const { queue } = this.context.engine;
    this.isUp[set] = isUp ? 1 : 0;
    this.isPaused[set] = 0;
    this.resumesAt[set] = queue.now;
    // After all that happens at this instant: what returns together is current together.
    if (isUp) queue.schedule(this.resumeTimer + set, queue.now);
    else {
      queue.cancel(this.resumeTimer + set);
      this.countDown(set);
    }
  }

  /** Pieces that are back are brought up to date. */
  private resyncReturned(set: number): void {
    const { queue, streams } = this.context.engine;
    const { store } = this.sets;
    const { state, hostOf, isReachable } = this.pieces;
    for (
      let piece = this.pieces.nextDoubtful(set);
      piece !== NONE;
      piece = this.pieces.nextDoubtful(set, piece + 1)
    ) {
      const isBehind = state[piece] === STALE || state[piece] === ABSENT;
      if (!isBehind || isReachable[hostOf[piece]] === 0) continue;
      if (queue.isPending(this.resyncTimer + piece)) continue;
      const current = queue.incident;
      queue.incident = this.incident[piece];
      const duration = sample(store[set].resync, streams, this.resyncStream[set]);
      queue.schedule(this.resyncTimer + piece, queue.now + duration);
      queue.incident = current;
    }
  }

  /** All copies of something in a data set are gone: it is restored from backup. */
  private lose(set: number): void {
    const { engine, events } = this.context;
    const { queue, streams } = engine;
    const { firstPiece, instances, store } = this.sets;
    this.lost.set(set, true);
    this.rebuilds.clear(set);
    for (let piece = firstPiece[set]; piece < firstPiece[set + 1]; piece++) {
      queue.cancel(this.awaitTimer + piece);
      queue.cancel(this.resyncTimer + piece);
      this.pieces.setState(piece, EMPTY);
    }
    if (this.isUp[set] === 1) this.turn(set, false);
    const duration = sample(store[set].restore, streams, this.restoreStream[set]);
    queue.schedule(this.restoreTimer + set, queue.now + duration);
    for (let i = instances.start[set]; i < instances.start[set + 1]; i++)
      events.volumeLost(instances.items[i]);
    this.tell(set);
  }

  /** Fresh pieces on reachable hosts; without any, when one returns. */
  private restore(set: number): void {
    const { firstPiece, isSpread } = this.sets;
    const { state, hostOf, isReachable } = this.pieces;
    const end = firstPiece[set + 1];
    for (let piece = firstPiece[set]; piece < end; piece++) {
      if (isReachable[hostOf[piece]] === 1) this.pieces.setState(piece, CURRENT);
      else if (isSpread[set] === 1) this.pieces.setState(piece, ABSENT);
      else this.restoreElsewhere(piece);
    }
    if (!this.pieces.couldHoldAll(set)) {
      for (let piece = firstPiece[set]; piece < end; piece++) this.pieces.setState(piece, EMPTY);
      return;
    }
    this.lost.set(set, false);
    for (let piece = firstPiece[set]; piece < end; piece++) {
      if (state[piece] === EMPTY) this.rebuilds.request(piece);
    }
    this.piecesChanged(set);
  }

  private restoreElsewhere(piece: number): void {
    const host = this.rebuilds.newHostFor(piece);
    if (host === NONE) return;
    this.pieces.move(piece, host);
    this.pieces.setState(piece, CURRENT);
  }

  /** Restores what could not be when it was time for it. */
  private restoreLate(): void {
    for (let set = this.lost.next(0); set !== NONE; set = this.lost.next(set + 1)) {
      if (!this.context.engine.queue.isPending(this.restoreTimer + set)) this.restore(set);
    }
  }

  private countDown(set: number): void {
    const { start, items } = this.sets.instances;
    for (let i = start[set]; i < start[set + 1]; i++) this.context.events.volumeDown(items[i]);
  }

  /** It ran on the copy beside it, perhaps, which nobody else can reach. */
  instanceLost(instance: number): void {
    const set = this.setOfInstance[instance];
    if (set !== NONE && this.isUp[set] === 0) this.tell(set);
  }

  /** Whether a guest has its volume: as everybody, or, where its host is cut off, from the copy on that. */
  serves(set: number, instance: number): boolean {
    if (this.isUp[set] === 1) return this.isPaused[set] === 0;
    const { phase, hostOf, hostPhase } = this.context.state;
    const host = hostOf[instance];
    return phase[instance] === RUNNING && hostPhase[host] === HOST_UP && this.pieces.isEnoughOn(host, set);
  }

  /** Tells of the volumes of a data set if they serve now and did not, or the other way round. */
  private tell(set: number): void {
    const { state, events } = this.context;
    const { start, items } = this.sets.instances;
    // Where there are several it is the same with all, and they are told in this order.
    if (this.isTold(set, items[start[set]]) && this.isTold(set, items[start[set + 1] - 1])) return;
    for (let i = start[set]; i < start[set + 1]; i++) {
      if (this.isTold(set, items[i])) continue;
      state.volumeDown[items[i]] ^= 1;
      events.volumeChanged(items[i]);
    }
  }

  private isTold(set: number, instance: number): boolean {
    return this.serves(set, instance) === (this.context.state.volumeDown[instance] === 0);
  }
}
