/** The Anderson-Darling goodness-of-fit test, with p-values from a parametric bootstrap. */
import { type FitDiscrepancy, measureFitDiscrepancy } from "./anderson-darling.ts";
import { type CensoringDistribution, drawCensoringTime, estimateCensoringDistribution } from "./censoring.ts";
import type { DistributionFamily, LogScaleParameters } from "./family.ts";
import { maximumLikelihoodEstimate } from "./fit.ts";
import { GroupedBootstrap } from "./grouped-bootstrap.ts";
import { createLifetimeSample, type LifetimeSample, lifetimeCount } from "./lifetimes.ts";

/** The source of random numbers for one bootstrap sample. */
export interface BootstrapDraws {
  /** Draws a lifetime from the fitted distribution. */
  lifetime(): number;
  /** Draws a uniform variate strictly between 0 and 1. */
  uniform(): number;
}

export interface GoodnessOfFit extends FitDiscrepancy {
  /**
   * The bootstrap p-value of the Anderson-Darling statistic: (k + 1) / (`simulations` + 1), where k bootstrap
   * samples have a statistic at least as large as the observed one. It is NaN if most bootstrap samples could
   * not be fitted.
   */
  readonly p: number;
  /** The number of bootstrap samples on which `p` is based. */
  readonly simulations: number;
}

/**
 * The largest sample size for which the bootstrap draws each lifetime individually. Larger samples are drawn
 * as failure counts per time interval.
 */
const UNGROUPED_MAX = 200;

/**
 * Tests a fitted distribution by a parametric bootstrap. Each sample is drawn from the fitted distribution,
 * refitted, and compared with its own fit, which accounts for the parameters having been estimated (W. Stute,
 * W. Gonzales Manteiga, M. Presedo Quindimil, Metrika 40 (1993) 243-256).
 *
 * Samples without an estimate (no failure, or all failures at one time) are skipped.
 */
export function goodnessOfFit(
  data: LifetimeSample,
  family: DistributionFamily,
  point: LogScaleParameters,
  simulations: number,
  drawsOf: (simulation: number) => BootstrapDraws,
): GoodnessOfFit {
  const observed = measureFitDiscrepancy(data, family, point);
  const bootstrap = lifetimeCount(data) > UNGROUPED_MAX ? groupedBootstrap : ungroupedBootstrap;
  const statisticOf = bootstrap(data, family, point, drawsOf);
  let done = 0;
  let larger = 0;
  for (let simulation = 0; simulation < simulations; simulation++) {
    const statistic = statisticOf(simulation);
    if (statistic === undefined) continue;
    done++;
    if (statistic >= observed.statistic) larger++;
  }
  const p = 2 * done < simulations ? Number.NaN : (larger + 1) / (done + 1);
  return { ...observed, p, simulations: done };
}

/**
 * Returns the Anderson-Darling statistic of the bootstrap sample with the index `simulation`, or undefined if
 * the sample cannot be fitted.
 */
type BootstrapStatistic = (simulation: number) => number | undefined;

/**
 * Returns a function that computes the statistic of one bootstrap sample, which it draws as failure counts
 * per time interval (a life table). All samples share one random stream, because reseeding is slow.
 */
function groupedBootstrap(
  data: LifetimeSample,
  family: DistributionFamily,
  point: LogScaleParameters,
  drawsOf: (simulation: number) => BootstrapDraws,
): BootstrapStatistic {
  const bootstrap = new GroupedBootstrap(data, family, point);
  const draws = drawsOf(0);
  return () => bootstrap.statistic(draws);
}

/**
 * Returns a function that computes the Anderson-Darling statistic of one bootstrap sample, drawing each
 * lifetime individually. Each draw takes its censoring time from one observation in `data`. A censored
 * observation supplies its own time. An uncensored one supplies a time beyond its failure, drawn from the
 * Kaplan-Meier estimate of the censoring distribution. This is the conditional bootstrap of A. C. Davison and
 * D. V. Hinkley, "Bootstrap Methods and their Application" (1997), algorithm 3.1.
 */
export function ungroupedBootstrap(
  data: LifetimeSample,
  family: DistributionFamily,
  point: LogScaleParameters,
  drawsOf: (simulation: number) => BootstrapDraws,
): BootstrapStatistic {
  const censoring = estimateCensoringDistribution(data);
  return (simulation) => {
    const sample = simulate(data, censoring, drawsOf(simulation));
    const fitted = maximumLikelihoodEstimate(family, sample, point);
    return fitted && measureFitDiscrepancy(sample, family, fitted).statistic;
  };
}

/**
 * Simulated lifetimes are clamped between `LIFETIME_MIN` and `LIFETIME_MAX`, because extreme shapes produce
 * values that underflow to 0 or overflow.
 */
const LIFETIME_MIN = 1e-300;
const LIFETIME_MAX = 1e300;

function simulate(
  data: LifetimeSample,
  censoring: CensoringDistribution,
  draws: BootstrapDraws,
): LifetimeSample {
  const n = lifetimeCount(data);
  const ended = new Float64Array(n);
  const censored = new Float64Array(n);
  let endedCount = 0;
  let censoredCount = 0;
  for (let i = 0; i < n; i++) {
    const isCensored = i < data.censored.length;
    const lifetime = draws.lifetime();
    let censoringTime = Infinity;
    if (isCensored) censoringTime = data.censored[i];
    else if (censoring.times.length > 0)
      censoringTime = drawCensoringTime(censoring, data.ended[i - data.censored.length], draws.uniform());
    if (lifetime <= censoringTime)
      ended[endedCount++] = Math.min(Math.max(lifetime, LIFETIME_MIN), LIFETIME_MAX);
    else censored[censoredCount++] = censoringTime;
  }
  return createLifetimeSample(ended.slice(0, endedCount), censored.slice(0, censoredCount));
}
