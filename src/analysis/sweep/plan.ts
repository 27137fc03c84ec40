/** A sweep, every point of which is made and checked before the first replication. */

import { runScenario } from "../../runner/scenario.ts";
import { compile, type Resolved } from "../../scenario/index.ts";
import { formatCount } from "../../text/format/format.ts";
import { UsageError } from "../../usage-error.ts";
import { watchedNames } from "./candidates.ts";
import { createDesign, type Plan, rowsOfPlan } from "./design.ts";
import { POINTS_MAX, type Sweep } from "./outcome.ts";
import { isRange, type Parameter } from "./parameter.ts";
import {
  changesOnly,
  checkCandidates,
  checkObjectives,
  checkPaths,
  checkPoints,
  modelsOf,
  valuesAsIs,
} from "./points.ts";
import { sweepRandom } from "./random.ts";
import { scenarioWarnings } from "./warnings.ts";

/** Designs that one can be selected from, as all of them are in memory at once. */
const SELECTED_FROM_MAX = 200;

export interface SweepRequest {
  /** What is to vary, as read and as written, and how. */
  readonly parameters: readonly Parameter[];
  readonly set: readonly string[];
  readonly plan: Plan;
  readonly seed: string;
  /** One of the points is to be picked. */
  readonly selects: boolean;
}

/** The sweep of a scenario; a UsageError says what is wrong with the request, and which points cannot be simulated. */
export function planSweep(base: Resolved, request: SweepRequest): Sweep {
  const { plan, selects } = request;
  checkPaths(request.parameters, base);
  const model = compile(base);
  const asIs = valuesAsIs(request.parameters, base);
  const parameters =
    plan.kind === "one-at-a-time" ? changesOnly(request.parameters, asIs) : request.parameters;
  checkSize(plan, parameters, selects);
  const design = createDesign(plan, parameters, sweepRandom(request.seed, "design"));
  const modelOf = modelsOf(base, parameters, design);
  const candidates = checkPoints(parameters, design, modelOf);
  checkCandidates(candidates, watchedNames(candidates));
  if (selects) checkObjectives(candidates);
  const { horizon, warmUp } = model;
  return {
    scenario: runScenario(base, model),
    set: request.set,
    parameters,
    design,
    asIs,
    candidates,
    modelOf,
    warnings: scenarioWarnings(base, model),
    horizon,
    warmUp,
  };
}

function checkSize(plan: Plan, parameters: readonly Parameter[], selects: boolean): void {
  const range = parameters.find(({ values }) => isRange(values));
  if (plan.kind === "grid" && range !== undefined) {
    throw new UsageError(
      `--set ${range.name} is a range, which requires --latin, --morris, --sobol or --one-at-a-time; add one of them, or list the values (8,12,16)`,
    );
  }
  const rows = rowsOfPlan(plan, parameters);
  const most = selects ? SELECTED_FROM_MAX : POINTS_MAX;
  if (rows > most) {
    const advice =
      plan.kind === "grid" ? "list fewer values, or sample them with --latin" : "use fewer samples or values";
    throw new UsageError(
      `the sweep has ${formatCount(rows)} designs, but the limit${selects ? " for --select" : ""} is ${formatCount(most)}; ${advice}`,
    );
  }
  if (selects && rows < 2)
    throw new UsageError("--select requires at least two designs; add a value to --set");
}
