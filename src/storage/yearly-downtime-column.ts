/**
 * Adds the column `downtime_per_year_s` to outages.arrow. The column can be computed only once the run's
 * total observed time is known.
 */

import { DOWNTIME_PER_YEAR_COLUMN } from "../tables/schemas/outages.ts";
import { YEAR } from "../text/units.ts";
import { columnPositionOf, type TableBatchReader, withComputedColumn } from "./table-source.ts";

/**
 * Returns a view of `outages` with the column `downtime_per_year_s`. `observed` is the total observed time of
 * all replications, in seconds.
 */
export function withDowntimePerYear(outages: TableBatchReader, observed: number): TableBatchReader {
  const weight = columnPositionOf(outages, "weight", "float64");
  const duration = columnPositionOf(outages, "duration_s", "float64");
  const years = observed / YEAR;
  return withComputedColumn(outages, DOWNTIME_PER_YEAR_COLUMN, ({ data: { children }, numRows }) => {
    const weights: Float64Array = children[weight].values;
    const durations: Float64Array = children[duration].values;
    const values = new Float64Array(numRows);
    for (let row = 0; row < numRows; row++) values[row] = (weights[row] * durations[row]) / years;
    return values;
  });
}
