/**
 * Compares the downtime of a design with that of today's design, and finds the main cause of the difference.
 */

import { estimateShareOfTime } from "../../metrics/definitions/estimators.ts";
import { negligibleDowntimeOf } from "../../metrics/definitions/service/negligible.ts";
import { slosOf } from "../../metrics/definitions/service/thresholds.ts";
import { scaleInterval } from "../../statistics/interval.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { sumBy } from "../../statistics/sum.ts";
import { YEAR } from "../../text/units.ts";
import type { DesignEvaluation } from "../designs/design-evaluation.ts";
import { type StoredEstimate, toStoredEstimate, widenedForUnsampledHarm } from "../designs/figures.ts";
import type { WeightedServices } from "./average-vm.ts";
import { type ComparedDowntime, isSignificantDowntimeChange } from "./sizing.ts";

/**
 * Returns `a` minus `b`. The estimates count as independent, because each platform has its own sampling plan
 * and run length.
 */
export function subtractEstimates(a: StoredEstimate, b: StoredEstimate): StoredEstimate {
  const estimate = a.estimate - b.estimate;
  const margin = (own: number | null, other: number | null): number =>
    Math.sqrt(((own ?? Infinity) - a.estimate) ** 2 + ((other ?? Infinity) - b.estimate) ** 2);
  return toStoredEstimate({
    estimate,
    lower: estimate - margin(a.lower, b.upper),
    upper: estimate + margin(a.upper, b.lower),
  });
}

/**
 * Compares the weighted downtime of a design with today's, for the services that `servicesOf` returns. To
 * find the main cause of a difference, this function also calls `servicesOf` once for each of `clusters`,
 * which returns only that cluster's services.
 */
export function comparedDowntime(
  [evaluation, today]: readonly DesignEvaluation[],
  confidence: number,
  servicesOf: (evaluation: DesignEvaluation, cluster?: string) => WeightedServices,
  clusters: readonly (string | undefined)[] = [undefined],
): ComparedDowntime {
  const [after, before] = [evaluation, today].map((each) => {
    const shares = each.downtimes(servicesOf(each)).map((seconds) => seconds / YEAR);
    const share = estimateShareOfTime(shares, { confidence, uncertainty: each.accumulator.uncertainty });
    return toStoredEstimate(widenedForUnsampledHarm(scaleInterval(share, YEAR), servicesOf, each));
  });
  const change = evaluation === today ? null : subtractEstimates(after, before);
  const figures = {
    downtime_s_per_year: after,
    change_s_per_year: change,
    negligible_s_per_year: negligibleChangeOf(evaluation, servicesOf(evaluation).services),
  };
  if (change === null || !isSignificantDowntimeChange(figures)) return { ...figures, main_cause: null };
  const changes = clusters.flatMap((cluster) => {
    const [now, old] = [evaluation, today].map((each) => yearlyCauses(each, servicesOf(each, cluster)));
    return [...new Set([...now.keys(), ...old.keys()])].map((cause) => {
      const [a, b] = [now, old].map((causes) => causes.get(cause) ?? { mean: 0, variance: 0 });
      // Rank each cause by a lower confidence bound on its contribution to the change in downtime, so that a
      // rare cause does not come first by chance.
      const least = Math.sign(change.estimate) * (a.mean - b.mean) - 2 * Math.sqrt(a.variance + b.variance);
      return { least, main: { cause, cluster: cluster ?? null, change_s_per_year: a.mean - b.mean } };
    });
  });
  const [first] = changes.sort((a, b) => b.least - a.least);
  return { ...figures, main_cause: first?.least > 0 ? first.main : null };
}

/** Returns the smallest difference in downtime that matters to any of `services`, in seconds per year. */
export function negligibleChangeOf({ model }: DesignEvaluation, services: readonly number[]): number {
  return negligibleDowntimeOf(services.flatMap((service) => slosOf(model.services[service])));
}

const BATCHES = 12;

/**
 * Returns the downtime per year of each cause, and the variance of that estimate, by the method of batch
 * means.
 */
function yearlyCauses(
  evaluation: DesignEvaluation,
  services: WeightedServices,
): Map<string, { mean: number; variance: number }> {
  const ends = Array.from({ length: BATCHES + 1 }, (_, i) =>
    Math.floor((i * evaluation.replications) / BATCHES),
  );
  const sums = ends.map((end) => evaluation.causes(services, end));
  const causes = [...sums[BATCHES]].filter(([, seconds]) => seconds > 0);
  const scale = momentsOf(evaluation.downtimes(services)).mean / sumBy(causes, ([, seconds]) => seconds);
  return new Map(
    causes.map(([cause, seconds]) => {
      const residuals = ends
        .slice(1)
        .map(
          (end, i) =>
            scale *
            ((sums[i + 1].get(cause) ?? 0) -
              (sums[i].get(cause) ?? 0) -
              (seconds * (end - ends[i])) / evaluation.replications),
        );
      return [
        cause,
        {
          mean: scale * seconds,
          variance: (sumBy(residuals, (each) => each * each) * BATCHES) / (BATCHES - 1),
        },
      ];
    }),
  );
}
