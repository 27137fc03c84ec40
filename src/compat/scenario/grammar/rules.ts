/**
 * The building blocks of the grammar for the 0.1.0 scenario format. A rule checks a value and returns it in
 * SI units. So that no key is silently ignored, every key must be classified as one of these:
 * - translated to the current format
 * - applied directly to the compiled model
 * - removed, because it is no longer simulated
 */

import type { KeyPath } from "../../../scenario/paths.ts";
import {
  ConfigNode,
  type ConfigNodeReader,
  type Diagnostic,
  ReadContext,
} from "../../../scenario/schema/config-node.ts";
import { describeValue, nameProblem } from "../../../scenario/schema/type.ts";
import { spellingSuggestionText } from "../../../text/nearest.ts";
import { isMap } from "../old.ts";

/**
 * Collects the findings of checking a 0.1.0 scenario against the grammar: errors, keys to apply directly to
 * the compiled model, and keys that are no longer simulated.
 */
export class GrammarFindingsCollector {
  readonly reading = new ReadContext();
  /**
   * The keys whose values are set directly on the compiled model instead of being translated to the current
   * scenario format.
   */
  readonly applied: KeyPath[] = [];
  /** One error for each key that asks for a mechanism that the engine no longer has. */
  readonly removed: Diagnostic[] = [];

  get errors(): readonly Diagnostic[] {
    return this.reading.diagnostics;
  }

  report(path: KeyPath, message: string, atKey = false): void {
    this.reading.diagnostics.push({ path, message, atKey });
  }
}

/**
 * A function that checks and parses the value at `path`. Its result is meaningless if it reported an error to
 * `checked`.
 */
export type GrammarRule<T> = (written: unknown, path: KeyPath, checked: GrammarFindingsCollector) => T;
type Classified<T> = GrammarRule<T> & { readonly isClassified: true };
/** The type of the value that the grammar rule `R` returns. */
export type ParsedBy<R> = R extends GrammarRule<infer T> ? T : never;

type FieldRules = Readonly<Record<string, GrammarRule<unknown>>>;
type FieldValues<F extends FieldRules, R extends keyof F> = { readonly [K in R]: ParsedBy<F[K]> } & {
  readonly [K in Exclude<keyof F, R>]?: ParsedBy<F[K]>;
};

interface Constraints<F, R> {
  readonly required?: readonly R[];
  /** Lists of alternative keys. A map in the scenario must contain exactly one key from each list. */
  readonly oneOf?: readonly (readonly (keyof F & string)[])[];
  /** Lists of mutually exclusive keys. A map in the scenario may contain at most one key from each list. */
  readonly exclusive?: readonly (readonly (keyof F & string)[])[];
}

/**
 * Returns a grammar rule for a single value that has the same syntax in the 0.1.0 and current scenario
 * formats.
 */
export function scalar<T>(type: ConfigNodeReader<T>): GrammarRule<T> {
  return (written, path, { reading }) => new ConfigNode(reading, path, written).read(type);
}

export function mapWithFields<F extends FieldRules, R extends keyof F & string = never>(
  fields: F,
  { required = [], oneOf = [], exclusive = [] }: Constraints<F, R> = {},
): GrammarRule<FieldValues<F, R>> {
  return (written, path, checked) => {
    const values: Record<string, unknown> = {};
    const keys = Object.keys(fields);
    if (!isMap(written)) {
      checked.report(path, `${describeValue(written)} is not a map with the keys ${keys.join(", ")}`);
      return values as FieldValues<F, R>;
    }
    for (const [key, value] of Object.entries(written)) {
      if (Object.hasOwn(fields, key)) values[key] = fields[key](value, [...path, key], checked);
      else
        checked.report(
          [...path, key],
          `unknown key in a version 0.1.0 scenario; ${spellingSuggestionText(key, keys)}`,
          true,
        );
    }
    for (const key of required)
      if (written[key] === undefined) checked.report([...path, key], `"${key}" is missing`);
    for (const alternatives of [...oneOf, ...exclusive]) {
      const present = alternatives.filter((key) => written[key] !== undefined);
      if (present.length > 1) checked.report(path, `only one of ${present.join(" and ")} can be set`);
      else if (present.length === 0 && oneOf.includes(alternatives))
        checked.report(path, `one of ${alternatives.join(", ")} is required`);
    }
    return values as FieldValues<F, R>;
  };
}

/**
 * Returns a rule for a map whose keys are names that the user chooses, and whose values each follow `rule`.
 */
