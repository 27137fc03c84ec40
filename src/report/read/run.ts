/** Reads the folder of a run for its HTML report: the result, and chart data from the larger tables. */

import type { NumberList } from "../../metrics/accumulators/number-list.ts";
import type { SimulatedOutageStore } from "../../metrics/accumulators/outage-log.ts";
import type { ServiceAccumulator } from "../../metrics/accumulators/service-accumulator.ts";
import { ServiceAccumulators, serviceTablesOf } from "../../metrics/accumulators/service-accumulators.ts";
import { readStoredRowBatches } from "../../metrics/accumulators/stored-rows.ts";
import { annualDowntimeEstimators } from "../../metrics/definitions/service/periods.ts";
import type { RunManifest } from "../../metrics/estimates/manifest.ts";
import { parameterUncertaintyOf } from "../../model/uncertainty/uncertain-parameters.ts";
import { readResult, type StoredResult } from "../../runner/stored/read-result.ts";
import { survivalCurve } from "../../statistics/survival.ts";
import {
  sortedDistinctValues,
  weightedCdfEstimator,
  weightedPercentiles,
} from "../../statistics/weighted-quantile.ts";
import type { SurvivalChartPoint } from "../charts/index.ts";
import { servicesInDisplayOrder } from "../views/services.ts";
import type { RunReportData, ServiceWithChartData } from "./run-data.ts";
import { downsampleSurvivalCurve } from "./thin.ts";

/**
 * The maximum number of services that the report shows in detail. The others appear only under "All metrics".
 */
const SHOWN_MAX = 10;

/** Reads the run in `folder`. Rejects with a ResultsError if a file is missing or damaged. */
export async function readRunReportData(folder: string, run: RunManifest): Promise<RunReportData> {
  const stored = await readResult(folder, run);
  return { ...stored, shown: await readShown(stored) };
}

/** Reads the outage durations and yearly downtimes of the services that are shown in detail. */
async function readShown({ folder, result }: StoredResult): Promise<ServiceWithChartData[]> {
  const services = servicesInDisplayOrder(result, SHOWN_MAX);
  if (services.length === 0 || result.run.metrics_only) return [];
  const numbers = services.map((service) => result.services.indexOf(service));
  const { horizon_s: horizon, warm_up_s: warmUp, seed, unknowns = [] } = result.run;
  const model = {
    services: result.services.map(({ name, metrics }) => ({
      name,
      hasData: metrics.chance_of_data_loss && (true as const),
    })),
    horizon,
    warmUp,
  };
  const uncertainty = parameterUncertaintyOf(seed, { unknowns: { inputs: unknowns } });
  const records = new ServiceAccumulators(model, numbers);
  const run = { folder, model, finished: result.run.replications.finished };
  for await (const { batches } of readStoredRowBatches(run, serviceTablesOf(model))) records.add(batches);
  return services.map((service, index) => {
    const record = records.of(numbers[index]);
    const { outages, hasBranches, losses } = record;
    const { confidence } = result.run;
    return {
      ...service,
      index,
      hasBranches,
      survival: hasBranches
        ? weightedSurvival(outages.durations, outages, confidence)
        : survivalOf(record, confidence),
      lossSurvival: losses?.largest ? weightedSurvival(losses.sizes, losses, confidence) : [],
      outages: outages.length,
      censored: outages.ended.values().filter((ended) => ended === 0).length,
      years: annualDowntimeEstimators(record, confidence, uncertainty)?.downtimes() ?? new Float64Array(0),
    };
  });
}

function survivalOf(
  { outages: { durations, ended } }: ServiceAccumulator,
  confidence: number,
): SurvivalChartPoint[] {
  if (durations.length === 0) return [];
  const { times, survival, lower, upper } = survivalCurve(durations.values(), ended.values(), confidence);
  const points = Array.from(times, (x, i) => ({ x, share: survival[i], lower: lower[i], upper: upper[i] }));
  return downsampleSurvivalCurve(points);
}

/** The approximate number of points in the survival curve of weighted outages or losses. */
const POINTS = 100;

/**
 * Returns the survival curve of the weighted `sizes`, reduced to about `POINTS` points. The curve also has a
 * point at each percentile, so that the reduction never skips a duration that many outages have in common.
 */
function weightedSurvival(
  sizes: NumberList,
  rows: Pick<SimulatedOutageStore, "weights" | "replicationIndexes">,
  confidence: number,
): SurvivalChartPoint[] {
  const [values, weights, clusters] = [sizes, rows.weights, rows.replicationIndexes].map((column) =>
    column.values(),
  );
  const shareUpTo = weightedCdfEstimator({ values, weights, clusters }, confidence);
  const levels = sortedDistinctValues(values);
  const step = Math.max(1, (levels.length - 1) / POINTS);
  const shown = levels.filter((_, i) => Math.floor(i / step) > Math.floor((i - 1) / step));
  const percentiles = weightedPercentiles(values, weights);
  return Array.from(sortedDistinctValues(Float64Array.from([...shown, ...percentiles])), (x) => {
    const { estimate, lower, upper } = shareUpTo(x);
    return { x, share: 1 - estimate, lower: 1 - upper, upper: 1 - lower };
  });
}
