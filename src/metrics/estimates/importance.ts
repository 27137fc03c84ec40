/**
 * Estimates how much each component matters to each service, by four standard importance measures.
 *
 * The inputs are times, summed over all replications:
 * - O: the observed time.
 * - S: the service's downtime. S / O is its unavailability.
 * - T: the time for which the component was failed.
 * - C: the service's downtime to which the component's failures contributed.
 * - D: the service's downtime that would not have occurred without those failures.
 * - F: the same as D, but without any downtime that continued after the component was repaired.
 *
 * The measures are:
 * - Birnbaum, F / T: the probability that the service is down because of the component while it is failed.
 * - Fussell-Vesely, C / S: the share of the downtime that involves the component.
 * - Risk reduction worth, S / (S - D): the factor by which a perfect component would lower the
 *   unavailability.
 * - Risk achievement worth, (S - D + O * F / T) / S: the factor by which the unavailability would rise if the
 *   component were always failed.
 *
 * These are the textbook measures if components fail independently, since then D / O = P(failed) * Birnbaum.
 *
 * Source: M. van der Borst, H. Schoonakker, "An overview of PSA importance measures", Reliability Engineering
 * & System Safety 72 (2001).
 */

import { studentQuantile } from "../../statistics/distributions.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { type PartAndWholeSums, shareIntervalFromSums } from "../../statistics/pair-sums.ts";
import { sampleHalfMeansFromSums } from "../../statistics/uncertainty/parameter-samples.ts";
import { normalizeRow } from "../../tables/row.ts";
import type { RowOf } from "../../tables/table.ts";
import { IMPORTANCE_TABLE } from "../../tables/tables.ts";
import type { Estimate } from "../../text/format/format.ts";
import { YEAR } from "../../text/units.ts";
import type { ComponentImportanceSums, DowntimeSums } from "../accumulators/importance-accumulator.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";

/** The importance of one component for one service: a row of importance.arrow. */
export type ComponentImportanceRow = RowOf<typeof IMPORTANCE_TABLE>;

/**
 * Returns the importance of each component that contributed to a service's downtime, sorted by the downtime
 * saved if it never failed, highest first.
 */
export function componentImportanceRows(
  service: number,
  accumulator: RunAccumulator,
  confidence: number,
): ComponentImportanceRow[] {
  const { importance, model, replications } = accumulator;
  const { name: variant, services, parts } = model;
  const { observed } = accumulator.services[service];
  const down = importance.services[service];
  const time = replications * observed;
  const rows: ComponentImportanceRow[] = [];
  for (const [part, sumsByService] of importance.parts()) {
    const sums = sumsByService[service];
    if (sums.contributing === 0) continue;
    const pooled = savedPerYear(sums, replications, observed, confidence);
    const saved = sums.criticalByHalf
      ? accumulator.uncertainty.mean(pooled, sampleHalfMeansFromSums(sums.criticalByHalf, replications))
      : pooled;
    const row = {
      variant,
      service: services[service].name,
      part: parts[part],
      failed_share: sums.failed / time,
      saved_s_per_year: saved.estimate,
      saved_lower_s_per_year: saved.lower,
      saved_upper_s_per_year: saved.upper,
      ...cells("birnbaum", shareIntervalFromSums(directInFailed(sums), confidence)),
      ...cells("fussell_vesely", shareIntervalFromSums(contributingInDown(sums, down), confidence)),
      ...cells(
        "risk_achievement_worth",
        riskAchievement({ ...sums, ...down }, time, replications, confidence),
      ),
      ...cells(
        "risk_reduction_worth",
        riskReduction(shareIntervalFromSums(criticalInDown(sums, down), confidence)),
      ),
      confidence,
      replications,
    };
    rows.push(normalizeRow(IMPORTANCE_TABLE, row));
  }
  return rows.sort(
    (a, b) => b.saved_s_per_year - a.saved_s_per_year || ((a.part as string) < (b.part as string) ? -1 : 1),
  );
}

type ImportanceMeasure = "birnbaum" | "fussell_vesely" | "risk_achievement_worth" | "risk_reduction_worth";

function cells<const Name extends ImportanceMeasure>(name: Name, { estimate, lower, upper }: Interval) {
  const values = { [name]: estimate, [`${name}_lower`]: lower, [`${name}_upper`]: upper };
  return values as Record<Name | `${Name}_lower` | `${Name}_upper`, number>;
}

/** Returns the importance measure `name` of `row`, with its confidence interval. */
export function importanceMeasureOf(row: ComponentImportanceRow, name: ImportanceMeasure): Estimate {
  return { estimate: row[name], lower: row[`${name}_lower`], upper: row[`${name}_upper`] };
}

