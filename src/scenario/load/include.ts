/** `include: estate.yaml`: a scenario that lies under this one. What both name is one thing, and this one has the last word. */

import { isMap, type Path, type RawMap, valueAt } from "../paths.ts";
import { scenario } from "../schema/scenario.ts";
import { located, ScenarioError, type Source, scenarioError } from "./problems.ts";

/** What a file holds, and what is needed to point into it. */
export interface Parsed {
  readonly file: Source;
  readonly data: RawMap;
}

/** The name of the file that is included, if any. ScenarioError when it is no name. */
export function includedName({ file, data: { include } }: Parsed): string | undefined {
  if (include === undefined || (typeof include === "string" && include.trim() !== "")) return include;
  const message = "expected a single file name, as in `include: estate.yaml`";
  throw scenarioError(file, [{ path: ["include"], message }]);
}

/**
 * Both as one scenario, whose problems are told where they are written. `parse` reads the included file, given what messages call
 * it. ScenarioError when that is no scenario, with nothing of its content: it may be anybody's secret.
 */
export function withIncluded(own: Parsed, name: string, parse: (fileName: string) => Parsed): Parsed {
  const under = scenarioIn(own.file, name, parse);
  const { include: _, ...over } = own.data;
  const includedAt = (path: Path) =>
    stepsIn(under.data, path) > stepsIn(over, path) ? under.file : undefined;
  return { file: { ...own.file, includedAt }, data: laidOver(under.data, over, []) as RawMap };
}

function scenarioIn(source: Source, name: string, parse: (fileName: string) => Parsed): Parsed {
  const refused = (why: string) =>
    scenarioError(source, [
      { path: ["include"], message: `${JSON.stringify(name)} is not a scenario: ${why}` },
    ]);
  let parsed: Parsed;
  try {
    parsed = parse(`${source.fileName.replace(/[^/\\]*$/, "")}${name}`);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const [{ file, line, column }] = error.problems;
    throw refused(`it is not a valid YAML map (${file}:${line}:${column})`);
  }
  const { data } = parsed;
  if (data.clusters === undefined && data.domains === undefined)
    throw refused("it has no clusters or domains");
  const file = { ...parsed.file, isIncluded: true };
  const stranger = Object.keys(data).find((key) => !Object.hasOwn(scenario.settings ?? {}, key));
  if (stranger !== undefined) {
    const [{ line, column }] = located(file, [{ path: [stranger], message: "", atKey: true }]);
    throw refused(`it has an unknown key at ${file.fileName}:${line}:${column}`);
  }
  const nested = ["include", "variants"].filter((key) => Object.hasOwn(data, key));
  const message = `this key is not allowed in an included file; move it to ${source.fileName}`;
  if (nested.length === 0) return { file, data };
  const findings = nested.map((key) => ({ path: [key], message, atKey: true }));
  throw new ScenarioError(located(file, findings));
}

/** How much of a path is written. */
function stepsIn(data: RawMap, path: Path): number {
  const missing = path.findIndex((_, i) => valueAt(data, path.slice(0, i + 1)) === undefined);
  return missing < 0 ? path.length : missing;
}

/** A key with nothing behind it, as over lines that are commented out, says nothing. */
function laidOver(under: unknown, over: unknown, path: Path): unknown {
  if (over === null || over === undefined) return under === undefined ? over : under;
  const [lower, upper] = [under, over].map((one) =>
    typeof one === "number" && isThing(path) ? { count: one } : one,
  );
  if (!isMap(lower) || !isMap(upper) || !isJoined(path, lower, upper)) return over;
  const keys = new Set([...Object.keys(lower), ...Object.keys(upper)]);
  return Object.fromEntries(
    [...keys].map((key) => [key, laidOver(valueAt(lower, [key]), valueAt(upper, [key]), [...path, key])]),
  );
}

const IN_CLUSTERS = ["hosts", "instances", "pools"];
const CHOICES = ["platform", "recovery", "rebalancing", "storage"];

/** `domains.rack`, `clusters.prod.hosts.esx` */
function isThing(path: Path): boolean {
  return path.length === 2 || (path.length === 4 && isInCluster(path));
}

function isInCluster([section, , key]: Path): boolean {
  return section === "clusters" && IN_CLUSTERS.includes(String(key));
}

/** Things and their failures are joined by name, a choice with the same choice. Any other value is one: half of two is neither. */
function isJoined(path: Path, lower: RawMap, upper: RawMap): boolean {
  const depth = isInCluster(path) ? 4 : 2;
  const [key, ...inside] = path.slice(depth).map(String);
  if (key === undefined) return true;
  if (key === "failures") return inside.length === 0;
  if (!CHOICES.includes(key)) return false;
  return inside.length === 0
    ? String(Object.keys(lower)) === String(Object.keys(upper))
    : inside.length === 1;
}
