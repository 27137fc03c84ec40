/**
 * Defines the SLO metrics of a service: the verdict, the share of years that meet the SLO, and the error
 * budget.
 */

import type { ServiceObjectives } from "../../../model/services.ts";
import { explicitLongRunTarget } from "../../../model/services.ts";
import { type Interval, scaleInterval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { hasQualifier } from "../../../statistics/qualifiers.ts";
import { replicationsToDecide } from "../../../statistics/replications-to-decide.ts";
import {
  formatDuration,
  formatDurationInterval,
  formatPercentInterval,
} from "../../../text/format/format.ts";
import { formatBudgetShareLeft, formatReplicationsToDecide } from "../../../text/format/objective.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import { YEAR } from "../../../text/units.ts";
import { wholeYears } from "../../accumulators/yearly-downtime.ts";
import { valueWithoutInterval } from "../metric.ts";
import { largeEntriesAmong } from "./account-margins.ts";
import { wideningEntriesOf } from "./open-entries.ts";
import { shareOfReplicationsDownAtMost } from "./periods.ts";
import { rtoOrRpoBreachChance } from "./pooling.ts";
import type { ServiceEstimatorInput, ServiceMetricCatalog } from "./source.ts";
import { compliantYearShare, SLO_ROUNDING_TOLERANCE } from "./years.ts";

/**
 * The outcome of testing an SLO.
 * - `met`: the whole confidence interval is at or above the SLO.
 * - `missed`: the whole confidence interval is below the SLO.
 * - `undecided`: the confidence interval includes the SLO, or there are too few replications.
 */
export type SloVerdict = "met" | "missed" | "undecided";

export interface AvailabilitySloWithVerdict {
  /** The target availability, from 0 to 1. */
  readonly availability: number;
  readonly verdict: SloVerdict;
}

/**
 * The minimum number of replications for an SLO verdict. Downtime is so skewed that a small sample often
 * contains no bad year. In a test, the confidence interval lay below the true mean downtime in 10 of 20 runs
 * with 4 replications, in 4 of 20 runs with 10, and in none of 20 runs with 20.
 */
export const REPLICATIONS_TO_DECIDE_MIN = 20;

function canDecide(interval: Interval): boolean {
  return interval.observations >= REPLICATIONS_TO_DECIDE_MIN || hasQualifier(interval, "exact");
}

/** Returns the availability SLO of a service with its verdict, or undefined if it has none. */
export function availabilitySloWithVerdict(
  { objective, hasUnmodeledCauses }: ServiceObjectives,
  availability: Interval,
): AvailabilitySloWithVerdict | undefined {
  if (Number.isNaN(objective)) return undefined;
  const verdict = hasUnmodeledCauses ? "undecided" : availabilitySloVerdict(availability, objective);
  return { availability: objective, verdict };
}

/**
 * Compares the confidence interval of `availability` with `objective`. The verdict is undecided if there are
 * too few observations.
 */
export function availabilitySloVerdict(availability: Interval, objective: number): SloVerdict {
  if (!canDecide(availability)) return "undecided";
  if (availability.lower >= objective) return "met";
  return availability.upper < objective ? "missed" : "undecided";
}

/**
 * Returns the verdict on an RTO or RPO in a scripted scenario. `complying` is the share of replications that
 * meet the objective. Every replication has the same faults, so a few replications can show that the
 * objective is missed. The objective is met if there are enough replications and all comply.
 */
export function scriptedRecoverySloVerdict(complying: Interval, target: number): SloVerdict {
  if (complying.upper < target) return "missed";
  const isClean = complying.estimate === 1 && canDecide(complying);
  return isClean ? "met" : availabilitySloVerdict(complying, target);
}

const YEARS_THAT_MEET = "share of years meeting the SLO";

/** The SLO metrics of a service. They are absent if the service has no SLO. */
export const SLO_METRICS = {
  chance_of_meeting_objective: {
    unit: "1",
    label: YEARS_THAT_MEET,
    labelOf: ({ observed }) =>
      wholeYears(observed) > 0
        ? YEARS_THAT_MEET
        : `share of periods (${formatPeriodLength(observed)}) meeting the SLO`,
    description:
      "Share of years that meet, in every window, the service's most often breached SLO on downtime or data loss. The lower bound holds for all of them together. Share of replications if those are shorter than a year, as `method` states.",
    format: formatPercentInterval,
    estimate: (source) => {
      const { accumulator } = source;
      const breaches = [
        ...[...source.budgetEstimates.values()].map(({ yearBreach }) => yearBreach),
        ...accumulator.recovery.flatMap(({ slo }, i) =>
          slo.isScripted ? [] : rtoOrRpoBreachChance(accumulator, i, source),
        ),
      ];
      if (breaches.length === 0) return plainCompliance(source);
      if (source.years === undefined || !breaches.every((breach) => breach !== undefined)) return undefined;
      const shares = breaches.map((breach) => shareOf("years", complementInterval(breach)));
      return jointCompliance([plainCompliance(source), ...shares].filter((share) => share !== undefined));
    },
  },
  error_budget: {
    unit: "s/year",
    label: "error budget per year",
    detail: "page",
    description: "Downtime per year that the SLO allows. Exact.",
    format: ({ estimate }) => ({ estimate: formatDuration(estimate), interval: "" }),
    estimate: ({ accumulator, objective }) =>
      Number.isNaN(objective)
        ? undefined
        : valueWithoutInterval(
            (1 - objective) * YEAR,
            accumulator.replications,
            "downtime that the objective allows",
          ),
  },
  error_budget_left: {
    unit: "s/year",
    label: "error budget remaining per year",
    description: "Error budget minus expected downtime. Negative if the budget is exceeded.",
    format: formatDurationInterval,
    estimate: (source) =>
      Number.isNaN(source.objective) ? undefined : scaleInterval(budgetLeft(source), YEAR),
  },
  error_budget_left_share: {
    unit: "1",
    label: "share of error budget remaining",
    detail: "alone",
    description: "Remaining share of the error budget. Absent for an SLO of 100 %.",
    format: formatBudgetShareLeft,
    estimate: (source) =>
      source.objective < 1 ? scaleInterval(budgetLeft(source), 1 / (1 - source.objective)) : undefined,
  },
  replications_to_decide: {
    unit: "1",
    label: "replications needed for a verdict",
    detail: "alone",
    description:
      "Approximate total replications for an 80 % chance of a verdict; null if it cannot be estimated. Present if the verdict is undecided and no parameter is uncertain.",
    format: (replications) => ({ estimate: formatReplicationsToDecide(replications), interval: "" }),
    estimate: ({ accumulator, objective, unavailability, confidence, uncertainty }) => {
      if (
        !uncertainty.isNone ||
        hasQualifier(unavailability, "later years") ||
        availabilitySloWithVerdict({ objective }, complementInterval(unavailability))?.verdict !== "undecided"
      )
        return undefined;
      const number = replicationsToDecide(accumulator.downtimeShares.values(), 1 - objective, confidence);
      const open = largeEntriesAmong(wideningEntriesOf(accumulator)).filter(
        ({ entry }) => entry.measure === "downtime",
      );
      return valueWithoutInterval(
        Math.max(number, REPLICATIONS_TO_DECIDE_MIN, ...open.map(({ needed }) => needed)),
        accumulator.replications,
        "probably, by the estimate and its variance so far",
      );
    },
  },
} satisfies ServiceMetricCatalog;

/**
 * Estimates the share of years that meet a service's plain SLOs, which are those that count all downtime and
 * have no window.
 */
function plainCompliance(source: ServiceEstimatorInput): Interval | undefined {
  const { accumulator, years, yearly = [], confidence, uncertainty } = source;
  const objective = explicitLongRunTarget(source);
  if (Number.isNaN(objective) && yearly.length === 0) return undefined;
  const availability = Math.max(objective || 0, ...yearly.map((slo) => slo.availability ?? 0));
  const longest = Math.min(...yearly.map((slo) => slo.longest ?? Infinity));
  if (years !== undefined)
    return shareOf("years", compliantYearShare(source, { availability, longest }, yearly.length > 0));
  const { observed } = accumulator;
  const allowed = (1 - objective + SLO_ROUNDING_TOLERANCE) * observed;
  const meeting = shareOfReplicationsDownAtMost(accumulator, allowed, confidence, uncertainty);
  return shareOf(`histories of ${formatPeriodLength(observed)}`, meeting);
}

/**
 * Estimates the share of years that meet all of several SLOs, from the share for each SLO. The same long
 * outages usually breach all of them, so the estimate is the lowest share. The lower bound holds even if the
 * SLOs are breached in different years.
 */
function jointCompliance(shares: readonly Interval[]): Interval {
  const [lowest] = shares.toSorted((a, b) => a.estimate - b.estimate);
  if (shares.length === 1) return lowest;
  const lower = Math.max(0, 1 - shares.reduce((sum, share) => sum + 1 - share.lower, 0));
  return { ...lowest, lower, method: `${lowest.method}; lowest of ${shares.length} SLOs, Bonferroni bound` };
}

function shareOf(periods: string, share: Interval | undefined): Interval | undefined {
  return share && { ...share, method: `share of ${periods}; ${share.method}` };
}

/**
 * Returns the remaining error budget as a share of time: the allowed unavailability minus the estimated one.
 */
function budgetLeft({ objective, unavailability }: ServiceEstimatorInput): Interval {
  const allowed = 1 - objective;
  return {
    ...unavailability,
    estimate: allowed - unavailability.estimate,
    lower: allowed - unavailability.upper,
    upper: allowed - unavailability.lower,
  };
}
