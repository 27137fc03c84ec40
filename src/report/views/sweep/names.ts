/** Short names for the parameters and designs of a sweep. */

import { describeDesignSubset } from "../../../analysis/sweep/conclusions/scope.ts";
import { namesOfParameters, pathNamesOfParameters } from "../../../analysis/sweep/parameters/names.ts";
import { splitAtTopLevel } from "../../../analysis/sweep/parameters/parse-parameters.ts";
import { isScenarioParameter } from "../../../analysis/sweep/parameters/scenarios.ts";
import { parseKeyPath } from "../../../scenario/paths.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { conditionIndexes } from "./ranking.ts";

export function parameterNames({
  run,
}: {
  readonly run: { readonly parameters: Parameters<typeof namesOfParameters>[0] };
}): string[] {
  const whole = namesOfParameters(run.parameters);
  return pathNamesOfParameters(run.parameters).map((names, i) => abridged(names) ?? whole[i]);
}

/** The most joined paths that a name lists. */
const JOINED_MAX = 3;

function abridged(names: readonly string[]): string | undefined {
  return names.length > JOINED_MAX ? `${names[0]} (and ${names.length - 1} more)` : undefined;
}

/**
 * Returns a phrase that identifies the designs in `some` by their parameter values, such as "with
 * platform=openstack".
 */
export function designsByParameterPhrase(data: SweepReportData, some: readonly DesignResult[]): string {
  return describeDesignSubset(parameterNames(data), data.designs, some);
}

/** Returns the user's label of a design, after its scenario if there are several. */
export function tableLabelOf({ run }: SweepReportData, number: number): string | undefined {
  const { label, scenario } = run.designs?.[number] ?? {};
  return label !== undefined && run.scenarios !== undefined ? `${scenario}: ${label}` : label;
}

/** Returns a design's number with its values, such as `3 (hosts.count=8, failure.mttr=5h)`. */
export function designName(
  data: SweepReportData,
  { number, values }: Pick<DesignResult, "number" | "values">,
): string {
  const set = parameterNames(data).flatMap((name, i) =>
    values[i] === undefined ? [] : `${name}=${values[i]}`,
  );
  return `${number} (${tableLabelOf(data, number) ?? (set.join(", ") || "baseline")})`;
}

/** Splits the value of a parameter with linked paths into the value of each path, or one for all. */
function linkedValuesOf({ run }: SweepReportData, parameter: number, value = "unchanged"): string[] {
  return run.parameters[parameter].paths.length > 1 ? splitAtTopLevel(value, "+") : [value];
}

/** Returns the titles that tell the scenarios of a sweep apart, by name. An include can repeat a title. */
export function distinctTitlesOf({ run: { scenarios = [] } }: SweepReportData): Map<string, string> {
  return new Map(
    groupByKey(scenarios, ({ title }) => title).flatMap(([title, [{ name }, ...others]]) =>
      others.length === 0 && title !== name ? [[name, title]] : [],
    ),
  );
}

/** Names a scenario in a sentence. A title is followed by the name, which warnings and commands use. */
export function scenarioPhrase({ titles }: SweepReportData, name = ""): string {
  return titles?.has(name) ? `“${titles.get(name)}” (${name})` : name;
}

const EVENTS = new Map(
  Object.entries({ outage: "an outage", crash: "a crash", failure: "a failure", fault: "a fault" }),
);

/** Returns a clause such as "each room has an outage every 5 or 50 years", or else "NAME is VALUE". */
export function conditionClause(data: SweepReportData, parameter: number, values: readonly string[]): string {
  const { paths } = data.run.parameters[parameter];
  const [section, domain, , mode, key] = parseKeyPath(paths[0]);
  const years = values.flatMap((value) => /^([\d.]+)y$/.exec(value)?.[1] ?? []);
  const isPlain = paths.length === 1 && section === "domains" && key === "mtbf" && EVENTS.has(mode);
  if (!isPlain || years.length < values.length)
    return `${parameterNames(data)[parameter]} is ${valuesText(values)}`;
  return `each ${domain} has ${EVENTS.get(mode)} every ${String(years) === "1" ? "year" : `${valuesText(years)} years`}`;
}

const VALUES_MAX = 3;

/** Lists consecutive values of a condition. */
export function valuesText(values: readonly string[]): string {
  return values.length > VALUES_MAX ? `${values[0]} to ${values.at(-1)}` : joined(values, "or");
}

/** Names what a design chooses, such as "two-rooms with platform=vsphere", and leaves out its conditions. */
export function choiceName(data: SweepReportData, { number, values }: DesignResult): string {
  const conditions = conditionIndexes(data);
  const label = tableLabelOf(data, number);
  // A label may name a condition too.
  if (label !== undefined && conditions.length === 0) return `"${label}"`;
  const hasScenario = isScenarioParameter(data.run.parameters[0]);
  const settings = pathNamesOfParameters(data.run.parameters).flatMap((names, i) => {
    const varies = data.designs.some((other) => other.values[i] !== values[i]);
    const isChosen = varies && !conditions.includes(i) && !(hasScenario && i === 0);
    const parts = linkedValuesOf(data, i, values[i]);
    if (!isChosen) return [];
    const common = new Set(parts).size === 1 ? abridged(names) : undefined;
    return common ? `${common}=${parts[0]}` : names.map((name, path) => `${name}=${parts[path] ?? parts[0]}`);
  });
  return (
    [hasScenario && scenarioPhrase(data, values[0]), joined(settings)].filter(Boolean).join(" with ") ||
    "baseline"
  );
}

/** Returns the conditions of a design, such as "room.outage.mtbf=9y", or "" if the sweep has none. */
export function conditionsText(data: SweepReportData, { values }: DesignResult): string {
  const names = parameterNames(data);
  return conditionIndexes(data)
    .map((i) => `${names[i]}=${values[i] ?? "unchanged"}`)
    .join(", ");
}

/** Returns a design's number and values for a chart, without the parameter that its heading has. */
export function designLabel(
  data: SweepReportData,
  { number, values }: Pick<DesignResult, "number" | "values">,
  except?: number,
): string {
  const omitted = [except, ...constantParameters(data)];
  const texts = pathNamesOfParameters(data.run.parameters).flatMap(([name], i) => {
    if (omitted.includes(i)) return [];
    const value = shortestValueOf(data, i, values[i]);
    return Number.isNaN(Number(value)) ? value : `${name}=${value}`;
  });
  return `${number}: ${tableLabelOf(data, number) ?? texts.join(", ")}`;
}

/** Returns the label of a design, followed by the title of its scenario, which a chart has no room for. */
export function designHeading(
  data: SweepReportData,
  design: Pick<DesignResult, "number" | "values">,
): string {
  const title = data.titles?.get(design.values[0]);
  return designLabel(data, design) + (title === undefined ? "" : ` (${title})`);
}

/** Leaves out the linked values, such as costs, if the first one alone identifies the parameter's value. */
function shortestValueOf(data: SweepReportData, parameter: number, value = "unchanged"): string {
  const firstOf = (text: string | undefined): string => linkedValuesOf(data, parameter, text)[0];
  const first = firstOf(value);
  const isShared =
    first !== value &&
    data.designs.some(({ values }) => values[parameter] !== value && firstOf(values[parameter]) === first);
  return isShared ? value : first;
}

/** Returns the indexes of the parameters for which the user listed only one value. */
export function constantParameters({ run }: SweepReportData): number[] {
  if (run.design.kind !== "grid" || run.design.points === 1) return [];
  return run.parameters.flatMap((parameter, i) =>
    "values" in parameter && parameter.values.length === 1 ? i : [],
  );
}
