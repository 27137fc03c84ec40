/**
 * Computes the sensitivity measures of a sweep. Depending on how its designs were chosen, these are
 * ANOVA main effects, Sobol indices, Morris elementary effects or one-at-a-time changes.
 */

import type { Interval } from "../../../statistics/interval.ts";
import { mainEffectVarianceShares } from "../../../statistics/sensitivity/main-effects.ts";
import { morrisMeasures, morrisPointsPerTrajectory } from "../../../statistics/sensitivity/morris.ts";
import type { ReplicationGroupMeans } from "../../../statistics/sensitivity/noisy-output.ts";
import { pairedOutputChangeInterval } from "../../../statistics/sensitivity/paired-change.ts";
import { sobolIndices, sobolPointsPerSample } from "../../../statistics/sensitivity/sobol.ts";
import { normalizeRow } from "../../../tables/row.ts";
import type { RowOf } from "../../../tables/table.ts";
import { SENSITIVITY_TABLE } from "../../../tables/tables.ts";
import type { DesignMatrix } from "../designs/design.ts";
import { rangeEndsOrListedValues, type SweepParameter } from "../parameters/parameter.ts";
import { isScenarioParameter } from "../parameters/scenarios.ts";
import type { SweepDesignResult } from "../simulation/design-accumulator.ts";

/**
 * A row of sensitivity.arrow. The measures are:
 * - `main_effect`: the fraction of the variance over a grid that is due to the parameter alone.
 * - `S1`, `ST`: the first-order and total Sobol indices.
 * - `mu`, `mu_star`, `sigma`: statistics of the Morris elementary effects, in seconds of downtime per year
 *   over the parameter's whole range.
 * - `change`: the downtime with one value changed minus that of the baseline, in seconds per year.
 */
export type SensitivityRow = RowOf<typeof SENSITIVITY_TABLE>;
export type SensitivityMeasure = SensitivityRow["measure"];

const UNITS: Readonly<Record<SensitivityMeasure, string>> = {
  main_effect: "1",
  S1: "1",
  ST: "1",
  mu: "s/year",
  mu_star: "s/year",
  sigma: "s/year",
  change: "s/year",
};

/** The minimum number of replications per design that can separate sampling error from real effects. */
export const SENSITIVITY_REPLICATIONS_MIN = 10;

/**
 * Returns how strongly each swept parameter affects `service`, which may be a total, using only the parameter
 * combinations flagged in `isComplete`. The list is empty if too few are complete, or if the method that
 * generated the designs supports no sensitivity measure. `uniform` supplies random numbers for the bootstrap.
 */
export function sensitivityOf(
  service: string,
  design: DesignMatrix,
  parameters: readonly SweepParameter[],
  designs: readonly SweepDesignResult[],
  isComplete: readonly boolean[],
  confidence: number,
  uniform: () => number,
): SensitivityRow[] {
  const rows = completeRows(design, parameters.length, isComplete);
  const first = designs[design.rows[rows[0]]];
  if (rows.length < 2 || first.replications < SENSITIVITY_REPLICATIONS_MIN) return [];
  const counts = first.groupCounts;
  const outputs = rows.map((row) => groupMeansOf(designs[design.rows[row]], service));
  const measureRow = (
    parameter: number,
    measure: SensitivityMeasure,
    interval: Interval,
    value: string | null = null,
  ) => sensitivityRow(service, parameters[parameter].name, measure, interval, value);
  switch (design.method.kind) {
    case "latin":
      return [];
    case "table": {
      if (!isScenarioParameter(parameters[0])) return [];
      // With several scenarios, every row of the table runs on each scenario. The rows and scenarios form a
      // full grid, so the main effect of the choice of scenario can be estimated.
      const tableRows = rows.length / rangeEndsOrListedValues(parameters[0]).length;
      const levels = rows.map((row) => [Math.floor(row / tableRows)]);
      return [
        measureRow(
          0,
          "main_effect",
          mainEffectVarianceShares(levels, outputs, counts, confidence, uniform)[0],
        ),
      ];
    }
    case "grid":
      return mainEffectVarianceShares(gridLevels(parameters), outputs, counts, confidence, uniform).map(
        (interval, i) => measureRow(i, "main_effect", interval),
      );
    case "one-at-a-time":
      return oneAtATimeRows(parameters).flatMap(({ parameter, value }, i) => {
        const at = rows.indexOf(i + 1);
        if (at < 0) return [];
        return [
          measureRow(
            parameter,
            "change",
            pairedOutputChangeInterval(outputs[0], outputs[at], counts, confidence),
            value,
          ),
        ];
      });
    case "morris": {
      const positions = rows.map((row) => design.positions[row]);
      return morrisMeasures(positions, outputs, counts, confidence, uniform).flatMap(
        ({ mu, muStar, sigma }, i) => [
          measureRow(i, "mu_star", muStar),
          measureRow(i, "mu", mu),
          measureRow(i, "sigma", sigma),
        ],
      );
    }
    case "sobol":
      return sobolIndices(parameters.length, outputs, counts, confidence, uniform).flatMap(
        ({ first: s1, total }, i) => [measureRow(i, "S1", s1), measureRow(i, "ST", total)],
      );
  }
}