/** Returns the downtime that would be saved if the component never failed, in seconds per year. */
export function downtimeSavedIfNeverFailing(row: ComponentImportanceRow): Estimate {
  return {
    estimate: row.saved_s_per_year,
    lower: row.saved_lower_s_per_year,
    upper: row.saved_upper_s_per_year,
  };
}

function criticalInDown(sums: ComponentImportanceSums, down: DowntimeSums): PartAndWholeSums {
  return {
    count: down.count,
    part: sums.critical,
    whole: down.down,
    partSquares: sums.criticalSquares,
    wholeSquares: down.downSquares,
    products: sums.criticalDown,
  };
}

function contributingInDown(sums: ComponentImportanceSums, down: DowntimeSums): PartAndWholeSums {
  return {
    count: down.count,
    part: sums.contributing,
    whole: down.down,
    partSquares: sums.contributingSquares,
    wholeSquares: down.downSquares,
    products: sums.contributingDown,
  };
}

function directInFailed(sums: ComponentImportanceSums): PartAndWholeSums {
  return {
    count: sums.failedCount,
    part: sums.direct,
    whole: sums.failed,
    partSquares: sums.directSquares,
    wholeSquares: sums.failedSquares,
    products: sums.directFailed,
  };
}

/**
 * Returns the risk reduction worth 1 / (1 - q), where q is the share of downtime that would not have occurred
 * without the component's failures.
 */
function riskReduction(share: Interval): Interval {
  const worth = (q: number) => 1 / (1 - q);
  return {
    ...share,
    estimate: worth(share.estimate),
    lower: worth(share.lower),
    upper: worth(share.upper),
    method: "from the share of downtime, delta method on the logit",
  };
}

/**
 * Estimates a component's risk achievement worth: the factor by which the service's downtime would rise if
 * the component were always failed.
 *
 * worth = (down - critical + time * direct / failed) / down
 *
 * `time` is the observed time, and the other terms are fields of `sums`:
 * - `down`: the service's downtime.
 * - `failed`: the time for which the component was failed.
 * - `critical`: the downtime that would not have occurred without the component's failures.
 * - `direct`: the same as `critical`, but without any downtime after the component's repair.
 *
 * The confidence interval uses the delta method on a log scale. The estimate is NaN if the component never
 * failed.
 */
function riskAchievement(
  sums: ComponentImportanceSums & DowntimeSums,
  time: number,
  replications: number,
  confidence: number,
): Interval {
  const { critical, direct, failed, down } = sums;
  const weight = failed > 0 ? time / (failed * down) : Number.NaN;
  const worth = 1 - critical / down + weight * direct;
  // The delta method needs the partial derivatives of the risk achievement worth, (down - critical + time *
  // direct / failed) / down. a, b, c and d are those with respect to `critical`, `direct`, `failed` and
  // `down`, in that order.
  const a = -1 / down;
  const b = weight;
  const c = (-weight * direct) / failed;
  const d = critical / (down * down) - (weight * direct) / down;
  const squares =
    a * a * sums.criticalSquares +
    b * b * sums.directSquares +
    c * c * sums.failedSquares +
    d * d * sums.downSquares +
    2 * (a * b * sums.directCritical + a * c * sums.criticalFailed + a * d * sums.criticalDown) +
    2 * (b * c * sums.directFailed + b * d * sums.directDown + c * d * sums.failedDown);
  const total = a * critical + b * direct + c * failed + d * down;
  const variance = ((squares - (total * total) / replications) * replications) / (replications - 1);
  const hasInterval = replications > 1 && critical > 0;
  const halfWidth = hasInterval
    ? (studentQuantile((1 + confidence) / 2, replications - 1) * Math.sqrt(Math.max(0, variance))) / worth
    : Number.POSITIVE_INFINITY;
  return {
    estimate: worth,
    lower: hasInterval ? worth * Math.exp(-halfWidth) : 0,
    upper: worth * Math.exp(halfWidth),
    confidence,
    observations: replications,
    method: "delta method on the logarithm",
  };
}

/**
 * Estimates the downtime saved if a component never failed, in seconds per year. The interval is Student's t
 * over replications, truncated at 0.
 */
function savedPerYear(
  { critical, criticalSquares }: ComponentImportanceSums,
  replications: number,
  observed: number,
  confidence: number,
): Interval {
  const mean = critical / replications;
  const variance = (criticalSquares - replications * mean * mean) / (replications - 1);
  const halfWidth =
    replications > 1
      ? studentQuantile((1 + confidence) / 2, replications - 1) *
        Math.sqrt(Math.max(0, variance) / replications)
      : Number.POSITIVE_INFINITY;
  return scaleInterval(
    {
      estimate: mean,
      lower: Math.max(0, mean - halfWidth),
      upper: mean + halfWidth,
      confidence,
      observations: replications,
      method: "Student's t",
    },
    YEAR / observed,
  );
}
