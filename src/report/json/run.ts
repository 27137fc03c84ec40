/** The output of `quorate run --json`: run.json, the folder, and the rows of the metrics table. */
import { metricRows } from "../../metrics/estimates/metric-rows.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import { precisionShortfallOf } from "../views/shortfall.ts";

/** Builds the JSON of a run. A variant of a comparison cannot be resumed alone, so it has no `shortfall`. */
export function runJson(result: Result, folder: string, isVariant = false): Record<string, unknown> {
  const { run } = result;
  const metrics = metricRows(result, { name: run.scenario.name, cost: run.cost });
  return {
    ...run,
    folder,
    ...(!isVariant && precisionShortfallJson([result], folder, run.timing)),
    metrics: metrics.map(({ variant: _variant, ...metric }) => metric),
  };
}

/**
 * Returns the JSON field `shortfall` if `runs` missed their target precision, and otherwise an empty object.
 * The estimated time to reach that precision goes in `timing`, the only field that may differ between
 * identical runs.
 */
export function precisionShortfallJson(
  runs: readonly Result[],
  folder: string,
  timing = {},
): Record<string, unknown> {
  const shortfall = precisionShortfallOf(runs, { folder });
  if (shortfall === undefined) return {};
  const {
    services,
    precision,
    reached = null,
    replications = null,
    command = null,
    seconds = null,
  } = shortfall;
  return {
    shortfall: { services, precision, reached, replications, command },
    timing: { ...timing, shortfall_s: seconds },
  };
}
