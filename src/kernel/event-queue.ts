/**
 * The event queue, which decides which preallocated timer fires next. It is a 4-ary min-heap.
 *
 * Each heap entry is a time and a tag, stored in two parallel arrays. The tag is sequence * 2^k + timer.
 * Here, sequence numbers the `schedule` calls, and k is the number of bits in a timer index. A tag thus
 * identifies its timer, and tags sort in scheduling order.
 *
 * Canceled entries are deleted lazily. Each timer stores the tag of its current entry. An entry with any
 * other tag is dead, and is dropped when it reaches the root. The heap is compacted when dead entries
 * outnumber live ones. Deleting at once would require tracking heap positions. That costs a random write per
 * move and is slower above about 10,000 pending events.
 *
 * If the heap grows large, entries in the distant future move to an unsorted list, `FarFutureEventList`.
 *
 * With n pending events, the costs are:
 * - `schedule`: amortized O(log n). A push alone takes O(1) on average.
 * - `pop`: O(log n).
 * - `cancel` and `isPending`: O(1).
 *
 * These choices make it fast:
 * - `pop` leaves the root vacant for the next `schedule` to fill, so the two calls together sift only once.
 * - Sifting compares only times. Simultaneous events are ordered by tag when the first of them is popped.
 * - The earliest of four siblings is found by making all six comparisons and looking the result up in a
 *   table. One mispredicted branch would cost more than all six.
 * - `schedule`, `popUntil` and `sink` are small enough for the JIT compiler to inline, which saves 3 to 10 ns
 *   per operation. Rare cases are in separate methods for that reason.
 *
 * bench/event-queue.ts measures the nanoseconds to pop one event and schedule another (Node 20, two cores):
 *
 *   pending events               10     100    1,000   10,000   100,000
 *   this queue                 24.5    32.1     43.2     74.8     118.4
 *   flatqueue 3.1.0            27.1    44.8     51.5     80.0     129.4
 *   flatqueue 3.1.0, typed     27.1    41.7     46.7     73.5     114.9
 *   heap of objects            50.8    98.8    137.1    253.0     570.6
 *
 * The flatqueue package supports neither tie-breaking nor cancellation. It uses 12 to 16 bytes per event
 * where this queue uses 28, and memory use dominates above 10,000 events.
 */

import type { StateArrays } from "./arrays.ts";
import { estimateKthSmallest, FarFutureEventList } from "./far-events.ts";
import type { UndoJournal } from "./journal.ts";
import { NONE } from "./none.ts";

/** The heap is compacted when its canceled entries outnumber its live entries by more than this number. */
const DEAD_SLACK = 64;

/**
 * The heap size above which the entries that are due latest move to the unsorted `FarFutureEventList` list.
 */
const NEAR_MAX = 16_384;
/**
 * The minimum number of events with which the event queue refills its heap once the heap is empty. They come
 * from `FarFutureEventList`, an unsorted list in which distant events wait so that the heap stays small.
 */
const NEAR_MIN = 2_048;

const TIMERS_MAX = 2 ** 26;
const TAG_MAX = Number.MAX_SAFE_INTEGER;

// These constants are indexes into the `clock` array.
const NOW = 0;
const NEXT_TAG = 1;
/**
 * The index in `clock` of the most recent simulated time whose simultaneous events have been sorted into
 * scheduling order.
 */
const ORDERED = 2;
/**
 * The index of the element of `clock` that holds the cutoff time between near and distant events. Events due
 * after the cutoff wait in the unsorted `FarFutureEventList`, which keeps the heap small.
 */
const BOUNDARY = 3;

// The index in `counts` of the number of heap entries. The following constants also index `counts`.
const LENGTH = 0;
/**
 * `counts[HOLE]` records whether the root of the heap is vacant. `pop` leaves it vacant, so that the next
 * event to be scheduled can often be inserted there directly.
 */
const HOLE = 1;
const DEAD = 2;
const INCIDENT = 3;
/**
 * The index in `counts` at which the heap's size limit is stored. When the heap outgrows that limit, the
 * events furthest in the future move to an unsorted list (`FarFutureEventList`).
 */
