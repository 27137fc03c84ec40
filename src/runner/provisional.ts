/** Describes runs that are still in progress. */

import type { RunAccumulator } from "../metrics/accumulators/run-accumulator.ts";
import { shareOfTime } from "../metrics/definitions/estimators.ts";
import { hasObjective } from "../model/services.ts";
import { scaleInterval } from "../statistics/interval.ts";
import type { Estimate } from "../text/format/estimate.ts";
import { flooredDowntimeText } from "../text/format/floored.ts";
import { formatRoughInterval, joinEstimateAndInterval, TIME_SCALE } from "../text/format/rough.ts";
import { YEAR } from "../text/units.ts";
import { precisionOf, type RunSizePlan, replicationsForPrecision, serviceGoals } from "./precision.ts";
import { decidingEstimates } from "./slo-intervals.ts";

export function formatProvisionalDowntime(seconds: Estimate): string {
  if (seconds.estimate === 0) return "none seen";
  return `${flooredDowntimeText(seconds.estimate, joinEstimateAndInterval(formatRoughInterval(seconds, TIME_SCALE)))} a year`;
}

/**
 * Returns progress lines with the downtime so far: for up to four main services of a single run, or for the
 * main service of each of several runs.
 */
export function provisionalDowntimes(runs: readonly RunAccumulator[], confidence: number): string[] {
  return runs.flatMap(({ model, services, replications, uncertainty }) => {
    if (replications < 2) return [];
    const rankOf = (i: number): number =>
      hasObjective(model.services[i]) ? 0 : model.services[i].role === "entry" ? 1 : 2;
    return [...services.keys()]
      .sort((a, b) => rankOf(a) - rankOf(b))
      .slice(0, runs.length > 1 ? 1 : 4)
      .map((i) => {
        const downtime = scaleInterval(
          shareOfTime(services[i].downtimeShares.values(), { confidence, uncertainty }),
          YEAR,
        );
        return `  downtime of ${model.services[i].name}${runs.length > 1 ? ` in ${model.name}` : ""}: ${formatProvisionalDowntime(downtime)}`;
      });
  });
}

/**
 * The number of replications needed before a run's final size is forecast. With fewer, the variance estimate
 * is too unreliable.
 */
const FORECAST_AFTER = 10;

/** Predicts the total number of replications that a run will need. */
export function expectedReplicationCount(
  accumulator: RunAccumulator,
  plan: RunSizePlan | undefined,
  confidence: number,
): number {
  const { goal, replications: planned = 1 } = plan ?? {};
  const done = accumulator.replications;
  if (goal === undefined || done < FORECAST_AFTER) return planned;
  const intervals = decidingEstimates(accumulator, goal, confidence);
  const needs = serviceGoals(goal, intervals.length).map(({ index, precision }) =>
    intervals[index].exemption ? 0 : replicationsForPrecision(done, precisionOf(intervals[index]), precision),
  );
  return Math.max(planned, Math.min(goal.maximum, Math.max(...needs)));
}
