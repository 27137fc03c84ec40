/**
 * Builds the table of a sweep's designs. Its schema has columns for the parameters, so it differs
 * between sweeps.
 */

import { type LabeledMetric, labeledMetrics } from "../../../metrics/definitions/metric.ts";
import { DATA_LOSS_METRICS } from "../../../metrics/definitions/service/data-loss.ts";
import { SERVICE_METRICS } from "../../../metrics/definitions/service/index.ts";
import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import { hasDataLossOrRecoverySlo } from "../../../metrics/estimates/result.ts";
import { roundOffFloatNoise } from "../../../runner/manifest.ts";
import { SWEEP_FILE } from "../../../storage/run-folder.ts";
import type { CellValue } from "../../../storage/write-rows.ts";
import { SERVICE_COLUMN, VARIANT_COLUMN } from "../../../tables/schemas/columns.ts";
import type { ColumnDefinition, TableDefinition } from "../../../tables/table.ts";
import { totalCostsOf } from "../../study/studied-design.ts";
import { designVariantName } from "../parameters/names.ts";
import type { ParameterValue, SweepParameter } from "../parameters/parameter.ts";
import { isScenarioParameter, SCENARIO_PARAMETER_NAME } from "../parameters/scenarios.ts";
import type { SimulatedDesign } from "../simulation/design-accumulator.ts";
import { decisionCells, decisionColumns, estimateColumns } from "./decision-columns.ts";
import { intervalCells, sloCells, sloColumns, sloCount } from "./slo-columns.ts";

export const DESIGN_NUMBER_COLUMN: ColumnDefinition = {
  name: "point",
  type: "uint32",
  description: "Number of the design, starting at 0.",
};

/** The column that names each design's scenario, in a sweep of several files or variants. */
export const SCENARIO_COLUMN: ColumnDefinition = {
  name: SCENARIO_PARAMETER_NAME,
  type: "name",
  dictionary: "scenarios",
  description: "Name of the scenario file or variant from which the design derives.",
};

/** The service metrics that the sweep table includes. Columns measured in seconds get the suffix `_s`. */
const METRICS = labeledMetrics(SERVICE_METRICS, "beside").map(withColumn);

/** The additional metrics that the table includes if any service stores data or has an RTO or an RPO. */
const RECOVERY_METRICS = labeledMetrics(SERVICE_METRICS, "page")
  .filter(
    ({ name }) =>
      name === "outage_duration_p95" || (name in DATA_LOSS_METRICS && name !== "data_loss_largest"),
  )
  .map(withColumn);

type SweepMetric = LabeledMetric<keyof typeof SERVICE_METRICS> & { readonly column: string };

function withColumn(metric: LabeledMetric<keyof typeof SERVICE_METRICS>): SweepMetric {
  return { ...metric, column: /^s\b/.test(metric.unit) ? `${metric.name}_s` : metric.name };
}

function recoveryMetricsOf(designs: readonly SimulatedDesign[]): readonly SweepMetric[] {
  return designs.some(({ services }) => services.some(hasDataLossOrRecoverySlo)) ? RECOVERY_METRICS : [];
}

function metricColumns({ column, unit, description }: SweepMetric): ColumnDefinition[] {
  return estimateColumns(column, unit, description);
}

/** Returns the schema of the sweep table, which has one row per design and service. */
export function sweepTableSchema(
  parameters: readonly SweepParameter[],
  designs: readonly SimulatedDesign[],
): TableDefinition {
  const currency = designs.find(({ summary }) => summary.costUnit)?.summary.costUnit?.currency;
  return {
    name: "sweep",
    file: SWEEP_FILE,
    description: "One service in one design of a sweep: the parameter values and the estimates.",
    columns: [
      DESIGN_NUMBER_COLUMN,
      SERVICE_COLUMN,
      ...parameters.flatMap((parameter, i) => parameterColumns(parameter, i, unitOf(designs, i))),
      ...RESULT_COLUMNS,
      {
        name: "cost_period",
        type: "float64",
        nullable: true,
        ...(currency !== undefined && { unit: currency }),
        description: "Cost over the scenario's cost period, excluding downtime and optional items.",
      },
      ...sloColumns(sloCount(designs)),
      ...recoveryMetricsOf(designs).flatMap(metricColumns),
      ...decisionColumns(currency),
      VARIANT_COLUMN,
    ],
  };
}

