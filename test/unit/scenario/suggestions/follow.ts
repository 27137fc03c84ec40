/** Follows a suggestion as a user would: from the text of the message alone. */
import { parse } from "yaml";
import type { Problem } from "../../../../src/scenario/index.ts";
import {
  isMap,
  type KeyPath,
  parsePath,
  pathText,
  type RawMap,
  valueAt,
} from "../../../../src/scenario/paths.ts";
import { errorsOf } from "./site.ts";

/** The scenario after one suggestion was followed. */
interface Followed {
  readonly text: string;
  readonly scenario: RawMap;
  /** Where it was put; the place of the problem by default. */
  readonly at?: KeyPath;
  /** The message names a key without claiming that the value fits it, so the key only has to be known. */
  readonly isKeyOnly?: boolean;
}

/** A copy in which `change` has edited the map or list that holds the end of the path. */
export function edited(scenario: RawMap, path: KeyPath, change: (parent: RawMap, key: string) => void): RawMap {
  const copy = structuredClone(scenario);
  change(valueAt(copy, path.slice(0, -1)) as RawMap, String(path.at(-1)));
  return copy;
}

function lay(under: RawMap, over: RawMap): void {
  for (const [key, value] of Object.entries(over)) {
    if (isMap(under[key]) && isMap(value)) lay(under[key], value);
    else under[key] = value;
  }
}

