/**
 * What values of the language can be. A type says how a value is read, what an editor knows of it (JSON Schema) and what the
 * manual calls it; a setting is a key with its type, its meaning and its default. The whole language is made of these.
 */
import { parseDocument } from "yaml";
import type { Fact } from "../../catalog/fact.ts";
import { insteadOf } from "../../compat/scenario/old-keys.ts";
import { suggestion } from "../../text/nearest.ts";
import { isMap, mapValues } from "../paths.ts";
import { blankMissing, type Given, type Reader, Wrong } from "./given.ts";
import { firstCluster, inMap, remedyFor, translated } from "./remedies.ts";

export type JsonSchema = Readonly<Record<string, unknown>>;

export interface Type<T> extends Reader<T> {
  /** What it can be: "a duration: 30s, 15m, 4h". */
  readonly words: string;
  readonly schema: JsonSchema;
  /** Of a map: its keys; of things by name: what each is. */
  readonly settings?: Settings;
  readonly each?: Type<unknown>;
  /** What a map needs besides any one of its keys. */
  readonly besides?: Readonly<Record<string, string>>;
}

export interface Setting<T> {
  readonly type: Type<T>;
  readonly meaning: string;
  /** Holds unless a person, the platform or the kind of thing says otherwise. */
  readonly otherwise?: Fact;
  readonly isOptional?: true;
  /** Nothing can stand in for what a person says. */
  readonly isRequired?: true;
}

export type Settings = Readonly<Record<string, Setting<unknown>>>;

/** What the settings of a map become. */
export type Values<S extends Settings> = {
  readonly [K in keyof S]: S[K] extends Setting<infer T> ? T : never;
};

export type ValueOf<T> = T extends Reader<infer V> ? V : never;

/** A key that a person must write. */
export function required<T>(type: Type<T>, meaning: string): Setting<T> {
  return { type, meaning, isRequired: true };
}

/** A key with a default: here, or among the facts of a platform or kind. */
export function setting<T>(type: Type<T>, meaning: string, otherwise?: Fact): Setting<T> {
  return { type, meaning, ...(otherwise && { otherwise }) };
}

export function optional<T>(type: Type<T>, meaning: string): Setting<T | undefined> {
  return { type, meaning, isOptional: true };
}

/** A single value. `parse` throws Wrong for what it cannot be. */
export function value<T>(words: string, schema: JsonSchema, parse: (written: unknown) => T): Type<T> {
  return {
    words,
    schema,
    read: (given) => {
      const parsed = parse(given.value);
      given.tell(shortText(given.value));
      return parsed;
    },
  };
}

/** A map with these keys and no others. */
export function map<S extends Settings>(settings: S, besides?: Type<unknown>["besides"]): Type<Values<S>> {
  const words = `a map with the keys ${Object.keys(settings).join(", ")}`;
  const type: Type<Values<S>> = {
    words,
    schema: mapSchema(settings),
    settings,
    ...(besides && { besides }),
    read: (given) => {
      const isSingle = given.written !== undefined && !isMap(given.written);
      const remedy = isSingle && given.wantsRemedy ? inMap(given, type) : undefined;
      if (remedy !== undefined) throw new Wrong(remedy);
      checkMap(given, words);
      reportUnknown(given, settings);
      const entries = Object.entries(settings).map(([key, { type, meaning, otherwise, isOptional }]) => {
        const child = given.at(key, meaning, otherwise);
        if (child.isAbsent && isOptional) return [key, undefined];
        if (!child.isAbsent) return [key, child.read(type)];
        given.report(`${JSON.stringify(key)} is missing (${meaning})`, [key]);
        return [key, undefined];
      });
      return Object.fromEntries(entries) as Values<S>;
    },
  };
  return type;
}

/** A map with a `count`, which alone is enough: `rack: 5`. */
export function counted<T>(type: Type<T>): Type<T> {
  return {
    ...type,
    schema: { ...type.schema, type: ["object", "integer"] },
    read: (given) =>
      type.read(typeof given.written === "number" ? given.as({ count: given.written }) : given),
  };
}

/** So many of these keys, and no others. */
export function keysOf(number: number, properties: Readonly<Record<string, JsonSchema>>): JsonSchema {
  const size = { minProperties: number, maxProperties: number };
  return { type: "object", properties, additionalProperties: false, ...size };
}

