/** Builds and validates the models for the designs of a sweep. */

import { slosOf } from "../../../metrics/definitions/service/thresholds.ts";
import {
  compile,
  compileAtChosenValues,
  type ResolvedScenario,
  ScenarioError,
} from "../../../scenario/index.ts";
import { readReferencedText } from "../../../scenario/load/files.ts";
import { readWithOverrides } from "../../../scenario/load/load.ts";
import { formatKeyPath, parseKeyPath, valueAt } from "../../../scenario/paths.ts";
import { spellingSuggestionText } from "../../../text/nearest.ts";
import { UsageError } from "../../../usage-error.ts";
import { type VaryingInput, VaryingInputCollector } from "../../study/design-inputs.ts";
import { type DesignSummary, isLongRunAvailabilitySlo, summarizeDesign } from "../../study/design-summary.ts";
import {
  canonicalValueKey,
  isParameterRange,
  type ParameterValue,
  quantityOf,
  type RawYamlValue,
  type SweepParameter,
} from "../parameters/parameter.ts";
import { yamlValueText } from "../parameters/parse-parameters.ts";
import { isScenarioParameter, scenarioIndexOf } from "../parameters/scenarios.ts";
import { type DesignMatrix, designChangesText, overridesOfDesign } from "./design.ts";
import type { DesignChanges } from "./reference-designs.ts";
import { modelStructureKey } from "./structure-key.ts";

/**
 * The maximum number of distinct error messages to print for invalid designs. The rest are only
 * counted.
 */
const MESSAGES_MAX = 5;

/**
 * Throws a UsageError if a sweep parameter's scenario path leads through a key that the scenario lacks. Only
 * the last key of a path may be new. If `isNamed` is true, the message includes the scenario's name.
 */
export function checkParameterPathsExist(
  parameters: readonly SweepParameter[],
  { overridable: { raw }, name }: ResolvedScenario,
  isNamed: boolean,
): void {
  for (const text of parameters.flatMap(({ paths }) => paths)) {
    const path = parseKeyPath(text);
    for (let depth = 1; depth < path.length; depth++) {
      const parent = valueAt(raw, path.slice(0, depth - 1));
      const section = depth === 1 ? "the scenario" : formatKeyPath(path.slice(0, depth - 1));
      const at = isNamed ? `in ${name}, ${section}` : section;
      if (typeof parent !== "object" || parent === null)
        throw new UsageError(`--set ${text}: ${at} is a single value and has no keys; shorten the path`);
      if (valueAt(parent, [path[depth - 1]]) !== undefined) continue;
      // A policy whose parameters are all neutral is not listed, but can be set.
      if (path.slice(0, depth).includes("policies")) break;
      const names = Object.keys(parent);
      throw new UsageError(
        `--set ${text}: ${at} has no key ${JSON.stringify(path[depth - 1])}; ${spellingSuggestionText(path[depth - 1], names)}`,
      );
    }
  }
}

/**
 * For each sweep parameter, returns its value in the unmodified scenario. A list or a map is returned as the
 * user wrote it, without defaults. If a parameter sets several scenario paths, the value at the first path is
 * returned.
 */
export function baselineValuesOf(
  parameters: readonly SweepParameter[],
  { name, overridable: { raw, written } }: ResolvedScenario,
): (ParameterValue | undefined)[] {
  return parameters.map((parameter) => {
    if (isScenarioParameter(parameter)) return { text: name, raw: [name] };
    const path = parseKeyPath(parameter.name);
    const effective = valueAt(raw, path);
    const found = typeof effective === "object" ? valueAt(written, path) : effective;
    if (found === undefined || found === null) return undefined;
    return { text: yamlValueText(found), raw: [found as RawYamlValue], quantity: quantityOf(found) };
  });
}

/**
 * Removes the baseline scenario's value from each sweep parameter's list, because the baseline would
 * otherwise be compared with itself. Throws a UsageError if a parameter has no other value.
 */
export function withoutBaselineValues(
  parameters: readonly SweepParameter[],
  baselineValues: readonly (ParameterValue | undefined)[],
): SweepParameter[] {
  return parameters.map((parameter, i) => {
    const { name, values } = parameter;
    if (isParameterRange(values)) return parameter;
    const others = values.filter(
      ({ raw }) => canonicalValueKey(raw) !== canonicalValueKey(baselineValues[i]?.raw),
    );
    if (others.length > 0) return { ...parameter, values: others };
    throw new UsageError(
      `--set ${name}: ${baselineValues[i]?.text} is already the baseline value; specify a different value`,
    );
  });
}

