/**
 * Measures what a finite warm-up omits. Events before the warm-up are missing, and each of them would have
 * reached into the observed time if its duration had exceeded the warm-up.
 */
import { type Distribution, mean } from "../../kernel/distributions.ts";
import { cumulativeProbability } from "../../kernel/hazard.ts";

/** The share of the observed harm that a warm-up may omit for one duration. It is an assumption. */
const MISSING_SHARE_MAX = 0.001;
/** A warm-up does not chase durations that are less likely than this. The account bounds their harm. */
const UNUSUAL_CHANCE = 0.001;
/** A duration beyond this many seconds counts as endless. No warm-up could cover it. */
const ENDLESS = 1e12;
/** The ratio of neighboring points in the numerical integration. */
const GRID_RATIO = 1.05;
const NEGLIGIBLE_CHANCE = 1e-12;

interface TailPoint {
  readonly warmUp: number;
  readonly missing: number;
}

export class DurationTail {
  /** The share that each warm-up omits, in ascending order of warm-ups. The last omits nothing. */
  private readonly points: readonly TailPoint[];
  private readonly usual: number;

  /** `observed` is the observed time of a replication, in seconds. */
  constructor(duration: Distribution, observed: number) {
    const finite = cumulativeProbability(duration, ENDLESS);
    const times = [0];
    const survivals = [finite];
    for (let time = MISSING_SHARE_MAX * observed; survivals.at(-1)! > NEGLIGIBLE_CHANCE; time *= GRID_RATIO) {
      times.push(time);
      survivals.push(finite - cumulativeProbability(duration, time));
    }
    // With D as the duration and w as the warm-up, `excess` is E[max(0, D - w)], and `area` is its integral
    // over all longer warm-ups.
    const average = mean(duration);
    const excess = times.map(() => 0);
    const area = times.map(() => 0);
    for (let i = times.length - 2; i >= 0; i--) {
      const step = times[i + 1] - times[i];
      excess[i] = Math.min(average, excess[i + 1] + survivals[i] * step);
      area[i] = area[i + 1] + ((excess[i] + excess[i + 1]) / 2) * step;
    }
    this.usual = usualMaximumOf(duration, times);
    this.points = times.map((warmUp, i) => {
      const asDelay = Math.min(1, excess[i] / observed);
      const later = times.findIndex((time) => time >= warmUp + observed);
      const lacking = Math.min((area[i] - (area[later] ?? 0)) / observed, excess[i]);
      const asOutage = excess[0] > 0 ? lacking / excess[0] : 0;
      return { warmUp, missing: Math.min(1, Math.max(asDelay, asOutage)) };
    });
  }

  /** The shortest warm-up that omits a negligible share, or else only a heavy tail, in seconds. */
  get needs(): number {
    const { warmUp } = this.points.find(
      (point) => point.missing <= MISSING_SHARE_MAX || point.warmUp >= this.usual,
    )!;
    // The first step of the grid is itself a negligible share of the observed time.
    return warmUp === this.points[1]?.warmUp ? 0 : warmUp;
  }

  missingAfter(warmUp: number): number {
    return this.points.findLast((point) => point.warmUp <= warmUp)!.missing;
  }
}

/** Returns the first of `times` that `duration` seldom exceeds. Each part of a mixture counts in full. */
function usualMaximumOf(duration: Distribution, times: readonly number[]): number {
  if (duration.parts.length > 0)
    return Math.max(...duration.parts.map((part) => usualMaximumOf(part, times)));
  const finite = cumulativeProbability(duration, ENDLESS);
  const isSeldomExceeded = (time: number): boolean =>
    time > 0 && finite - cumulativeProbability(duration, time) <= UNUSUAL_CHANCE;
  return times.find(isSeldomExceeded) ?? Infinity;
}
