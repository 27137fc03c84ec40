/**
 * Importance of parts for services, from the simulated histories. With U = S / O the unavailability of the service, D the
 * downtime there would not have been without a part's failures, C the downtime they contributed to, T the time the part was
 * itself failed, and F what of D fell into that time (the rest came after the repair):
 *
 * - Birnbaum F / T: how likely the service is down because the part is, when the part is failed,
 * - Fussell-Vesely C / S,
 * - risk reduction worth S / (S - D): what a perfect part would make of the unavailability,
 * - risk achievement worth ((S - D) / O + F / T) / U: what a part that is always failed would.
 *
 * They are the textbook measures when parts fail independently: then D / O = P(part failed) x Birnbaum. Source: M. van
 * der Borst, H. Schoonakker, "An overview of PSA importance measures", Reliability Engineering & System Safety 72 (2001).
 */

import { studentQuantile } from "../../statistics/distributions.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { type PairSums, shareOfSums } from "../../statistics/pair-sums.ts";
import { meansOfHalves } from "../../statistics/uncertainty/worlds.ts";
import { rowOf } from "../../tables/row.ts";
import type { RowOf } from "../../tables/table.ts";
import { IMPORTANCE } from "../../tables/tables.ts";
import type { Estimate } from "../../text/format/format.ts";
import { YEAR } from "../../text/units.ts";
import type { DownSums, PartSums } from "../accumulators/importance-record.ts";
import type { ExperimentRecord } from "../accumulators/record.ts";

/** The importance of one component for one service: a row of importance.arrow. */
export type Importance = RowOf<typeof IMPORTANCE>;

/** Parts that had a part in the downtime of a service; the one whose absence would save most comes first. */
export function importanceFor(service: number, record: ExperimentRecord, confidence: number): Importance[] {
  const { importance, model, replications } = record;
  const { name: variant, services, parts } = model;
  const { observed } = record.services[service];
  const down = importance.services[service];
  const time = replications * observed;
  const found: Importance[] = [];
  for (const [part, all] of importance.parts()) {
    const sums = all[service];
    if (sums.contributing === 0) continue;
    const pooled = savedPerYear(sums, replications, observed, confidence);
    const saved = sums.criticalByHalf
      ? record.doubt.mean(pooled, meansOfHalves(sums.criticalByHalf, replications))
      : pooled;
    const row = {
      variant,
      service: services[service].name,
      part: parts[part],
      failed_share: sums.failed / time,
      saved_s_per_year: saved.estimate,
      saved_lower_s_per_year: saved.lower,
      saved_upper_s_per_year: saved.upper,
      ...cells("birnbaum", shareOfSums(directInFailed(sums), confidence)),
      ...cells("fussell_vesely", shareOfSums(contributingInDown(sums, down), confidence)),
      ...cells(
        "risk_achievement_worth",
        riskAchievement({ ...sums, ...down }, time, replications, confidence),
      ),
      ...cells("risk_reduction_worth", riskReduction(shareOfSums(criticalInDown(sums, down), confidence))),
      confidence,
      replications,
    };
    found.push(rowOf(IMPORTANCE, row));
  }
  return found.sort(
    (a, b) => b.saved_s_per_year - a.saved_s_per_year || ((a.part as string) < (b.part as string) ? -1 : 1),
  );
}

type Measure = "birnbaum" | "fussell_vesely" | "risk_achievement_worth" | "risk_reduction_worth";

function cells<const Name extends Measure>(name: Name, { estimate, lower, upper }: Interval) {
  const values = { [name]: estimate, [`${name}_lower`]: lower, [`${name}_upper`]: upper };
  return values as Record<Name | `${Name}_lower` | `${Name}_upper`, number>;
}

/** A measure of a row with its interval. */
export function measureOf(row: Importance, name: Measure): Estimate {
  return { estimate: row[name], lower: row[`${name}_lower`], upper: row[`${name}_upper`] };
}

/** Downtime there would not be without the failures of the part, s per year. */
export function savedBy(row: Importance): Estimate {
  return {
    estimate: row.saved_s_per_year,
    lower: row.saved_lower_s_per_year,
    upper: row.saved_upper_s_per_year,
  };
}

function criticalInDown(sums: PartSums, down: DownSums): PairSums {
  return {
    count: down.count,
    part: sums.critical,
    whole: down.down,
    partSquares: sums.criticalSquares,
    wholeSquares: down.downSquares,
    products: sums.criticalDown,
  };
}

function contributingInDown(sums: PartSums, down: DownSums): PairSums {
  return {
    count: down.count,
    part: sums.contributing,
    whole: down.down,
    partSquares: sums.contributingSquares,
    wholeSquares: down.downSquares,
    products: sums.contributingDown,
  };
}

function directInFailed(sums: PartSums): PairSums {
  return {
    count: sums.failedCount,
    part: sums.direct,
    whole: sums.failed,
    partSquares: sums.directSquares,
    wholeSquares: sums.failedSquares,
    products: sums.directFailed,
  };
}

/** 1 / (1 - q), q the share of the downtime that the part's failures are needed for. */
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

/** 1 - D / S + (O / S) (F / T), by the delta method for its logarithm; `time` is O. NaN for a part that never failed. */
function riskAchievement(
  sums: PartSums & DownSums,
  time: number,
  replications: number,
  confidence: number,
): Interval {
  const { critical, direct, failed, down } = sums;
  const weight = failed > 0 ? time / (failed * down) : Number.NaN;
  const worth = 1 - critical / down + weight * direct;
  // Derivatives by D, F, T and S.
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
  const isKnown = replications > 1 && critical > 0;
  const reach = isKnown
    ? (studentQuantile((1 + confidence) / 2, replications - 1) * Math.sqrt(Math.max(0, variance))) / worth
    : Number.POSITIVE_INFINITY;
  return {
    estimate: worth,
    lower: isKnown ? worth * Math.exp(-reach) : 0,
    upper: worth * Math.exp(reach),
    confidence,
    observations: replications,
    method: "delta method on the logarithm",
  };
}

/** Downtime saved, s per year: the mean over replications with Student's t, at least 0. */
function savedPerYear(
  { critical, criticalSquares }: PartSums,
  replications: number,
  observed: number,
  confidence: number,
): Interval {
  const mean = critical / replications;
  const variance = (criticalSquares - replications * mean * mean) / (replications - 1);
  const reach =
    replications > 1
      ? studentQuantile((1 + confidence) / 2, replications - 1) *
        Math.sqrt(Math.max(0, variance) / replications)
      : Number.POSITIVE_INFINITY;
  return scaleInterval(
    {
      estimate: mean,
      lower: Math.max(0, mean - reach),
      upper: mean + reach,
      confidence,
      observations: replications,
      method: "Student's t",
    },
    YEAR / observed,
  );
}
