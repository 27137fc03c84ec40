/**
 * Reads YAML text into a resolved scenario, with SI units, all defaults filled in, and the origin of each
 * value.
 */

import { stringify } from "yaml";
import { type DefaultTree, mergeDefaults } from "../../catalog/sourced-default.ts";
import type { ReloadableScenario } from "../../model/uncertainty/uncertain-parameters.ts";
import { isBinaryText } from "../../text/binary.ts";
import { defaultsForMissingFacts } from "../compile/assumptions/missing-facts.ts";
import { StatedSite } from "../compile/assumptions/stated-site.ts";
import { groupIndicesBy } from "../compile/positions-by.ts";
import { isOldScenario } from "../migrations/detect.ts";
import { asCurrentFile } from "../migrations/file.ts";
import { type FileRunDefaults, migrateScenario } from "../migrations/migrate.ts";
import { withDefaultsAtOldPaths } from "../migrations/positions.ts";
import { formatKeyPath, isMap, type KeyPath, parseKeyPath, type RawMap, valueAt } from "../paths.ts";
import { withColdStartFailureModes } from "../schema/cold-starts.ts";
import { ConfigNode, type Diagnostic, type ExplainedValue, ReadContext } from "../schema/config-node.ts";
import { managementPlaneDefaults } from "../schema/management.ts";
import { withSoftwareFailureModes } from "../schema/platform-software.ts";
import { type Scenario, scenarioSchemaType as scenarioType } from "../schema/scenario.ts";
import { formatValueForDisplay } from "../schema/type.ts";
import { withoutCarriedStorage } from "../translation/carried-storage.ts";
import type { TranslationNote } from "../translation/draft.ts";
import type { TranslationEffects } from "../translation/effects.ts";
import {
  TRANSLATE_KEY,
  type TranslatedScenario,
  translateAndApplyChanges,
  translationHint,
} from "../translation/translate.ts";
import {
  type QuantileChooser,
  substituteUncertainParameters,
  type UncertainRangeAtPath,
} from "../uncertainty/ranges.ts";
import { withoutDoubleCountedRanges } from "../uncertainty/replaced-ranges.ts";
import { type ClusterCopies, clusterCopiesOf } from "./cluster-copies.ts";
import { translationLayersOf } from "./file-translation.ts";
import {
  folderOf,
  type ParsedScenarioFile,
  readFileViaIncludeFolders,
  withIncludedFiles,
} from "./include.ts";
import { parseScenarioOutageLog, type ScenarioOutageLog } from "./outage-record.ts";
import { withOverrides } from "./overrides.ts";
import {
  errorFromDiagnostics,
  firstYamlSyntaxError,
  type ScenarioSource,
  scenarioErrorAtOffset,
} from "./problems.ts";
import { withoutRemovedServices } from "./removed-services.ts";
import { withHostListsMatchingCounts } from "./resized-hosts.ts";
import { defaultResponseTimeRows } from "./task-response.ts";
import { unresolvedNameDiagnostics } from "./unresolved-names.ts";
import { type BaselineAndVariants, splitOffVariants, variantPathMapper } from "./variants.ts";
import { checkYamlSizeAndFeatures, parseYaml } from "./yaml.ts";

/**
 * The contents of the files that a scenario refers to, keyed by the file names as written in the scenario.
 */
export type FileTexts = Readonly<Record<string, string>>;

/**
 * A scenario that has been parsed, validated and completed with defaults. Its `source` lets later checks
 * report positions in the file.
 */