export function sensitivityRow(
  service: string,
  parameter: string,
  measure: SensitivityMeasure,
  { estimate, lower, upper, confidence, method }: Interval,
  value: string | null = null,
): SensitivityRow {
  const labels = { service, parameter, measure, value, unit: UNITS[measure] };
  return normalizeRow(SENSITIVITY_TABLE, { ...labels, estimate, lower, upper, confidence, method });
}

function groupMeansOf({ services, totals = [] }: SweepDesignResult, name: string): ReplicationGroupMeans {
  const service = [...services, ...totals].find((summary) => summary.name === name);
  if (service === undefined) throw new Error(`${name} is not watched`);
  return service.groupMeans;
}

/**
 * Returns the indices of the design matrix rows that are usable for sensitivity analysis: those in a fully
 * simulated Morris trajectory, Sobol base sample or grid.
 */
function completeRows(
  { method, rows }: DesignMatrix,
  parameters: number,
  isComplete: readonly boolean[],
): number[] {
  const indices = [...rows.keys()];
  const isUsable = (row: number) => isComplete[rows[row]];
  if (method.kind === "one-at-a-time") return isUsable(0) ? indices.filter(isUsable) : [];
  const blockSize = {
    grid: rows.length,
    table: rows.length,
    latin: 1,
    morris: morrisPointsPerTrajectory(parameters),
    sobol: sobolPointsPerSample(parameters),
  }[method.kind];
  const blocks = indices
    .filter((row) => row % blockSize === 0)
    .map((row) => indices.slice(row, row + blockSize));
  const whole = blocks.filter((block) => block.every(isUsable));
  const isSampled = method.kind === "morris" || method.kind === "sobol";
  return isSampled && whole.length < 2 ? [] : whole.flat();
}

/**
 * Returns all combinations of the parameters' values, one row per design of the full factorial grid. A row
 * holds the index of the chosen value for each parameter.
 */
function gridLevels(parameters: readonly SweepParameter[]): number[][] {
  let levels: number[][] = [[]];
  for (const parameter of parameters) {
    levels = levels.flatMap((row) => rangeEndsOrListedValues(parameter).map((_, level) => [...row, level]));
  }
  return levels;
}

/**
 * For a sweep that varies one parameter at a time, returns the parameter and its value for each variation.
 * The baseline, which changes nothing, is omitted.
 */
function oneAtATimeRows(parameters: readonly SweepParameter[]): { parameter: number; value: string }[] {
  return parameters.flatMap((parameter, i) =>
    rangeEndsOrListedValues(parameter).map(({ text }) => ({ parameter: i, value: text })),
  );
}

/** The measures that are shares of variance. The others are downtimes. */
export const SHARE_MEASURES: readonly SensitivityMeasure[] = ["main_effect", "S1", "ST"];