/** Suggestions for a key that is unknown, or of 0.1.0. */
function forKey(scenario: RawMap, path: KeyPath, message: string): Followed[] {
  const renamed = (word: string, fits: boolean): Followed => ({
    text: word,
    scenario: edited(scenario, path, (parent, key) => {
      parent[word] = fits ? parent[key] : (parent[word] ?? parent[key]);
      delete parent[key];
    }),
    at: [...path.slice(0, -1), word],
    isKeyOnly: !fits,
  });
  const [, line, beside] = /^[^;]*; write `(\w+: .*?)`( at the top level)?/.exec(message) ?? [];
  if (line !== undefined) {
    const without = edited(scenario, path, (parent, key) => delete parent[key]);
    const parent = beside ? [] : path.slice(0, -1);
    lay(valueAt(without, parent) as RawMap, parse(line));
    return [{ text: line, scenario: without, at: [...parent, line.split(":")[0]] }];
  }
  const [, fitting] = /(?:; write `|did you mean ")(\w+)(?:`|"\?)$/.exec(message) ?? [];
  if (fitting !== undefined) return [renamed(fitting, true)];
  const [, word] = /(?:the key for this is `|did you mean "|it is now `)(\w+)/.exec(message) ?? [];
  const [, known] = /^unknown key; expected one of: (.*)/.exec(message) ?? [];
  return (word === undefined ? itemsOf(known) : [word]).map((key) => renamed(key, false));
}

function itemsOf(list: string | undefined): string[] {
  return (list?.split(", ") ?? []).filter((item) => item !== "...");
}

/** Messages that give a whole value, or several to choose from. */
const VALUES: readonly RegExp[] = [
  /did you mean (\d.*?)(?: for a one-time cost)?\?/,
  /(?:allowed here|is ambiguous, .*)[:;] write (.*)$/,
  /; write (\S+) without quotes/,
  /[;:,] write ((?:[[{].*[\]}]|(?:[\d.]+ ?%?|all|any|one) of .*|[\w.-]+|\d[\w. /]+))$/,
];

/** Suggestions for a value. */
function forValue(scenario: RawMap, path: KeyPath, message: string): Followed[] {
  const written = valueAt(scenario, path);
  const replaced = (text: string, values: readonly unknown[]): Followed => ({
    text,
    scenario: edited(scenario, path, (parent, key) => {
      if (Array.isArray(parent)) parent.splice(Number(key), 1, ...values);
      else parent[key] = values.length === 1 ? values[0] : values;
    }),
  });
  const wrong = message.startsWith("this name resembles")
    ? String(path.at(-1))
    : (/"(.*?)"/.exec(message)?.[1] ?? String(written));
  const [, near] = /did you mean "(.*)"\?$/.exec(message) ?? [];
  const [, known] = /\bexpected one of: (.*)$/.exec(message) ?? [];
  const [, units] = /did you mean (\/.*)\?$/.exec(message) ?? [];
  const [, member] = /name one \((.*?)\)/.exec(message) ?? [];
  const words = [near ?? member ?? [], itemsOf(known), units?.split(" or ") ?? []].flat();
  if (words.length > 0)
    return words.map((word) => {
      const part = word.startsWith("/") ? `/${wrong}` : wrong;
      // The wrong word is a key at the end of the path, a key of the value, or a part of the value.
      if (String(path.at(-1)) === wrong && written !== wrong)
        return {
          text: word,
          scenario: edited(scenario, path, (parent, key) => rename(parent, key, word)),
          at: [...path.slice(0, -1), word],
        };
      if (isMap(written) && Object.hasOwn(written, wrong))
        return replaced(word, [near === undefined ? word : { [word]: written[wrong] }]);
      if (isMap(written) && written.from !== undefined) return replaced(word, [{ ...written, from: word }]);
      const isPart = typeof written === "string" && written.includes(part);
      const at = isPart ? written.lastIndexOf(part) : 0;
      return replaced(word, [isPart ? written.slice(0, at) + word + written.slice(at + part.length) : word]);
    });
  const [, items] = /separate list item: write (.*)$/.exec(message) ?? [];
  if (items !== undefined) return [replaced(items, parse(`[${items}]`))];
  const [, lines] = /write `(\w+: [^`]*)`$/.exec(message) ?? [];
  if (lines?.startsWith("from: ") && isMap(written)) {
    const { times: _, ...others } = written;
    return [replaced(lines, [{ ...others, ...parse(lines) }])];
  }
  if (lines !== undefined) {
    const key = typeof path.at(-1) === "number" ? path.slice(0, -1) : path;
    return [{ text: lines, scenario: edited(scenario, key, (parent) => lay(parent, parse(`{${lines}}`))) }];
  }
  const text = VALUES.map((pattern) => pattern.exec(message)?.[1]).find((found) => found !== undefined);
  return (text?.split(/,? or /) ?? []).map((one) => replaced(one, parse(`[${one}]`)));
}

function rename(parent: RawMap, key: string, word: string): void {
  const value = parent[key];
  delete parent[key];
  parent[word] = value;
}

/** Each way to follow a message; none if it has no suggestion that can be applied without judgement. */
export function followed(scenario: RawMap, problem: Problem): Followed[] {
  if (problem.path === "") return [];
  const path = parsePath(problem.path);
  if (valueAt(scenario, path) === undefined) return [];
  const isKey = /^(unknown key|a space is missing|this key is from version 0\.1\.0)/;
  return (isKey.test(problem.message) ? forKey : forValue)(scenario, path, problem.message);
}

/**
 * Errors that a suggestion cannot be blamed for: the suggested text is valid at its key, and contradicts a value at
 * another key, which the user may want to change instead.
 */
const CONFLICTS: readonly RegExp[] = [
  /^only one of .* can be set/,
  /^"per" already determines the location/,
  /^two domains would have the same name/,
  /^"count" requires a constant failure rate/,
  /^a triggered failure cannot have both zero delay and zero repair time/,
  /^\d+ replicas .* separate failure domains/,
  /exceeds? the capacity of the largest host/,
  /^a member is listed twice/,
  // Hosts that are instances have no count and no place of their own.
  /^(nested hosts take their number|nested hosts can migrate|no host of the cluster is in "room")/,
  // The line or service lacks another key, or has one that excludes this one.
  /^(the service has no dependencies|specify exactly one of "fail"|"effect" applies only to)/,
  /^the warm-up must be shorter than the horizon/,
  /^the event must occur before the end of the horizon/,
  /^this requires \d+ components/,
  /^the percentile must not be below the median/,
  /^anti-affinity requires a separate/,
  /^circular dependency/,
];

/** Whether one path is the other or inside it. */
function overlaps(first: string, second: string): boolean {
  return `${first}.`.startsWith(`${second}.`) || `${second}.`.startsWith(`${first}.`);
}

/** What is wrong with the suggestions of one message: empty if each differs from what is written and is accepted in its place. */
export function faultsOf(scenario: RawMap, problem: Problem): string[] {
  return followed(scenario, problem).flatMap(
    ({ text, scenario: next, at = parsePath(problem.path), isKeyOnly }) => {
      const head = `${problem.path}: ${JSON.stringify(valueAt(scenario, parsePath(problem.path)))} -> ${problem.message} -> [${text}]`;
      if (JSON.stringify(next) === JSON.stringify(scenario)) return [`${head} is what was written`];
      const errors = errorsOf(next).filter(({ path, message }) =>
        isKeyOnly
          ? path === pathText(at) && message.startsWith("unknown key")
          : overlaps(path, pathText(at)) && !CONFLICTS.some((conflict) => conflict.test(message)),
      );
      return errors.map(({ path, message }) => `${head} is rejected: ${path}: ${message}`);
    },
  );
}
