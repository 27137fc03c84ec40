/** Merges the warnings of several scenarios, so that a warning that many of them share is printed once. */
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { formatWarningLine, type Warning, warningGroupKey } from "../../warnings/warning.ts";

export interface ScenarioWithWarnings {
  readonly name: string;
  readonly diagnostics: readonly Warning[];
}

/** A warning of one scenario. */
export interface WarningOccurrence {
  readonly scenario: ScenarioWithWarnings;
  readonly warning: Warning;
}

/**
 * With at most this many scenarios, similar warnings about different components are listed separately instead
 * of merged.
 */
const SEPARATE_MAX = 3;
/**
 * A merged warning quotes one warning in full, and then names the components of the similar warnings. This is
 * the maximum number of those names.
 */
const PARTS_MAX = 3;

/** Groups the warnings that have the same wording apart from their names, figures and locations. */
export function groupSimilarWarnings(scenarios: readonly ScenarioWithWarnings[]): WarningOccurrence[][] {
  const all: WarningOccurrence[] = scenarios.flatMap((scenario) =>
    scenario.diagnostics.map((warning) => ({ scenario, warning })),
  );
  const order = new Map(all.map((occurrence, i) => [occurrence, i]));
  const position = ([first]: readonly WarningOccurrence[]): number => order.get(first) ?? 0;
  return groupByKey(all, keyOf)
    .flatMap(([, similar]) => bySubject(similar))
    .sort((a, b) => position(a) - position(b));
}

function keyOf({ warning }: WarningOccurrence): string {
  const { code, location, figures } = warning;
  // Warnings about mistyped paths are never merged, because each path needs its own correction.
  const place = code === "mistyped-variant-path" ? location?.path : (figures.path ?? location === undefined);
  return JSON.stringify([warningGroupKey(warning), place]);
}

/**
 * Splits similar warnings into groups by the components that they concern. With more than `SEPARATE_MAX`
 * scenarios, the warnings stay in one group unless some scenario has a warning in every resulting group.
 */
function bySubject(similar: WarningOccurrence[]): WarningOccurrence[][] {
  const subjectOf = ({ warning }: WarningOccurrence): string =>
    JSON.stringify([warning.parts, warning.location?.path]);
  // A scenario can have several warnings on one subject, so each scenario's n-th warning is grouped with the
  // n-th warnings of the other scenarios.
  const subjects = groupByKey(similar, subjectOf).flatMap(([, same]) => {
    const ranked = groupByKey(same, ({ scenario }) => scenario).flatMap(([, own]) => [...own.entries()]);
    return groupByKey(ranked, ([rank]) => rank).map(([, found]) => found.map(([, occurrence]) => occurrence));
  });
  const scenarios = groupByKey(similar, ({ scenario }) => scenario);
  const isSplit =
    scenarios.length <= SEPARATE_MAX || scenarios.some(([, own]) => own.length === subjects.length);
  return isSplit ? subjects : [similar];
}

/** A warning of one or several scenarios. */
export interface MergedWarning {
  /** The formatted list of the scenarios whose warning is identical to the one that `text` begins with. */
  readonly scope: string;
  readonly text: string;
}

/**
 * Merges a group of similar warnings into one. The text is that of the first warning, followed by the
 * scenarios in which the other warnings occur.
 */
export function mergedWarning(
  group: readonly WarningOccurrence[],
  all: readonly ScenarioWithWarnings[],
): MergedWarning {
  const scope = scenarioList(group, all);
  const lines = new Set(group.map(({ warning }) => formatWarningLine(warning)));
  if (lines.size === 1) return { scope, text: [...lines][0] };
  const hasOneFile = new Set(group.map(({ warning }) => warning.location?.file)).size === 1;
  const text = locationText(group[0], hasOneFile) + group[0].warning.message;
  const alike = group.filter((each) => locationText(each, hasOneFile) + each.warning.message === text);
  const others = group.filter((occurrence) => !alike.includes(occurrence));
  if (others.length === 0) return { scope, text };
  const difference = differenceText(
    group[0].warning,
    others.map(({ warning }) => warning),
  );
  const isEverywhere = new Set(others.map(({ scenario }) => scenario)).size === all.length;
  const isRest =
    new Set(group.map(({ scenario }) => scenario)).size === all.length && others.length > SEPARATE_MAX;
  const where = isEverywhere ? "every scenario" : isRest ? "all others" : scenarioList(others, all);
  return { scope: scenarioList(alike, all), text: `${text} The same holds in ${where}, ${difference}.` };
}

function differenceText(first: Warning, others: readonly Warning[]): string {
  if (others.every(({ message }) => message === first.message)) return "at another place";
  const parts = [...new Set(others.flatMap((warning) => warning.parts))];
  const hasSameParts =
    parts.length === 0 || others.every((each) => String(each.parts) === String(first.parts));
  return hasSameParts ? "with other figures" : `for ${formatAbridgedNameList(parts, PARTS_MAX, " and ")}`;
}

/** Returns a warning's location, without the file name if the scenario's name implies it. */
function locationText({ scenario, warning: { location } }: WarningOccurrence, hasOneFile: boolean): string {
  if (location === undefined) return "";
  const { file, line, column, path } = location;
  const isImplied = [file, file.replace(/\.\w+$/, "")].includes(scenario.name);
  const place = isImplied && !hasOneFile ? "line " : `${file}:`;
  return `${place}${line}:${column} ${path}: `;
}

/** Names every scenario in which the warnings occur: as `all`, as `all but` a few, or as a list. */
function scenarioList(found: readonly WarningOccurrence[], all: readonly ScenarioWithWarnings[]): string {
  const names = new Set(found.map(({ scenario }) => scenario.name));
  const others = all.map(({ name }) => name).filter((name) => !names.has(name));
  if (others.length === 0) return "all";
  const [listed, excepted] = [shortestList([...names], others), `all but ${listOf(others)}`];
  return names.size > SEPARATE_MAX && others.length <= SEPARATE_MAX && excepted.length < listed.length
    ? excepted
    : listed;
}

/**
 * Formats `names` as a list. Names with a common prefix become a pattern such as `kubevirt-*` if that
 * shortens the list and the pattern matches none of `others`.
 */
function shortestList(names: readonly string[], others: readonly string[]): string {
  const stemOf = (name: string): string =>
    [...name.matchAll(/[-_]/g)]
      .map(({ index }) => name.slice(0, index + 1))
      .find((stem) => !others.some((other) => other.startsWith(stem))) ?? name;
  const stems = groupByKey(names, stemOf).flatMap(([stem, found]) => (found.length > 1 ? `${stem}*` : found));
  const [whole, starred] = [listOf(names), stems.join(", ")];
  return names.length > SEPARATE_MAX && stems.length < names.length && starred.length < whole.length
    ? starred
    : whole;
}

/** Lists all names. Paths are not shortened, because `formatAbridgedNameList` would drop their folders. */
function listOf(names: readonly string[]): string {
  return names.some((name) => name.includes("/"))
    ? names.join(", ")
    : formatAbridgedNameList(names, Infinity);
}
