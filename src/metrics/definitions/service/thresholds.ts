/** Evaluates all SLOs of a service, long-run and yearly. */

import type { ServiceObjectives, YearObjective } from "../../../model/services.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { formatExactPercent } from "../../../text/format/format.ts";
import { formatAnnualSlo } from "../../../text/format/objective.ts";
import type { FamilyValue } from "../metric.ts";
import { type SloVerdict, verdictOf } from "./objective.ts";
import type { ServiceFamilies } from "./source.ts";
import { compliantYearShare } from "./years.ts";

/**
 * One SLO and its verdict. If `years` (the required share of compliant years) is absent, this is an SLO for
 * long-run availability.
 */
export interface Threshold extends Partial<YearObjective> {
  /** The SLO as text, such as "99.9 %" or "no outage over 1 h in 95 % of years". */
  readonly words: string;
  /**
   * The estimated availability or, for a yearly SLO, the estimated share of years that comply. Undefined if
   * there is too little data.
   */
  readonly reached: Interval | undefined;
  readonly verdict: SloVerdict;
}

export const BY_OBJECTIVE = {
  years_keeping: {
    unit: "1",
    each: "OBJECTIVE",
    description: "Share of years that meet one SLO that has the key `years`.",
    estimate: (source) =>
      (source.yearly ?? []).flatMap((objective) => {
        const value = compliantYearShare(source, objective);
        return value === undefined ? [] : { of: describeObjective(objective), value };
      }),
  },
} satisfies ServiceFamilies;

/**
 * Returns all SLOs of a service with their verdicts, the long-run SLO first. `compliance` holds the share of
 * years that meet each yearly SLO (the metric `years_keeping`).
 */
export function thresholdsOf(
  { objective, yearly = [] }: ServiceObjectives,
  availability: Interval,
  compliance: readonly FamilyValue[],
): Threshold[] {
  const yearlyThresholds = yearly.map((slo): Threshold => {
    const words = describeObjective(slo);
    const reached = compliance.find(({ of }) => of === words)?.value;
    return {
      ...slo,
      words,
      reached,
      verdict: reached === undefined ? "undecided" : verdictOf(reached, slo.years),
    };
  });
  if (Number.isNaN(objective)) return yearlyThresholds;
  const verdict = verdictOf(availability, objective);
  return [
    { availability: objective, words: formatExactPercent(objective), reached: availability, verdict },
    ...yearlyThresholds,
  ];
}

/**
 * Returns the worst verdict of `slos`: missed if any is missed, and met only if all are met. Returns
 * undefined for an empty list.
 */
export function overallVerdict(slos: readonly { readonly verdict: SloVerdict }[]): SloVerdict | undefined {
  return (["missed", "undecided", "met"] as const).find((candidate) =>
    slos.some(({ verdict }) => verdict === candidate),
  );
}

function describeObjective(objective: YearObjective): string {
  return `${formatAnnualSlo(objective)} in ${formatExactPercent(objective.years)} of years`;
}
