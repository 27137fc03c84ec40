/** How a service stands against its objective: whether it is met, in how many years, and what is left of the downtime it allows. */

import { type Interval, scaleInterval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { replicationsToDecide } from "../../../statistics/replications-to-decide.ts";
import { formatDuration, formatDurationInterval, formatShare } from "../../../text/format/format.ts";
import { formatReplicationsToDecide, formatShareLeft } from "../../../text/format/objective.ts";
import { formatSpan } from "../../../text/format/span.ts";
import { YEAR } from "../../../text/units.ts";
import { wholeYears } from "../../accumulators/yearly-downtime.ts";
import { exact } from "../metric.ts";
import type { ServiceMetrics, ServiceSource } from "./source.ts";
import { historiesUpTo } from "./spans.ts";
import { OBJECTIVE_TOLERANCE, yearsKeeping } from "./years.ts";

/**
 * - `met`: the whole confidence interval is at or above the SLO.
 * - `missed`: the whole confidence interval is below the SLO.
 * - `undecided`: the confidence interval includes the SLO, or there are too few replications.
 */
export type Verdict = "met" | "missed" | "undecided";

export interface Objective {
  /** The target availability, from 0 to 1. */
  readonly availability: number;
  readonly verdict: Verdict;
}

/**
 * Fewer replications than this decide nothing. Downtime is so skewed that the interval from a handful often holds none
 * of the bad years: of 20 runs, 10 of four replications, 4 of ten and none of twenty had one below the true mean.
 */
export const REPLICATIONS_TO_DECIDE_MIN = 20;

/** What came of an objective; undefined when none is stated (NaN). */
export function objectiveOf(wanted: number, availability: Interval): Objective | undefined {
  return Number.isNaN(wanted)
    ? undefined
    : { availability: wanted, verdict: verdictOf(availability, wanted) };
}

export function verdictOf(availability: Interval, objective: number): Verdict {
  if (availability.observations < REPLICATIONS_TO_DECIDE_MIN) return "undecided";
  if (availability.lower >= objective) return "met";
  return availability.upper < objective ? "missed" : "undecided";
}

const YEARS_THAT_MEET = "share of years meeting the SLO";

/** Nothing is said without an objective. */
export const OBJECTIVE = {
  chance_of_meeting_objective: {
    unit: "1",
    label: YEARS_THAT_MEET,
    labelOf: ({ observed }) =>
      wholeYears(observed) > 0
        ? YEARS_THAT_MEET
        : `share of periods (${formatSpan(observed)}) meeting the SLO`,
    description:
      "Share of years that meet all SLOs of the service. Share of replications if those are shorter than a year, as `method` states.",
    tell: formatShare,
    estimate: (source) => {
      const { record, years, objective, yearly = [], confidence, doubt } = source;
      if (Number.isNaN(objective) && yearly.length === 0) return undefined;
      const availability = Math.max(objective || 0, ...yearly.map((one) => one.availability ?? 0));
      const longest = Math.min(...yearly.map((one) => one.longest ?? Infinity));
      if (years !== undefined) return shareOf("years", yearsKeeping(source, { availability, longest }));
      const { observed } = record;
      const meeting = historiesUpTo(
        record,
        (1 - objective + OBJECTIVE_TOLERANCE) * observed,
        confidence,
        doubt,
      );
      return shareOf(`histories of ${formatSpan(observed)}`, meeting);
    },
  },
  error_budget: {
    unit: "s/year",
    label: "error budget per year",
    detail: "page",
    description: "Downtime per year that the SLO allows. Exact.",
    tell: ({ estimate }) => ({ estimate: formatDuration(estimate), interval: "" }),
    estimate: ({ record, objective }) =>
      Number.isNaN(objective)
        ? undefined
        : exact((1 - objective) * YEAR, record.replications, "downtime that the objective allows"),
  },
  error_budget_left: {
    unit: "s/year",
    label: "error budget remaining per year",
    description: "Error budget minus expected downtime. Negative if the budget is exceeded.",
    tell: formatDurationInterval,
    estimate: (source) =>
      Number.isNaN(source.objective) ? undefined : scaleInterval(budgetLeft(source), YEAR),
  },
  error_budget_left_share: {
    unit: "1",
    label: "share of error budget remaining",
    detail: "alone",
    description: "Remaining share of the error budget. Absent for an SLO of 100 %.",
    tell: formatShareLeft,
    estimate: (source) =>
      source.objective < 1 ? scaleInterval(budgetLeft(source), 1 / (1 - source.objective)) : undefined,
  },
  replications_to_decide: {
    unit: "1",
    label: "replications needed for a verdict",
    detail: "alone",
    description:
      "Approximate total replications for an 80 % chance of a verdict; null if it cannot be estimated. Present if the verdict is undecided and no parameter is uncertain.",
    tell: (replications) => ({ estimate: formatReplicationsToDecide(replications), interval: "" }),
    estimate: ({ record, objective, unavailability, confidence, doubt }) => {
      if (
        !doubt.isNone ||
        objectiveOf(objective, complementInterval(unavailability))?.verdict !== "undecided"
      )
        return undefined;
      const number = replicationsToDecide(record.downtimeShares.values(), 1 - objective, confidence);
      return exact(
        Math.max(number, REPLICATIONS_TO_DECIDE_MIN),
        record.replications,
        "probably, by the estimate and its variance so far",
      );
    },
  },
} satisfies ServiceMetrics;

function shareOf(what: string, share: Interval | undefined): Interval | undefined {
  return share && { ...share, method: `share of ${what}; ${share.method}` };
}

/** Share of the time that may still be down. */
function budgetLeft({ objective, unavailability }: ServiceSource): Interval {
  const allowed = 1 - objective;
  return {
    ...unavailability,
    estimate: allowed - unavailability.estimate,
    lower: allowed - unavailability.upper,
    upper: allowed - unavailability.lower,
  };
}