function mapSchema(settings: Settings): JsonSchema {
  const needed = Object.entries(settings).flatMap(([key, { isRequired }]) => (isRequired ? [key] : []));
  return {
    type: "object",
    properties: mapValues(settings, ({ type, meaning, otherwise }) => ({
      ...type.schema,
      description: otherwise === undefined ? meaning : `${meaning} (default: ${shortText(otherwise.value)})`,
    })),
    additionalProperties: false,
    ...(needed.length > 0 && { required: needed }),
  };
}

/** Things of one kind by their names. Those there are by default can be taken away: `none`. */
export function named<T>(type: Type<T>, words = "a map of named entries"): Type<Readonly<Record<string, T>>> {
  const all: Type<Readonly<Record<string, T>>> = {
    words,
    schema: { type: "object", additionalProperties: type.schema },
    each: type,
    read: (given) => {
      if (given.value === "none") return {};
      checkNames(given, all);
      checkMap(given, words);
      const names = new Set([given.written, given.facts].flatMap((things) => Object.keys(things ?? {})));
      const things: [string, T][] = [];
      for (const name of names) {
        const thing = given.at(name);
        const problem = nameProblem(name);
        if (problem !== undefined) given.report(problem, [name], true);
        else if (thing.written !== "none")
          things.push([name, (isBare(thing, type) ? thing.as({}) : thing).read(type)]);
      }
      return Object.fromEntries(things);
    },
  };
  return all;
}

/** `5` or `{count: 5, cpu: 8}` where `{esx: {count: 5, cpu: 8}}` is meant. */
function checkNames(given: Given, type: Type<unknown>): void {
  const { written, isTrial } = given;
  const named = isTrial || written === undefined ? undefined : translated(given, type, written);
  if (named !== undefined && !given.accepts(type, written) && given.accepts(type, named))
    throw new Wrong(`a name is missing; write ${flowText(named)}`);
  if (isMap(written) && typeof written.count === "number")
    throw new Wrong(`a name is missing; expected ${type.words}`);
}

/** `room-a:` and nothing more is one with its defaults. */
function isBare({ written, path }: Given, { settings }: Type<unknown>): boolean {
  return written === null && settings !== undefined && blankMissing(path) === undefined;
}

/** One, or several in a list. */
export function list<T>(type: Type<T>): Type<readonly T[]> {
  return {
    words: `${type.words}; or a list of these`,
    schema: { anyOf: [type.schema, { type: "array", items: type.schema, minItems: 1 }] },
    read: (given) => {
      if (!Array.isArray(given.value)) return [type.read(given)];
      if (given.written !== undefined && given.value.length === 0)
        throw new Wrong("the list is empty; add at least one item");
      const all = given.value.map((_, i) => given.at(i).read(type));
      // One that is wrong is reported; nobody can reckon with the others.
      return all.includes(undefined as T) ? (undefined as never) : all;
    },
  };
}

/** One of some words. */
export function word<const W extends string>(...words: readonly W[]): Type<W> {
  return value(words.join(", "), { enum: words }, (written) => {
    if (words.includes(written as W)) return written as W;
    throw new Wrong(`${shown(written)} is not valid here; ${suggestion(String(written), words)}`);
  });
}

export const flag: Type<boolean> = value("true or false", { type: "boolean" }, (written) => {
  if (typeof written === "boolean") return written;
  throw new Wrong(`${shown(written)} is not true or false`);
});

/** A number without a unit. */
export function number(least: number, most = 1_000_000): Type<number> {
  const schema = { type: "number", minimum: least, maximum: most };
  return value(`a number, ${least} or more`, schema, (written) => checked(written, least, most, false));
}

/** A whole number. */
export function count(least = 1, most = 1_000_000): Type<number> {
  const words = `a whole number, ${least} or more`;
  return value(words, { type: "integer", minimum: least, maximum: most }, (written) =>
    checked(written, least, most, true),
  );
}

function checked(written: unknown, least: number, most: number, isWhole: boolean): number {
  if (typeof written === "string" && Number(written) > 0)
    throw new Wrong(
      `expected a number, not a string; write ${checked(Number(written), least, most, isWhole)} without quotes`,
    );
  if (typeof written !== "number" || Number.isNaN(written))
    throw new Wrong(`${shown(written)} is not ${isWhole ? "a whole number" : "a number"}`);
  if (written < least) throw new Wrong(`${written} is too small; the minimum is ${least}`);
  if (written > most)
    throw new Wrong(`${written} is too large; the maximum is ${most.toLocaleString("en-US")}`);
  if (isWhole && !Number.isInteger(written)) throw new Wrong(`${written} is not a whole number`);
  return written;
}

