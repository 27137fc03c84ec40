/** All that is promised of a service, and what came of it. */

import type { Promised, YearObjective } from "../../../model/services.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { formatExactPercent } from "../../../text/format/format.ts";
import { formatKept } from "../../../text/format/objective.ts";
import type { ValueFor } from "../metric.ts";
import { type Verdict, verdictOf } from "./objective.ts";
import type { ServiceFamilies } from "./source.ts";
import { yearsKeeping } from "./years.ts";

/** One SLO and its verdict. Without `years`, it is a long-run availability SLO. */
export interface Threshold extends Partial<YearObjective> {
  /** The SLO as text, such as "99.9 %" or "no outage over 1 h in 95 % of years". */
  readonly words: string;
  /** The estimated availability or share of years that comply. Undefined if there is too little data. */
  readonly reached: Interval | undefined;
  readonly verdict: Verdict;
}

export const BY_OBJECTIVE = {
  years_keeping: {
    unit: "1",
    each: "OBJECTIVE",
    description: "Share of years that meet one SLO that has the key `years`.",
    estimate: (source) =>
      (source.yearly ?? []).flatMap((objective) => {
        const value = yearsKeeping(source, objective);
        return value === undefined ? [] : { of: wordsOf(objective), value };
      }),
  },
} satisfies ServiceFamilies;

/** `kept` are the values of `years_keeping`. */
export function thresholdsOf(
  { objective, yearly = [] }: Promised,
  availability: Interval,
  kept: readonly ValueFor[],
): Threshold[] {
  const ofYears = yearly.map((one): Threshold => {
    const words = wordsOf(one);
    const reached = kept.find(({ of }) => of === words)?.value;
    return {
      ...one,
      words,
      reached,
      verdict: reached === undefined ? "undecided" : verdictOf(reached, one.years),
    };
  });
  if (Number.isNaN(objective)) return ofYears;
  const verdict = verdictOf(availability, objective);
  return [
    { availability: objective, words: formatExactPercent(objective), reached: availability, verdict },
    ...ofYears,
  ];
}

/** Missed if any is, met if all are; undefined of none. */
export function verdictOnAll(all: readonly { readonly verdict: Verdict }[]): Verdict | undefined {
  return (["missed", "undecided", "met"] as const).find((one) => all.some(({ verdict }) => verdict === one));
}

function wordsOf(objective: YearObjective): string {
  return `${formatKept(objective)} in ${formatExactPercent(objective.years)} of years`;
}