const SPLIT_AT = 4;

/**
 * The tag of a heap entry that holds no event, such as the root before anything is scheduled. It is NaN so
 * that it never equals a real tag.
 */
const NO_TAG = Number.NaN;

// `NO_HOLE`, `PLAIN_HOLE` and `TIED_HOLE` are the three states of the heap's root. `NO_HOLE` is the normal
// state. In the other two, `pop` has left the root vacant for the next event to fill. A vacant root still
// counts toward the heap's length.
const NO_HOLE = 0;
const PLAIN_HOLE = 1;
/**
 * One of the three states of the heap's root. In this state, `pop` has left the root vacant, and other events
 * are due at the same time as the popped one. Those must still be popped in the order in which they were
 * scheduled.
 */
const TIED_HOLE = 2;

/**
 * A lookup table that finds the earliest of four sibling events in the heap. The index has one bit for each
 * of their six pairwise comparisons, and the value is the earliest sibling's position, from 0 to 3.
 */
const EARLIEST = Uint8Array.from({ length: 64 }, (_, outcomes) => {
  const [t1LtT0, t3LtT2, t2LtT0, t2LtT1, t3LtT0, t3LtT1] = [0, 1, 2, 3, 4, 5].map(
    (bit) => (outcomes >> bit) & 1,
  );
  const left = t1LtT0;
  const right = 2 + t3LtT2;
  const rightWins = right === 2 ? [t2LtT0, t2LtT1][left] : [t3LtT0, t3LtT1][left];
  return rightWins === 1 ? right : left;
});

export class EventQueue {
  private readonly clock: Float64Array;
  private readonly counts: Int32Array;
  /**
   * The time of each heap entry, with its tag at the same index of `tags`. Node 0 is the root, and the
   * children of node i are 4i + 1 to 4i + 4. Times beyond the end of the heap are Infinity.
   */
  private readonly times: Float64Array;
  private readonly tags: Float64Array;
  /**
   * For each timer, the tag (sequence number and timer index) of its current heap entry, or 0 if the timer is
   * idle.
   */
  private readonly live: Float64Array;
  private readonly incidents: Int32Array;
  private readonly journal: UndoJournal;
  private readonly far: FarFutureEventList;
  private readonly timers: number;
  /**
   * The bit mask, 2^k - 1, that extracts the timer index from a heap entry's tag (sequence * 2^k + timer).
   */
  private readonly mask: number;

  /**
   * Creates a queue at the time `start` with `timers` idle timers (at most 2^26), and allocates its state
   * from `arrays`.
   */
  constructor(arrays: StateArrays, timers: number, start = 0) {
    if (!Number.isInteger(timers) || timers < 0 || timers > TIMERS_MAX) {
      throw new RangeError(`number of timers must be an integer from 0 to ${TIMERS_MAX}, got ${timers}`);
    }
    let span = 1;
    while (span < timers) span *= 2;
    // The heap holds up to two entries per timer, `DEAD_SLACK` further canceled entries, one new entry, and
    // three padding entries that complete the last group of four siblings.
    const capacity = 2 * timers + DEAD_SLACK + 4;
    this.timers = timers;
    this.mask = span - 1;
    this.clock = arrays.float64(4);
    this.counts = arrays.int32(5);
    this.times = arrays.partlyUsed(capacity, Infinity, () => this.counts[LENGTH]);
    // The entry at the heap's root is read from `tags` even when the heap is empty, so a snapshot for
    // rollback must always include that entry.
    this.tags = arrays.partlyUsed(capacity, NO_TAG, () => Math.max(1, this.counts[LENGTH]));
    this.journal = arrays.journal(timers);
    this.live = this.journal.float64();
    this.incidents = this.journal.int32();
    this.far = new FarFutureEventList(arrays, capacity > NEAR_MAX ? capacity : 0);
    this.counts[SPLIT_AT] = NEAR_MAX;
    this.clock[NOW] = start;
    this.clock[NEXT_TAG] = span;
    this.clock[ORDERED] = Number.NaN;
    this.clock[BOUNDARY] = Infinity;
    this.counts[INCIDENT] = NONE;
  }

