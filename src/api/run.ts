/** The `run` and `compare` functions of the public API. */

import type { ComparisonRecommendation } from "../analysis/compare/choice.ts";
import { reuseOrRunComparison } from "../analysis/compare/compare.ts";
import type { Difference } from "../analysis/study/differences/difference.ts";
import { periodMismatchOf } from "../analysis/study/periods.ts";
import { studyWarnings } from "../analysis/study/warnings.ts";
import type { Result } from "../metrics/estimates/result.ts";
import { type Conclusion, conclusionsOfRuns } from "../report/views/compare/conclusion.ts";
import type { SamplingMethod } from "../runner/method.ts";
import type { RunnerOptions } from "../runner/options.ts";
import type { Progress } from "../runner/pool/progress.ts";
import { DEFAULT_PRECISION_GOAL, type PrecisionGoal } from "../runner/precision.ts";
import { executeRun } from "../runner/run.ts";
import { type ScenarioToRun, withFileRunDefaults } from "../runner/run-defaults.ts";
import type { Warning } from "../warnings/warning.ts";
import {
  checkIsLoadedScenario,
  checkOptionNames,
  checkPositiveInteger,
  checkSamplingMethod,
  resolveCommonOptions,
} from "./options.ts";
import type { LoadedScenario } from "./scenario.ts";

/** The options of `run` and `compare`. */
export interface RunOptions {
  /** "forced" (the default) uses importance sampling of rare failures; "plain" uses plain Monte Carlo. */
  readonly method?: SamplingMethod;
  /**
   * The number of replications. By default, the run continues until it reaches a work limit, or until the
   * downtime and the chance of data loss are estimated to within ±5 % for each service with an SLO (or for
   * every service, if none has one). With `method: "plain"`, the default is 200, or as many as an RTO or RPO
   * needs.
   */
  readonly replications?: number;
  /**
   * Runs until the sampling error of each service's downtime is within ± `precision` (0.1 for 10 %), or until
   * `maximum` replications (20,000 by default) are complete. Cannot be combined with `replications`.
   */
  readonly precision?: { readonly precision: number; readonly maximum?: number };
  /** The random seed, "1" by default. The same seed reproduces the same results. */
  readonly seed?: string;
  /** The two-sided confidence level of the intervals, between 0 and 1. The default is 0.95. */
  readonly confidence?: number;
  /**
   * The maximum number of worker threads, by default one per core within the CPU and memory limits. It does
   * not affect the results.
   */
  readonly workers?: number;
  /**
   * The results folder. It must be new or empty, or contain an earlier run, which is replaced. By default,
   * nothing is written.
   */
  readonly folder?: string;
  /** Whether to overwrite files in `folder` that quorate did not write, except those that it has loaded. */
  readonly force?: boolean;
  /** Stops the run when aborted. The result then covers the completed replications. */
  readonly signal?: AbortSignal;
  /** Called after each batch of replications. */
  readonly onProgress?: (progress: Progress) => void;
}

/** The result of `compare`. */
export interface Comparison {
  /** One result per variant, in the order given. An interrupted comparison may have fewer. */
  readonly runs: readonly Result[];
  /** The paired differences between every two variants, for the services that they have in common. */
  readonly differences: readonly Difference[];
  /** For each service, which variant has significantly less downtime, if any. */
  readonly conclusions: readonly Conclusion[];
  /** Which variant to build. Absent after an interruption, or if no service is in all variants. */
  readonly recommendation?: ComparisonRecommendation;
  /** The warnings about the comparison as a whole. Each run has its own in `run.diagnostics`. */
  readonly warnings: readonly Warning[];
  /** True if `signal` stopped the comparison early. */
  readonly interrupted: boolean;
}

/**
 * Estimates the availability of a scenario's services by Monte Carlo simulation. Rejects with a RangeError if
 * an option is invalid, and with a ResultsError if `options.folder` cannot be used.
 */
export async function run(scenario: LoadedScenario, options: RunOptions = {}): Promise<Result> {
  checkIsLoadedScenario(scenario);
  const compiled = scenario.compiled();
  const { result } = await executeRun(
    compiled.scenario,
    compiled.model,
    resolveRunnerOptions(options, [compiled]),
  );
  return result;
}

