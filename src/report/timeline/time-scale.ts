/**
 * Maps simulated time to playback position, compressing each gap between events logarithmically: the seconds
 * of a failure stay visible, and a quiet week plays in three seconds. Incident charts use the same scale.
 */

/**
 * Scales the playback time of a gap between two events, with both times in seconds:
 * playback time = PACE * log10(1 + simulated gap)
 */
const PACE = 0.55;

/** After a long quiet period, playback slows down this many simulated seconds before the next event. */
export const SLOWDOWN_LEAD_SECONDS = 2;
const LONG_GAP = 86_400;

const onScreen = (gap: number): number => PACE * Math.log10(1 + gap);

export class TimeScale {
  /**
   * The breakpoints of the scale, in ascending simulated seconds. `#positions` has their playback positions.
   */
  readonly times: number[];
  readonly #positions = [0];

  /** Creates a scale between `from` and `to` for events at `instants`, in any order. All are in seconds. */
  constructor(from: number, to: number, instants: readonly number[]) {
    this.times = [from];
    for (const time of Float64Array.from([...instants, to]).sort()) {
      if (time <= this.end || time > to) continue;
      for (const next of time - this.end > LONG_GAP ? [time - SLOWDOWN_LEAD_SECONDS, time] : [time]) {
        this.#positions.push(this.length + onScreen(next - this.end));
        this.times.push(next);
      }
    }
  }

  get end(): number {
    return this.times[this.times.length - 1];
  }

  get length(): number {
    return this.#positions[this.#positions.length - 1];
  }

  /** Maps simulated `time` to seconds into the playback, clamped to the playback's start and end. */
  positionOf(time: number): number {
    const i = countWithKeyAtMost(this.times, time, Number) - 1;
    return i < 0 ? 0 : Math.min(this.length, this.#positions[i] + onScreen(time - this.times[i]));
  }

  timeAt(position: number): number {
    const i = countWithKeyAtMost(this.#positions, position, Number) - 1;
    if (i < 0) return this.times[0];
    return Math.min(
      this.times[i + 1] ?? this.end,
      this.times[i] + (10 ** ((position - this.#positions[i]) / PACE) - 1),
    );
  }
}

/**
 * Returns the number of `items` whose key is at most `most`, using binary search. The keys must be in
 * ascending order.
 */
export function countWithKeyAtMost<T>(items: readonly T[], most: number, keyOf: (item: T) => number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (keyOf(items[middle]) <= most) low = middle + 1;
    else high = middle;
  }
  return low;
}
