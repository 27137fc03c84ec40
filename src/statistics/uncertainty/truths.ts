/**
 * What a figure would be in each world without luck. Means of worlds spread by doubt and by luck. What follows the inputs is kept, and the
 * rest is drawn in until it spreads only by what luck does not explain (T. A. Louis, J. Am. Stat. Assoc. 79 (1984) 393-398). With more
 * replications less is drawn in: in the end nothing is assumed of how the figure follows its inputs.
 */

import { studentQuantile } from "../distributions.ts";
import { momentsOf, variance } from "../moments.ts";
import { exp, log } from "../numerics/elementary.ts";
import { responseOf } from "./response.ts";

/** Logarithms of means are used up to this relative variance by luck; beyond it they have a tail that is not theirs. */
const LOGARITHMS_UP_TO = 0.2;

/** Standard errors by which the rest has to vary more than luck explains. */
const BEYOND_LUCK = 1.5;

/** Normal scores of the middle half of the worlds are less than this. */
const NEAR_THE_MIDDLE = 0.6745;

export class Truths {
  readonly #scores: readonly Float64Array[];
  /** 1 or -1 if all have that sign and are kept as logarithms, else 0. */
  readonly #sign: number;
  /** By world; and by input, then world. */
  readonly #kept: Float64Array;
  readonly #effects: readonly Float64Array[];

  /** `scores` are by input, then world; `halves` what the figure came to in the halves of two worlds at least. */
  constructor(scores: readonly Float64Array[], halves: Float64Array) {
    const { means, noises } = worldsOf(halves);
    const relative = momentsOf(noises.map((noise, world) => noise / means[world] ** 2)).mean;
    const isLog = relative < LOGARITHMS_UP_TO && means.every((mean) => mean * means[0] > 0);
    const noise = isLog ? relative : momentsOf(noises).mean;
    // Luck lowers a logarithm by half its variance.
    const figures = isLog ? means.map((mean) => log(Math.abs(mean)) + noise / 2) : means;
    const { effects, residuals, unexplained } = responseOf(scores, figures);
    const isBeyondLuck = unexplained > noise * (1 + (2 * BEYOND_LUCK) / Math.sqrt(means.length));
    const left = isBeyondLuck ? Math.sqrt(1 - noise / unexplained) : 0;
    this.#scores = scores;
    this.#sign = isLog ? Math.sign(means[0]) : 0;
    this.#kept = figures.map((figure, world) => figure - (1 - left) * residuals[world]);
    this.#effects = effects;
  }

  /** By world. */
  get values(): Float64Array {
    return this.#kept.map((kept) => this.#valueOf(kept));
  }

  /** Between which the figure of one more world lies with this chance: by their order, and where they are too few for that by Student's t too. */
  bounds(confidence: number): [number, number] {
    const sorted = this.#kept.toSorted();
    const last = sorted.length - 1;
    const place = ((1 - confidence) / 2) * (sorted.length + 1) - 1;
    if (place >= 0) return this.#between(at(sorted, place), at(sorted, last - place));
    const [lower, upper] = predicted(sorted, confidence);
    return this.#between(Math.min(lower, sorted[0]), Math.max(upper, sorted[last]));
  }

  /** The same if an input were known to have its middle value, and the figure then; undefined with too few worlds near that. */
  given(input: number, confidence: number): { estimate: number; bounds: [number, number] } | undefined {
    const near = this.#kept
      .map((kept, world) => kept - this.#effects[input][world])
      .filter((_, world) => Math.abs(this.#scores[input][world]) < NEAR_THE_MIDDLE);
    if (near.length < 2) return undefined;
    const estimate = momentsOf(near.map((kept) => this.#valueOf(kept))).mean;
    return { estimate, bounds: this.#between(...predicted(near, confidence)) };
  }

  /** Share of their variance that an input explains by itself. */
  shareOf(input: number): number {
    const own = variance(momentsOf(this.#effects[input]));
    return own === 0 ? 0 : Math.min(1, own / variance(momentsOf(this.#kept)));
  }

  #between(one: number, other: number): [number, number] {
    const ends = [this.#valueOf(one), this.#valueOf(other)];
    return [Math.min(...ends), Math.max(...ends)];
  }

  #valueOf(kept: number): number {
    return this.#sign === 0 ? kept : this.#sign * exp(kept);
  }
}

/** By world: the mean of its halves, and the variance that this has by luck. */
export function worldsOf(halves: Float64Array): { means: Float64Array; noises: Float64Array } {
  const worlds = new Float64Array(Math.floor(halves.length / 2));
  return {
    means: worlds.map((_, world) => (halves[2 * world] + halves[2 * world + 1]) / 2),
    noises: worlds.map((_, world) => (halves[2 * world] - halves[2 * world + 1]) ** 2 / 4),
  };
}

function at(sorted: Float64Array, place: number): number {
  const below = Math.floor(place);
  return sorted[below] + (place - below) * (sorted[Math.ceil(place)] - sorted[below]);
}

function predicted(values: Float64Array, confidence: number): [number, number] {
  const moments = momentsOf(values);
  const deviation = Math.sqrt(variance(moments) * (1 + 1 / values.length));
  const reach = studentQuantile((1 + confidence) / 2, values.length - 1) * deviation;
  return [moments.mean - reach, moments.mean + reach];
}
