/** Turns the replications of two designs into one row of differences.arrow. */

import type { ServiceRecords } from "../../../metrics/accumulators/run-accumulator.ts";
import { costTotals, downtimeCostsPerSecond } from "../../../metrics/definitions/cost.ts";
import type { ConfidenceIntervalOptions } from "../../../metrics/definitions/estimators.ts";
import {
  type AccountMargins,
  accountMargins,
  isWidenedForUnsampledHarm,
  markWidenedForUnseenFailures,
  NO_ACCOUNT_MARGINS,
  widenedByMargins,
} from "../../../metrics/definitions/service/account-margins.ts";
import { negligibleDowntimeOf } from "../../../metrics/definitions/service/negligible.ts";
import { slosOf } from "../../../metrics/definitions/service/thresholds.ts";
import { pairedDifference } from "../../../statistics/paired-difference.ts";
import { asExact } from "../../../statistics/qualifiers.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { meansByParameterSampleHalf } from "../../../statistics/uncertainty/parameter-samples.ts";
import { normalizeRow } from "../../../tables/row.ts";
import { DIFFERENCES_TABLE } from "../../../tables/tables.ts";
import { type AttributedRecords, COMPARED_SERVICE_METRICS, type ComparedMetric } from "./compared-metrics.ts";
import type { Difference } from "./difference.ts";
import {
  type UnseenFailureBounds,
  unseenFailureBounds,
  unseenFailureCostBounds,
  unseenFailureMargins,
} from "./unseen-differences.ts";

/**
 * One design's data for a metric that is being compared. `values` holds each replication's total divided by
 * the observed time in seconds. `fixed` is a constant to add to the estimate, such as the cost of hardware.
 */
export interface MetricSample {
  readonly variant: string;
  readonly values: Float64Array;
  readonly fixed?: number;
  readonly margins?: AccountMargins;
  readonly unseen?: UnseenFailureBounds;
  /** The difference that is too small to matter, in the unit in which differences are reported. */
  readonly negligible?: number;
  /** Whether nothing in the design is random. */
  readonly isExact?: boolean;
}

/**
 * A metric on which designs are compared. It is measured per second and reported as a total for a period of
 * `over` seconds, such as a year.
 */
export interface ComparedQuantity extends Pick<Difference, "service" | "metric" | "unit"> {
  readonly over: number;
}

/** Returns the total cost of a design, or undefined if its downtime has no price. */
export function totalCostSample(run: ServiceRecords): MetricSample | undefined {
  const { name: variant, cost } = run.model;
  if (cost === undefined || cost.downtime.length === 0) return undefined;
  const margins = cost.downtime.map(({ service, perSecond }) =>
    accountMargins(run.services[service], "downtime", perSecond),
  );
  return {
    variant,
    values: downtimeCostsPerSecond(run.services, cost.downtime),
    fixed: costTotals(cost).least,
    margins: { below: sumBy(margins, ({ below }) => below), above: sumBy(margins, ({ above }) => above) },
    unseen: unseenFailureCostBounds(run),
    isExact: run.model.isExact?.(),
  };
}

export function serviceMetricSample(
  run: AttributedRecords,
  service: number,
  metric: ComparedMetric,
): MetricSample {
  const { rates, quantity, unseen } = COMPARED_SERVICE_METRICS[metric];
  return {
    variant: run.model.name,
    values: rates(run, service),
    margins: accountMargins(run.services[service], quantity),
    unseen: unseenFailureBounds(run, service, (failure) => unseen(failure, run)),
    isExact: run.model.isExact?.(),
    negligible: quantity === "downtime" ? negligibleDowntimeOf(slosOf(run.model.services[service])) : 0,
  };
}

/**
 * Returns `later` minus `earlier`, as one of `comparisons` intervals that hold together. Its verdict decides
 * in every command whether one design is better, or whether the two tie.
 */