export function mapOfNamedEntries<T>(rule: GrammarRule<T>): GrammarRule<Readonly<Record<string, T>>> {
  return (written, path, checked) => {
    if (!isMap(written)) checked.report(path, `${describeValue(written)} is not a map of named entries`);
    const entries = Object.entries(isMap(written) ? written : {}).map(([name, value]) => {
      const problem = nameProblem(name);
      if (problem !== undefined) checked.report([...path, name], problem, true);
      return [name, rule(value, [...path, name], checked)];
    });
    return Object.fromEntries(entries);
  };
}

export function list<T>(rule: GrammarRule<T>, least = 1): GrammarRule<readonly T[]> {
  return (written, path, checked) => {
    if (!Array.isArray(written))
      checked.report(path, `${describeValue(written)} is not a list; enclose it in [ ]`);
    else if (written.length < least) checked.report(path, "the list must not be empty");
    return Array.isArray(written) ? written.map((item, i) => rule(item, [...path, i], checked)) : [];
  };
}

/** Returns a rule that accepts one value or a list of values. */
export function oneOrMore<T>(rule: GrammarRule<T>): GrammarRule<readonly T[]> {
  return (written, path, checked) =>
    Array.isArray(written) ? list(rule)(written, path, checked) : [rule(written, path, checked)];
}

/**
 * Returns a rule that parses a value with `first` if `isFirst` accepts the raw value, and otherwise with
 * `second`.
 */
export function either<A, B>(
  isFirst: (written: unknown) => boolean,
  first: GrammarRule<A>,
  second: GrammarRule<B>,
): GrammarRule<A | B> {
  return (written, path, checked) => (isFirst(written) ? first : second)(written, path, checked);
}

/**
 * Adds a second step to `rule`, a function that parses a scenario value. The returned rule passes the parsed
 * value to `next` for further checks or conversion, unless `rule` reported an error.
 */
export function refined<A, B>(
  rule: GrammarRule<A>,
  next: (value: A, written: unknown, path: KeyPath, checked: GrammarFindingsCollector) => B,
): GrammarRule<B> {
  return (written, path, checked) => {
    const before = checked.errors.length;
    const value = rule(written, path, checked);
    return checked.errors.length === before ? next(value, written, path, checked) : (undefined as B);
  };
}

function classified<T>(rule: GrammarRule<T>): Classified<T> {
  return Object.assign<GrammarRule<T>, { isClassified: true }>((...input) => rule(...input), {
    isClassified: true,
  });
}

/** Classifies a 0.1.0 key as having an equivalent in the current scenario format; see translate.ts. */
export const translated = classified;

/**
 * Marks a 0.1.0 scenario key that is not translated to the current format. Instead, the code in apply/ writes
 * its value directly into the compiled model when the file is run.
 */
export function appliedToModel<T>(rule: GrammarRule<T>): Classified<T> {
  return classified((written, path, checked) => {
    checked.applied.push(path);
    return rule(written, path, checked);
  });
}

/**
 * Marks a key of the 0.1.0 scenario format as no longer simulated. The key is accepted only if `isInForce`
 * returns true, which means that its value describes what the engine does anyway. Any other value is rejected
 * with `advice`.
 */
export function noLongerSimulated<T>(
  rule: GrammarRule<T>,
  isInForce: (value: T) => boolean,
  advice: string,
): Classified<T> {
  return classified(
    refined(rule, (value, _, path, checked) => {
      if (!isInForce(value)) checked.removed.push(removedSettingError(path, advice));
      return value;
    }),
  );
}

/**
 * Returns the error for a 0.1.0 setting that is no longer simulated. `advice` tells the user what to do
 * instead.
 */
export function removedSettingError(path: KeyPath, advice: string): Diagnostic {
  return { path, message: `this version 0.1.0 setting is no longer simulated: ${advice}`, atKey: true };
}

/**
 * Returns a grammar rule for a map in a 0.1.0 scenario. The rule of each key must be wrapped in one of the
 * functions `translated`, `appliedToModel` or `noLongerSimulated`, which say how the current release handles
 * that key.
 */
export function mapWithClassifiedFields<
  F extends Readonly<Record<string, Classified<unknown>>>,
  R extends keyof F & string = never,
>(fields: F, constraints?: Constraints<F, R>): Classified<FieldValues<F, R>> {
  return classified(mapWithFields(fields, constraints));
}

/**
 * Returns a rule for a map of user-named entries, such as clusters, that each follow `rule`. The result
 * counts as classified (translated, applied or removed), because `rule` already is.
 */
export function mapOfNamedSections<T>(rule: Classified<T>): Classified<Readonly<Record<string, T>>> {
  return classified(mapOfNamedEntries(rule));
}
