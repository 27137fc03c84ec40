/** Defines the types for a sweep, its options and its outcome. */

import type { Model } from "../../model/model.ts";
import type { SamplingMethod } from "../../runner/method.ts";
import type { Progress } from "../../runner/pool/progress.ts";
import type { PrecisionGoal } from "../../runner/precision.ts";
import type { RunScenario } from "../../runner/stored/described-scenario.ts";
import type { ResolvedScenario } from "../../scenario/index.ts";
import type { ResultsOverwritePolicy } from "../../storage/ownership/result-files.ts";
import type { DesignOverload } from "../../warnings/overload/overload.ts";
import type { TradeOff } from "../study/decision/decide.ts";
import type { VaryingInput } from "../study/design-inputs.ts";
import type { DesignSummary } from "../study/design-summary.ts";
import type { Difference } from "../study/differences/difference.ts";
import type { SweepRecommendation } from "./conclusions/recommendation.ts";
import type { SensitivityRow } from "./conclusions/sensitivity.ts";
import type { DesignMatrix, DesignValues } from "./designs/design.ts";
import type { DesignChanges } from "./designs/reference-designs.ts";
import type { SweepParameter } from "./parameters/parameter.ts";
import type { SweepSelectionResult } from "./selection/selector.ts";
import type { SimulatedDesign } from "./simulation/design-accumulator.ts";

/** One design of a sweep. */
export interface CompiledDesign {
  readonly resolved: ResolvedScenario;
  readonly model: Model;
  /** The name of the scenario's file, without its folder. */
  readonly file: string;
}

/** A sweep in which the scenario of every design has been validated. */
export interface ValidatedSweep {
  /** The files or variants from which the designs derive. The first is the baseline. */
  readonly scenarios: readonly RunScenario[];
  /** The name of the first scenario, if its designs are never recommended. */
  readonly reference?: string;
  /** The `--set` arguments as the user wrote them. */
  readonly set: readonly string[];
  /** The text of the `--designs` file. */
  readonly table?: string;
  /** The label of each design, if that file has labels. */
  readonly labels?: readonly string[];
  readonly parameters: readonly SweepParameter[];
  readonly design: DesignMatrix;
  /**
   * The parameter values of each design. A parameter that the design leaves unchanged has the scenario's
   * own value.
   */
  readonly values: readonly DesignValues[];
  /** The services, SLOs and cost of each design. */
  readonly summaries: readonly DesignSummary[];
  /** The `modelStructureKey` of each design. */
  readonly structures: readonly string[];
  /** The inputs whose effective values differ between the designs. */
  readonly inputs: readonly VaryingInput[];
  /**
   * Reads and compiles a design, or its scenario with other `changes`. The results are not kept,
   * because they may not all fit in memory.
   */
  readonly designOf: (number: number, changes?: DesignChanges) => CompiledDesign;
  /** The horizon of the baseline scenario, in seconds. */
  readonly horizon: number;
  readonly warmUp: number;
}

export interface SweepRunOptions {
  readonly seed: string;
  /** The sampling method: importance sampling (the default) or plain Monte Carlo. */
  readonly method?: SamplingMethod;
  /**
   * The number of replications per design. If the `select` option is set, this is the maximum per
   * design.
   */
  readonly replications: number;
  /**
   * If set, `replications` is only the size of the first stage. Each design then gets more replications until
   * it reaches this precision.
   */
  readonly precision?: PrecisionGoal;
  /**
   * The confidence level of all two-sided intervals, between 0 and 1. If the sweep picks a best design, the
   * same number is the required probability of picking the right one.
   */
  readonly confidence: number;
  readonly workers: number;
  /** The results folder, which must be new, be empty or contain an earlier run. */
  readonly folder: string;
  readonly overwrite?: ResultsOverwritePolicy;
  readonly version: string;
  /**
   * If set, the sweep picks the best combination of parameter values, and spends replications where they
   * affect that choice. `indifference` is the difference in downtime that is too small to matter, in seconds
   * per year.
   */
  readonly select?: { readonly indifference?: number };
  /**
   * The number of replications per task. By default it is tuned from timings. Results do not depend on it.
   */
  readonly batchSize?: number;
  readonly skippedBaselines?: readonly string[];
  /** A signal that stops the sweep. The replications that have finished are still written. */
  readonly signal?: AbortSignal;
  /**
   * Whether the sweep resumes an earlier one. The earlier result is then replaced only by a complete result
   * with at least as many replications.
   */
  readonly resumes?: boolean;
  readonly onProgress?: (progress: Progress) => void;
}

export type RequestedSweepOptions = Omit<SweepRunOptions, "replications"> & {
  readonly replications?: number;
};

/** The overload of each design that lacks capacity, keyed by the number of the design. */
export type OverloadsByDesign = ReadonlyMap<number, DesignOverload>;

export interface SweepOutcome {
  readonly sweep: ValidatedSweep;
  readonly options: SweepRunOptions;
  readonly designs: readonly SimulatedDesign[];
  /** The names of the reported services. */
  readonly services: readonly string[];
  readonly sensitivities: readonly SensitivityRow[];
  /** Absent unless the sweep is a grid or a table. */
  readonly differences?: readonly Difference[];
  readonly choice?: SweepSelectionResult;
  readonly recommendation?: SweepRecommendation;
  readonly tradeOffs: readonly TradeOff[];
  /** The designs that were ruled out for lack of capacity. */
  readonly overloaded: OverloadsByDesign;
  readonly interrupted: boolean;
  /** Whether this sweep replaced an earlier run in the results folder. */
  readonly replaced: boolean;
  /** The number of rows in each table file, keyed by file name. */
  readonly tables: Readonly<Record<string, number>>;
  readonly timing: SweepTiming;
}

/**
 * Returns whether the sweep has a result to write: either some design finished a replication, or all
 * designs were ruled out as overloaded.
 */
export function hasSweepResult({
  designs,
  overloaded,
}: Pick<SweepOutcome, "designs" | "overloaded">): boolean {
  return designs.some(({ replications }) => replications > 0) || overloaded.size === designs.length;
}

/** The performance figures of a sweep, which may differ between otherwise identical runs. */
interface SweepTiming {
  readonly workers: number;
  /** The elapsed wall-clock time in seconds. */
  readonly wall: number;
  readonly events: number;
  readonly simulatedYears: number;
  readonly reusedDesigns?: number;
  readonly keptReplications?: number;
}
