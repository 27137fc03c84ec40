/** The `sweep` function of the public API. */

import type { TradeOff } from "../analysis/study/decision/decide.ts";
import type { Difference } from "../analysis/study/differences/difference.ts";
import type { SweepRecommendation } from "../analysis/sweep/conclusions/recommendation.ts";
import type { SensitivityRow } from "../analysis/sweep/conclusions/sensitivity.ts";
import { designMethodFromOptions } from "../analysis/sweep/designs/sampling-choice.ts";
import { sweepStudyRows } from "../analysis/sweep/output/study-rows.ts";
import { sweepRows } from "../analysis/sweep/output/tables.ts";
import { buildSweepFromRequest } from "../analysis/sweep/request.ts";
import { runSweep } from "../analysis/sweep/run-sweep.ts";
import { type SweepConclusionJson, sweepConclusionJson } from "../report/json/sweep.ts";
import { sweepReportDataOf } from "../report/read/sweep.ts";
import { withFileSweepDefaults } from "../runner/run-defaults.ts";
import { UsageError } from "../usage-error.ts";
import type { Warning } from "../warnings/warning.ts";
import {
  checkIsLoadedScenario,
  checkOptionNames,
  checkPositiveInteger,
  checkSamplingMethod,
  resolveCommonOptions,
} from "./options.ts";
import { precisionGoalOf, type RunOptions } from "./run.ts";
import type { LoadedScenario, ScenarioValue } from "./scenario.ts";
import { type DesignRow, type StudyTables, withOutputFolder } from "./study.ts";

/** A single value in scenario syntax, such as 12 or "4h". The value null removes the key. */
export type SweepValue = string | number | boolean | null;

/** The options of `sweep`. A single scenario requires either `set` or `designs`. */
export interface SweepOptions extends RunOptions {
  /**
   * The values to sweep, keyed by scenario path. Each entry is a list, or a string in the value syntax of
   * `--set`, such as "1h..8h".
   */
  readonly set?: Readonly<Record<string, readonly ScenarioValue[] | string>>;
  /**
   * An explicit list of designs, each a map from scenario paths to values. A path that a design omits keeps
   * the scenario's value. The key `label` names a design.
   */
  readonly designs?: readonly Readonly<Record<string, ScenarioValue | undefined>>[];
  /** The number of designs to sample from a Latin hypercube, instead of every combination. */
  readonly latin?: number;
  /** The number of trajectories for the Morris method of elementary effects. */
  readonly morris?: number;
  /** The number of base samples for Sobol indices. */
  readonly sobol?: number;
  /** Changes one parameter at a time, and compares with the baseline. */
  readonly oneAtATime?: boolean;
  /**
   * If true, the sweep selects the best design, and `replications` is the maximum number of replications per
   * design.
   */
  readonly select?: boolean;
  /** The smallest difference in downtime that matters to `select`, in seconds per year. */
  readonly indifference?: number;
  /** The name of a scenario to show and compare with, but never to recommend. */
  readonly reference?: string;
}

/** An estimate and the bounds of its confidence interval, as three columns. */
type EstimateColumns<Name extends string, Value> = Readonly<
  Record<`${Name}${"" | "_lower" | "_upper"}`, Value>
>;

/** A row of sweep.arrow. The index signature covers the columns that depend on the parameters and SLOs. */
export type SweepRow = DesignRow &
  EstimateColumns<"availability" | "nines" | "downtime_per_year_s" | "outages_per_year", number> &
  EstimateColumns<
    | "degraded_per_year_s"
    | "outage_duration_median_s"
    | "availability_worst_year_in_10"
    | "chance_of_outage_over_an_hour"
    | "chance_of_meeting_objective"
    | "error_budget_left_s"
    | "cost_downtime_period"
    | "cost_in_all"
    | "drill_downtime_s",
    number | null
  > & {
    readonly point: number;
    readonly service: string;
    readonly replications: number;
    readonly confidence: number;
    readonly objective: number | null;
    /** "met", "missed" or "undecided". */
    readonly verdict: string | null;
    readonly verdict_qualifier: "may miss" | "may meet" | null;
    readonly cost_period: number | null;
    readonly drill_s: number | null;
  };

/** The result of `sweep`. */
export interface SweepResult extends StudyTables {
  /** The rows of sweep.arrow, which join to `designs` by `point`. */
  readonly points: readonly SweepRow[];
  /** The rows of differences.arrow. Absent unless the sweep is a grid or a list of designs. */
  readonly differences?: readonly Difference[];
  /** The best design under each condition, counting the price of downtime. Absent with `select`. */
  readonly recommendation?: SweepRecommendation;
  /** What else differs between designs that tie in downtime. */
  readonly tradeOffs: readonly TradeOff[];
  readonly sensitivity: readonly SensitivityRow[];
  /** The selected or cheapest design, or null if the sweep has neither an SLO nor `select`. */
  readonly conclusion: SweepConclusionJson | null;
  readonly warnings: readonly Warning[];
  /** True if `signal` stopped the sweep early. */
  readonly interrupted: boolean;
}

