/**
 * Intervals where inputs are not known. An estimate is that of all worlds together; its interval holds the figure of the world that is
 * true. Each method takes the `pooled` interval, made as if all replications were alike, and returns it as it is when nothing is in doubt.
 */
import { normalCdf, normalQuantile } from "../distributions.ts";
import { clampInterval, type Interval } from "../interval.ts";
import { momentsOf, variance } from "../moments.ts";
import { Truths, worldsOf } from "./truths.ts";
import { byHalf } from "./worlds.ts";

/** Fewer halves than this tell nothing of how worlds differ. */
const HALVES_MIN = 8;

/** Luck blurs the mean, and as much the effect of each input, of which so many matter at most. */
const INPUTS_THAT_MATTER = 3;

/** What knowing an input would do. */
export interface Worth {
  readonly input: string;
  /** Of the variance by doubt. */
  readonly share: number;
  /** The figure if the input has its middle value. */
  readonly given: Interval;
}

export class Doubt {
  readonly inputs: readonly string[];
  readonly #scores: readonly Float64Array[];

  /** By input, then world: the chance that the input is less than it is there. */
  constructor(levels: ReadonlyMap<string, Float64Array> = new Map()) {
    this.inputs = [...levels.keys()];
    this.#scores = [...levels.values()].map((own) => own.map(normalQuantile));
  }

  get isNone(): boolean {
    return this.inputs.length === 0;
  }

  /** Of a figure up to `highest` that is in proportion to the mean of values by replication, none below 0. */
  mean(pooled: Interval, values: Float64Array, highest = Infinity): Interval {
    return this.isNone ? pooled : clampInterval(this.among(pooled, halvesOf(pooled, values)), 0, highest);
  }

  /** Of the sum of parts over that of wholes, both by replication. */
  ratio(pooled: Interval, parts: Float64Array, wholes: Float64Array, highest = Infinity): Interval {
    if (this.isNone) return pooled;
    const whole = byHalf(wholes);
    const halves = byHalf(parts).map((part, half) => part / whole[half]);
    return clampInterval(this.among(pooled, halves), 0, highest);
  }

  /** Of any figure, by what it came to in each half; NaN where there was nothing to see. */
  among(pooled: Interval, seen: Float64Array): Interval {
    if (this.isNone || !Number.isFinite(pooled.estimate)) return pooled;
    if (seen.length < HALVES_MIN)
      return { ...pooled, lower: -Infinity, upper: Infinity, method: "too few worlds: no interval" };
    const halves = seen.map((value) => (Number.isFinite(value) ? value : pooled.estimate));
    if (halves.every((value) => value === halves[0])) return pooled;
    const bounds = new Truths(this.#scores, halves).bounds(pooled.confidence);
    return this.#blurred(pooled.estimate, bounds, luckOf(pooled, halves));
  }

  /** Of the mean of all worlds, which more replications make ever narrower; `values` as for `mean`. */
  luck(pooled: Interval, values: Float64Array): Interval {
    return this.isNone ? pooled : luckOf(pooled, byHalf(values));
  }

  /** Of each input, the one that leaves most open first; `values` as for `mean`. */
  worth(pooled: Interval, values: Float64Array): Worth[] {
    if (this.isNone || values.length < HALVES_MIN || pooled.estimate === 0) return [];
    const halves = halvesOf(pooled, values);
    const truths = new Truths(this.#scores, halves);
    return this.inputs
      .flatMap((input, i) => {
        const rest = truths.given(i, pooled.confidence);
        if (rest === undefined) return [];
        const given = this.#blurred(Math.max(0, rest.estimate), rest.bounds, luckOf(pooled, halves));
        return { input, share: truths.shareOf(i), given: clampInterval(given, 0, Infinity) };
      })
      .sort((a, b) => b.share - a.share);
  }

  /** Share of the worlds in which the mean of values by replication is below a level; NaN when nothing is in doubt, or too few were played. */
  chanceBelow(level: number, values: Float64Array): number {
    if (this.isNone || values.length < HALVES_MIN) return Number.NaN;
    const halves = byHalf(values);
    const { noises } = worldsOf(halves);
    const error = Math.sqrt(momentsOf(noises).mean / noises.length);
    const chanceOf = (truth: number) =>
      error > 0 ? normalCdf((level - truth) / error) : Number(truth < level);
    return momentsOf(new Truths(this.#scores, halves).values.map(chanceOf)).mean;
  }

  /** Variances of doubt and of luck add up. */
  #blurred(estimate: number, [lower, upper]: [number, number], luck: Interval): Interval {
    const times = 1 + Math.min(this.inputs.length, INPUTS_THAT_MATTER);
    const reach = (doubt: number, own: number) => Math.sqrt(Math.max(0, doubt) ** 2 + times * own ** 2);
    return {
      ...luck,
      estimate,
      lower: estimate - reach(estimate - lower, luck.estimate - luck.lower),
      upper: estimate + reach(upper - estimate, luck.upper - luck.estimate),
      method: `range over the inputs that are not known, and luck: ${luck.method}`,
    };
  }
}

export const NO_DOUBT = new Doubt();

/** In the unit of the estimate. */
function halvesOf({ estimate }: Interval, values: Float64Array): Float64Array {
  const factor = estimate / (momentsOf(values).mean || 1);
  return byHalf(values).map((value) => value * factor);
}

/** The pooled interval is as wide as all variance among halves makes it; only that within worlds is luck. */
function luckOf(pooled: Interval, halves: Float64Array): Interval {
  const { estimate, lower, upper } = pooled;
  const part = Math.sqrt((2 * momentsOf(worldsOf(halves).noises).mean) / variance(momentsOf(halves)));
  if (!(part < 1)) return pooled;
  const nearer = (bound: number) => (Number.isFinite(bound) ? estimate + part * (bound - estimate) : bound);
  return { ...pooled, lower: nearer(lower), upper: nearer(upper) };
}
