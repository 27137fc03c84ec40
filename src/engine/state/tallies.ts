/**
 * A set of tallies, each of which counts items per place (such as a placement rule's instances per rack) and
 * tracks the minimum and maximum count. Updates take time independent of the number of places.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import type { Journal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";

/**
 * The item count up to which a tally with many places (such as hosts) stores only the occupied ones, because
 * a short linear search is cheaper than a counter per place.
 */
const SPARSE_ITEMS_MAX = 32;

/** The dimensions of one tally, which counts items (such as instances) per place (such as a rack). */
export interface TallySize {
  readonly places: number;
  /** One more than the largest total number of items that the tally will ever hold. */
  readonly things: number;
  /**
   * Whether the tally must track its smallest count over all places (hosts or failure domains), which rules
   * out sparse storage.
   */
  readonly hasFewest: boolean;
}

export class Tallies {
  /**
   * For each tally, the minimum item count among the places (hosts or failure domains) that have been added
   * with `open`.
   */
  readonly fewest: Int32Array;
  /** For each tally, the maximum item count at any place (host or failure domain). */
  readonly most: Int32Array;
  /**
   * The storage of all tallies. Each has its item count per place, starting at `firstPlace`, followed by a
   * histogram of how many places hold 0, 1, 2, ... items, starting at `firstLevel`.
   */
  private readonly counts: Int32Array;
  private readonly journal: Journal;
  private readonly firstPlace: Int32Array;
  private readonly firstLevel: Int32Array;
  /**
   * 1 for each tally that stores a (count, place) pair per item instead of a count per place. A pair with
   * count 0 is free.
   */
  private readonly isSparse: Uint8Array;

  constructor(arrays: StateArrays, sizes: readonly TallySize[]) {
    this.fewest = arrays.int32(sizes.length);
    this.most = arrays.int32(sizes.length);
    this.firstPlace = new Int32Array(sizes.length);
    this.firstLevel = new Int32Array(sizes.length);
    this.isSparse = Uint8Array.from(sizes, ({ places, things, hasFewest }) =>
      !hasFewest && things <= SPARSE_ITEMS_MAX && places > 8 * SPARSE_ITEMS_MAX ? 1 : 0,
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

  /**
   * Adds one more empty place (host or failure domain) to those over which `fewest[tally]` is computed. The
   * place must not have held any item before.
   */
  open(tally: number): void {
    this.add(this.firstLevel[tally], 1);
    this.fewest[tally] = 0;
  }

  /**
   * Moves one item of `tally` from place `from` to place `to`. Pass -1 for either to add or remove an item.
   */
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

  /**
   * Returns the index in `counts` of the counter for `place`. If a sparse tally has no such counter, returns
   * the index of a free (count, place) pair.
   */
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