export interface ResolvedScenario {
  /** The name of the variant, or else the base name of the scenario's file. */
  readonly name: string;
  readonly scenario: Scenario;
  /**
   * The data that the user wrote, with the variant's changes and the overrides applied but without defaults.
   */
  readonly written: RawMap;
  /** The effective values in scenario syntax, including defaults. */
  readonly raw: RawMap;
  /**
   * Every value that the scenario uses, and where it came from, such as the user's file, field data or a
   * platform default.
   */
  readonly values: readonly ExplainedValue[];
  /** The built-in failure rates and repair times that are in effect and have a plausible range. */
  readonly assumed: readonly ExplainedValue[];
  /** The uncertain parameters. `scenario` and `raw` hold one concrete value for each. */
  readonly ranges: readonly UncertainRangeAtPath[];
  /**
   * The inputs that are needed to read the scenario again, for example with other values of the uncertain
   * parameters.
   */
  readonly asWritten: ReloadableScenario;
  readonly source: ScenarioSource;
  /** Notes on how the `translate` key moved the scenario to another platform, if it has that key. */
  readonly translation?: readonly TranslationNote[];
  readonly translationEffects?: TranslationEffects;
  /** The logs of real outages that the scenario replays. */
  readonly records: readonly ScenarioOutageLog[];
  /** The contents of the other files that were read, keyed by the file names as written in the scenario. */
  readonly files: FileTexts;
  /** The names of the variants that the scenario defines. */
  readonly variants: readonly string[];
  /** The name of the selected variant, or undefined for the baseline. */
  readonly variant: string | undefined;
  /**
   * `changes` holds the selected variant's new values by dotted path, and `base` is the baseline as the user
   * wrote it.
   */
  readonly variantChanges?: { readonly changes: Readonly<Record<string, unknown>>; readonly base: RawMap };
  /** The values that the caller overrode, keyed by dotted path. */
  readonly overrides: Readonly<Record<string, unknown>>;
  /** `written` and `raw` under the paths that variants and overrides use, which are those of the file. */
  readonly overridable: Pick<ResolvedScenario, "written" | "raw">;
  /**
   * Set if a cluster has `per`. `scenario`, `written`, `raw` and `values` then have an entry for each copy.
   */
  readonly copies?: ClusterCopies;
  readonly runDefaults?: FileRunDefaults;
  /** What the loader has to say about the file. */
  readonly notes: readonly Diagnostic[];
}

interface ReadOptions {
  /**
   * Returns the text of a file that was not supplied with the scenario. `path` is where the scenario names
   * the file.
   */
  readonly textOf?: (name: string, source: ScenarioSource, path: KeyPath) => string;
  /**
   * Returns the quantile, from 0 to 1, at which to fix a parameter that the scenario gives as an uncertain
   * range. The default is 0.5, the median.
   */
  readonly levelOf?: QuantileChooser;
}

const SOURCES = new WeakMap<ReloadableScenario, ParsedScenarioFile["file"]>();

/**
 * Parses a scenario's YAML and caches the syntax tree, because the scenario is read again for every sample of
 * its uncertain parameters.
 */
function parsedOnce(written: ReloadableScenario): ParsedScenarioFile {
  const known = SOURCES.get(written);
  if (known !== undefined) return { file: known, data: plainData(known) };
  const parsed = parseYamlMap(written.text, written.fileName);
  SOURCES.set(written, parsed.file);
  return parsed;
}

/**
 * Reads the scenario `written` again with `overrides` in place of its own overrides, reusing its parsed YAML.
 */
export function readWithOverrides(
  written: ReloadableScenario,
  overrides: ReloadableScenario["overrides"],
  options?: ReadOptions,
): ResolvedScenario {
  const other = { ...written, overrides };
  SOURCES.set(other, SOURCES.get(written) ?? parsedOnce(written).file);
  return readScenario(other, options);
}

/**
 * Reads `scenario` with `patch` applied after its overrides. The paths of `patch` are those of
 * `ResolvedScenario.written`, whatever the language of the file.
 */
export function readWithPatch(
  scenario: ReloadableScenario,
  patch: ReloadableScenario["overrides"],
): ResolvedScenario {
  if (Object.keys(patch).length === 0 || !isOldScenario(parsedOnce(scenario).data)) {
    const kept = Object.entries(scenario.overrides).filter(([path]) => !Object.hasOwn(patch, path));
    return readWithOverrides(scenario, { ...Object.fromEntries(kept), ...patch });
  }
  const { written, name, files, variants, runDefaults } = readScenario(scenario);
  const current = {
    ...scenario,
    text: stringify(written, { aliasDuplicateObjects: false }),
    ownName: name,
    files,
    variant: undefined,
  };
  return { ...readScenario({ ...current, overrides: patch }), variants, runDefaults };
}

