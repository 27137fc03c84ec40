/**
 * Corrects estimates of outage statistics that come from scaling sampled outages by the `SiteFactors`. Such
 * scaling fails where a factor crosses a threshold, as when parts wear out or a power cut outlasts a battery.
 * The correction is a quasi-Poisson regression on the results of a full simulation.
 */
import type { SiteFactors } from "../../model/uncertainty/site-factors.ts";
import { exp, log } from "../../statistics/numerics/elementary.ts";
import {
  LOG_DURATION_VARIANCE_MIN,
  type OutageLogResolution,
  outageAsLogged,
  outageLogStatisticsPredictor,
  type ScalingCorrection,
} from "./expectation.ts";
import { longestOfSimultaneousOutages, type ScalableOutage, scaledOutageDuration } from "./outage-sample.ts";
import type { PlainMonteCarloRun } from "./plain-runs.ts";
import { siteFactorQuantiles } from "./posterior.ts";

/**
 * One parameter sample as a point of the regression. For the sample's site factors `rates` and `times`:
 * terms = [1, log(rates / median rates), log(times / median times)]
 */
interface RegressionPoint {
  readonly terms: readonly number[];
  readonly simulated: number;
  readonly scaled: number;
}

/**
 * The thresholds for applying a correction. It must change the estimate by more than the fraction `share`,
 * and its test statistic must exceed `chiSquare`, the 99.9th percentile of the chi-square distribution with
 * three degrees of freedom.
 */
const MATERIAL = { share: 0.03, chiSquare: 16.27 };
/** The ridge penalty that shrinks each regression coefficient toward 0, measured in outages. */
const RIDGE = 1;
const SWEEPS = 60;
/**
 * Limits how far a correction is extrapolated. If the simulation covered values of a site factor from `lower`
 * to `upper`, the factor is clamped to [`lower` / `REACH`, `upper` * `REACH`] before the correction is
 * computed.
 */
const REACH = 3;

/**
 * Returns the correction that makes the scaled `incidents` match the simulation `run`, or undefined if they
 * already agree. `incidents` is a sample of the outages of `services`.
 */
export function scalingCorrectionFrom(
  run: PlainMonteCarloRun,
  services: readonly number[],
  incidents: readonly ScalableOutage[],
  resolution: OutageLogResolution,
): ScalingCorrection | undefined {
  const medians = siteFactorQuantiles(run.ranges, 0.5);
  const termsOf = (factors: SiteFactors): number[] => [
    1,
    ...(["rates", "times"] as const).map((key) => {
      const [lower, upper] = run.ranges[key];
      return log(Math.min(upper * REACH, Math.max(lower / REACH, factors[key])) / medians[key]);
    }),
  ];
  const [counts, durations]: RegressionPoint[][] = [[], []];
  for (const [i, outages] of run.samples.entries()) {
    const factors = run.factors[i];
    const { frequency, mean } = outageLogStatisticsPredictor(
      incidents,
      resolution,
      factors.times,
    )(factors.rates);
    if (frequency === 0) continue;
    let [count, total] = [0, 0];
    for (const outage of longestOfSimultaneousOutages(
      outages.filter(({ service, isPlanned }) => !isPlanned && services.includes(service)),
    )) {
      const { chance, duration } = outageAsLogged(scaledOutageDuration(outage, 1), resolution);
      count += chance;
      total += chance * duration;
    }
    const terms = termsOf(factors);
    counts.push({ terms, simulated: count, scaled: frequency * run.seconds });
    if (count > 0) durations.push({ terms, simulated: total / mean, scaled: count });
  }
  const { relativeVariance } = outageLogStatisticsPredictor(
    incidents,
    resolution,
    medians.times,
  )(medians.rates);
  const [ofCount, ofDuration] = [
    regression(counts, 1),
    regression(durations, Math.max(LOG_DURATION_VARIANCE_MIN, relativeVariance)),
  ];
  if (ofCount.length + ofDuration.length === 0) return undefined;
  return (factors) => ({
    frequency: ratioAt(ofCount, termsOf(factors)),
    duration: ratioAt(ofDuration, termsOf(factors)),
  });
}

function ratioAt(coefficients: readonly number[], terms: readonly number[]): number {
  return exp(coefficients.reduce((sum, coefficient, i) => sum + coefficient * terms[i], 0));
}

/**
 * Fits the regression by Newton steps on one coefficient at a time. Returns the coefficients, or an empty
 * list if the correction is small or not statistically significant.
 */
function regression(points: readonly RegressionPoint[], leastDispersion: number): number[] {
  const coefficients = [0, 0, 0];
  const sumOf = (term: (point: RegressionPoint, fitted: number) => number): number =>
    points.reduce((sum, point) => sum + term(point, point.scaled * ratioAt(coefficients, point.terms)), 0);
  for (let sweep = 0; sweep < SWEEPS; sweep++)
    for (const i of coefficients.keys()) {
      const slope =
        sumOf(({ terms, simulated }, fitted) => terms[i] * (simulated - fitted)) - RIDGE * coefficients[i];
      const curvature = sumOf(({ terms }, fitted) => terms[i] * terms[i] * fitted) + RIDGE;
      coefficients[i] += Math.max(-1, Math.min(1, slope / curvature));
    }
  const distance = (a: number, b: number): number => (2 * (a - b) * (a - b)) / (a + b);
  const dispersion = Math.max(
    leastDispersion,
    sumOf(({ simulated }, fitted) => distance(simulated, fitted)) / points.length,
  );
  const isSignificant =
    sumOf(({ scaled }, fitted) => distance(scaled, fitted)) > MATERIAL.chiSquare * dispersion;
  const isLarge =
    sumOf(({ scaled }, fitted) => Math.abs(fitted - scaled)) > MATERIAL.share * sumOf(({ scaled }) => scaled);
  return isSignificant && isLarge ? coefficients : [];
}
