/**
 * Computes, for each design of a sweep, the warnings and omitted causes that `quorate run` would report for
 * it.
 */
import { unseenFailureWarnings } from "../../metrics/estimates/unseen-warnings.ts";
import { defaultRateWarnings } from "../../metrics/estimates/warnings.ts";
import { omittedCauses } from "../../model/causes/omitted-causes.ts";
import { isScriptOnly } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { precisionWarnings } from "../../runner/precision.ts";
import { warningsWithoutLocalPaths } from "../../runner/stored/scenario.ts";
import { defaultFailureRates, type ResolvedScenario } from "../../scenario/index.ts";
import { estateValueLookup } from "../../scenario/load/imported-values.ts";
import { importGapWarnings } from "../../warnings/import-gaps.ts";
import { suspectOverrides, suspectOverrideWarning, withoutOverrides } from "../../warnings/override-paths.ts";
import { singlePointWarnings } from "../../warnings/single-points/single-point-warnings.ts";
import { mainServiceCallWarnings } from "../../warnings/uncertain-calls.ts";
import { siteCapacity } from "../../warnings/unequal-capacity.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import { type StructuralFindings, scenarioWarnings, structuralFindings } from "../../warnings/warnings.ts";
import type { CompiledDesign, PlannedSweep, SweepRunOptions } from "./outcome.ts";
import { isParameterRange } from "./parameter.ts";
import type { SweepPilots } from "./pilots.ts";
import type { SweepDesignResult } from "./point-record.ts";

/** The findings that designs with the same structure share. */
interface LayoutFindings {
  readonly structural: StructuralFindings;
  readonly singlePoints: readonly Warning[];
}

export class DesignWarningFinder {
  readonly #sweep: PlannedSweep;
  readonly #options: Pick<SweepRunOptions, "method" | "select" | "precision">;
  readonly #pilots: SweepPilots;
  readonly #layouts = new Map<string, LayoutFindings>();
  /** A cache of each swept scenario with its overrides removed, keyed by the scenario's name. */
  readonly #unchanged = new Map<string, ResolvedScenario | undefined>();

  constructor(
    sweep: PlannedSweep,
    options: Pick<SweepRunOptions, "method" | "select" | "precision">,
    pilots: SweepPilots,
  ) {
    this.#pilots = pilots;
    this.#sweep = sweep;
    this.#options = options;
  }

  /**
   * Returns the `result` of a design with `findings` added: its warnings, the outage causes that its model
   * omits, and its capacity. The warnings have the same order as in a run.
   */
  checked(
    point: number,
    { resolved, model, file }: CompiledDesign,
    result: SweepDesignResult,
  ): SweepDesignResult {
    const { structural, singlePoints } = this.#layoutFindings(this.#sweep.structures[point], resolved, model);
    const { statistics = [], causes = [], maintenance = [] } = result.sampleWarnings ?? {};
    const ifRandom = <T>(found: () => T[]): T[] => (isScriptOnly(model) ? [] : found());
    const warnings = [
      ...this.#overrideWarnings(resolved),
      ...warningsWithoutLocalPaths(resolved, scenarioWarnings(resolved, model, structural), file),
      ...ifRandom(() => [...this.#unseenWarnings(result), ...statistics]),
      ...(this.#pilots.isUnprobed(point, model) ? [toWarning({ code: "unprobed-design", parts: [] })] : []),
      ...this.#precisionWarnings(result),
      ...causes,
      ...singlePoints,
      ...maintenance,
      ...ifRandom(() => defaultRateWarnings(defaultFailureRates(resolved), result.assumedShares ?? [])),
      ...importGapWarnings(resolved, model),
      ...ifRandom(() =>
        mainServiceCallWarnings(model, downtimesOf(model, result), () => estateValueLookup(resolved)),
      ),
      ...fixedParameterWarnings(resolved),
    ];
    const omitted = ifRandom(() => omittedCauses(model));
    return { ...result, findings: { warnings, omitted, capacity: siteCapacity(model) } };
  }

  #layoutFindings(key: string, { scenario }: ResolvedScenario, model: Model): LayoutFindings {
    const found = this.#layouts.get(key) ?? {
      structural: structuralFindings(scenario, model),
      singlePoints: singlePointWarnings(model),
    };
    this.#layouts.set(key, found);
    return found;
  }

  /**
   * Returns warnings about overrides that look like mistakes. A parameter with both null and non-null values
   * is taken to switch an entry on and off deliberately. Such a parameter gets a warning only if its path
   * looks mistyped or it removes a default.
   */
  #overrideWarnings(resolved: ResolvedScenario): Warning[] {
    const unchanged = (): ResolvedScenario | undefined => {
      if (!this.#unchanged.has(resolved.name)) this.#unchanged.set(resolved.name, withoutOverrides(resolved));
      return this.#unchanged.get(resolved.name);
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

  #precisionWarnings({ replications, services }: SweepDesignResult): Warning[] {
    const { precision: goal } = this.#options;
    if (goal === undefined || replications < goal.maximum) return [];
    const wanted = services.map(({ name }) => ({ service: name, precision: goal.precision }));
    return precisionWarnings({ goal, replications, pilotReplications: 0, services: wanted }, services);
  }

  #unseenWarnings({ unseen = [] }: SweepDesignResult): Warning[] {
    const { method, select } = this.#options;
    return unseenFailureWarnings(unseen, {
      method: method === "plain" ? "requested" : "chosen",
      designs: select === undefined ? "all" : "selected",
    });
  }
}

/**
 * Returns the downtime of every service in seconds per year, or an empty list if there are no replications.
 */
function downtimesOf({ services }: Model, { causes }: SweepDesignResult): number[] {
  if (causes === undefined) return [];
  const downtimes = new Map(services.map(({ name }) => [name, 0]));
  for (const { service, downtime_s_per_year } of causes)
    downtimes.set(service, (downtimes.get(service) ?? 0) + downtime_s_per_year);
  return [...downtimes.values()];
}

function fixedParameterWarnings({ ranges }: ResolvedScenario): Warning[] {
  const parameters = new Set(ranges.map(({ input }) => input)).size;
  if (parameters === 0) return [];
  return [toWarning({ code: "sweep-fixes-uncertain-parameters", parts: [], figures: { parameters } })];
}
