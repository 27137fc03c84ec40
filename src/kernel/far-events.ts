/**
 * An unsorted list for the (time, tag) entries of an event queue that lie beyond a boundary time, so that
 * adding an entry is a single append. When the queue's heap runs empty, the boundary advances and the entries
 * up to it move to the heap. A heap of 100,000 entries does not fit in the CPU's fast caches, but a heap of
 * the earliest eighth does, and scanning the contiguous times of the rest is cheap.
 *
 * Adding takes O(1) time. Moving an eighth of the entries scans all of them, which averages about eight reads
 * per entry.
 */
import type { StateArrays } from "./arrays.ts";

/**
 * When the event queue's heap runs empty, it is refilled with the earliest 1 / 2^NEAR_SHIFT (an eighth) of
 * the far-future events.
 */
const NEAR_SHIFT = 3;

/** The number of values that `estimateKthSmallest` samples. */
const SAMPLES = 256;
const samples = new Float64Array(SAMPLES);

/**
 * Estimates the `wanted`-th smallest of the first `count` elements of `values` from an evenly spaced sample.
 * The result is one of those elements, so at least one is less than or equal to it.
 */
export function estimateKthSmallest(values: Float64Array, count: number, wanted: number): number {
  for (let i = 0; i < SAMPLES; i++) samples[i] = values[Math.floor((i * count) / SAMPLES)];
  samples.sort();
  return samples[Math.min(SAMPLES - 1, Math.floor((SAMPLES * wanted) / count))];
}

export class FarFutureEventList {
  private readonly times: Float64Array;
  private readonly tags: Float64Array;
  private readonly counts: Int32Array;

  /** Creates an empty list that can hold `capacity` entries. */
  constructor(arrays: StateArrays, capacity: number) {
    this.times = arrays.partlyUsed(capacity, 0, () => this.count);
    this.tags = arrays.partlyUsed(capacity, 0, () => this.count);
    this.counts = arrays.int32(1);
  }

  get count(): number {
    return this.counts[0];
  }

  add(time: number, tag: number): void {
    const entry = this.counts[0]++;
    this.times[entry] = time;
    this.tags[entry] = tag;
  }

  /**
   * Returns a cutoff time by which about max(`least`, `count` / 8) of the stored events are due. Returns
   * Infinity if there are at most 2 * `least` events.
   */
  boundaryFor(least: number): number {
    const { count } = this;
    return count <= 2 * least
      ? Infinity
      : estimateKthSmallest(this.times, count, Math.max(least, count >> NEAR_SHIFT));
  }

  /**
   * Removes the events due at or before the time `boundary` from this list, and returns their number. Their
   * times and identifying tags are written to the output arrays `times` and `tags`, from index 0.
   */
  extractUpTo(boundary: number, times: Float64Array, tags: Float64Array): number {
    const { times: farTimes, tags: farTags } = this;
    let left = this.counts[0];
    let taken = 0;
    for (let entry = left - 1; entry >= 0; entry--) {
      const time = farTimes[entry];
      if (time > boundary) continue;
      times[taken] = time;
      tags[taken++] = farTags[entry];
      left--;
      farTimes[entry] = farTimes[left];
      farTags[entry] = farTags[left];
    }
    this.counts[0] = left;
    return taken;
  }

  /** Removes the entries for whose tag `isDead` returns true. */
  drop(isDead: (tag: number) => boolean): void {
    let kept = 0;
    for (let entry = 0; entry < this.counts[0]; entry++) {
      if (isDead(this.tags[entry])) continue;
      this.times[kept] = this.times[entry];
      this.tags[kept++] = this.tags[entry];
    }
    this.counts[0] = kept;
  }
}
