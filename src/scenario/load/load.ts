/** From YAML text to a scenario that was read: SI units, every default filled in, and where each value is from. */
import { isLegacy } from "../../compat/scenario/detect.ts";
import { inForceByOldPath, valuesInForce } from "../../compat/scenario/explained.ts";
import { type Legacy, openLegacy } from "../../compat/scenario/open.ts";
import type { Written } from "../../model/unknowns.ts";
import { positionsBy } from "../compile/positions-by.ts";
import { isMap, type Path, parsePath, pathText, type RawMap, valueAt } from "../paths.ts";
import { type ExplainedValue, type Finding, Given, Reading } from "../schema/given.ts";
import { managementOf } from "../schema/management.ts";
import { type Scenario, scenario as scenarioType } from "../schema/scenario.ts";
import { shortText } from "../schema/type.ts";
import { type LevelOf, type WrittenRange, withNumbers } from "../uncertainty/ranges.ts";
import { includedName, type Parsed, withIncluded } from "./include.ts";
import { type OutageRecord, readOutages } from "./outage-record.ts";
import { applyOverrides } from "./overrides.ts";
import { ScenarioError, type Source, scenarioError, syntaxError } from "./problems.ts";
import { strangersIn } from "./strangers.ts";
import { takeVariants, type WithVariants, writtenInVariant } from "./variants.ts";
import { checkDocument, parsed } from "./yaml.ts";

/** Texts of files by the names that a scenario gives them. */
export type FileTexts = Readonly<Record<string, string>>;

/** A scenario that was read; `source` lets later checks point into the file. */
export interface Resolved {
  /** That of its file, or of the variant it is. */
  readonly name: string;
  readonly scenario: Scenario;
  /** What a person wrote of it, with the changes of its variant and from outside. */
  readonly written: RawMap;
  /** What is in force, in the words of the language, defaults filled in. */
  readonly raw: RawMap;
  /** Every value with where it comes from. */
  readonly values: readonly ExplainedValue[];
  /** What it does not know; `scenario` and `raw` have a number for each. */
  readonly ranges: readonly WrittenRange[];
  /** To read it again by. */
  readonly asWritten: Written;
  readonly source: Source;
  /** The outages of its script, if they are in a file. */
  readonly record?: OutageRecord;
  /** What it read besides itself, by the names it gives to files. */
  readonly files: FileTexts;
  /** Names of the variants written in it. */
  readonly variants: readonly string[];
  /** The variant it is; undefined as it is written. */
  readonly variant: string | undefined;
  /** What was changed in it from outside, by path. */
  readonly overrides: Readonly<Record<string, unknown>>;
  /** Present only for a file of 0.1.0. Then `written` and `raw` are in that language, and `scenario` is only its translated part. */
  readonly legacy?: Legacy;
}

interface ReadOptions {
  /** Is asked for files that are not among its own; `path` is where the scenario names them. */
  readonly textOf?: (name: string, source: Source, path: Path) => string;
  /** Ranges have their middle values unless given. */
  readonly levelOf?: LevelOf;
  /** A file of 0.1.0 is read even if it has settings that cannot be simulated. */
  readonly forConversion?: boolean;
}

/**
 * Reads a scenario, or one of its variants. ScenarioError with all problems.
 */
export function readScenario(
  { text, fileName, ownName, overrides, files: fileTexts, variant }: Written,
  { textOf = notAtHand, levelOf = () => 0.5, forConversion = false }: ReadOptions = {},
): Resolved {
  const files = { ...fileTexts };
  const textAt = (name: string, source: Source, path: Path) => {
    if (!Object.hasOwn(files, name)) files[name] = textOf(name, source, path);
    return files[name];
  };
  const own = writtenIn(text, fileName);
  const isOld = isLegacy(own.data);
  const { file, data } = isOld ? own : wholeOf(own, textAt);
  const { base, variants, findings: wrongVariants } = variantsIn({ file, data }, ownName, overrides);
  // A variant stays what it is when an override takes it off the list.
  const changes =
    variant === undefined ? {} : (variants.get(variant) ?? takeVariants(data, ownName).variants.get(variant));
  if (changes === undefined)
    throw scenarioError(file, [
      { path: ["variants"], message: `there is no variant ${JSON.stringify(variant)}`, atKey: true },
    ]);
  const inFile = { ...file, variant, writtenAt: writtenInVariant(variant ?? "", changes, base) };
  const { name = variant ?? (isOld ? data.name : ownName), ...others } = overrides;
  const ofBase = Object.entries(others).filter(([path]) => !isOfVariants(path));
  const written = changed(file, base, { ...changes, ...Object.fromEntries(ofBase) });
  if (isOld && wrongVariants.length > 0) throw scenarioError(inFile, wrongVariants);
  const { legacy, source } = isOld
    ? openLegacy(written, inFile, { textOf: textAt, forConversion })
    : { legacy: undefined, source: inFile };
  const current = legacy?.translation ?? written;
  const { numbers, ranges, findings: wrongRanges } = withNumbers(current, source, levelOf);
  if (wrongRanges.length > 0) throw scenarioError(source, wrongRanges);

  const reading = new Reading();
  const given = new Given(reading, [], numbers, managementOf(current), "platform default");
  const scenario = given.read(scenarioType);
  const findings = [...wrongVariants, ...reading.findings];
  if (findings.length > 0) throw wrongAs(source, [...findings, ...strangersIn(reading, current)]);
  const recorded = scenario.script?.record;
  const record = recorded && readOutages(recorded, textAt(recorded.file, source, ["script", "file"]));
  if (Array.isArray(record)) throw scenarioError(source, record);
  const aboveRanges = new Set(
    ranges.flatMap(({ path }) => path.map((_, i) => pathText(path.slice(0, i + 1)))),
  );
  const read = reading.values.map((value) =>
    aboveRanges.has(value.path) ? withRanges(value, written) : value,
  );
  const values = bySection(legacy === undefined ? read : valuesInForce(legacy, scenario, read));
  return {
    name: String(name),
    scenario,
    written,
    raw: legacy === undefined ? reading.raw : inForceByOldPath(legacy, values),
    values,
    ranges,
    asWritten: { text, fileName, ownName, overrides, files, variant },
    source,
    ...(record && { record }),
    files,
    variants: [...variants.keys()],
    variant,
    overrides,
    ...(legacy && { legacy }),
  };
}

