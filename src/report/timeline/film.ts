/**
 * How long things are on screen. Between two instants at which something happens the clock runs the faster the longer nothing has:
 * seconds of a failure take seconds, a quiet week takes three. Playing moves evenly along the film, and close-ups are drawn in it.
 */

/** Seconds of film for each tenfold of a gap. */
const PACE = 0.55;

/** So long before something happens after a long quiet time the clock is slow again, s: one sees the site as it was. */
export const LEAD = 2;
const LONG = 86_400;

const onScreen = (gap: number): number => PACE * Math.log10(1 + gap);

export class Film {
  /** Ascending, s; and where each is on the film, s of it. */
  readonly times: number[];
  readonly #positions = [0];

  /** From and to a time, s, with the instants between them, in any order. */
  constructor(from: number, to: number, instants: readonly number[]) {
    this.times = [from];
    for (const time of Float64Array.from([...instants, to]).sort()) {
      if (time <= this.end || time > to) continue;
      for (const next of time - this.end > LONG ? [time - LEAD, time] : [time]) {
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

  /** Times beyond the film are at its ends. */
  positionOf(time: number): number {
    const i = countUpTo(this.times, time, Number) - 1;
    return i < 0 ? 0 : Math.min(this.length, this.#positions[i] + onScreen(time - this.times[i]));
  }

  timeAt(position: number): number {
    const i = countUpTo(this.#positions, position, Number) - 1;
    if (i < 0) return this.times[0];
    return Math.min(
      this.times[i + 1] ?? this.end,
      this.times[i] + (10 ** ((position - this.#positions[i]) / PACE) - 1),
    );
  }
}

/** How many of the items, whose keys ascend, have a key of at most `most`. */
export function countUpTo<T>(items: readonly T[], most: number, keyOf: (item: T) => number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (keyOf(items[middle]) <= most) low = middle + 1;
    else high = middle;
  }
  return low;
}
