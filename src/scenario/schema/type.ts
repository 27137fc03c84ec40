/**
 * The building blocks of the scenario schema. A `SchemaType` defines how a value is read, its JSON Schema for
 * editors, and its description for messages and the manual. A `Setting` adds the description and default of
 * one key.
 */
import { parseDocument } from "yaml";
import type { SourcedDefault } from "../../catalog/sourced-default.ts";
import { spellingSuggestionText } from "../../text/nearest.ts";
import { isMap } from "../paths.ts";
import { type ConfigNodeReader, InvalidValueError } from "./config-node.ts";

export type JsonSchema = Readonly<Record<string, unknown>>;

export interface SchemaType<T> extends ConfigNodeReader<T> {
  /** A description of the accepted values, such as "a duration: 30s, 15m, 4h". */
  readonly words: string;
  readonly schema: JsonSchema;
  /**
   * A typical value as one line of YAML, to show in error messages. If omitted, an example is taken from
   * `schema` where possible, such as the first value of an enum.
   */
  readonly example?: string;
  /**
   * True if the value is a name that the scenario defines, such as a cluster's name. Such a type has no
   * example value that is valid in every scenario.
   */
  readonly isName?: true;
  /**
   * The settings that a value of this type can contain, by key. Present only if the type is a map with a
   * fixed set of keys.
   */
  readonly settings?: Settings;
  /**
   * The type of every value in a map whose keys are names chosen by the user, such as the map of clusters.
   */
  readonly each?: SchemaType<unknown>;
  /**
   * Example values for the required keys of this type. They are added to any map that an error message
   * suggests, so that the suggestion is valid.
   */
  readonly besides?: Readonly<Record<string, string>>;
}

export interface Setting<T> {
  readonly type: SchemaType<T>;
  /** The description of the key, for the manual, editors and `quorate explain`. */
  readonly meaning: string;
  /** The default that applies unless the user, the platform or the kind of component supplies a value. */
  readonly otherwise?: SourcedDefault;
  readonly isOptional?: true;
  /** True if the key has no default, so the user must set it. */
  readonly isRequired?: true;
  /** The deprecated spelling of the key, which is still accepted. */
  readonly formerly?: string;
  /** Another key of the same map, without which this key is refused. */
  readonly onlyWith?: string;
}

export type Settings = Readonly<Record<string, Setting<unknown>>>;

/** The values that result from reading a map with the settings `S`. */
export type SettingValues<S extends Settings> = {
  readonly [K in keyof S]: S[K] extends Setting<infer T> ? T : never;
};

export type SchemaValueOf<T> = T extends ConfigNodeReader<infer V> ? V : never;

/** Defines a scenario key that the user must set. */
export function required<T>(type: SchemaType<T>, meaning: string): Setting<T> {
  return { type, meaning, isRequired: true };
}

/**
 * Defines a scenario key that has a default value. The default is supplied by the platform or the kind of
 * component, or given here as `otherwise`.
 */
export function setting<T>(type: SchemaType<T>, meaning: string, otherwise?: SourcedDefault): Setting<T> {
  return { type, meaning, ...(otherwise && { otherwise }) };
}

export function optional<T>(type: SchemaType<T>, meaning: string): Setting<T | undefined> {
  return { type, meaning, isOptional: true };
}

/**
 * Returns a schema type that reads one scenario value with `parse`, which must throw an InvalidValueError for
 * invalid input. `words` describes the accepted values.
 */
export function value<T>(words: string, schema: JsonSchema, parse: (written: unknown) => T): SchemaType<T> {
  return {
    words,
    schema,
    read: (node) => {
      const parsed = parse(node.value);
      node.recordValue(formatValueForDisplay(node.value));
      return parsed;
    },
  };
}

/** Returns the type of a list of `type`. A single value counts as a list of one. */
export function list<T>(type: SchemaType<T>): SchemaType<readonly T[]> {
  return {
    words: `${type.words}; or a list of these`,
    example: type.example,
    isName: type.isName,
    schema: { anyOf: [type.schema, { type: "array", items: type.schema, minItems: 1 }] },
    read: (node) => {
      if (!Array.isArray(node.value)) return [type.read(node)];
      if (node.written !== undefined && node.value.length === 0)
        throw new InvalidValueError("the list is empty; add at least one item");
      const items = node.value.map((_, i) => node.at(i).read(type));
      // An item is undefined if it was invalid. Its error has already been reported, and the whole list is
      // then unusable.
      return items.includes(undefined as T) ? (undefined as never) : items;
    },
  };
}

/** Returns the type that accepts one of `words`. */
export function word<const W extends string>(...words: readonly W[]): SchemaType<W> {
  return value(words.join(", "), { enum: words }, (written) => {
    if (words.includes(written as W)) return written as W;
    throw new InvalidValueError(
      `${describeValue(written)} is not valid here; ${spellingSuggestionText(String(written), words)}`,
    );
  });
}

