/** Plans a sweep, building and validating every design point before the first replication runs. */

import { POINTS_MAX } from "../../runner/checkpoints/limits.ts";
import { runScenario } from "../../runner/stored/scenario.ts";
import { compile, compileFixed, type Resolved } from "../../scenario/index.ts";
import { formatCount } from "../../text/format/format.ts";
import { UsageError } from "../../usage-error.ts";
import { importGaps } from "../../warnings/import-gaps.ts";
import { watchedNames } from "./candidates.ts";
import { createDesign, type DesignPoint, rowsOfPlan, type SweepPlan } from "./design.ts";
import type { Sweep } from "./outcome.ts";
import { isRange, type Parameter } from "./parameter.ts";
import {
  baselineValuesOf,
  checkCandidates,
  checkObjectives,
  checkPaths,
  checkPoints,
  scenariosOf,
  withoutBaselineValues,
} from "./points.ts";
import { sweepRandom } from "./random.ts";
import { scenarioWarnings } from "./warnings.ts";

/** The maximum number of design points for `--select`, which keeps all of their models in memory at once. */
const SELECTED_FROM_MAX = 200;

export interface SweepRequest {
  /** The parameters to vary, parsed from the `--set` command-line arguments. */
  readonly parameters: readonly Parameter[];
  readonly set: readonly string[];
  readonly plan: SweepPlan;
  /** The text of a table of designs, and its rows. */
  readonly table?: string;
  readonly points?: readonly DesignPoint[];
  readonly seed: string;
  /** Whether the sweep should pick the best of the parameter combinations that it simulates. */
  readonly selects: boolean;
}

/**
 * Plans a sweep of the scenario `base`. Throws a UsageError that describes an invalid request or lists the
 * design points that cannot be simulated.
 */
export function planSweep(base: Resolved, request: SweepRequest): Sweep {
  const { plan, selects } = request;
  checkPaths(request.parameters, base);
  const model = compile(base);
  const baselineValues = baselineValuesOf(request.parameters, base);
  const parameters =
    plan.kind === "one-at-a-time"
      ? withoutBaselineValues(request.parameters, baselineValues)
      : request.parameters;
  checkSize(request, parameters);
  const design = createDesign(plan, parameters, sweepRandom(request.seed, "design"), request.points);
  const scenarioOf = scenariosOf(base, parameters, design);
  const { candidates, inputs } = checkPoints(parameters, design, scenarioOf);
  checkCandidates(candidates, watchedNames(candidates));
  if (selects) checkObjectives(candidates);
  const { horizon, warmUp } = model;
  return {
    scenario: runScenario(base, model),
    set: request.set,
    table: request.table,
    parameters,
    design,
    baselineValues,
    candidates,
    inputs,
    modelOf: (point) => compileFixed(scenarioOf(point)),
    warnings: [...scenarioWarnings(base), ...importGaps(base, model)],
    horizon,
    warmUp,
  };
}

function checkSize({ plan, selects, points }: SweepRequest, parameters: readonly Parameter[]): void {
  const range = parameters.find(({ values }) => isRange(values));
  if (plan.kind === "grid" && range !== undefined) {
    throw new UsageError(
      `--set ${range.name} is a range, which requires --latin, --morris, --sobol or --one-at-a-time; add one of them, or list the values (8,12,16)`,
    );
  }
  const rows = rowsOfPlan(plan, parameters, points);
  const limit = selects ? SELECTED_FROM_MAX : POINTS_MAX;
  if (rows > limit) {
    const advice =
      plan.kind === "grid" ? "list fewer values, or sample them with --latin" : "use fewer samples or values";
    throw new UsageError(
      `the sweep has ${formatCount(rows)} designs, but the limit${selects ? " for --select" : ""} is ${formatCount(limit)}; ${advice}`,
    );
  }
  if (selects && rows < 2)
    throw new UsageError("--select requires at least two designs; add a value to --set");
}