  /** The simulated time: the start, or else that of the last popped event or `advanceTo` call. */
  get now(): number {
    return this.clock[NOW];
  }

  /**
   * The ID of the incident that the current event belongs to, or -1 for none. A timer inherits the incident
   * when scheduled, and makes that incident current again on firing.
   */
  get incident(): number {
    return this.counts[INCIDENT];
  }

  set incident(incident: number) {
    this.counts[INCIDENT] = incident;
  }

  /** The number of timers that are scheduled to fire. */
  get pendingCount(): number {
    const { [LENGTH]: length, [HOLE]: hole, [DEAD]: dead } = this.counts;
    return length + this.far.count - dead - (hole === NO_HOLE ? 0 : 1);
  }

  /** Returns whether `timer` is scheduled to fire. */
  isPending(timer: number): boolean {
    return this.live[timer] > 0;
  }

  /**
   * Schedules or reschedules `timer` to fire at `time`, after all events already scheduled for that time. A
   * time of Infinity cancels the timer. The new event is attributed to the same incident (a failure and its
   * consequences) as the current event. Throws a RangeError and changes nothing if `time` is NaN or in the
   * past, if the timer does not exist, or if the event sequence numbers run out (after about 2^53 / timers
   * calls).
   */
  schedule(timer: number, time: number): void {
    const clock = this.clock;
    const counts = this.counts;
    const tag = clock[NEXT_TAG] + timer;
    if (!(time >= clock[NOW] && time < Infinity) || timer >>> 0 >= this.timers || tag > TAG_MAX) {
      this.cancelOrRefuse(timer, time);
      return;
    }
    clock[NEXT_TAG] += this.mask + 1;
    if (this.live[timer] !== 0) this.cancel(timer);
    this.journal.changing(timer);
    this.live[timer] = tag;
    this.incidents[timer] = counts[INCIDENT];
    if (counts[HOLE] === PLAIN_HOLE && time <= clock[BOUNDARY]) {
      this.times[0] = time;
      this.tags[0] = tag;
      counts[HOLE] = NO_HOLE;
      this.sink();
    } else {
      this.insert(timer, time);
    }
  }

  /** Cancels `timer`. Does nothing if the timer is idle or does not exist. */
  cancel(timer: number): void {
    if (!(this.live[timer] > 0)) return;
    this.journal.changing(timer);
    this.live[timer] = 0;
    const { counts, far } = this;
    if (2 * ++counts[DEAD] > counts[LENGTH] + far.count + DEAD_SLACK) this.compact();
  }

  /** Returns the time of the next event, or Infinity if nothing is pending. */
  peekTime(): number {
    return this.surface() ? this.times[0] : Infinity;
  }

  /**
   * Advances `now` to the next event and returns its timer, which becomes idle. Returns -1 if nothing is
   * pending.
   */
  pop(): number {
    return this.popUntil(Infinity);
  }

  /** Pops the next event like `pop`, but returns -1 and leaves it pending if it is due after `horizon`. */
  popUntil(horizon: number): number {
    const times = this.times;
    const tags = this.tags;
    // `pop` leaves the popped event at the heap's root, marked as no longer pending. This one check therefore
    // catches both a canceled event and one that was already popped.
    if (this.live[tags[0] & this.mask] !== tags[0] && !this.surface()) return NONE;
    const time = times[0];
    if (time > horizon) return NONE;
    this.clock[NOW] = time;
    const isTied = !(times[1] > time && times[2] > time && times[3] > time && times[4] > time);
    if (isTied) this.orderTies();
    const timer = tags[0] & this.mask;
    this.counts[INCIDENT] = this.incidents[timer];
    this.counts[HOLE] = isTied ? TIED_HOLE : PLAIN_HOLE;
    this.journal.changing(timer);
    this.live[timer] = 0;
    return timer;
  }