/**
 * Compares several scenarios, or one scenario with its variants, using common random numbers. The first
 * scenario is the baseline, and all names must be unique. Each variant is written to a subfolder of
 * `options.folder`, if that is set. Rejects with the same errors as `run`.
 */
export async function compare(
  scenarios: LoadedScenario | readonly LoadedScenario[],
  options: RunOptions = {},
): Promise<Comparison> {
  const variants = "name" in scenarios ? withVariants(scenarios) : scenarios;
  checkVariants(variants);
  const compiled = variants.map((variant) => variant.compiled());
  const mismatch = periodMismatchOf(compiled.map(({ model }) => model));
  if (mismatch !== undefined) throw new RangeError(mismatch);
  const { runs, differences, recommendation, interrupted, omittedInputs } = await reuseOrRunComparison(
    compiled,
    resolveRunnerOptions(options, compiled),
  );
  return {
    runs,
    differences,
    conclusions: conclusionsOfRuns(runs, differences),
    recommendation,
    warnings: studyWarnings(runs, omittedInputs),
    interrupted,
  };
}

function withVariants(scenario: LoadedScenario): LoadedScenario[] {
  return [scenario, ...scenario.variants.map((name) => scenario.variant(name))];
}

function checkVariants(variants: readonly LoadedScenario[]): void {
  variants.forEach(checkIsLoadedScenario);
  if (variants.length < 2)
    throw new RangeError(`a comparison requires at least two scenarios, got ${variants.length}`);
  checkScenarioNamesDiffer(variants);
}

/**
 * Throws a RangeError if two scenarios have the same name. Names are compared after `keyOf` has been applied
 * to them.
 */
export function checkScenarioNamesDiffer(
  scenarios: readonly LoadedScenario[],
  keyOf = (name: string) => name,
): void {
  const keys = scenarios.map(({ name }) => keyOf(name));
  const duplicate = scenarios.find((_, i) => keys.indexOf(keys[i]) < i);
  if (duplicate !== undefined) {
    throw new RangeError(
      `two scenarios are named ${JSON.stringify(duplicate.name)}; give each a unique name, for example with scenario.with({ name })`,
    );
  }
}

/** Validates the options and fills in their defaults. Throws a RangeError for an invalid option. */
export function resolveRunnerOptions(
  options: RunOptions,
  scenarios: readonly ScenarioToRun[],
): RunnerOptions {
  checkNames(options);
  const precision = precisionGoalOf(options);
  const common = resolveCommonOptions(options);
  const { replications, method, folder, signal, onProgress } = options;
  if (replications !== undefined) checkPositiveInteger("replications", replications);
  const size = withFileRunDefaults({ method, replications: precision ?? replications }, scenarios);
  return {
    ...size,
    method: size.method ?? "forced",
    ...common,
    folder,
    signal,
    onProgress,
    migrations: false,
  };
}

const OPTIONS = [
  "method",
  "replications",
  "precision",
  "seed",
  "confidence",
  "workers",
  "folder",
  "force",
  "signal",
  "onProgress",
] as const satisfies (keyof RunOptions)[];

/**
 * Throws a RangeError for an unknown option name or an invalid `method`. Callers in plain JavaScript have no
 * type checker to catch such mistakes.
 */
function checkNames(options: RunOptions): void {
  checkOptionNames(options, OPTIONS);
  checkSamplingMethod(options.method);
}

/**
 * Returns the precision goal that the option `precision` specifies, or undefined if it is not set. Throws a
 * RangeError if it is invalid or is combined with `replications`.
 */
export function precisionGoalOf({ precision, replications }: RunOptions): PrecisionGoal | undefined {
  if (precision === undefined) return undefined;
  if (replications !== undefined)
    throw new RangeError("replications and precision are mutually exclusive; specify only one of them");
  if (!(precision.precision > 0))
    throw new RangeError(
      "precision must be an object such as {precision: 0.1, maximum: 20000}, with a precision greater than 0",
    );
  return { maximum: DEFAULT_PRECISION_GOAL.maximum, ...precision };
}