export const flag: SchemaType<boolean> = value("true or false", { type: "boolean" }, (written) => {
  if (typeof written === "boolean") return written;
  throw new InvalidValueError(`${describeValue(written)} is not true or false`);
});

/** Returns the type of a number without a unit, from `min` to `max`. */
export function number(min: number, max = 1_000_000): SchemaType<number> {
  const schema = { type: "number", minimum: min, maximum: max };
  return value(`a number, ${min} or more`, schema, (written) => checked(written, min, max, false));
}

/** Returns the type of an integer from `min` to `max`. */
export function count(min = 1, max = 1_000_000): SchemaType<number> {
  const words = `a whole number, ${min} or more`;
  return value(words, { type: "integer", minimum: min, maximum: max }, (written) =>
    checked(written, min, max, true),
  );
}

function checked(written: unknown, min: number, max: number, isWhole: boolean): number {
  if (typeof written === "string" && Number(written) > 0)
    throw new InvalidValueError(
      `expected a number, not a string; write ${checked(Number(written), min, max, isWhole)} without quotes`,
    );
  if (typeof written !== "number" || Number.isNaN(written))
    throw new InvalidValueError(
      `${describeValue(written)} is not ${isWhole ? "a whole number" : "a number"}`,
    );
  if (written < min) throw new InvalidValueError(`${written} is too small; the minimum is ${min}`);
  if (written > max)
    throw new InvalidValueError(`${written} is too large; the maximum is ${max.toLocaleString("en-US")}`);
  if (isWhole && !Number.isInteger(written)) throw new InvalidValueError(`${written} is not a whole number`);
  return written;
}

/** The schema of a single-line string of at most 500 characters. */
export const text: SchemaType<string> = value("a string", { type: "string" }, (written) => {
  if (typeof written !== "string") throw new InvalidValueError(`${describeValue(written)} is not a string`);
  if (/\p{Cc}/u.test(written) || written.length > 500)
    throw new InvalidValueError("expected a single line of at most 500 characters");
  return written;
});

/** Returns the union of two types. `isFirst` decides from the value which type reads it. */
export function either<A, B>(
  first: SchemaType<A>,
  second: SchemaType<B>,
  isFirst: (written: unknown) => boolean,
): SchemaType<A | B> {
  return {
    words: `${first.words}; or ${second.words}`,
    example: first.example ?? second.example,
    isName: first.isName,
    ...(first.settings && { settings: first.settings }),
    schema: { anyOf: [first.schema, second.schema] },
    read: (node) => (isFirst(node.value) ? first.read(node) : second.read(node)),
  };
}

/**
 * Returns why `name` is not a valid name, or undefined if it is valid. "/" and "|" are reserved as separators
 * in the keys of random streams and tables.
 */
export function nameProblem(name: string): string | undefined {
  if (name.trim() === "") return "a name must not be empty";
  if (/\p{Cc}/u.test(name))
    return `the name ${JSON.stringify(name)} contains a line break or control character`;
  if (/[/|]/.test(name)) {
    return `the name ${JSON.stringify(name)} contains "/" or "|", which are reserved as separators; use "-"`;
  }
  return name.length > 200 ? "a name must not exceed 200 characters" : undefined;
}

/** Returns a short description of a user's value for an error message. */
export function describeValue(written: unknown): string {
  if (Array.isArray(written)) return "a list";
  if (isMap(written)) return "a map";
  const text = typeof written === "string" ? JSON.stringify(written) : String(written);
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

/** Formats a value as one line of YAML that parses back to the same value, for a suggestion. */
export function toFlowYaml(written: unknown): string {
  if (Array.isArray(written)) return `[${written.map(toFlowYaml).join(", ")}]`;
  if (isMap(written)) {
    const pairs = Object.entries(written).map(([key, value]) => `${toFlowYaml(key)}: ${toFlowYaml(value)}`);
    return `{${pairs.join(", ")}}`;
  }
  if (typeof written !== "string") return String(written);
  const isPlain = /^\w([^,[\]{}#:\p{Cc}]|:\w)*$/u.test(written) && parseDocument(written).toJS() === written;
  return isPlain ? written : JSON.stringify(written);
}

/** Formats a value on one line in scenario syntax, for display. A long list is replaced by its length. */
export function formatValueForDisplay(written: unknown): string {
  if (Array.isArray(written)) {
    return written.length > 20
      ? `[${written.length} values]`
      : `[${written.map(formatValueForDisplay).join(", ")}]`;
  }
  if (!isMap(written)) return String(written);
  const pairs = Object.entries(written).map(([key, value]) => `${key}: ${formatValueForDisplay(value)}`);
  return `{${pairs.join(", ")}}`;
}
