/** Estimates what the rollouts of each recurring change achieved. */
import { sum } from "../../statistics/sum.ts";
import { LATE_SHARE_MAX } from "../../warnings/unkept-intervals.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";
import { collectMetricValues, estimateCatalogMetrics } from "../definitions/metric.ts";
import { ROLLOUT_METRICS } from "../definitions/rollout.ts";
import { MetricLookup, type MetricRow } from "./metric-rows.ts";
import type { ChangeResult } from "./result.ts";

export type RolloutRun = Pick<RunAccumulator, "model" | "rollouts" | "uncertainty">;

/** Returns the changes of which any target had its turn. */
export function estimateChanges(
  { model, rollouts, uncertainty }: RolloutRun,
  confidence: number,
): ChangeResult[] {
  const observed = model.horizon - model.warmUp;
  return rollouts.records
    .map((record) => ({
      name: record.name,
      metrics: estimateCatalogMetrics(ROLLOUT_METRICS, { record, observed, confidence, uncertainty }),
    }))
    .filter(({ metrics }) => metrics.skipped_share !== undefined);
}

/** Returns the changes in the stored metrics of one design. */
export function changesInRows(rows: readonly MetricRow[]): ChangeResult[] {
  const own = rows.filter(({ metric }) => Object.hasOwn(ROLLOUT_METRICS, metric.split("/")[0]));
  const lookup = new MetricLookup(own);
  const subject = own[0]?.subject;
  return lookup.each(subject, "skipped_share").map(({ of: name }) => ({
    name,
    metrics: collectMetricValues(ROLLOUT_METRICS, (metric) => lookup.find(subject, `${metric}/${name}`)),
  }));
}

/** Warns about each change whose targets are updated less often than it plans. */
export function lateChangeWarnings(run: RolloutRun): Warning[] {
  // The warnings quote no interval, so any level will do.
  const estimates = estimateChanges(run, 0.95);
  return run.rollouts.records.flatMap(({ name, every, cluster, skipped, dropped }) => {
    const { update_interval, skipped_share } = estimates.find((each) => each.name === name)?.metrics ?? {};
    const isLate = update_interval
      ? update_interval.estimate > (1 + LATE_SHARE_MAX) * every
      : sum(skipped.values()) + sum(dropped.values()) > 0;
    const figures = {
      interval_s: every,
      ...(update_interval === undefined && { cluster }),
      achieved_s: update_interval?.estimate,
      skipped_share: skipped_share?.estimate ?? 0,
    };
    return isLate ? toWarning({ code: "rollouts-wait", parts: [name], figures }) : [];
  });
}
