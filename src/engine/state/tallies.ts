/**
 * A set of tallies, each of which counts items per place (such as a placement rule's instances per rack) and
 * tracks the minimum and maximum count. Updates take time independent of the number of places.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import type { UndoJournal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";

/**
 * The maximum number of items, such as instances, in a sparse tally. A tally is sparse if it has many places,
 * such as hosts, and at most this many items. It then stores only the occupied places, because a short linear
 * search is cheaper than a counter for every place.
 */
const SPARSE_ITEMS_MAX = 32;

/** The dimensions of one tally, which counts items (such as instances) per place (such as a rack). */
export interface TallySize {
  readonly places: number;
  /**
   * An exclusive upper bound on the total number of items (such as instances) in the tally, over all places
   * (such as racks). It determines how much storage the tally gets.
   */
  readonly things: number;
  /**
   * Whether to track the lowest count, such as the number of instances in the emptiest rack. If true, every
   * rack gets a counter, even an empty one.
   */
  readonly hasFewest: boolean;
}

export class PlacementTallies {
  /**
   * For each tally, the lowest count at any place, such as the number of a placement rule's instances in the
   * emptiest rack. Only places that were registered with the method `open` are compared.
   */
  readonly fewest: Int32Array;
  /**
   * For each tally, the highest count at any place, such as the number of a placement rule's instances in the
   * fullest rack.
   */
  readonly most: Int32Array;
  /**
   * The storage for all tallies, each of which counts items per host or failure domain. A tally has two
   * sections. The first, at the offset `firstPlace`, holds the count for each host or domain. The second, at
   * `firstLevel`, is a histogram of how many of them hold 0, 1, 2, ... items.
   */
  private readonly counts: Int32Array;
  private readonly journal: UndoJournal;
  private readonly firstPlace: Int32Array;
  private readonly firstLevel: Int32Array;
  /**
   * 1 for each tally (set of counters) that saves memory by omitting zero counts. For example, 3 instances on
   * 1,000 hosts occupy at most 3 hosts. Such a tally stores a few (count, host) pairs instead of 1,000
   * counters. A pair with count 0 is unused.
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
   * Registers one more empty place in `tally`, such as a rack that just got its first host but holds no
   * instances yet. The lowest count, `fewest[tally]`, becomes 0. The place need not be identified, because
   * this only increments the number of empty places.
   */
  open(tally: number): void {
    this.add(this.firstLevel[tally], 1);
    this.fewest[tally] = 0;
  }

  /**
   * Updates the counts when an item moves, such as an instance from rack `from` to rack `to`. `tally` selects
   * the set of counters, such as one placement rule's instances per rack. Pass -1 as `from` to add an item,
   * or as `to` to remove one.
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
   * Returns the index in `counts` of the counter for `tally` and `place`, such as a placement rule's count of
   * instances in one rack. A sparse tally has no counter for an empty place, so the result is then the index
   * of a spare counter, which holds 0.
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
