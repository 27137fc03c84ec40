/** The choices of one case: the same for the same number, on every machine. */
import seedrandom from "seedrandom";

export class Random {
  readonly #next: () => number;

  constructor(seed: number) {
    this.#next = seedrandom(`case ${seed}`);
  }

  /** From 0 to `count` - 1. */
  below(count: number): number {
    return Math.floor(this.#next() * count);
  }

  chance(probability: number): boolean {
    return this.#next() < probability;
  }

  pick<T>(things: readonly T[]): T {
    return things[this.below(things.length)];
  }

  /** One of them, each as often as its weight says. */
  weighted<T>(things: readonly (readonly [weight: number, thing: T])[]): T {
    let left = this.#next() * things.reduce((sum, [weight]) => sum + weight, 0);
    for (const [weight, thing] of things) {
      left -= weight;
      if (left < 0) return thing;
    }
    return things[0][1];
  }

  /** Once as a rule, seldom more than three times. */
  repeat(deed: () => void): void {
    do deed();
    while (this.chance(0.35));
  }
}
