/** The figures of one service in one design, in the form that the tables of all studies show. */

import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import { overallVerdict, type Slo } from "../../metrics/definitions/service/thresholds.ts";
import type { Result, ServiceResult } from "../../metrics/estimates/result.ts";
import { isParameterUncertaintyDominant } from "../../metrics/estimates/verdict-reason.ts";
import { complementInterval } from "../../statistics/nines.ts";
import { isAgreed } from "../../statistics/qualifiers.ts";
import { kindOfStoredSlo, type StoredSloKind } from "../../storage/stored-phrases.ts";
import type { Estimate } from "../../text/format/estimate.ts";
import { YEAR } from "../../text/units.ts";

/** Times are in seconds. Downtime and degraded time refer to `period`. */
export interface ServiceFigures {
  readonly name: string;
  /** A year, or the length of the drill. */
  readonly period: number;
  readonly isDrill: boolean;
  /** In a drill, whether all replications have the same downtime, or uncertain parameters dominate it. */
  readonly spread?: "none" | "parameters";
  readonly availability: Estimate;
  readonly downtime: Estimate;
  /** It is undefined if there was no degraded time. */
  readonly degraded: Estimate | undefined;
  /** The cost of the downtime over the cost period, if it has a price. */
  readonly outageCost?: Estimate;
  readonly recovery: RecoveryFigures;
  /** The SLO for mean availability, if the service has one. */
  readonly target: number | undefined;
  /** The verdict on all SLOs of the service, if it has any. */
  readonly verdict: SloVerdict | undefined;
  /** A sweep stores none if all its SLOs are targets for long-run availability. */
  readonly slos: readonly DesignSlo[];
}

/** The recovery times and data losses. A drill has extremes and a count, in place of tails and a chance. */
export type RecoveryFigures = Readonly<
  Partial<
    Record<"median" | "p95" | "longest" | "lossChance" | "losses" | "meanLoss" | "largestLoss", Estimate>
  >
>;

export interface DesignSlo extends Pick<Slo, "words" | "measure" | "limit"> {
  readonly kind: StoredSloKind;
  /** The estimated value of the SLO's `measure`, as a share that can be compared with `limit`. */
  readonly value: Estimate | undefined;
  /** The share of the error budget that is used, where that is not `value` divided by `limit`. */
  readonly used?: Estimate;
  readonly windowBreach: Estimate | undefined;
  readonly yearBreach: Estimate | undefined;
  readonly verdict: SloVerdict;
}

/** Converts a stored rate per year to an amount per `period` seconds. */
export function overPeriod({ estimate, lower, upper }: Estimate, period: number): Estimate {
  const years = period / YEAR;
  return { estimate: estimate * years, lower: lower * years, upper: upper * years };
}

export function figuresOfService({ run }: Pick<Result, "run">, service: ServiceResult): ServiceFigures {
  const { name, metrics, thresholds, objective, observed, costOfDowntime } = service;
  const { downtime_per_year: downtime, degraded_per_year: degraded, data_losses_per_year: losses } = metrics;
  const isDrill = run.happened !== undefined;
  const period = isDrill ? observed : YEAR;
  const tails = isDrill
    ? {
        longest: metrics.outage_duration_longest,
        losses: losses && overPeriod(losses, period),
        largestLoss: metrics.data_loss_largest,
      }
    : { p95: metrics.outage_duration_p95, lossChance: metrics.chance_of_data_loss };
  return {
    name,
    period,
    isDrill,
    spread: isDrill ? spreadOf(service) : undefined,
    availability: metrics.availability,
    downtime: overPeriod(downtime, period),
    degraded: degraded && overPeriod(degraded, period),
    outageCost: costOfDowntime,
    recovery: { median: metrics.outage_duration_median, meanLoss: metrics.data_loss_mean, ...tails },
    target: objective?.availability,
    verdict: overallVerdict(thresholds),
    slos: thresholds.map(({ words, measure, limit, reached, estimates, verdict }) => ({
      words,
      measure,
      limit,
      kind: kindOfStoredSlo(words, measure),
      value: reached && complementInterval(reached),
      used: estimates?.used,
      windowBreach: estimates?.windowBreach,
      yearBreach: estimates?.yearBreach,
      verdict,
    })),
  };
}

function spreadOf(service: ServiceResult): ServiceFigures["spread"] {
  if (isParameterUncertaintyDominant(service)) return "parameters";
  const { downtime_per_year: downtime, degraded_per_year: degraded = downtime } = service.metrics;
  return isAgreed(downtime) && isAgreed(degraded) ? "none" : undefined;
}
