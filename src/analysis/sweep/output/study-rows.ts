/**
 * Builds the rows that a sweep writes to the designs, metrics and causes tables, which it has in common with
 * batches and comparisons.
 */

import type { ServiceRootCauseRow } from "../../../metrics/estimates/causes.ts";
import { type MetricRow, metricRows } from "../../../metrics/estimates/metric-rows.ts";
import type { ColumnDefinition } from "../../../tables/table.ts";
import { DESIGNS_TABLE } from "../../../tables/tables.ts";
import type { VaryingInput } from "../../study/design-inputs.ts";
import { designsTable } from "../../study/designs-table.ts";
import type { StudyRows } from "../../study/tables.ts";
import { designVariantName } from "../parameters/names.ts";
import type { SweepParameter } from "../parameters/parameter.ts";
import { isScenarioParameter } from "../parameters/scenarios.ts";
import type { SimulatedDesign } from "../simulation/design-accumulator.ts";
import { DESIGN_NUMBER_COLUMN, SCENARIO_COLUMN } from "./tables.ts";

const LABEL_COLUMN: ColumnDefinition = {
  name: "label",
  type: "name",
  dictionary: "labels",
  description: "Label of the design in the table of --designs.",
};

export function sweepStudyRows(
  parameters: readonly SweepParameter[],
  inputs: readonly VaryingInput[],
  designs: readonly SimulatedDesign[],
): Required<StudyRows> {
  const hasScenarios = parameters.some(isScenarioParameter);
  const keys = designs.map((design) => ({
    variant: designVariantName(design),
    point: design.number,
    ...(hasScenarios && { [SCENARIO_COLUMN.name]: design.values[0]?.text ?? null }),
    ...(design.label !== undefined && { label: design.label }),
  }));
  const keyColumns = [
    ...DESIGNS_TABLE.columns,
    DESIGN_NUMBER_COLUMN,
    ...(hasScenarios ? [SCENARIO_COLUMN] : []),
    ...(designs[0]?.label === undefined ? [] : [LABEL_COLUMN]),
  ];
  return {
    designs: designsTable(keys, inputs, keyColumns, Infinity),
    metrics: sweepMetricRows(designs),
    causes: sweepCauseRows(designs),
  };
}

export function sweepCauseRows(designs: readonly SimulatedDesign[]): ServiceRootCauseRow[] {
  return designs.flatMap((design) =>
    (design.causes ?? []).map((row) => ({ ...row, variant: designVariantName(design) })),
  );
}

/** Yields the rows one design at a time, because a large sweep has millions. */
export function* sweepMetricRows(designs: readonly SimulatedDesign[]): Generator<MetricRow> {
  for (const design of designs) {
    const { costUnit } = design.summary;
    yield* metricRows(design, {
      name: designVariantName(design),
      cost: costUnit && { ...costUnit, items: [] },
    });
  }
}
