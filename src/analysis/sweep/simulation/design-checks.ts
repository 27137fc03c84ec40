/**
 * Computes, for each design of a sweep, the warnings and omitted causes that `quorate run` would report for
 * it.
 */

import { unseenFailureWarnings } from "../../../metrics/estimates/unseen-warnings.ts";
import { omittedCauses } from "../../../model/causes/omitted-causes.ts";
import { isScriptOnly } from "../../../model/injection/without-random-faults.ts";
import type { Evaluation } from "../../../runner/evaluation/evaluation.ts";
import { warningsOfDesign } from "../../../runner/evaluation/warnings.ts";
import { markAsHandled, unlessAborted } from "../../../runner/pool/in-order.ts";
import { precisionWarnings } from "../../../runner/precision.ts";
import { describeScenarioForRun } from "../../../runner/stored/scenario.ts";
import type { ResolvedScenario } from "../../../scenario/index.ts";
import { momentsOf } from "../../../statistics/moments.ts";
import { YEAR } from "../../../text/units.ts";
import type { LayoutFindings } from "../../../warnings/layout.ts";
import { warningsWithoutLocalPaths } from "../../../warnings/located.ts";
import {
  suspectOverrides,
  suspectOverrideWarning,
  withoutOverrides,
} from "../../../warnings/override-paths.ts";
import { siteCapacity } from "../../../warnings/unequal-capacity.ts";
import { automaticRecoveryOf } from "../../../warnings/unequal-recovery.ts";
import type { Warning } from "../../../warnings/warning.ts";
import { scenarioWarnings } from "../../../warnings/warnings.ts";
import type { RequestedSweepOptions, ValidatedSweep } from "../outcome.ts";
import { isParameterRange } from "../parameters/parameter.ts";
import type { FirstStage, SweepDesignResult } from "./design-accumulator.ts";
import { type DesignAccumulator, EMPTY_SWEEP_DESIGN_RESULT } from "./design-accumulator.ts";
import type { SweepDesign } from "./preparation.ts";

export class DesignWarningFinder {
  readonly #sweep: ValidatedSweep;
  readonly #options: RequestedSweepOptions;
  /** The findings for each structure, which are undefined if their analysis was interrupted. */
  readonly #layouts = new Map<string, Promise<LayoutFindings | undefined>>();
  /** A cache of each swept scenario with its overrides removed, keyed by the scenario's name. */
  readonly #unchanged = new Map<string, ResolvedScenario | undefined>();

  constructor(sweep: ValidatedSweep, options: RequestedSweepOptions) {
    this.#sweep = sweep;
    this.#options = options;
  }

  /** Starts the analysis of a design's structure on a worker, unless an earlier design has started it. */
  begin({ number, threads, resolved }: SweepDesign): void {
    const key = this.#sweep.structures[number];
    if (this.#layouts.has(key)) return;
    this.#layouts.set(
      key,
      markAsHandled(unlessAborted(threads.layout(resolved.asWritten), this.#options.signal)),
    );
  }

  /** Returns the estimates and findings of a design, whose first stage was `first`. */
  async finish(
    { number, resolved, model, file }: SweepDesign,
    evaluation: Evaluation<DesignAccumulator> | undefined,
    first?: FirstStage,
  ): Promise<SweepDesignResult> {
    const simulated = evaluation?.replications ? evaluation : undefined;
    const result =
      simulated?.accumulator.result(this.#options.confidence, first) ?? EMPTY_SWEEP_DESIGN_RESULT;
    const layout = await this.#layouts.get(this.#sweep.structures[number]);
    if (layout === undefined) return result;
    const scenario = {
      ...describeScenarioForRun(resolved, model, file),
      warnings: () => [
        ...this.#overrideWarnings(resolved),
        ...warningsWithoutLocalPaths(resolved, scenarioWarnings(resolved, model, layout.structural), file),
      ],
    };
    const warnings = warningsOfDesign(scenario, model, {
      accumulator: simulated?.accumulator,
      statisticalWarnings: simulated ? this.#statisticalWarnings(simulated, result) : [],
      singlePoints: layout.singlePoints,
      assumedShares: result.assumedShares ?? [],
      downtimes:
        simulated?.accumulator.services.map((each) => YEAR * momentsOf(each.downtimeShares.values()).mean) ??
        [],
    });
    const omitted = isScriptOnly(model) ? [] : omittedCauses(model);
    return {
      ...result,
      findings: { warnings, omitted, capacity: siteCapacity(model), recovery: automaticRecoveryOf(model) },
    };
  }

  /**
   * Returns warnings about overrides that look like mistakes. A parameter with both null and non-null values
   * is taken to switch an entry on and off deliberately. Such a parameter gets a warning only if its path
   * looks mistyped or it removes a default.
   */
  #overrideWarnings(resolved: ResolvedScenario): Warning[] {
    const unchanged = (): ResolvedScenario | undefined => {
      return this.#unchanged.getOrInsertComputed(resolved.name, () => withoutOverrides(resolved));
    };
    const isToggled = (path: string): boolean =>
      this.#sweep.parameters.some(({ paths, values }) => {
        if (isParameterRange(values) || !paths.includes(path)) return false;
        return new Set(values.map(({ raw }) => raw[paths.indexOf(path)] === null)).size > 1;
      });
    return suspectOverrides(resolved, unchanged)
      .filter(
        ({ path, near, effect }) => near !== undefined || effect === "removes a default" || !isToggled(path),
      )
      .map(suspectOverrideWarning);
  }

  #statisticalWarnings(
    { accumulator, runSize }: Evaluation<DesignAccumulator>,
    { replications, services, unseen = [] }: SweepDesignResult,
  ): Warning[] {
    const { method, select, precision } = this.#options;
    const reported =
      runSize?.services.filter(({ service }) => services.some(({ name }) => name === service)) ?? [];
    const isAtLimit = runSize && precision && replications >= precision.maximum;
    return [
      ...unseenFailureWarnings(unseen, {
        method: method === "plain" ? "requested" : "chosen",
        designs: select === undefined ? "all" : "selected",
      }),
      ...accumulator.smallSampleWarnings(),
      ...(isAtLimit ? precisionWarnings({ ...runSize, services: reported }, services) : []),
    ];
  }
}
