/** The schema types of maps, with fixed keys or with named entries, and their errors for unknown keys. */
import { mostSimilarName } from "../../text/nearest.ts";
import { isMap, mapValues } from "../paths.ts";
import { type ConfigNode, InvalidValueError, missingSpaceAfterColonMessage } from "./config-node.ts";
import { suggestKey, suggestMapForSingleValue, withCorrectKeys } from "./key-suggestions.ts";
import {
  describeValue,
  formatValueForDisplay,
  type JsonSchema,
  nameProblem,
  type SchemaType,
  type Settings,
  type SettingValues,
  toFlowYaml,
} from "./type.ts";

/**
 * Returns the schema type of a map that allows only the keys in `settings`. `besides` holds example values
 * for other keys, which are added to a suggested fix to make it valid.
 */
export function map<S extends Settings>(
  settings: S,
  besides?: SchemaType<unknown>["besides"],
): SchemaType<SettingValues<S>> {
  const words = `a map with the keys ${Object.keys(settings).join(", ")}`;
  const type: SchemaType<SettingValues<S>> = {
    words,
    schema: mapSchema(settings),
    settings,
    ...(besides && { besides }),
    read: (node) => {
      rejectSingleValue(node, type);
      checkMap(node, words);
      const unknown = reportUnknown(node, settings);
      const entries = Object.entries(settings).map(([key, setting]) => {
        const { type, meaning, otherwise, isOptional } = setting;
        const child = node.at(spellingOf(node, key, setting.formerly), meaning, otherwise);
        if (child.isAbsent && isOptional) return [key, undefined];
        if (!child.isAbsent) return [key, child.read(type)];
        // A misspelled key has its own error.
        if (!unknown.some((written) => mostSimilarName(written, Object.keys(settings)) === key))
          node.report(`${JSON.stringify(key)} is missing (${meaning})`, [key]);
        return [key, undefined];
      });
      return Object.fromEntries(entries) as SettingValues<S>;
    },
  };
  return type;
}

/**
 * Returns the spelling under which to read `key` from the map `node`: `key` if the user wrote it, and
 * otherwise the deprecated spelling `formerly`, if any. This makes `quorate explain` list a default under the
 * same path as in released versions. Reports an error if both spellings are set.
 */
function spellingOf(node: ConfigNode, key: string, formerly: string | undefined): string {
  if (formerly === undefined) return key;
  if (node.at(key).written === undefined) return formerly;
  if (node.at(formerly).written !== undefined)
    node.report(
      `this is the deprecated spelling of "${key}", which is also set; remove it`,
      [formerly],
      true,
    );
  return key;
}

/**
 * Throws an InvalidValueError if `node` holds a single value instead of a map, and one of the keys of `type`
 * accepts that value. The message suggests the map to write.
 */
export function rejectSingleValue(node: ConfigNode, type: SchemaType<unknown>): void {
  const isSingle = node.written !== undefined && !isMap(node.written);
  const advice = isSingle && node.wantsSuggestion ? suggestMapForSingleValue(node, type) : undefined;
  if (advice !== undefined) throw new InvalidValueError(advice);
}

/**
 * Extends a map type that has a `count` key to accept a bare number too: `rack: 5` means `rack: {count: 5}`.
 */
export function withCountShorthand<T>(type: SchemaType<T>): SchemaType<T> {
  return {
    ...type,
    schema: { ...type.schema, type: ["object", "integer"] },
    read: (node) =>
      type.read(typeof node.written === "number" ? node.withValue({ count: node.written }) : node),
  };
}

/** Returns the JSON Schema of a map that has exactly `number` of the given `properties` and no other keys. */
export function exactKeyCountSchema(
  number: number,
  properties: Readonly<Record<string, JsonSchema>>,
): JsonSchema {
  const size = { minProperties: number, maxProperties: number };
  return { type: "object", properties, additionalProperties: false, ...size };
}