/**
 * Returns a function that reads the scenario of a design. Scenarios are not cached, because together
 * they may not fit in memory.
 */
export function scenarioReaderOf(
  bases: readonly ResolvedScenario[],
  parameters: readonly SweepParameter[],
  { points }: DesignMatrix,
): (point: number, changes?: DesignChanges) => ResolvedScenario {
  const names = bases.map(({ name }) => name);
  return (point, changes = overridesOfDesign(parameters, points[point])) => {
    const { asWritten, overrides } = bases[scenarioIndexOf(names, points[point])];
    return readWithOverrides(asWritten, { ...overrides, ...changes }, { textOf: readReferencedText });
  };
}

/**
 * Compiles every design once, and returns their summaries and the inputs in which they differ. If any
 * are invalid, throws a single UsageError with their parameter values and problems.
 */
export function compileAndCheckDesigns(
  parameters: readonly SweepParameter[],
  { points }: DesignMatrix,
  scenarioOf: (point: number) => ResolvedScenario,
): { summaries: DesignSummary[]; structures: string[]; inputs: VaryingInput[] } {
  const varied = new VaryingInputCollector();
  const messages = new Map<string, number[]>();
  const structures: string[] = [];
  const summaries = points.flatMap((_, number) => {
    try {
      const scenario = scenarioOf(number);
      varied.add(scenario.values);
      // Only `compile` checks the extremes of uncertain parameters, but it is slower.
      const model = scenario.ranges.length > 0 ? compile(scenario) : compileAtChosenValues(scenario);
      structures.push(modelStructureKey(model));
      return [summarizeDesign(model)];
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      const message = error.problems
        .map(({ path, message }) => `  ${path === "" ? "" : `${path}: `}${message}`)
        .join("\n");
      messages.set(message, [...(messages.get(message) ?? []), number]);
      return [];
    }
  });
  if (messages.size === 0) return { summaries, structures, inputs: varied.varying() };
  const reports = [...messages].slice(0, MESSAGES_MAX).map(([message, [first, ...others]]) => {
    const subject = others.length === 0 ? "is" : `and ${others.length} more are`;
    return `design ${first} (${designChangesText(parameters, points[first])}) ${subject} invalid:\n${message}`;
  });
  if (messages.size > MESSAGES_MAX) reports.push(`... and ${messages.size - MESSAGES_MAX} more problems`);
  throw new UsageError(reports.join("\n"));
}

/**
 * Throws a UsageError unless the designs are comparable: they must have a service in common, and their
 * costs must use the same currency and period.
 */
export function checkDesignsComparable(
  summaries: readonly DesignSummary[],
  services: readonly string[],
): void {
  if (services.length === 0)
    throw new UsageError(
      "the designs have no service in common to compare; keep at least one service in every design",
    );
  const costs = summaries.flatMap(({ costUnit }) => costUnit ?? []);
  for (const { currency, period } of costs) {
    if (currency !== costs[0].currency)
      throw new UsageError(
        `the designs have costs in both ${costs[0].currency} and ${currency}; use one currency`,
      );
    if (period !== costs[0].period)
      throw new UsageError("the designs have different cost periods; do not vary cost.period");
  }
}

/**
 * Throws a UsageError for an SLO whose error budget is zero, because no number of replications can confirm
 * such an SLO.
 */
export function checkNonzeroErrorBudgets(summaries: readonly DesignSummary[]): void {
  for (const service of summaries.flatMap(({ services }) => services)) {
    const absolute = slosOf(service).find(({ limit }) => limit === 0);
    if (absolute === undefined) continue;
    const name = JSON.stringify(service.name);
    throw new UsageError(
      isLongRunAvailabilitySlo(absolute)
        ? `--select: the SLO of ${name} is 100%, which no simulation can confirm; set a lower objective, such as 99.999%`
        : `--select: the SLO of ${name} (${absolute.words}) allows no exception, which no simulation can confirm; give it a small budget`,
    );
  }
}
