/**
 * A parametric bootstrap of the Anderson-Darling statistic on grouped data. Each bootstrap sample is a life
 * table: the number at risk and the number of failures in each interval of a time grid. The cost of a sample
 * therefore does not depend on the number of lifetimes.
 */
import { exp } from "../numerics/elementary.ts";
import { andersonDarlingTail } from "./anderson-darling.ts";
import { drawBinomial } from "./binomial.ts";
import type { DistributionFamily, LogScaleParameters } from "./family.ts";
import { type LifetimeSample, lifetimeCount } from "./lifetimes.ts";
import { type FittedDistributionGrid, fittedDistributionGrid } from "./time-grid.ts";

/**
 * The refit stops when the squared length of its next step, measured in standard errors, is below this value.
 */
const PRECISION = 0.01;
const STEPS_MAX = 30;
const HALVINGS_MAX = 20;
/**
 * The upper limit on the cumulative hazard during a refit. The limit keeps the survival probability above 0.
 */
const HAZARD_MAX = 200;

export class GroupedBootstrap {
  private readonly grid: FittedDistributionGrid;
  private readonly count: number;
  private readonly hasSpread: boolean;
  /** The fitted probability of surviving each interval, given survival to its start. */
  private readonly fittedSurviving: Float64Array;
  private readonly atRisk: Float64Array;
  private readonly failures: Float64Array;
  /** The cumulative hazard of the distribution that is being refitted to the current sample. */
  private readonly hazard: Float64Array;
  /** The probability of surviving each interval under the distribution that is being refitted. */
  private readonly surviving: Float64Array;
  /** The number of intervals in which the current sample has any lifetime at risk. */
  private used = 0;

  /**
   * Prepares to draw samples from the fitted distribution with the parameters `point`. Each sample has the
   * same size and censoring distribution as `data`.
   */
  constructor(data: LifetimeSample, family: DistributionFamily, point: LogScaleParameters) {
    this.grid = fittedDistributionGrid(data, family, point);
    this.count = lifetimeCount(data);
    this.hasSpread = family.parameters === 2;
    const { hazard } = this.grid;
    this.fittedSurviving = hazard.map((value, i) => exp((i === 0 ? 0 : hazard[i - 1]) - value));
    this.atRisk = new Float64Array(hazard.length);
    this.failures = new Float64Array(hazard.length);
    this.hazard = new Float64Array(hazard.length);
    this.surviving = new Float64Array(hazard.length);
  }

  /**
   * Draws a bootstrap sample, fits the distribution to it and returns its Anderson-Darling statistic. Returns
   * undefined if the sample cannot be fitted.
   */
  statistic(draws: { uniform(): number }): number | undefined {
    return this.draw(draws) > 0 && this.refit() ? this.andersonDarling() : undefined;
  }

  /** Draws a bootstrap sample into `atRisk` and `failures`, and returns its total number of failures. */
  private draw(draws: { uniform(): number }): number {
    const { censoring } = this.grid;
    let total = 0;
    let left = this.count;
    let i = 0;
    for (; i < censoring.length && left > 0; i++) {
      const failed = drawBinomial(left, 1 - this.fittedSurviving[i], draws.uniform());
      this.atRisk[i] = left;
      this.failures[i] = failed;
      total += failed;
      left -= failed;
      // Censor the share `censoring[i]` of the survivors, with the count rounded at random, so that the
      // sample's censoring closely follows that of the data.
      if (censoring[i] > 0) left -= Math.min(left, Math.floor(left * censoring[i] + draws.uniform()));
    }
    this.used = i;
    return total;
  }

  /**
   * Maximizes the binomial likelihood of the life table by Fisher scoring, and returns whether it converged.
   * The log cumulative hazard is taken to be linear in the parameters. This is exact for the exponential and
   * Weibull families, and holds to first order for the others.
   */
  private refit(): boolean {
    const { hazard, surviving, atRisk, failures, used } = this;
    const { byLocation, bySpread } = this.grid;
    hazard.set(this.grid.hazard);
    surviving.set(this.fittedSurviving);
    let location = 0;
    let spread = 0;
    for (let step = 0; step < STEPS_MAX; step++) {
      // (x, y) is the gradient of the log-likelihood (the score), and (xx, xy, yy) is the Fisher information
      // matrix. x refers to the location parameter, and y to the spread.
      let x = 0;
      let y = 0;
      let xx = 0;
      let xy = 0;
      let yy = 0;
      for (let i = 0; i < used; i++) {
        const dx = hazard[i] * byLocation[i] - (i === 0 ? 0 : hazard[i - 1] * byLocation[i - 1]);
        const dy = hazard[i] * bySpread[i] - (i === 0 ? 0 : hazard[i - 1] * bySpread[i - 1]);
        const chance = 1 - surviving[i];
        if (chance === 0) continue;
        const residual = failures[i] / chance - atRisk[i];
        const weight = (atRisk[i] * surviving[i]) / chance;
        x += residual * dx;
        y += residual * dy;
        xx += weight * dx * dx;
        xy += weight * dx * dy;
        yy += weight * dy * dy;
      }
      const determinant = xx * yy - xy * xy;
      let moveX = this.hasSpread ? (yy * x - xy * y) / determinant : x / xx;
      let moveY = this.hasSpread ? (xx * y - xy * x) / determinant : 0;
      const decrement = moveX * x + moveY * y;
      if (!(decrement >= 0)) return false;
      if (decrement < PRECISION) return true;
      for (let halving = 0; !this.moveTo(location + moveX, spread + moveY); halving++) {
        if (halving === HALVINGS_MAX) return false;
        moveX /= 2;
        moveY /= 2;
      }
      location += moveX;
      spread += moveY;
    }
    return false;
  }

  /**
   * Recomputes the hazards and survival probabilities with the parameters offset from the original fit by
   * `location` and `spread`. Returns false if the cumulative hazard would decrease or reach `HAZARD_MAX`.
   */
  private moveTo(location: number, spread: number): boolean {
    const { hazard, byLocation, bySpread } = this.grid;
    let before = 0;
    for (let i = 0; i < this.used; i++) {
      const value = hazard[i] * exp(location * byLocation[i] + spread * bySpread[i]);
      if (!(value >= before && value < HAZARD_MAX)) return false;
      this.hazard[i] = value;
      this.surviving[i] = exp(before - value);
      before = value;
    }
    return true;
  }

  /**
   * Returns the Anderson-Darling statistic of the current life table, integrated by the trapezoidal rule. See
   * `measureFitDiscrepancy` for the definition.
   */
  private andersonDarling(): number {
    const { surviving, atRisk, failures, used } = this;
    let total = 0;
    let observed = 1;
    let fitted = 1;
    let uncensored = 1;
    let variance = 0;
    let before = 0;
    for (let i = 0; i < used; i++) {
      uncensored = atRisk[i] / (this.count * observed);
      const next = fitted * surviving[i];
      variance += (1 / next - 1 / fitted) / uncensored;
      observed *= 1 - failures[i] / atRisk[i];
      const difference = observed / next - 1;
      const height = variance > 0 ? (difference * difference) / variance : 0;
      total += ((before + height) / 2) * (fitted - next);
      before = height;
      fitted = next;
    }
    if (observed === 0)
      total += uncensored * andersonDarlingTail(1 / fitted - variance * uncensored, 1 / fitted);
    return this.count * total;
  }
}
