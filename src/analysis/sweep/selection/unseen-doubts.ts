/** Marks a sweep's selection as undecided if harm that its replications have not sampled could reverse it. */

import { isWidenedForUnsampledHarm } from "../../../metrics/definitions/service/account-margins.ts";
import { isParameterUncertaintyDominant } from "../../../metrics/estimates/verdict-reason.ts";
import { hasQualifier } from "../../../statistics/qualifiers.ts";
import type { SweepDesignResult } from "../simulation/design-accumulator.ts";
import type { SweepSelectionResult } from "./selector.ts";

/** Returns `choice`, but undecided if unseen failures could make the selected design the wrong one. */
export function undecidedIfUnseenFailuresMatter(
  choice: SweepSelectionResult,
  results: readonly SweepDesignResult[],
): SweepSelectionResult {
  const { selected, goal, statuses } = choice;
  if (selected === undefined) return choice;
  if (mayMissSlo(results[selected]))
    return { ...choice, isDecided: false, statuses: statuses.with(selected, "undecided") };
  if (goal === "cheapest") return choice;
  const rivals = [...results.keys()].filter(
    (number) => number !== selected && mayBeBetter(number, choice, results),
  );
  if (rivals.length === 0) return choice;
  return {
    ...choice,
    isDecided: false,
    statuses: statuses.map((status, number) => (rivals.includes(number) ? "standing" : status)),
  };
}

/** The selection tests only the mean of the replications, whereas a verdict allows for these doubts too. */
function mayMissSlo({ services }: SweepDesignResult): boolean {
  return services.some((service) =>
    service.thresholds.some(
      ({ verdict, reached, hasUnmodeledCauses }) =>
        verdict === "undecided" &&
        (hasUnmodeledCauses ||
          isParameterUncertaintyDominant(service) ||
          (reached !== undefined && isWidenedForUnsampledHarm(reached))),
    ),
  );
}

/** Returns whether the selected design could lose its lead over `point` once unseen failures count. */
function mayBeBetter(
  number: number,
  choice: SweepSelectionResult,
  results: readonly SweepDesignResult[],
): boolean {
  const {
    selected = number,
    services: [service],
    indifference: [zone],
    statuses,
  } = choice;
  if (statuses[number] !== "eliminated" && statuses[number] !== "alike") return false;
  const downtimeWithUnseen = ({ services, unseen = [] }: SweepDesignResult): number => {
    const seen =
      services.find(({ name }) => name === service)?.metrics.downtime_per_year.estimate ?? Infinity;
    return seen + (unseen.find((finding) => finding.service === service)?.downtime_per_year_s ?? 0);
  };
  const own = results[selected];
  const metrics = own.services.find(({ name }) => name === service)?.metrics;
  if (metrics !== undefined && hasQualifier(metrics.availability, "lasting effect"))
    return metrics.downtime_per_year.upper > downtimeWithUnseen(results[number]) + zone;
  const hasUnseen = own.unseen?.some((finding) => finding.service === service) ?? false;
  return hasUnseen && downtimeWithUnseen(own) > downtimeWithUnseen(results[number]) + zone;
}