export function differenceOfSamples(
  { over, ...compared }: ComparedQuantity,
  earlier: MetricSample,
  later: MetricSample,
  { confidence, uncertainty }: ConfidenceIntervalOptions,
  comparisons: number,
): Difference {
  const replications = Math.min(later.values.length, earlier.values.length);
  const [first, second] = [earlier, later].map(({ values }) => values.subarray(0, replications));
  const sample = pairedDifference(first, second, confidence, comparisons);
  const paired =
    earlier.isExact && later.isExact ? { ...sample, difference: asExact(sample.difference) } : sample;
  const differences = second.map((value, replication) => value - first[replication]);
  const [subtracted, added] = [earlier, later].map(({ margins = NO_ACCOUNT_MARGINS }) => margins);
  const lasting = { below: added.below + subtracted.above, above: added.above + subtracted.below };
  const sampled = uncertainty.fromHalves(paired.difference, meansByParameterSampleHalf(differences));
  const unseen = unseenFailureMargins(sampled, earlier.unseen, later.unseen);
  const withLasting = widenedByMargins(sampled, lasting, Infinity, -Infinity);
  const difference = widenedByMargins(withLasting, unseen, Infinity, -Infinity, markWidenedForUnseenFailures);
  const fixedDifference = (later.fixed ?? 0) - (earlier.fixed ?? 0);
  const [estimate, lower, upper] = [difference.estimate, difference.lower, difference.upper].map(
    (value) => value * over + fixedDifference,
  );
  const hasOnlySamplingError =
    uncertainty.isNone && fixedDifference === 0 && !isWidenedForUnsampledHarm(difference);
  const margins = { below: lasting.below + unseen.below, above: lasting.above + unseen.above };
  // Identical replications give no bounds, so only harm that they have missed can offset a fixed cost.
  const verdictIfAlike = isWidenedForUnsampledHarm(difference)
    ? verdictOfDifference(
        fixedDifference - over * margins.below,
        fixedDifference + over * margins.above,
        "undecided",
      )
    : verdictOfDifference(fixedDifference, fixedDifference, "alike");
  const verdict =
    paired.verdict === "alike" ? verdictIfAlike : verdictOfDifference(lower, upper, "undecided");
  const isNegligible = Math.abs(estimate) < Math.min(earlier.negligible ?? 0, later.negligible ?? 0);
  const row = normalizeRow(DIFFERENCES_TABLE, {
    ...compared,
    variant: later.variant,
    than: earlier.variant,
    estimate,
    lower,
    upper,
    confidence,
    comparisons,
    verdict: isNegligible && (verdict === "better" || verdict === "worse") ? "negligible" : verdict,
    chance_better: uncertainty.chanceBelow(-fixedDifference / over, differences),
    correlation: paired.correlation,
    variance_saved: paired.varianceSaved,
    replications,
    replications_needed: (hasOnlySamplingError ? paired.replicationsNeeded : undefined) ?? Number.NaN,
    method: difference.method,
    order_chance: Number.NaN,
  });
  PAIRINGS.set(row, {
    samples: [first, second],
    over,
    margins,
    unseen,
    uncertainty,
  });
  return row;
}

/**
 * Returns "better" if the interval of a difference is entirely below 0, and "worse" if it is entirely above
 * 0. If it includes 0, returns the argument `otherwise`.
 */
export function verdictOfDifference(
  lower: number,
  upper: number,
  otherwise: Difference["verdict"],
): Difference["verdict"] {
  if (upper < 0) return "better";
  return lower > 0 ? "worse" : otherwise;
}

/**
 * The paired samples from which a difference was computed. Multiplying their values by `over` converts them
 * to the unit of the difference.
 */
interface PairedReplications extends Pick<ConfidenceIntervalOptions, "uncertainty"> {
  readonly samples: readonly [Float64Array, Float64Array];
  readonly over: number;
  readonly margins: AccountMargins;
  /** The part of `margins` that allows for possible failures that never occurred in the run. */
  readonly unseen: AccountMargins;
}

const PAIRINGS = new WeakMap<Difference, PairedReplications>();

/** Returns how the replications of a difference were paired. `row` must come from `compareDesigns`. */
export function replicationPairingOf(row: Difference): PairedReplications {
  return PAIRINGS.get(row) as PairedReplications;
}