/** Returns `written` in a form that can be read again, with no copy of a cluster written out. */
export function writtenEntriesOf({ copies, overridable, written }: ResolvedScenario): RawMap {
  return copies === undefined ? written : overridable.written;
}

/** Reads a scenario or one of its variants. Throws a ScenarioError that lists all problems found. */
export function readScenario(
  scenarioText: ReloadableScenario,
  { textOf = throwMissingFile, levelOf = () => 0.5 }: ReadOptions = {},
): ResolvedScenario {
  const { text, fileName, ownName, overrides, files: fileTexts, variant } = scenarioText;
  const files = { ...fileTexts };
  const textAt = (name: string, source: ScenarioSource, path: KeyPath) => {
    if (!Object.hasOwn(files, name)) files[name] = textOf(name, source, path);
    return files[name];
  };
  const main = parsedOnce(scenarioText);
  const isOld = isOldScenario(main.data);
  const { file, data, included, layers } = resolveInclude(main, textAt);
  const {
    base,
    variants,
    diagnostics: variantErrors,
  } = baselineAndVariantsOf({ file, data }, ownName, overrides);
  // Fall back on the variants as written in the file, so that the selected variant still applies if a
  // caller's override has removed it from `variants`.
  const changes =
    variant === undefined
      ? {}
      : (variants.get(variant) ?? splitOffVariants(data, ownName).variants.get(variant));
  if (changes === undefined)
    throw errorFromDiagnostics(file, [
      { path: ["variants"], message: `there is no variant ${JSON.stringify(variant)}`, atKey: true },
    ]);
  const { name = variant ?? (isOld ? data.name : ownName), ...others } = overrides;
  const ofBase = Object.entries(others).filter(([path]) => !isOfVariants(path));
  const all: RawMap = {
    ...(!isOld && base[TRANSLATE_KEY] !== undefined && { [TRANSLATE_KEY]: base[TRANSLATE_KEY] }),
    ...changes,
    ...Object.fromEntries(ofBase),
  };
  const inFile = { ...file, variant, writtenAt: variantPathMapper(variant ?? "", changes, base) };
  if (isOld && variantErrors.length > 0) throw errorFromDiagnostics(inFile, variantErrors);
  const edited = isOld
    ? migrated(withOverrides(file, base, all), inFile, textAt)
    : withChanges({ file: inFile, data: base, included, layers }, all);
  const { notes, effects, migration } = edited;
  const entries = isOld ? edited.written : withoutRemovedServices(edited.written, base);
  const uncertain = substituteUncertainParameters(entries, edited.source, levelOf);
  if (uncertain.findings.length > 0) throw errorFromDiagnostics(edited.source, uncertain.findings);

  const copies = clusterCopiesOf(uncertain.numbers, edited.source);
  const [written, current, numbers] = [edited.written, entries, uncertain.numbers].map(
    (data) => copies?.expanded(data) ?? data,
  );
  const source = copies?.sourceFor(edited.source) ?? edited.source;
  const ranges = uncertain.ranges.flatMap(
    (range) => copies?.copyPathsOf(range.path).map((path) => ({ ...range, path })) ?? range,
  );
  const planes = managementPlaneDefaults(entries);
  const builtIn = withSoftwareFailureModes(copies?.repeated(planes) ?? planes, current);
  const defaults = withColdStartFailureModes(builtIn, current);
  const readWith = (keys: RawMap, beneath: DefaultTree): { scenario: Scenario; context: ReadContext } => {
    const context = new ReadContext();
    const scenario = new ConfigNode(context, [], keys, beneath, "platform default").read(scenarioType);
    const diagnostics = [...variantErrors, ...context.diagnostics];
    if (diagnostics.length > 0)
      throw errorFromDiagnostics(source, [...diagnostics, ...unresolvedNameDiagnostics(context, current)]);
    return { scenario, context };
  };
  const stated = readWith(numbers, defaults);
  const own = notes ? withoutCarriedStorage(numbers, base, all) : numbers;
  const site = new StatedSite(stated.scenario, (path) => valueAt(own, path) !== undefined);
  const assumptions = defaultsForMissingFacts(site);
  const { scenario, context } =
    assumptions.length === 0 ? stated : readWith(own, assumptions.reduce(mergeDefaults, defaults));
  const records = (scenario.script?.records ?? []).map((spec) => {
    if (!Object.hasOwn(files, spec.file))
      files[spec.file] = readFileViaIncludeFolders(
        spec.file,
        source,
        [...spec.path, "file"],
        Object.keys(files),
        textOf,
      );
    const record = parseScenarioOutageLog(spec, files[spec.file]);
    if (Array.isArray(record)) throw errorFromDiagnostics(source, record);
    return record;
  });
  const aboveRanges = new Set(
    ranges.flatMap(({ path }) => path.map((_, i) => formatKeyPath(path.slice(0, i + 1)))),
  );
  const read = withoutDoubleCountedRanges(
    [
      ...context.values,
      ...defaultResponseTimeRows(scenario),
      ...(notes ? [translationRow(all[TRANSLATE_KEY])] : []),
    ],
    ranges,
  ).map((value) => (aboveRanges.has(value.path) ? withRanges(value, written) : value));
  const values = bySection(read);
  const { raw } = context;
  return {
    name: String(name),
    scenario,
    written,
    raw,
    values,
    assumed: [...new Map(read.map((value) => [value.path, value])).values()].filter(
      ({ range }) => range !== undefined,
    ),
    ranges,
    asWritten: { text, fileName, ownName, overrides, files, variant },
    source,
    records,
    ...(notes && { translation: notes, translationEffects: effects }),
    files,
    variants: [...variants.keys()],
    variant,
    ...(variant !== undefined && !isOld && { variantChanges: { changes, base } }),
    overrides,
    overridable: { written: edited.written, raw: copies?.collapsed(raw, edited.written) ?? raw },
    ...(copies && { copies }),
    notes: [],
    ...migration?.(values),
  };
}

