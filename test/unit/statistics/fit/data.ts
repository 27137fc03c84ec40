import { StateArrays } from "../../../../src/kernel/arrays.ts";
import { type Distribution, sample } from "../../../../src/kernel/distributions.ts";
import { RandomStreams } from "../../../../src/kernel/streams.ts";
import { createLifetimeSample, type LifetimeSample } from "../../../../src/statistics/fit/lifetimes.ts";

/** A data set of lifetimes for which estimates have been published. */
export interface PublishedLifetimes {
  readonly name: string;
  readonly ended: readonly number[];
  readonly censored: readonly number[];
}

/**
 * Lifetimes in millions of revolutions, from J. Lieblein and M. Zelen, J. Res. Nat. Bur. Stand. 57 (1956)
 * 273-316, as given in Lawless (1982).
 */
export const BALL_BEARINGS: PublishedLifetimes = {
  name: "ball bearings",
  ended: [
    17.88, 28.92, 33.0, 41.52, 42.12, 45.6, 48.48, 51.84, 51.96, 54.12, 55.56, 67.8, 68.64, 68.64, 68.88,
    84.12, 93.12, 98.64, 105.12, 105.84, 127.92, 128.04, 173.4,
  ],
  censored: [],
};

/** Weeks of remission under 6-MP, from E. J. Freireich et al., Blood 21 (1963) 699-716. */
export const REMISSIONS: PublishedLifetimes = {
  name: "remissions",
  ended: [6, 6, 6, 7, 10, 13, 16, 22, 23],
  censored: [6, 9, 10, 11, 17, 19, 20, 25, 32, 32, 34, 35],
};

/**
 * Lifetimes in kilometers for both failure modes, from W. Q. Meeker and L. A. Escobar, "Statistical Methods
 * for Reliability Data" (1998), appendix C.2.
 */
export const SHOCK_ABSORBERS: PublishedLifetimes = {
  name: "shock absorbers",
  ended: [6700, 9120, 12200, 13150, 14300, 17520, 20100, 20900, 22700, 26510, 27490],
  censored: [
    6950, 7820, 8790, 9660, 9820, 11310, 11690, 11850, 11880, 12140, 12870, 13330, 13470, 14040, 17540, 17890,
    18420, 18960, 18980, 19410, 20100, 20150, 20320, 23490, 27410, 27890, 28100,
  ],
};

export function lifetimesOf(ended: Iterable<number>, censored: Iterable<number> = []): LifetimeSample {
  return createLifetimeSample(Float64Array.from(ended), Float64Array.from(censored));
}

/**
 * A reproducible source of test data, with separate random streams for lifetimes, censoring times and uniform
 * variates.
 */
export class Draws {
  readonly #streams = new RandomStreams(new StateArrays(), ["lifetime", "censoring", "uniform"]);

  /** Reseeds the streams for data set number `index` of the test `name`. */
  seed(name: string, index: number): void {
    this.#streams.reseed(name, index);
  }

  lifetime(distribution: Distribution): number {
    return sample(distribution, this.#streams, 0);
  }

  uniform(): number {
    return this.#streams.uniform(2);
  }

  /**
   * Draws `n` lifetimes. If `censoring` is specified, each is right-censored at a time drawn from that
   * distribution.
   */
  sample(n: number, distribution: Distribution, censoring?: Distribution): LifetimeSample {
    const ended: number[] = [];
    const censored: number[] = [];
    for (let i = 0; i < n; i++) {
      const lifetime = sample(distribution, this.#streams, 0);
      const cut = censoring === undefined ? Infinity : sample(censoring, this.#streams, 1);
      if (lifetime <= cut) ended.push(lifetime);
      else censored.push(cut);
    }
    return lifetimesOf(ended, censored);
  }
}
