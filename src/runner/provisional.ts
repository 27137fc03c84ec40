/** Describes runs that are still in progress. */

import type { ServiceRecords } from "../metrics/accumulators/run-accumulator.ts";
import { estimateShareOfTime } from "../metrics/definitions/estimators.ts";
import { hasObjective } from "../model/services.ts";
import { scaleInterval } from "../statistics/interval.ts";
import { complementInterval } from "../statistics/nines.ts";
import { sum } from "../statistics/sum.ts";
import type { Estimate } from "../text/format/estimate.ts";
import { downtimeTextOrUnderOneSecond } from "../text/format/floored.ts";
import { DURATION_UNIT_SCALE, formatRoughInterval, joinEstimateAndInterval } from "../text/format/rough.ts";
import { YEAR } from "../text/units.ts";
import type { Evaluation } from "./evaluation/evaluation.ts";
import type { MultiRunOptions } from "./options.ts";
import { secondsSince } from "./pool/progress.ts";
import { type RunSize, replicationsForEstimate, targetPrecisionsByService } from "./precision.ts";
import { runSizingEstimates } from "./slo-intervals.ts";

export function formatProvisionalDowntime(seconds: Estimate): string {
  if (seconds.estimate === 0) return "none seen";
  return `${downtimeTextOrUnderOneSecond(seconds.estimate, joinEstimateAndInterval(formatRoughInterval(seconds, DURATION_UNIT_SCALE)))} a year`;
}

/**
 * Returns progress lines with the downtime so far: for up to four main services of a single run, or for the
 * main service of each of several runs.
 */
function provisionalDowntimeLines(runs: readonly ServiceRecords[], confidence: number): string[] {
  return runs.flatMap(({ model, services, replications, uncertainty }) => {
    if (replications < 2) return [];
    const rankOf = (i: number): number =>
      hasObjective(model.services[i]) ? 0 : model.services[i].role === "entry" ? 1 : 2;
    return [...services.keys()]
      .sort((a, b) => rankOf(a) - rankOf(b))
      .slice(0, runs.length > 1 ? 1 : 4)
      .map((i) => {
        const downtime = scaleInterval(
          estimateShareOfTime(services[i].downtimeShares.values(), { confidence, uncertainty }),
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
function expectedReplicationCount(
  accumulator: ServiceRecords,
  plan: RunSize | undefined,
  confidence: number,
): number {
  const { goal, replications: planned = 1 } = plan ?? {};
  const done = accumulator.replications;
  if (goal === undefined || done < FORECAST_AFTER) return planned;
  const intervals = runSizingEstimates(accumulator, goal, confidence);
  const needs = targetPrecisionsByService(goal, intervals.length).map(({ index, precision }) =>
    replicationsForEstimate(done, intervals[index], precision),
  );
  return Math.max(planned, Math.min(goal.maximum, Math.max(...needs)));
}

/**
 * Estimates one service's availability from the replications so far. It uses the first service with an SLO,
 * or else the first entry point, or else the first service.
 */
function currentAvailability(accumulator: ServiceRecords, confidence: number) {
  const { services } = accumulator.model;
  const withObjective = services.findIndex(hasObjective);
  const index =
    withObjective >= 0
      ? withObjective
      : Math.max(
          0,
          services.findIndex(({ role }) => role === "entry"),
        );
  if (services.length === 0 || accumulator.replications === 0) return undefined;
  const unavailability = estimateShareOfTime(accumulator.services[index].downtimeShares.values(), {
    confidence,
    uncertainty: accumulator.uncertainty,
  });
  return { service: services[index].name, availability: complementInterval(unavailability) };
}

/** Returns a callback that reports the progress of the first of `runs` that has not finished its stage. */
export function runProgressReporter(
  runs: readonly Evaluation[],
  { onProgress, confidence }: MultiRunOptions,
): (design: number) => void {
  const start = performance.now();
  const accumulators = runs.map(({ accumulator }) => accumulator);
  const provisional = (): string[] => provisionalDowntimeLines(accumulators, confidence);
  let share = 0;
  const overall = (): number => {
    const each = Math.max(
      ...runs.map((run) => expectedReplicationCount(run.accumulator, run.runSize, confidence)),
    );
    share = Math.max(share, sum(runs.map((run) => run.replications)) / runs.length / each);
    return share;
  };
  return (index) => {
    const run = runs[index];
    const done = run.replications;
    const of = run.runSize?.replications ?? 0;
    if (done < of && runs.slice(0, index).some(({ replications }) => replications < of)) return;
    const current = () => currentAvailability(run.accumulator, confidence);
    onProgress?.(
      { phase: "run", done, of, elapsed: secondsSince(start), current, overall, provisional },
      index,
    );
  };
}