/** The data to validate, with the source that locates its paths in the file. */
interface EditedScenario extends TranslatedScenario {
  readonly source: ScenarioSource;
  /** Returns what a migration adds to the resolved scenario with the effective `values`. */
  readonly migration?: (values: readonly ExplainedValue[]) => Partial<ResolvedScenario>;
}

/** Applies `changes`, which may translate the scenario, to the baseline of a file. */
function withChanges(
  { file, data: base, included, layers }: ParsedScenarioFile,
  changes: RawMap,
): EditedScenario {
  const { below, mergeOver } = translationLayersOf(base, layers, changes[TRANSLATE_KEY]);
  const source = { ...file, hintAt: (path: KeyPath) => translationHint(base, changes, path, included) };
  const { written, ...translation } = translateAndApplyChanges(source, below, changes, (data, own) =>
    withOverrides({ ...file, variant: undefined, writtenAt: undefined }, mergeOver(data), own),
  );
  return {
    ...translation,
    written: withHostListsMatchingCounts(written, included ? [included, base] : [base]),
    source,
  };
}

const OLD_LANGUAGE_NOTE =
  'This file is in the scenario language of 0.1.0. "quorate convert" prints an updated version.';

/** Migrates the data of a 0.1.0 file, whose variant and overrides have been applied. */
function migrated(
  old: RawMap,
  file: ScenarioSource,
  textAt: NonNullable<ReadOptions["textOf"]>,
): EditedScenario {
  const { data, runDefaults, notes, oldPathOf } = migrateScenario(old, file, (name, path) =>
    textAt(name, file, path),
  );
  // A note is about a key that the migrated data lacks, so it gets a path of its own.
  const all = [...notes, { path: ["name"], message: OLD_LANGUAGE_NOTE, atKey: true }];
  const pathOf = (path: KeyPath): KeyPath =>
    path[0] === "notes" ? all[Number(path[1])].path : oldPathOf(path);
  return {
    written: data,
    source: { ...file, writtenAt: (path) => file.writtenAt?.(pathOf(path)) ?? pathOf(path) },
    migration: (values) => ({
      overridable: { written: old, raw: withDefaultsAtOldPaths(old, values, oldPathOf) },
      runDefaults,
      notes: all.map((note, i) => ({ ...note, path: ["notes", i] })),
    }),
  };
}

/**
 * Splits a scenario into its baseline and its variants. `overrides` holds the caller's changes by dotted
 * path, and only those at or under `variants` are applied. For example, `{variants: null}` removes all
 * variants.
 */
