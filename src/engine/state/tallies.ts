/** How many of something are at each of some places, and the fewest and the most at any: all kept in constant time. */
import type { StateArrays } from "../../kernel/arrays.ts";
import type { Journal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";

/** In place of a count: the place is not there yet. */
const CLOSED = -1;

/** Of one tally: how many places there can be, and how many things at one of them. */
export interface TallySize {
  readonly places: number;
  readonly things: number;
}

export class Tallies {
  /** By tally: of the places that are open. */
  readonly fewest: Int32Array;
  readonly most: Int32Array;
  /** Of each tally the things at each place, then the places with 0, 1, ... things; by tally, where either begin. */
  private readonly counts: Int32Array;
  private readonly journal: Journal;
  private readonly firstPlace: Int32Array;
  private readonly firstLevel: Int32Array;

  constructor(arrays: StateArrays, sizes: readonly TallySize[]) {
    this.fewest = arrays.int32(sizes.length);
    this.most = arrays.int32(sizes.length);
    this.firstPlace = new Int32Array(sizes.length);
    this.firstLevel = new Int32Array(sizes.length);
    this.journal = arrays.journal(sizes.reduce((sum, { places, things }) => sum + places + things + 1, 0));
    this.counts = this.journal.int32();
    let first = 0;
    sizes.forEach(({ places, things }, tally) => {
      this.firstPlace[tally] = first;
      this.firstLevel[tally] = first + places;
      this.counts.fill(CLOSED, first, first + places);
      first += places + things + 1;
    });
  }

  at(tally: number, place: number): number {
    return Math.max(0, this.counts[this.firstPlace[tally] + place]);
  }

  /** A place counts from now on, if it did not; nothing can be there before. */
  open(tally: number, place: number): void {
    if (this.counts[this.firstPlace[tally] + place] !== CLOSED) return;
    this.add(this.firstPlace[tally] + place, 1);
    this.add(this.firstLevel[tally], 1);
    this.fewest[tally] = 0;
  }

  /** One thing goes from a place to another; -1 is nowhere. */
  move(tally: number, from: number, to: number): void {
    if (from === to) return;
    if (from !== NONE) this.change(tally, from, -1);
    if (to !== NONE) this.change(tally, to, 1);
  }

  private change(tally: number, place: number, change: 1 | -1): void {
    const { fewest, most } = this;
    const now = this.add(this.firstPlace[tally] + place, change);
    const before = now - change;
    const wasLast = this.add(this.firstLevel[tally] + before, -1) === 0;
    this.add(this.firstLevel[tally] + now, 1);
    if (now < fewest[tally] || (wasLast && before === fewest[tally])) fewest[tally] = now;
    if (now > most[tally] || (wasLast && before === most[tally])) most[tally] = now;
  }

  private add(index: number, change: 1 | -1): number {
    this.journal.changing(index);
    this.counts[index] += change;
    return this.counts[index];
  }
}