  /** Moves `now` forward to `time`. Throws a RangeError if `time` is in the past or after the next event. */
  advanceTo(time: number): void {
    if (!(time >= this.now && time <= this.peekTime())) {
      throw new RangeError(
        `cannot advance from ${this.now} to ${time}, the next event is at ${this.peekTime()}`,
      );
    }
    this.clock[NOW] = time;
  }

  /**
   * Ensures that the root of the heap holds the next pending event: fills the gap that `pop` left there, and
   * drops canceled entries. Returns false if no event is pending.
   */
  private surface(): boolean {
    const counts = this.counts;
    for (;;) {
      if (counts[HOLE] !== NO_HOLE) this.closeHole();
      if (counts[LENGTH] === 0 && !this.refill()) return false;
      const tag = this.tags[0];
      if (this.live[tag & this.mask] === tag) return true;
      counts[HOLE] = this.clock[ORDERED] === this.clock[NOW] ? TIED_HOLE : PLAIN_HOLE;
      counts[DEAD]--;
    }
  }

  /** Moves the heap's last entry into the root that `pop` has vacated. */
  private closeHole(): void {
    const times = this.times;
    const last = --this.counts[LENGTH];
    const isTied = this.counts[HOLE] === TIED_HOLE;
    this.counts[HOLE] = NO_HOLE;
    times[0] = times[last];
    times[last] = Infinity;
    this.tags[0] = this.tags[last];
    if (isTied) this.sinkInOrder(0);
    else this.sink();
  }

  /**
   * Inserts the entry of a newly scheduled timer by sifting it up from the end of the heap. As the newest
   * entry, it stays below entries with the same time. This is the general case. When it can, `schedule` takes
   * a shortcut instead and reuses the slot of the event just popped.
   */
  private insert(timer: number, time: number): void {
    const counts = this.counts;
    const times = this.times;
    const tags = this.tags;
    const tag = this.live[timer];
    if (time > this.clock[BOUNDARY]) {
      this.far.add(time, tag);
      return;
    }
    if (counts[HOLE] !== NO_HOLE) this.closeHole();
    let node = counts[LENGTH]++;
    while (node > 0) {
      const parent = (node - 1) >> 2;
      if (times[parent] <= time) break;
      times[node] = times[parent];
      tags[node] = tags[parent];
      node = parent;
    }
    times[node] = time;
    tags[node] = tag;
    if (counts[LENGTH] > counts[SPLIT_AT]) this.split();
  }

  /** Sifts the root entry down, comparing only times. This is the hot path. */
  private sink(): void {
    const times = this.times;
    const tags = this.tags;
    const length = this.counts[LENGTH];
    const time = times[0];
    const tag = tags[0];
    let node = 0;
    for (;;) {
      const first = 4 * node + 1;
      if (first >= length) break;
      const t0 = times[first];
      const t1 = times[first + 1];
      const t2 = times[first + 2];
      const t3 = times[first + 3];
      const outcomes =
        +(t1 < t0) |
        (+(t3 < t2) << 1) |
        (+(t2 < t0) << 2) |
        (+(t2 < t1) << 3) |
        (+(t3 < t0) << 4) |
        (+(t3 < t1) << 5);
      const child = first + EARLIEST[outcomes];
      const childTime = times[child];
      if (time <= childTime) break;
      times[node] = childTime;
      tags[node] = tags[child];
      node = child;
    }
    times[node] = time;
    tags[node] = tag;
  }

  /**
   * Sifts the heap entry at node `from` down. Among events with equal times, the one that was scheduled first
   * stays on top.
   */
  private sinkInOrder(from: number): void {
    const times = this.times;
    const tags = this.tags;
    const length = this.counts[LENGTH];
    const time = times[from];
    const tag = tags[from];
    let node = from;
    for (;;) {
      let next = node;
      let nextTime = time;
      let nextTag = tag;
      const first = 4 * node + 1;
      const end = Math.min(first + 4, length);
      for (let child = first; child < end; child++) {
        const childTime = times[child];
        if (childTime > nextTime || (childTime === nextTime && tags[child] > nextTag)) continue;
        next = child;
        nextTime = childTime;
        nextTag = tags[child];
      }
      times[node] = nextTime;
      tags[node] = nextTag;
      if (next === node) return;
      node = next;
    }
  }