function parameterColumns(
  { name, paths }: SweepParameter,
  index: number,
  unit: string | undefined,
): ColumnDefinition[] {
  if (isScenarioParameter({ paths })) return [SCENARIO_COLUMN];
  const also = paths.length > 1 ? ` (set together with ${paths.slice(1).join(", ")})` : "";
  const written: ColumnDefinition = {
    name: unit === undefined ? name : asWrittenColumnName(name),
    type: "name",
    dictionary: `parameter ${index}`,
    nullable: true,
    description: `Value of ${name}${also} as written; null if the scenario does not set it.`,
  };
  if (unit === undefined) return [written];
  return [
    { name, type: "float64", unit, nullable: true, description: `Value of ${name}${also} in SI units.` },
    written,
  ];
}

/**
 * Returns the name of the column that holds a numeric sweep parameter's values in the user's notation, such
 * as `4h`.
 */
export function asWrittenColumnName(name: string): string {
  return `${name} as written`;
}

/**
 * Returns the SI unit shared by all values of a parameter, or undefined if the units differ or a value is not
 * numeric.
 */
function unitOf(designs: readonly SimulatedDesign[], parameter: number): string | undefined {
  const values = designs.flatMap(({ values: at }) => at[parameter] ?? []);
  const units = new Set(
    values.filter(({ raw: [first] }) => first !== null).map(({ quantity }) => quantity?.unit),
  );
  return units.size === 1 ? [...units][0] : undefined;
}

const RESULT_COLUMNS: readonly ColumnDefinition[] = [
  { name: "replications", type: "uint32", description: "Number of replications simulated for this design." },
  ...METRICS.flatMap(metricColumns),
  {
    name: "confidence",
    type: "float64",
    description: "Confidence level of the intervals, between 0 and 1.",
  },
  {
    name: "objective",
    type: "float64",
    unit: "1",
    nullable: true,
    description: "The SLO for mean availability; null if the service has none.",
  },
  {
    name: "verdict",
    type: "name",
    dictionary: "verdicts",
    nullable: true,
    description:
      "Verdict on all SLOs of the service: met if the whole CI of each is within its SLO, missed if that of any is outside, and undecided otherwise or with too few replications.",
  },
];

/** Returns the rows of the sweep table. Designs without replications have no rows. */
export function sweepRows(
  parameters: readonly SweepParameter[],
  designs: readonly SimulatedDesign[],
): Record<string, CellValue>[] {
  const units = parameters.map((_, i) => unitOf(designs, i));
  const slos = sloCount(designs);
  const totals = totalCostsOf(designs);
  const included = [...METRICS, ...recoveryMetricsOf(designs)];
  return designs.flatMap(({ number, values, summary, replications, services }, at) =>
    services.map(({ name: service, metrics, objective, thresholds }, index) => ({
      point: number,
      service,
      ...Object.fromEntries(parameters.flatMap(({ name }, i) => parameterCells(name, values[i], units[i]))),
      replications,
      ...Object.fromEntries(included.flatMap(({ name, column }) => intervalCells(column, metrics[name]))),
      confidence: metrics.availability.confidence,
      objective: objective === undefined ? null : roundOffFloatNoise(objective.availability),
      verdict: overallVerdict(thresholds) ?? null,
      cost_period: summary.cost?.total ?? null,
      ...Object.fromEntries(sloCells(slos, thresholds)),
      ...decisionCells(designs[at], services[index], totals[at]),
      variant: designVariantName({ number }),
    })),
  );
}

function parameterCells(
  name: string,
  value: ParameterValue | undefined,
  unit: string | undefined,
): [string, CellValue][] {
  const text = value?.text ?? null;
  if (unit === undefined) return [[name, text]];
  return [
    [name, value?.quantity?.value ?? null],
    [asWrittenColumnName(name), text],
  ];
}
