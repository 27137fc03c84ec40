/**
 * Building blocks of the grammar of 0.1.0. A rule checks a value and returns it in SI units. A section accepts only keys that
 * are classified as translated, applied or removed, so the grammar cannot accept a key and leave its fate open.
 */

import type { Path } from "../../../scenario/paths.ts";
import { type Finding, Given, type Reader, Reading } from "../../../scenario/schema/given.ts";
import { nameProblem, shown } from "../../../scenario/schema/type.ts";
import { suggestion } from "../../../text/nearest.ts";
import { isMap } from "../old.ts";

/** What checking a scenario finds. */
export class Checked {
  readonly reading = new Reading();
  /** Keys that are set on the compiled model instead of being translated. */
  readonly applied: Path[] = [];
  /** Keys that ask for a mechanism which the engine no longer has. */
  readonly removed: Finding[] = [];

  get errors(): readonly Finding[] {
    return this.reading.findings;
  }

  report(path: Path, message: string, atKey = false): void {
    this.reading.findings.push({ path, message, atKey });
  }
}

/** The returned value is meaningless once an error has been reported. */
export type Rule<T> = (written: unknown, path: Path, checked: Checked) => T;
type Classified<T> = Rule<T> & { readonly isClassified: true };
export type Parsed<R> = R extends Rule<infer T> ? T : never;

type Fields = Readonly<Record<string, Rule<unknown>>>;
type Values<F extends Fields, R extends keyof F> = { readonly [K in R]: Parsed<F[K]> } & {
  readonly [K in Exclude<keyof F, R>]?: Parsed<F[K]>;
};

interface Constraints<F, R> {
  readonly required?: readonly R[];
  /** Exactly one key of each list must be given. */
  readonly oneOf?: readonly (readonly (keyof F & string)[])[];
  /** At most one key of each list may be given. */
  readonly exclusive?: readonly (readonly (keyof F & string)[])[];
}

/** A single value that both languages write in the same way. */
export function scalar<T>(type: Reader<T>): Rule<T> {
  return (written, path, { reading }) => new Given(reading, path, written).read(type);
}

export function map<F extends Fields, R extends keyof F & string = never>(
  fields: F,
  { required = [], oneOf = [], exclusive = [] }: Constraints<F, R> = {},
): Rule<Values<F, R>> {
  return (written, path, checked) => {
    const values: Record<string, unknown> = {};
    const keys = Object.keys(fields);
    if (!isMap(written)) {
      checked.report(path, `${shown(written)} is not a map with the keys ${keys.join(", ")}`);
      return values as Values<F, R>;
    }
    for (const [key, value] of Object.entries(written)) {
      if (Object.hasOwn(fields, key)) values[key] = fields[key](value, [...path, key], checked);
      else
        checked.report(
          [...path, key],
          `unknown key in a version 0.1.0 scenario; ${suggestion(key, keys)}`,
          true,
        );
    }
    for (const key of required)
      if (written[key] === undefined) checked.report([...path, key], `"${key}" is missing`);
    for (const alternatives of [...oneOf, ...exclusive]) {
      const given = alternatives.filter((key) => written[key] !== undefined);
      if (given.length > 1) checked.report(path, `only one of ${given.join(" and ")} can be set`);
      else if (given.length === 0 && oneOf.includes(alternatives))
        checked.report(path, `one of ${alternatives.join(", ")} is required`);
    }
    return values as Values<F, R>;
  };
}

export function named<T>(rule: Rule<T>): Rule<Readonly<Record<string, T>>> {
  return (written, path, checked) => {
    if (!isMap(written)) checked.report(path, `${shown(written)} is not a map of named entries`);
    const entries = Object.entries(isMap(written) ? written : {}).map(([name, value]) => {
      const problem = nameProblem(name);
      if (problem !== undefined) checked.report([...path, name], problem, true);
      return [name, rule(value, [...path, name], checked)];
    });
    return Object.fromEntries(entries);
  };
}

export function list<T>(rule: Rule<T>, least = 1): Rule<readonly T[]> {
  return (written, path, checked) => {
    if (!Array.isArray(written)) checked.report(path, `${shown(written)} is not a list; enclose it in [ ]`);
    else if (written.length < least) checked.report(path, "the list must not be empty");
    return Array.isArray(written) ? written.map((item, i) => rule(item, [...path, i], checked)) : [];
  };
}

/** One value, or a list of values. */
export function oneOrMore<T>(rule: Rule<T>): Rule<readonly T[]> {
  return (written, path, checked) =>
    Array.isArray(written) ? list(rule)(written, path, checked) : [rule(written, path, checked)];
}

export function either<A, B>(
  isFirst: (written: unknown) => boolean,
  first: Rule<A>,
  second: Rule<B>,
): Rule<A | B> {
  return (written, path, checked) => (isFirst(written) ? first : second)(written, path, checked);
}

/** Goes on with a value in which `rule` found no error. */
export function refined<A, B>(
  rule: Rule<A>,
  next: (value: A, written: unknown, path: Path, checked: Checked) => B,
): Rule<B> {
  return (written, path, checked) => {
    const before = checked.errors.length;
    const value = rule(written, path, checked);
    return checked.errors.length === before ? next(value, written, path, checked) : (undefined as B);
  };
}

function classified<T>(rule: Rule<T>): Classified<T> {
  return Object.assign<Rule<T>, { isClassified: true }>((...input) => rule(...input), { isClassified: true });
}

/** The current language has a key for it; see translate.ts. */
export const translated = classified;

/** When the file is run, it is set on the compiled model; see apply/. */
export function applied<T>(rule: Rule<T>): Classified<T> {
  return classified((written, path, checked) => {
    checked.applied.push(path);
    return rule(written, path, checked);
  });
}

/** Its mechanism is gone. A value is refused unless `isInForce` says that the engine behaves that way anyway. */
export function removed<T>(rule: Rule<T>, isInForce: (value: T) => boolean, remedy: string): Classified<T> {
  return classified(
    refined(rule, (value, _, path, checked) => {
      if (!isInForce(value)) checked.removed.push(removal(path, remedy));
      return value;
    }),
  );
}

export function removal(path: Path, remedy: string): Finding {
  return { path, message: `this version 0.1.0 setting is no longer simulated: ${remedy}`, atKey: true };
}

/** A map whose keys have different fates. */
export function section<
  F extends Readonly<Record<string, Classified<unknown>>>,
  R extends keyof F & string = never,
>(fields: F, constraints?: Constraints<F, R>): Classified<Values<F, R>> {
  return classified(map(fields, constraints));
}

export function sections<T>(rule: Classified<T>): Classified<Readonly<Record<string, T>>> {
  return classified(named(rule));
}
