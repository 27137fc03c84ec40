/**
 * Provides the random choices of a fuzz case, which depend only on the case number and are the same on every
 * machine.
 */
import seedrandom from "seedrandom";

export class Random {
  readonly #next: () => number;

  constructor(seed: number) {
    this.#next = seedrandom(`case ${seed}`);
  }

  /** Returns a random integer from 0 to `count` - 1. */
  below(count: number): number {
    return Math.floor(this.#next() * count);
  }

  chance(probability: number): boolean {
    return this.#next() < probability;
  }

  pick<T>(things: readonly T[]): T {
    return things[this.below(things.length)];
  }

  /** Returns a random item, chosen with probability proportional to its weight. */
  weighted<T>(things: readonly (readonly [weight: number, thing: T])[]): T {
    let left = this.#next() * things.reduce((sum, [weight]) => sum + weight, 0);
    for (const [weight, thing] of things) {
      left -= weight;
      if (left < 0) return thing;
    }
    return things[0][1];
  }

  /** Calls `action` a random number of times: usually once, and rarely more than three times. */
  repeat(action: () => void): void {
    do action();
    while (this.chance(0.35));
  }
}