export function baselineAndVariantsOf(
  { file, data }: ParsedScenarioFile,
  ownName: string,
  overrides: ReloadableScenario["overrides"],
): BaselineAndVariants {
  const variantOverrides = Object.entries(overrides).filter(([path]) => isOfVariants(path));
  return splitOffVariants(
    variantOverrides.length === 0 ? data : withOverrides(file, data, Object.fromEntries(variantOverrides)),
    ownName,
  );
}

function translationRow(platform: unknown): ExplainedValue {
  const meaning = "platform to which the clusters of VMs were moved";
  return { section: "", path: TRANSLATE_KEY, value: String(platform), origin: "set by you", meaning };
}

function isOfVariants(path: string): boolean {
  return path === "variants" || path.startsWith("variants.");
}

/** Returns the parsed file `main` merged with the files that it includes. */
export function resolveInclude(
  main: ParsedScenarioFile,
  textOf: NonNullable<ReadOptions["textOf"]>,
): ParsedScenarioFile {
  if (isOldScenario(main.data)) return main;
  // A file is read from the folder of `main`, but an error points at the key that names the file.
  const read = (name: string, source: ScenarioSource, path: KeyPath): string =>
    textOf(
      name,
      source === main.file ? source : { ...main.file, includedAt: () => ({ ...source, isIncluded: false }) },
      path,
    );
  return withIncludedFiles(main, (name, fileName, source) => {
    const text = read(name, source, ["include"]);
    return {
      parse: () => parseYamlMap(text, fileName),
      migrate: (parsed) =>
        isOldScenario(parsed.data)
          ? asCurrentFile(parsed, (table, path) => read(folderOf(name) + table, parsed.file, path))
          : parsed,
    };
  });
}

/**
 * Returns a copy of a `quorate explain` row that shows an uncertain value as the user wrote it, such as
 * `5y..20y`. The row's original value, the median, moves to `standsFor`.
 */
function withRanges(explained: ExplainedValue, written: RawMap): ExplainedValue {
  const value = formatValueForDisplay(valueAt(written, parseKeyPath(explained.path)));
  return { ...explained, value, standsFor: `median ${explained.value}` };
}

function throwMissingFile(name: string, source: ScenarioSource, path: KeyPath): string {
  const message = `${JSON.stringify(name)} was not saved or supplied with the scenario`;
  throw errorFromDiagnostics(source, [{ path, message }]);
}

/**
 * Parses YAML text into unvalidated maps, lists and scalars. Throws a ScenarioError if it is not a valid YAML
 * map.
 */
export function parseYamlMap(text: string, fileName: string, notAMap?: string): ParsedScenarioFile {
  const file = parseYaml(text, fileName);
  if (isBinaryText(text))
    throw scenarioErrorAtOffset(file, 0, "this is a binary file; specify a YAML file in UTF-8");
  const error = firstYamlSyntaxError(file);
  if (error !== undefined) throw error;
  checkYamlSizeAndFeatures(file);
  return { file, data: plainData(file, notAMap) };
}

/** Returns `values` grouped by section, in the order in which the sections first occur. */
function bySection(values: readonly ExplainedValue[]): ExplainedValue[] {
  return [...groupIndicesBy(values, ({ section }) => section).values()].flatMap((indices) =>
    indices.map((i) => values[i]),
  );
}

/** Converts the YAML document to plain maps, lists and scalars. Throws a ScenarioError unless it is a map. */
function plainData(
  source: ScenarioSource,
  notAMap = "a scenario must be a YAML map with keys such as clusters and services",
): RawMap {
  const errorWith = (message: string) => errorFromDiagnostics(source, [{ path: [], message }]);
  let data: unknown;
  try {
    // The library's alias limit is not needed, because `checkYamlSizeAndFeatures` has already bounded the
    // expanded size.
    data = source.document.toJS({ maxAliasCount: -1 });
  } catch (error) {
    throw errorWith(error instanceof Error ? error.message : String(error));
  }
  if (data === null || data === undefined) throw errorWith("the file is empty");
  if (!isMap(data)) throw errorWith(notAMap);
  return data;
}