/** A text on one line. */
export const text: Type<string> = value("a string", { type: "string" }, (written) => {
  if (typeof written !== "string") throw new Wrong(`${shown(written)} is not a string`);
  if (/\p{Cc}/u.test(written) || written.length > 500)
    throw new Wrong("expected a single line of at most 500 characters");
  return written;
});

/** Either of two types; `isFirst` tells by what is written which one is meant. */
export function either<A, B>(
  first: Type<A>,
  second: Type<B>,
  isFirst: (written: unknown) => boolean,
): Type<A | B> {
  return {
    words: `${first.words}; or ${second.words}`,
    ...(first.settings && { settings: first.settings }),
    schema: { anyOf: [first.schema, second.schema] },
    read: (given) => (isFirst(given.value) ? first.read(given) : second.read(given)),
  };
}

function checkMap({ written }: Given, words: string): void {
  if (written === undefined || isMap(written)) return;
  throw new Wrong(`${shown(written)} is not ${words}`);
}

function reportUnknown(given: Given, settings: Settings): void {
  for (const [key, value] of Object.entries((given.written as object | undefined) ?? {})) {
    if (Object.hasOwn(settings, key)) continue;
    const old = oldKey(given, key, value, settings);
    const remedy = () => (given.wantsRemedy ? `; ${remedyFor(given, key, settings)}` : "");
    const blank = Object.hasOwn(settings, key.split(":")[0]) ? blankMissing([key]) : undefined;
    given.report(old ?? blank ?? `unknown key${remedy()}`, [key], true, old !== undefined);
  }
}

const OLD_KEY = "this key is from version 0.1.0";

/** What a key of 0.1.0 is called now, where that can be written. */
function oldKey(given: Given, key: string, value: unknown, settings: Settings): string | undefined {
  const remedy = insteadOf(key, value, firstCluster(given));
  if (remedy === undefined) return undefined;
  const message = `${OLD_KEY}; ${remedy}`;
  const [, word, text] = /^write `(\w+)(?:: (.*?))?`/.exec(remedy) ?? [];
  if (word === undefined) return message;
  if (!Object.hasOwn(settings, word)) return undefined;
  const { type } = settings[word];
  if (!given.wantsRemedy) return message;
  const line = text === undefined ? undefined : parseDocument(text);
  const isValid =
    !line?.errors.length && given.at(word).accepts(type, line === undefined ? value : line.toJS());
  return isValid ? message : `${OLD_KEY}; it is now \`${word}\`, which takes ${type.words}`;
}

/** Why a text cannot be a name, or undefined. '/' and '|' separate names in the keys of random streams and tables. */
export function nameProblem(name: string): string | undefined {
  if (name.trim() === "") return "a name must not be empty";
  if (/\p{Cc}/u.test(name))
    return `the name ${JSON.stringify(name)} contains a line break or control character`;
  if (/[/|]/.test(name)) {
    return `the name ${JSON.stringify(name)} contains "/" or "|", which are reserved as separators; use "-"`;
  }
  return name.length > 200 ? "a name must not exceed 200 characters" : undefined;
}

/** What was written, for a message. */
export function shown(written: unknown): string {
  if (Array.isArray(written)) return "a list";
  if (isMap(written)) return "a map";
  const text = typeof written === "string" ? JSON.stringify(written) : String(written);
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

/** A value on one line that YAML reads back as the same value, for a suggestion. */
export function flowText(written: unknown): string {
  if (Array.isArray(written)) return `[${written.map(flowText).join(", ")}]`;
  if (isMap(written)) {
    const pairs = Object.entries(written).map(([key, value]) => `${flowText(key)}: ${flowText(value)}`);
    return `{${pairs.join(", ")}}`;
  }
  if (typeof written !== "string") return String(written);
  const isPlain = /^\w([^,[\]{}#:\p{Cc}]|:\w)*$/u.test(written) && parseDocument(written).toJS() === written;
  return isPlain ? written : JSON.stringify(written);
}

/** A value on one line, as it is written in a scenario. */
export function shortText(written: unknown): string {
  if (Array.isArray(written)) {
    return written.length > 20 ? `[${written.length} values]` : `[${written.map(shortText).join(", ")}]`;
  }
  if (!isMap(written)) return String(written);
  const pairs = Object.entries(written).map(([key, value]) => `${key}: ${shortText(value)}`);
  return `{${pairs.join(", ")}}`;
}