/** The variants of a scenario after the overrides that concern them, such as `{variants: null}`. */
export function variantsIn(
  { file, data }: Parsed,
  ownName: string,
  overrides: Written["overrides"],
): WithVariants {
  const own = Object.entries(overrides).filter(([path]) => isOfVariants(path));
  return takeVariants(own.length === 0 ? data : changed(file, data, Object.fromEntries(own)), ownName);
}

function isOfVariants(path: string): boolean {
  return path === "variants" || path.startsWith("variants.");
}

/** A scenario with what it includes. */
export function wholeOf(own: Parsed, textOf: NonNullable<ReadOptions["textOf"]>): Parsed {
  const name = includedName(own);
  if (name === undefined) return own;
  const text = textOf(name, own.file, ["include"]);
  return withIncluded(own, name, (fileName) => writtenIn(text, fileName));
}

/** A value that holds ranges is told as it is written, and the numbers that stand for them beside it. */
function withRanges(told: ExplainedValue, written: RawMap): ExplainedValue {
  const value = shortText(valueAt(written, parsePath(told.path)));
  return { ...told, value, standsFor: `median ${told.value}` };
}

function notAtHand(name: string, source: Source, path: Path): string {
  const message = `${JSON.stringify(name)} was not saved or supplied with the scenario`;
  throw scenarioError(source, [{ path, message }]);
}

/** What a file holds, in whatever words: maps, lists and scalars. ScenarioError when it is no YAML, or no map. */
export function writtenIn(text: string, fileName: string): Parsed {
  const file = parsed(text, fileName);
  const wrong = syntaxError(file);
  if (wrong !== undefined) throw wrong;
  checkDocument(file);
  return { file, data: plainData(file) };
}

/** Values of one section together, in the order in which the sections were read first. */
function bySection(values: readonly ExplainedValue[]): ExplainedValue[] {
  return [...positionsBy(values, ({ section }) => section).values()].flatMap((indices) =>
    indices.map((i) => values[i]),
  );
}

/** A file in the language of 0.1.0 that lacks its `name` gets a few errors, and then the remedy for all of them. */
const MOST_OLD = 5;

function wrongAs(source: Source, findings: readonly Finding[]): ScenarioError {
  const old = findings.filter(({ isOld }) => isOld);
  const { problems } = scenarioError(source, old.length > MOST_OLD ? old : findings);
  if (old.length <= MOST_OLD) return new ScenarioError(problems);
  const message = `more keys are from version 0.1.0; add the "name" key that this format requires, then run the file as it is or upgrade it with "quorate convert ${source.fileName}"`;
  return new ScenarioError([...problems.slice(0, MOST_OLD), { ...problems[MOST_OLD], message }]);
}

/** The document as maps, lists and scalars. */
function plainData(source: Source): RawMap {
  const wrong = (message: string) => scenarioError(source, [{ path: [], message }]);
  let data: unknown;
  try {
    // What aliases come to has been counted.
    data = source.document.toJS({ maxAliasCount: -1 });
  } catch (error) {
    throw wrong(error instanceof Error ? error.message : String(error));
  }
  if (data === null || data === undefined) throw wrong("the file is empty");
  if (!isMap(data)) throw wrong("a scenario must be a YAML map with keys such as clusters and services");
  return data;
}

function changed(source: Source, written: RawMap, overrides: Readonly<Record<string, unknown>>): RawMap {
  try {
    return applyOverrides(written, overrides);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw scenarioError(source, [{ path: [], message: `override: ${error.message}` }]);
  }
}
