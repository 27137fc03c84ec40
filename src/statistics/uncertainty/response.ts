/**
 * Estimates how a statistic, such as downtime, depends on each uncertain parameter. It fits a regression with
 * one data point per random draw of the parameters. Each parameter is first transformed to a standard normal
 * variable z. Terms in z and z^2 are then added one at a time, as long as they improve the fit enough
 * (forward selection).
 */

import { momentsOf } from "../moments.ts";
import { sumBy } from "../sum.ts";

export interface ResponseSurface {
  /**
   * The fitted change in the statistic due to each uncertain parameter, compared with that parameter at its
   * median. Indexed by parameter and then parameter sample.
   */
  readonly effects: readonly Float64Array[];
  /** The regression residual of each parameter sample. */
  readonly residuals: Float64Array;
  /** The variance of the residuals. */
  readonly unexplained: number;
}

/**
 * A regression term is selected if it explains more than this multiple of the residual variance (Akaike's
 * criterion).
 */
const AIC_THRESHOLD = 2;
/**
 * Limits the size of the regression on the uncertain parameters: each selected term requires at least this
 * many draws of the parameters.
 */
const SAMPLES_PER_TERM = 4;

/**
 * The number of backfitting passes. Terms are nearly uncorrelated in a Latin hypercube, so a few passes
 * suffice.
 */
const SWEEPS = 4;

/**
 * Fits a statistic as a quadratic function of the uncertain parameters. `scores` holds the parameters' draws
 * as standard normal quantiles, indexed by parameter and then parameter sample. `values` holds the statistic
 * for each of at least two samples.
 */
export function fitResponseSurface(scores: readonly Float64Array[], values: Float64Array): ResponseSurface {
  const samples = values.length;
  const residuals = centered(values);
  const terms = scores.flatMap((allScores, input) => {
    const linear = allScores.subarray(0, samples);
    return [linear, linear.map((z) => z * z)].map((raw) => ({ input, raw, x: centered(raw), slope: 0 }));
  });
  const taken: typeof terms = [];
  const unexplained = () => dot(residuals, residuals) / (samples - 1 - taken.length);
  while ((taken.length + 1) * SAMPLES_PER_TERM <= samples) {
    const gains = terms.map((term) =>
      taken.includes(term) ? 0 : dot(term.x, residuals) ** 2 / dot(term.x, term.x),
    );
    const most = Math.max(...gains);
    if (!(most > AIC_THRESHOLD * unexplained())) break;
    taken.unshift(terms[gains.indexOf(most)]);
    for (let sweep = 0; sweep < SWEEPS; sweep++)
      for (const term of taken) term.slope += projectOut(term.x, residuals);
  }
  const effects = scores.map((_, input) => {
    const inputTerms = taken.filter((term) => term.input === input);
    return values.map((_, sample) => sumBy(inputTerms, ({ raw, slope }) => slope * raw[sample]));
  });
  return { effects, residuals, unexplained: unexplained() };
}

/** Subtracts the least-squares projection onto `x` from `residuals`, in place, and returns its slope. */
function projectOut(x: Float64Array, residuals: Float64Array): number {
  const slope = dot(x, residuals) / dot(x, x);
  for (let i = 0; i < x.length; i++) residuals[i] -= slope * x[i];
  return slope;
}

function centered(values: Float64Array): Float64Array {
  const { mean } = momentsOf(values);
  return values.map((value) => value - mean);
}

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i] * b[i];
  return sum;
}
