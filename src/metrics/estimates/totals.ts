/** Estimates the totals over services, and finds them again among the rows of metrics.arrow. */
import { entryIn } from "../../kernel/entry-in.ts";
import type { Interval } from "../../statistics/interval.ts";
import { asExact } from "../../statistics/qualifiers.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";
import type { Total } from "../accumulators/total-accumulator.ts";
import {
  collectMetricFamilyValues,
  collectMetricValues,
  estimateCatalogMetrics,
  normalizeInterval,
} from "../definitions/metric.ts";
import { annualDowntimeEstimators } from "../definitions/service/periods.ts";
import { weightedShares, weightedUnavailability } from "../definitions/service/weighted.ts";
import { TOTAL_METRIC_FAMILIES, TOTAL_METRICS, type TotalSource } from "../definitions/total.ts";
import { MetricLookup, type MetricRow } from "./metric-rows.ts";
import type { TotalResult } from "./result.ts";

export function estimateTotals(accumulator: RunAccumulator, confidence: number): TotalResult[] {
  const { model, services, uncertainty } = accumulator;
  const finish = (value: Interval): Interval => normalizeInterval(model.isExact?.() ? asExact(value) : value);
  return accumulator.totals.map(({ total, mean }) => {
    const source: TotalSource = {
      total,
      confidence,
      uncertainty,
      shares: weightedShares(services, total.members),
      unavailability: weightedUnavailability(services, total.members, { confidence, uncertainty }),
      years: annualDowntimeEstimators(mean, confidence, uncertainty),
      causes: model.isMetricsOnly ? new Map() : sharesByCause(accumulator, total),
    };
    return {
      name: total.name,
      metrics: estimateCatalogMetrics(TOTAL_METRICS, source, finish),
      each: collectMetricFamilyValues(TOTAL_METRIC_FAMILIES, (family) =>
        TOTAL_METRIC_FAMILIES[family].estimate(source).map(({ of, value }) => ({ of, value: finish(value) })),
      ),
    };
  });
}

function sharesByCause(
  { model, attributed, replications }: RunAccumulator,
  { members }: Total,
): Map<string, Float64Array> {
  const names = model.likeCauses?.() ?? model.causes;
  const observed = model.horizon - model.warmUp;
  const causes = new Map<string, Float64Array>();
  for (const { service, weight } of members) {
    const own = attributed[service];
    for (const cause of own.byCause.codes) {
      const shares = entryIn(causes, names[cause] ?? "unknown", () => new Float64Array(replications));
      for (const [i, seconds] of own.of(own.byCause, cause).entries())
        shares[i] += (weight * seconds) / observed;
    }
  }
  return causes;
}

export function isMetricOfTotal(metric: string): boolean {
  return metric.startsWith("total_");
}

/** Returns the totals of one design. Releases before 0.12.0 stored none. */
export function totalsInRows(rows: readonly MetricRow[]): TotalResult[] {
  const own = rows.filter(({ metric }) => isMetricOfTotal(metric));
  const lookup = new MetricLookup(own);
  return own
    .filter(({ metric }) => metric === "total_services")
    .map(({ subject: name }) => ({
      name,
      metrics: collectMetricValues(TOTAL_METRICS, (metric) => lookup.find(name, metric)),
      each: collectMetricFamilyValues(TOTAL_METRIC_FAMILIES, (family) => lookup.each(name, family)),
    }));
}
