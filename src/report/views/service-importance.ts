/** The one order of importance in which `run`, `compare`, `sweep` and the reports list services. */
import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import { negligibleDowntimeThreshold } from "../../statistics/nines.ts";
import { sumBy } from "../../statistics/sum.ts";
import type { Estimate } from "../../text/format/format.ts";

/** What one run or design found for a service. The downtime and its budget are in seconds per year. */
export interface ServiceFinding {
  readonly verdict: SloVerdict | undefined;
  readonly cost: number | undefined;
  readonly downtime: Estimate;
  readonly budget: number | undefined;
}

export interface ServiceImportance {
  /** The position of the verdict in `VERDICTS_BY_URGENCY`. */
  readonly urgency: number;
  /** The service's share of the cost of all outages. */
  readonly costShare: number;
  readonly budgetShare: number;
  /** Whether the downtime is certainly too small to matter for the SLO and for the cost. */
  readonly isNegligible: boolean;
}

const VERDICTS_BY_URGENCY = ["missed", "undecided", "met", undefined];
const MET = VERDICTS_BY_URGENCY.indexOf("met");
/** A longer downtime per year, in seconds, is worth showing however large the error budget is. */
const NEGLIGIBLE_DOWNTIME_MAX = 60;
const NEGLIGIBLE_COST_SHARE = 0.01;
const COST_SHARE_ALWAYS_SHOWN = 0.1;

/** Rates the services of one run or design. */
export function importancesOf(findings: readonly ServiceFinding[]): ServiceImportance[] {
  const total = sumBy(findings, ({ cost }) => cost || 0);
  return findings.map(({ verdict, cost, downtime, budget }) => {
    const urgency = VERDICTS_BY_URGENCY.indexOf(verdict);
    const costShare = cost ? cost / total : 0;
    const floor = Math.min(NEGLIGIBLE_DOWNTIME_MAX, negligibleDowntimeThreshold(budget));
    const isSmall = downtime.upper < floor && costShare < NEGLIGIBLE_COST_SHARE;
    return {
      urgency,
      costShare,
      budgetShare: budget ? downtime.estimate / budget : 0,
      isNegligible: isSmall && urgency >= MET,
    };
  });
}

/** Rates a service that several designs have by the worst of each of its figures. */
export function highestImportance(all: readonly ServiceImportance[]): ServiceImportance {
  return all.reduce(
    (a, b) => ({
      urgency: Math.min(a.urgency, b.urgency),
      costShare: Math.max(a.costShare, b.costShare),
      budgetShare: Math.max(a.budgetShare, b.budgetShare),
      isNegligible: a.isNegligible && b.isNegligible,
    }),
    { urgency: VERDICTS_BY_URGENCY.length - 1, costShare: 0, budgetShare: 0, isNegligible: true },
  );
}

/**
 * Sorts a missed and then an undecided SLO first, then by the cost of outages, and then by the share of the
 * error budget. Negligible services come last.
 */
export function byImportance(a: ServiceImportance, b: ServiceImportance): number {
  return (
    Math.min(a.urgency, MET) - Math.min(b.urgency, MET) ||
    Number(a.isNegligible) - Number(b.isNegligible) ||
    b.costShare - a.costShare ||
    a.urgency - b.urgency ||
    b.budgetShare - a.budgetShare
  );
}

/** Returns whether a service has a row even where the limit of rows would leave it out. */
export function isAlwaysShown({ costShare }: ServiceImportance): boolean {
  return costShare >= COST_SHARE_ALWAYS_SHOWN;
}
