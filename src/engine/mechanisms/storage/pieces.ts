/**
 * Where the pieces of data sets are, whether they hold what was written, and what follows for their data set. Counting is
 * done anew each time, over the few pieces that are doubtful.
 */
import { Bits } from "../../../kernel/bits.ts";
import { NONE } from "../../../kernel/none.ts";
import type { ClusterState } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { DataSets } from "./data-sets.ts";
import { Emptiest } from "./emptiest.ts";

/** What a piece holds: all that was written; all but what was written without it; nothing. */
export const CURRENT = 0;
export const STALE = 1;
export const EMPTY = 2;
/** Of a spread data set: the other hosts hold what it held, so that nothing is missing. */
export const ABSENT = 3;

type Test = (piece: number) => boolean;
const ANY: Test = () => true;

export class Pieces {
  readonly sets: DataSets;
  /** By piece. */
  readonly state: Uint8Array;
  readonly hostOf: Int32Array;
  /** Those that are not current, or whose host cannot be reached or is being emptied. */
  readonly doubtful: Bits;
  /** By host: whether its pieces can be reached; bytes on it, those being rebuilt on it included; its list of pieces. */
  readonly isReachable: Uint8Array;
  readonly bytesOn: Float64Array;
  readonly firstOn: Int32Array;
  readonly nextOn: Int32Array;
  private readonly previousOn: Int32Array;
  private readonly cluster: ClusterState;
  private readonly emptiest: Emptiest;
  private readonly isMissing: Test = (piece) => !this.serves(piece);
  private readonly isBehind: Test = (piece) => this.state[piece] !== CURRENT;

  constructor({ model, state, engine: { arrays } }: Context, sets: DataSets) {
    const hasJoined = (host: number) => host >= model.hosts.length || state.hasJoined(host);
    this.sets = sets;
    this.cluster = state;
    const pieces = sets.setOf.length;
    // Domains may vote.
    const hosts = model.hosts.length + model.domains.length;
    this.state = arrays.uint8(pieces);
    this.hostOf = arrays.int32(pieces);
    this.doubtful = new Bits(pieces, (length) => arrays.int32(length));
    this.emptiest = new Emptiest(model, arrays);
    this.isReachable = arrays.uint8(hosts);
    for (let host = 0; host < hosts; host++) this.isReachable[host] = hasJoined(host) ? 1 : 0;
    this.bytesOn = arrays.float64(hosts);
    this.firstOn = arrays.int32(hosts).fill(NONE);
    this.nextOn = arrays.int32(pieces);
    this.previousOn = arrays.int32(pieces);
    for (let piece = pieces - 1; piece >= 0; piece--) {
      const host = sets.hostAtFirst[piece];
      this.link(piece, host);
      if (!hasJoined(host)) this.setState(piece, sets.isSpread[sets.setOf[piece]] === 1 ? ABSENT : EMPTY);
    }
    for (let host = 0; host < hosts; host++) this.offer(host);
    state.drainingChanged = (host) => this.hostChanged(host);
  }

  setState(piece: number, state: number): void {
    this.state[piece] = state;
    this.pieceChanged(piece);
  }

  setReachable(host: number, isReachable: boolean): void {
    this.isReachable[host] = isReachable ? 1 : 0;
    this.hostChanged(host);
    this.offer(host);
  }

  /** The first doubtful piece of a data set from one on, or -1. */
  nextDoubtful(set: number, from = this.sets.firstPiece[set]): number {
    return this.doubtful.next(from, this.sets.firstPiece[set + 1]);
  }

  /** Bytes to copy for a piece. The pieces of a spread data set hold equal parts of it. */
  bytesOf(piece: number): number {
    const { setOf, isSpread, bytes, firstPiece, firstWitness } = this.sets;
    const set = setOf[piece];
    if (isSpread[set] === 0) return piece < firstWitness[set] ? bytes[set] : 0;
    const absent = this.doubtful
      .between(firstPiece[set], firstPiece[set + 1])
      .filter((other) => this.state[other] === ABSENT);
    return bytes[set] / (firstPiece[set + 1] - firstPiece[set] - absent.length);
  }

  /** Whether a piece is current and can be reached. */
  serves(piece: number): boolean {
    return this.state[piece] === CURRENT && this.isReachable[this.hostOf[piece]] === 1;
  }

  /** Whether what runs on a host needs no other for its volume: where one copy is enough, and the host has a current one. */
  isEnoughOn(host: number, set: number): boolean {
    const { firstPiece, firstWitness, isSpread, store } = this.sets;
    if (store[set].need > 1 || isSpread[set] === 1) return false;
    for (let piece = firstPiece[set]; piece < firstWitness[set]; piece++)
      if (this.hostOf[piece] === host && this.state[piece] === CURRENT) return true;
    return false;
  }

  /** Whether a data set is available. */
  isUp(set: number): boolean {
    return this.isUpDespite(set, this.isMissing);
  }

  /** Whether it would be without one more of its pieces, and without those on hosts that are being emptied. */
  isUpWithout(piece: number): boolean {
    this.doubtful.set(piece, true);
    const isUp = this.isUpDespite(this.sets.setOf[piece], ANY);
    this.pieceChanged(piece);
    return isUp;
  }

  /** Whether everything in a data set can be read from some piece. */
  hasSource(set: number): boolean {
    return this.slotsWith(set, this.sets.firstWitness[set], this.isMissing) < this.sets.copies[set];
  }

