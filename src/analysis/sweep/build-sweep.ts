/** Builds a sweep, and validates every design before the first replication runs. */

import { SWEEP_DESIGNS_MAX } from "../../runner/checkpoints/limits.ts";
import { describeScenarioForRun } from "../../runner/stored/scenario.ts";
import { compile } from "../../scenario/compile/compile.ts";
import { TRANSLATE_KEY } from "../../scenario/translation/translate.ts";
import { formatCount } from "../../text/format/format.ts";
import { UsageError } from "../../usage-error.ts";
import { judgedServiceNames } from "../study/design-summary.ts";
import {
  createDesignMatrix,
  type DesignGenerationMethod,
  type DesignValues,
  designMatrixRowCount,
} from "./designs/design.ts";
import {
  baselineValuesOf,
  checkDesignsComparable,
  checkNonzeroErrorBudgets,
  checkParameterPathsExist,
  compileAndCheckDesigns,
  scenarioReaderOf,
  withoutBaselineValues,
} from "./designs/design-scenarios.ts";
import { sweepRandom } from "./designs/random.ts";
import type { ValidatedSweep } from "./outcome.ts";
import { isParameterRange, type SweepParameter } from "./parameters/parameter.ts";
import {
  checkScenariosComparable,
  type SweptScenario,
  scenarioIndexOf,
  scenarioParameter,
  withReferenceFirst,
} from "./parameters/scenarios.ts";

/** The maximum number of designs for `--select`, which keeps all of their models in memory at once. */
const SELECTED_FROM_MAX = 200;

export interface SweepRequest {
  /** The parameters to vary, parsed from the `--set` command-line arguments. */
  readonly parameters: readonly SweepParameter[];
  readonly set: readonly string[];
  readonly plan: DesignGenerationMethod;
  /** The text of the `--designs` file, whose parsed rows are in `points`. */
  readonly table?: string;
  readonly points?: readonly DesignValues[];
  readonly labels?: readonly string[];
  readonly seed: string;
  /** Whether the sweep should pick the best of the parameter combinations that it simulates. */
  readonly selects: boolean;
  /** The name of a scenario whose designs are never recommended. */
  readonly reference?: string;
}

/**
 * Builds a sweep of one or several scenarios. Throws a UsageError that describes an invalid request or lists
 * the designs that cannot be simulated.
 */
export function buildSweep(given: readonly SweptScenario[], asked: SweepRequest): ValidatedSweep {
  if (asked.reference !== undefined && asked.selects)
    throw new UsageError(
      "--select does not simulate every design, so it has no --reference; omit one of them",
    );
  const scenarios = withReferenceFirst(given, asked.reference);
  const bases = scenarios.map(({ resolved }) => resolved);
  const names = bases.map(({ name }) => name);
  for (const base of bases) checkParameterPathsExist(asked.parameters, base, bases.length > 1);
  const models = bases.map((base) => compile(base));
  checkScenariosComparable(models);
  const request = bases.length > 1 ? withScenarioParameter(asked, names) : asked;
  const { plan, selects } = request;
  const baselines = bases.map((base) => baselineValuesOf(request.parameters, base));
  const parameters =
    plan.kind === "one-at-a-time"
      ? withoutBaselineValues(request.parameters, baselines[0])
      : request.parameters;
  checkSize(request, parameters);
  const design = createDesignMatrix(plan, parameters, sweepRandom(request.seed, "design"), request.points);
  const scenarioOf = scenarioReaderOf(bases, parameters, design);
  const { summaries, structures, inputs } = compileAndCheckDesigns(parameters, design, scenarioOf);
  checkDesignsComparable(summaries, judgedServiceNames(summaries));
  if (selects) checkNonzeroErrorBudgets(summaries);
  const [{ horizon, warmUp }] = models;
  const translating = parameters.findIndex(({ paths }) => paths.includes(TRANSLATE_KEY));
  const stored = scenarios.map(({ resolved, file }, i) => describeScenarioForRun(resolved, models[i], file));
  return {
    scenarios: stored,
    reference: asked.reference,
    set: request.set,
    table: request.table,
    // Each scenario repeats the rows of the table.
    labels: asked.labels && names.flatMap(() => asked.labels ?? []),
    parameters,
    design,
    values: design.points.map((point, number) => {
      // A translation drops or replaces values that the design leaves unchanged.
      const isTranslated = point.includes(undefined) && point[translating] !== undefined;
      const kept = isTranslated
        ? baselineValuesOf(parameters, scenarioOf(number))
        : baselines[scenarioIndexOf(names, point)];
      return point.map((value, i) => value ?? kept[i]);
    }),
    summaries,
    structures,
    inputs,
    designOf: (point, changes) => {
      const resolved = scenarioOf(point, changes);
      const { file } = stored[scenarioIndexOf(names, design.points[point])];
      return { resolved, model: compile(resolved), file };
    },
    horizon,
    warmUp,
  };
}

/**
 * Adds the choice of scenario as the sweep's first parameter. If the request has a table of designs, each row
 * is repeated for every scenario.
 */
function withScenarioParameter(request: SweepRequest, names: readonly string[]): SweepRequest {
  const { parameters, points } = request;
  const choice = scenarioParameter(names);
  return {
    ...request,
    parameters: [choice, ...parameters],
    points: points && choice.values.flatMap((value) => points.map((point) => [value, ...point])),
  };
}

function checkSize({ plan, selects, points }: SweepRequest, parameters: readonly SweepParameter[]): void {
  const range = parameters.find(({ values }) => isParameterRange(values));
  if (plan.kind === "grid" && range !== undefined) {
    throw new UsageError(
      `--set ${range.name} is a range, which requires --latin, --morris, --sobol or --one-at-a-time; add one of them, or list the values (8,12,16)`,
    );
  }
  const rows = designMatrixRowCount(plan, parameters, points);
  const limit = selects ? SELECTED_FROM_MAX : SWEEP_DESIGNS_MAX;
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
