/** The output of `quorate run --json`: run.json, the folder, and the rows of the metrics table. */
import { metricRows } from "../../metrics/estimates/metric-rows.ts";
import type { Result } from "../../metrics/estimates/result.ts";

export function runJson(result: Result, folder: string): Record<string, unknown> {
  const { run } = result;
  const metrics = metricRows(result, { name: run.scenario.name, cost: run.cost });
  return { ...run, folder, metrics: metrics.map(({ variant: _variant, ...metric }) => metric) };
}