const COUNTS = ["replications", "latin", "morris", "sobol"] as const;
const OPTIONS: readonly (keyof SweepOptions)[] = [
  ...COUNTS,
  ...([
    "set",
    "designs",
    "oneAtATime",
    "select",
    "indifference",
    "reference",
    "method",
    "precision",
  ] as const),
  ...(["seed", "confidence", "workers", "folder", "force", "signal", "onProgress"] as const),
];

/**
 * Simulates many designs with common random numbers, as `quorate sweep` does. If several scenarios are given,
 * they need unique names and become the values of a parameter called `scenario`. Rejects with a RangeError if
 * an option or a design is invalid, and with a ResultsError if `options.folder` cannot be used.
 */
export async function sweep(
  scenarios: LoadedScenario | readonly LoadedScenario[],
  options: SweepOptions = {},
): Promise<SweepResult> {
  const all = [scenarios].flat();
  if (all.length === 0) throw new RangeError("a sweep requires at least one scenario");
  all.forEach(checkIsLoadedScenario);
  checkOptions(options, all.length);
  const compiled = all.map((scenario) => scenario.compiled());
  const common = resolveCommonOptions(options);
  const precision = precisionGoalOf(options);
  const { set = {}, designs, indifference, signal, onProgress } = options;
  const select = options.select ? { indifference } : undefined;
  const { method, replications } = withFileSweepDefaults(options, compiled);
  const planned = withRangeErrors(() => {
    const plan = designMethodFromOptions(options, designs !== undefined);
    const request = {
      set: Object.entries(set).map(settingText),
      table: designs && tableText(designs),
      plan,
      select,
      reference: options.reference,
    };
    return buildSweepFromRequest(compiled, request, common.seed, "designs").sweep;
  });
  const outcome = await withOutputFolder(options.folder, (folder) =>
    runSweep(planned, { ...common, method, replications, precision, select, folder, signal, onProgress }),
  );
  const rows = sweepStudyRows(planned.parameters, planned.inputs, outcome.designs);
  const data = sweepReportDataOf(outcome);
  return {
    designs: rows.designs.rows,
    metrics: [...rows.metrics],
    causes: [...rows.causes],
    points: sweepRows(planned.parameters, outcome.designs) as SweepRow[],
    differences: outcome.differences,
    recommendation: outcome.recommendation,
    tradeOffs: outcome.tradeOffs,
    sensitivity: outcome.sensitivities,
    conclusion: sweepConclusionJson(data),
    warnings: data.run.diagnostics ?? [],
    interrupted: outcome.interrupted,
  };
}

function checkOptions(options: SweepOptions, scenarios: number): void {
  checkOptionNames(options, OPTIONS);
  checkSamplingMethod(options.method);
  for (const name of COUNTS) if (options[name] !== undefined) checkPositiveInteger(name, options[name]);
  if (options.indifference !== undefined && !(options.indifference > 0))
    throw new RangeError(`indifference must be a positive number of seconds, got ${options.indifference}`);
  const hasSet = Object.keys(options.set ?? {}).length > 0;
  if (options.designs === undefined ? !hasSet && scenarios === 1 : hasSet)
    throw new RangeError('specify either set, such as {"domains.rack.count": [2, 3]}, or designs');
}

function withRangeErrors<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof UsageError ? new RangeError(error.message, { cause: error }) : error;
  }
}

/** Formats a parameter in the syntax of `--set`, which is the form that `resume` reads back. */
function settingText([path, values]: [string, readonly ScenarioValue[] | string]): string {
  return `${path}=${Array.isArray(values) ? values.map(valueText).join(",") : values}`;
}

function tableText(designs: NonNullable<SweepOptions["designs"]>): string {
  const paths = [...new Set(designs.flatMap(Object.keys))];
  const rows = designs.map((design, i) => {
    const cells = paths.map((path) => cellText(path, design[path]));
    if (cells.some((cell) => cell !== "")) return cells;
    throw new RangeError(`design ${i} has no values; give it one of the baseline's`);
  });
  const quoted = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;
  return [paths, ...rows].map((cells) => `${cells.map(quoted).join(",")}\n`).join("");
}

function cellText(path: string, value: ScenarioValue | undefined): string {
  if (value === undefined) return "";
  return path === "label" ? String(value) : valueText(value);
}

function valueText(value: ScenarioValue): string {
  return JSON.stringify(value) ?? "";
}