function mapSchema(settings: Settings): JsonSchema {
  const needed = Object.entries(settings).flatMap(([key, { isRequired }]) => (isRequired ? [key] : []));
  const properties: Record<string, JsonSchema> = mapValues(settings, ({ type, meaning, otherwise }) => ({
    ...type.schema,
    description:
      otherwise === undefined ? meaning : `${meaning} (default: ${formatValueForDisplay(otherwise.value)})`,
  }));
  for (const [key, { type, formerly }] of Object.entries(settings))
    if (formerly)
      properties[formerly] = { ...type.schema, description: `deprecated; use ${key}`, deprecated: true };
  return {
    type: "object",
    properties,
    additionalProperties: false,
    ...(needed.length > 0 && { required: needed }),
  };
}

/**
 * Returns the type of a map from names to entries of `type`. Setting one entry to `none` removes that entry,
 * even if it is a default. Setting the whole map to `none` removes all entries. Messages call the entries by
 * the plural `noun` and show `example`, a whole map in YAML.
 */
export function mapOfNamedEntries<T>(
  type: SchemaType<T>,
  noun?: string,
  example?: string,
): SchemaType<Readonly<Record<string, T>>> {
  const contents = noun === undefined ? "named entries" : `${noun} by name`;
  const words = `a map of ${contents}${example === undefined ? "" : `, such as ${example}`}`;
  const namedType: SchemaType<Readonly<Record<string, T>>> = {
    words,
    schema: { type: "object", additionalProperties: type.schema },
    each: type,
    example,
    read: (node) => {
      if (node.value === "none") return {};
      checkNames(node, namedType);
      checkMap(node, words);
      const names = new Set([node.written, node.defaults].flatMap((source) => Object.keys(source ?? {})));
      const entries: [string, T][] = [];
      for (const name of names) {
        const entry = node.at(name);
        const problem = nameProblem(name);
        if (problem !== undefined) node.report(problem, [name], true);
        else if (entry.written !== "none")
          entries.push([name, (isBare(entry, type) ? entry.withValue({}) : entry).read(type)]);
      }
      return Object.fromEntries(entries);
    },
  };
  return namedType;
}

/**
 * Throws an InvalidValueError if an entry's name is missing, as in `5` or `{count: 5}` instead of `{esx:
 * {count: 5}}`.
 */
function checkNames(node: ConfigNode, type: SchemaType<unknown>): void {
  const { written, isDryRun } = node;
  const named = isDryRun || written === undefined ? undefined : withCorrectKeys(node, type, written);
  if (named !== undefined && !node.accepts(type, written) && node.accepts(type, named))
    throw new InvalidValueError(`a name is missing; write ${toFlowYaml(named)}`);
  if (isMap(written) && typeof written.count === "number")
    throw new InvalidValueError(`a name is missing; expected ${type.words}`);
}

/**
 * Returns whether an entry is a name without a value, such as `room-a:`, which stands for an entry with all
 * defaults.
 */
function isBare({ written, path }: ConfigNode, { settings }: SchemaType<unknown>): boolean {
  return written === null && settings !== undefined && missingSpaceAfterColonMessage(path) === undefined;
}

function checkMap({ written }: ConfigNode, words: string): void {
  if (written === undefined || isMap(written)) return;
  throw new InvalidValueError(`${describeValue(written)} is not ${words}`);
}

/** Reports the keys that `settings` lacks, and returns them. */
function reportUnknown(node: ConfigNode, settings: Settings): string[] {
  const unknown = Object.keys((node.written as object | undefined) ?? {}).filter(
    (key) =>
      !Object.hasOwn(settings, key) && Object.values(settings).every(({ formerly }) => formerly !== key),
  );
  for (const key of unknown) {
    const advice = () => (node.wantsSuggestion ? `; ${suggestKey(node, key, settings)}` : "");
    const blank = Object.hasOwn(settings, key.split(":")[0])
      ? missingSpaceAfterColonMessage([key])
      : undefined;
    node.report(blank ?? `unknown key${advice()}`, [key], true);
  }
  return unknown;
}
