/**
 * Builds the rows that a sweep writes to the designs, metrics and causes tables, which it has in common with
 * batches and comparisons.
 */
import type { ServiceCause } from "../../metrics/estimates/causes.ts";
import { type MetricRow, metricRows } from "../../metrics/estimates/metric-rows.ts";
import { DESIGNS } from "../../tables/tables.ts";
import type { VaryingInput } from "../study/design-inputs.ts";
import { designsTable } from "../study/designs-table.ts";
import type { StudyRows } from "../study/tables.ts";
import type { Parameter } from "./parameter.ts";
import { isScenarioParameter } from "./scenarios.ts";
import { POINT_COLUMN, SCENARIO_COLUMN, type SimulatedPoint } from "./tables.ts";

export function studyRows(
  parameters: readonly Parameter[],
  inputs: readonly VaryingInput[],
  points: readonly SimulatedPoint[],
): Required<StudyRows> {
  const hasScenarios = parameters.some(isScenarioParameter);
  const keys = points.map((point) => ({
    variant: designVariantName(point),
    point: point.number,
    ...(hasScenarios && { [SCENARIO_COLUMN.name]: point.values[0]?.text ?? null }),
  }));
  const keyColumns = [...DESIGNS.columns, POINT_COLUMN, ...(hasScenarios ? [SCENARIO_COLUMN] : [])];
  return {
    designs: designsTable(keys, inputs, keyColumns, Infinity),
    metrics: metricsOf(points),
    causes: causeRows(points),
  };
}

export function causeRows(points: readonly SimulatedPoint[]): ServiceCause[] {
  return points.flatMap((point) =>
    (point.causes ?? []).map((row) => ({ ...row, variant: designVariantName(point) })),
  );
}

/**
 * Returns the name that identifies a design in the `variant` column of the result tables, such as `design-3`.
 */
export function designVariantName({ number }: { readonly number: number }): string {
  return `design-${number}`;
}

/** Yields the rows one design at a time, because a large sweep has millions. */
function* metricsOf(points: readonly SimulatedPoint[]): Generator<MetricRow> {
  for (const point of points)
    yield* metricRows({ services: point.services }, { name: designVariantName(point) });
}
