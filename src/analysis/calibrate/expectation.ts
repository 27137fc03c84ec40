/**
 * Computes the outage statistics expected under given site factors (multipliers on failure rates and repair
 * times), and how far a real log deviates from them.
 */
import type { SiteFactors } from "../../model/uncertainty/site-factors.ts";
import { log, log1p } from "../../statistics/numerics/elementary.ts";
import { outageFrequencyMultiplier, type ScalableOutage, scaledOutageDuration } from "./outage-sample.ts";

/** Describes which outages a log records. */
export interface OutageLogResolution {
  /** The shortest outage that counts, in seconds. */
  readonly shortest: number;
  /**
   * The probe interval of the monitoring system, in seconds. A shorter outage is either missed or recorded as
   * lasting one interval.
   */
  readonly step?: number;
}

export interface DurationMoments {
  /** The mean duration, in seconds. */
  readonly mean: number;
  /** The variance divided by the square of the mean. */
  readonly relativeVariance: number;
  /** The variance of the logarithms of the durations. */
  readonly logVariance: number;
}

/** The statistics of an outage log that a calibration needs. */
export interface OutageLogEvidence extends OutageLogResolution, DurationMoments {
  /** The observed uptime, in seconds. */
  readonly exposure: number;
  readonly outages: number;
  /** The number of outages whose duration is known. */
  readonly timed: number;
}

export interface ExpectedOutageLogStatistics extends DurationMoments {
  /** The expected number of logged outages per second. */
  readonly frequency: number;
}

/**
 * Returns the multipliers for outage frequency and duration that make the scaled sample of outages match a
 * simulation at the given site factors.
 */
export type ScalingCorrection = (factors: SiteFactors) => {
  readonly frequency: number;
  readonly duration: number;
};

/** The minimum variance of the logarithm of a duration. It matters for scenarios with fixed repair times. */
export const LOG_DURATION_VARIANCE_MIN = 0.05;

/**
 * Returns the probability that an outage lasting `seconds` appears in the log, and the duration that the log
 * records for it.
 */
export function outageAsLogged(
  seconds: number,
  { shortest, step = 0 }: OutageLogResolution,
): { chance: number; duration: number } {
  const duration = Math.max(seconds, step, Number.EPSILON);
  return { chance: duration < shortest ? 0 : seconds / duration, duration };
}

/**
 * Returns a function that maps a failure-rate factor to the expected statistics of a log, with the
 * repair-time factor fixed at `times`. This lets a grid over both factors read `sample` only once for each
 * value of `times`.
 */
export function outageLogStatisticsPredictor(
  sample: readonly ScalableOutage[],
  resolution: OutageLogResolution,
  times: number,
  correction?: ScalingCorrection,
): (rates: number) => ExpectedOutageLogStatistics {
  const byOrder: number[][] = [];
  for (const outage of sample) {
    const { chance, duration } = outageAsLogged(scaledOutageDuration(outage, times), resolution);
    if (chance === 0) continue;
    byOrder[outage.order] ??= noSums();
    addDuration(byOrder[outage.order], duration, chance * outage.frequency);
  }
  return (rates) => {
    const scales = byOrder.map((_, order) => outageFrequencyMultiplier(order, { rates, times }));
    const sums = noSums().map((_, i) => byOrder.reduce((sum, own, order) => sum + own[i] * scales[order], 0));
    const { frequency = 1, duration = 1 } = correction?.({ rates, times }) ?? {};
    const shape = shapeOfSums(sums);
    return { ...shape, mean: shape.mean * duration, frequency: sums[0] * frequency };
  };
}

export function durationMomentsOf(durations: Iterable<number>): DurationMoments {
  const sums = noSums();
  for (const duration of durations) addDuration(sums, duration, 1);
  return shapeOfSums(sums);
}

/**
 * Returns five running sums, all set to 0: the total weight, and the weighted sums of duration, duration
 * squared, log duration and log duration squared.
 */
function noSums(): number[] {
  return [0, 0, 0, 0, 0];
}

function addDuration(sums: number[], duration: number, weight: number): void {
  const x = log(Math.max(1, duration));
  sums[0] += weight;
  sums[1] += weight * duration;
  sums[2] += weight * duration * duration;
  sums[3] += weight * x;
  sums[4] += weight * x * x;
}

function shapeOfSums([weight, ...sums]: readonly number[]): DurationMoments {
  if (weight === 0) return { mean: 0, relativeVariance: 0, logVariance: 0 };
  const [mean, squares, logMean, logSquares] = sums.map((sum) => sum / weight);
  return { mean, relativeVariance: squares / (mean * mean) - 1, logVariance: logSquares - logMean * logMean };
}

/**
 * Returns log(observed mean duration / expected mean duration), corrected for bias, and the variance of that
 * value. A sum of durations is approximated as lognormal (Fenton-Wilkinson). The approximation uses the
 * variance of the durations in the scenario or in the outage log, whichever is larger.
 */
export function meanDurationDeviation(
  evidence: OutageLogEvidence,
  expected: ExpectedOutageLogStatistics,
): { error: number; variance: number } {
  const ofSum = log1p(Math.max(expected.relativeVariance, evidence.relativeVariance) / evidence.timed);
  return {
    error: log(evidence.mean / expected.mean) + ofSum / 2,
    variance: Math.max(
      ofSum,
      Math.max(expected.logVariance, evidence.logVariance, LOG_DURATION_VARIANCE_MIN) / evidence.timed,
    ),
  };
}

/**
 * An expected count or mean duration within this factor of the observed one never counts as a contradiction,
 * however long the log is.
 */
const AGREEMENT = 1.25;

/**
 * Returns whether the logged outage count or mean duration differs from its expected value by more than
 * `errors` standard errors, and by more than the factor `AGREEMENT`.
 */
export function outageLogContradictsExpectation(
  evidence: OutageLogEvidence,
  expected: ExpectedOutageLogStatistics,
  errors: number,
): boolean {
  const [observed, count] = [evidence.outages, expected.frequency * evidence.exposure];
  if (count === 0) return observed > 0;
  const isFar = (ratio: number): boolean => ratio > AGREEMENT || ratio < 1 / AGREEMENT;
  const deviance = 2 * (count - observed + (observed > 0 ? observed * log(observed / count) : 0));
  if (isFar(observed / count) && deviance > errors * errors) return true;
  if (evidence.timed === 0) return false;
  const { error, variance } = meanDurationDeviation(evidence, expected);
  return isFar(evidence.mean / expected.mean) && error * error > errors * errors * variance;
}