  /**
   * Ensures that the events due at `now` are popped in the order in which they were scheduled. These events
   * form a subtree at the top of the heap. That subtree is heapified by scheduling order, at O(1) per event.
   * An uncanceled event is then brought to the root. Later pops preserve this order until the clock advances.
   */
  private orderTies(): void {
    if (this.clock[NOW] === this.clock[ORDERED]) return;
    this.clock[ORDERED] = this.clock[NOW];
    this.orderBelow(0);
    this.surface();
  }

  private orderBelow(node: number): void {
    const times = this.times;
    const first = 4 * node + 1;
    const end = Math.min(first + 4, this.counts[LENGTH]);
    for (let child = first; child < end; child++) {
      if (times[child] === times[node]) this.orderBelow(child);
    }
    this.sinkInOrder(node);
  }

  /**
   * Refills the empty heap with the earliest entries of `far`, the unsorted list of distant events. Returns
   * false if `far` is empty too.
   */
  private refill(): boolean {
    const { far } = this;
    if (far.count === 0) return false;
    this.clock[BOUNDARY] = far.boundaryFor(NEAR_MIN);
    const taken = far.extractUpTo(this.clock[BOUNDARY], this.times, this.tags);
    this.counts[LENGTH] = taken;
    this.counts[SPLIT_AT] = Math.max(NEAR_MAX, 2 * taken);
    this.heapify();
    return true;
  }

  /**
   * Shrinks an oversized heap by moving the three quarters of its events that are due last to `far`, the
   * unsorted list of events in the distant future.
   */
  private split(): void {
    const { times, tags, far } = this;
    const length = this.counts[LENGTH];
    const boundary = estimateKthSmallest(times, length, length >> 2);
    let kept = 0;
    for (let node = 0; node < length; node++) {
      const time = times[node];
      if (time > boundary) {
        far.add(time, tags[node]);
        continue;
      }
      times[kept] = time;
      tags[kept++] = tags[node];
    }
    times.fill(Infinity, kept, length);
    this.counts[LENGTH] = kept;
    this.clock[BOUNDARY] = boundary;
    // If all entries had the same time, none could be moved to `far`, the unsorted list of distant events.
    // Wait until the heap has doubled before trying again, to avoid futile retries.
    this.counts[SPLIT_AT] = Math.max(NEAR_MAX, 2 * kept);
    this.heapify();
  }

  /** Drops all canceled or superseded entries and rebuilds the heap from the pending ones. */
  private compact(): void {
    if (this.counts[HOLE] !== NO_HOLE) this.closeHole();
    const { times, tags, live, mask } = this;
    const length = this.counts[LENGTH];
    let kept = 0;
    for (let node = 0; node < length; node++) {
      const tag = tags[node];
      if (live[tag & mask] !== tag) continue;
      times[kept] = times[node];
      tags[kept++] = tag;
    }
    times.fill(Infinity, kept, length);
    this.far.drop((tag) => live[tag & mask] !== tag);
    this.counts[LENGTH] = kept;
    this.counts[DEAD] = 0;
    this.heapify();
  }

  private heapify(): void {
    for (let node = (this.counts[LENGTH] - 2) >> 2; node >= 0; node--) this.sinkInOrder(node);
  }

  /**
   * Handles the rare cases of `schedule`: cancels `timer` if `time` is Infinity, and otherwise throws a
   * RangeError.
   */
  private cancelOrRefuse(timer: number, time: number): void {
    if (timer >>> 0 >= this.timers) {
      throw new RangeError(`timer ${timer} is not one of 0..${this.timers - 1}`);
    }
    if (!(time >= this.now)) {
      throw new RangeError(`timer ${timer}: cannot schedule at ${time}, now is ${this.now}`);
    }
    if (time < Infinity) throw new RangeError("too many schedule calls: the next one would lose its order");
    this.cancel(timer);
  }
}