  /**
   * Whether no copy in a data set is missing or on its way out. Where all places hold a part of everything, what is missing
   * at the place of the host `beside` does not count: nothing has a second copy there.
   */
  isWhole(set: number, beside: number): boolean {
    const { firstPiece, firstWitness, isSpread, store } = this.sets;
    const { placeOfHost } = store[set];
    for (const piece of this.doubtful.between(firstPiece[set], firstWitness[set])) {
      const host = this.hostOf[piece];
      if (this.state[piece] === ABSENT || !this.cluster.hasJoined(host)) continue;
      if (isSpread[set] === 1 && placeOfHost[host] === placeOfHost[beside]) continue;
      return false;
    }
    return true;
  }

  /** Whether something in a data set is current nowhere any more, reachable or not. */
  isLost(set: number): boolean {
    return this.slotsWith(set, this.sets.firstWitness[set], this.isBehind) >= this.sets.copies[set];
  }

  /** Whether the pieces that serve could hold all copies of a data set. */
  couldHoldAll(set: number): boolean {
    const { firstPiece, firstWitness, slotOf, leastServing } = this.sets;
    let slots = 0;
    let last = NONE;
    for (let piece = firstPiece[set]; piece < firstWitness[set]; piece++) {
      if (!this.serves(piece) || slotOf[piece] === last) continue;
      last = slotOf[piece];
      if (++slots >= leastServing[set]) return true;
    }
    return false;
  }

  /**
   * A reachable host at a place without another piece of the volume, with fewer than `most` of what `load` counts: that
   * with the least bytes, the first of several; -1 if there is none. The piece's own place will do, that of the host
   * `reserved` (-1: none) will not. A witness that has its place stays there.
   */
  hostFor(piece: number, reserved: number, load: Int32Array, most: number): number {
    const { setOf, store, storeIndex, firstWitness } = this.sets;
    const { placeOfHost, witnessAt } = store[setOf[piece]];
    if (witnessAt !== undefined && piece >= firstWitness[setOf[piece]]) {
      const host = this.hostOf[piece];
      return this.isReachable[host] === 1 ? host : NONE;
    }
    const reservedPlace = reserved === NONE ? NONE : placeOfHost[reserved];
    return this.emptiest.best(
      storeIndex[setOf[piece]],
      (place) => place !== reservedPlace && !this.isTaken(piece, placeOfHost, place),
      (host) => load[host] < most,
    );
  }

  /** Counts the bytes of a piece at a host it is to be on (1), or no longer (-1). Spread pieces stay where they are. */
  book(piece: number, host: number, sign: 1 | -1): void {
    if (this.sets.isSpread[this.sets.setOf[piece]] === 1) return;
    this.bytesOn[host] += sign * this.bytesOf(piece);
    this.offer(host);
  }

  /** Puts a piece on another host. */
  move(piece: number, host: number): void {
    this.book(piece, this.hostOf[piece], -1);
    this.unlink(piece);
    this.link(piece, host);
  }

  private unlink(piece: number): void {
    const old = this.hostOf[piece];
    const next = this.nextOn[piece];
    const previous = this.previousOn[piece];
    if (previous === NONE) this.firstOn[old] = next;
    else this.nextOn[previous] = next;
    if (next !== NONE) this.previousOn[next] = previous;
  }

  private link(piece: number, host: number): void {
    const first = this.firstOn[host];
    this.hostOf[piece] = host;
    this.nextOn[piece] = first;
    this.previousOn[piece] = NONE;
    if (first !== NONE) this.previousOn[first] = piece;
    this.firstOn[host] = piece;
    this.book(piece, host, 1);
    this.pieceChanged(piece);
  }

  private offer(host: number): void {
    this.emptiest.update(host, this.isReachable[host] === 1 ? this.bytesOn[host] : Infinity);
  }

  private hostChanged(host: number): void {
    for (let piece = this.firstOn[host]; piece !== NONE; piece = this.nextOn[piece]) this.pieceChanged(piece);
  }

  private pieceChanged(piece: number): void {
    const { draining } = this.cluster;
    const host = this.hostOf[piece];
    this.doubtful.set(piece, !this.serves(piece) || (host < draining.length && draining[host] > 0));
  }

  private isUpDespite(set: number, isGone: Test): boolean {
    const { firstPiece, firstWitness, tolerance, copies } = this.sets;
    return (
      this.slotsWith(set, firstPiece[set + 1], isGone) <= tolerance[set] &&
      this.slotsWith(set, firstWitness[set], isGone) < copies[set]
    );
  }

  /** Slots up to, not including, the piece `end` with a doubtful piece that is gone, and that the others have not made up for. */
  private slotsWith(set: number, end: number, isGone: Test): number {
    const { doubtful } = this;
    const { firstPiece, slotOf } = this.sets;
    let slots = 0;
    let last = NONE;
    for (
      let piece = doubtful.next(firstPiece[set], end);
      piece !== NONE;
      piece = doubtful.next(piece + 1, end)
    ) {
      if (this.state[piece] === ABSENT || slotOf[piece] === last || !isGone(piece)) continue;
      last = slotOf[piece];
      slots++;
    }
    return slots;
  }

  private isTaken(piece: number, placeOfHost: Int32Array, place: number): boolean {
    const { setOf, firstPiece } = this.sets;
    const set = setOf[piece];
    for (let other = firstPiece[set]; other < firstPiece[set + 1]; other++) {
      if (other !== piece && placeOfHost[this.hostOf[other]] === place) return true;
    }
    return false;
  }
}
