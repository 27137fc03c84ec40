/** How many of something are at each of some places, and the fewest and the most at any: all kept in a time that does not grow with the places. */
import type { StateArrays } from "../../kernel/arrays.ts";
import type { Journal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";

/** So few things among many more places are sought sooner than a count for each place is paid for. */
const FEW = 32;

/** Of one tally: how many places there can be, and how many things in all, one more than there ever are; whether anybody asks for the fewest. */
export interface TallySize {
  readonly places: number;
  readonly things: number;
  readonly hasFewest: boolean;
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
  /** By tally: 1 if it has a pair for each thing instead of a count for each place: a count, and the place it is of unless it is 0. */
  private readonly isSparse: Uint8Array;

  constructor(arrays: StateArrays, sizes: readonly TallySize[]) {
    this.fewest = arrays.int32(sizes.length);
    this.most = arrays.int32(sizes.length);
    this.firstPlace = new Int32Array(sizes.length);
    this.firstLevel = new Int32Array(sizes.length);
    this.isSparse = Uint8Array.from(sizes, ({ places, things, hasFewest }) =>
      !hasFewest && things <= FEW && places > 8 * FEW ? 1 : 0,
    );
    let end = 0;
    sizes.forEach(({ places, things }, tally) => {
      this.firstPlace[tally] = end;
      this.firstLevel[tally] = end + (this.isSparse[tally] === 1 ? 2 * things : places);
      end = this.firstLevel[tally] + things + 1;
    });
    this.journal = arrays.journal(end);
    this.counts = this.journal.int32();
  }

  at(tally: number, place: number): number {
    return this.counts[this.indexOf(tally, place)];
  }

  /** One more place counts for the fewest from now on; nothing can have been there before. */
  open(tally: number): void {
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
    const index = this.indexOf(tally, place);
    if (this.isSparse[tally] === 1) this.add(index + 1, place - this.counts[index + 1]);
    const now = this.add(index, change);
    const before = now - change;
    const wasLast = this.add(this.firstLevel[tally] + before, -1) === 0;
    this.add(this.firstLevel[tally] + now, 1);
    if (now < fewest[tally] || (wasLast && before === fewest[tally])) fewest[tally] = now;
    if (now > most[tally] || (wasLast && before === most[tally])) most[tally] = now;
  }

  /** Where the count of a place is, or is to be. */
  private indexOf(tally: number, place: number): number {
    if (this.isSparse[tally] === 0) return this.firstPlace[tally] + place;
    let free = NONE;
    for (let index = this.firstPlace[tally]; index < this.firstLevel[tally]; index += 2) {
      if (this.counts[index] === 0) free = index;
      else if (this.counts[index + 1] === place) return index;
    }
    return free;
  }

  private add(index: number, change: number): number {
    this.journal.changing(index);
    this.counts[index] += change;
    return this.counts[index];
  }
}
