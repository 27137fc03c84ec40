/** Failures by the name of field data, in the place of the default ones: `lanl-2005`, `{from: lanl-2005, psu: ...}`. */
import { type Facts, isFact } from "../../catalog/fact.ts";
import { FIELD_DATA } from "../../catalog/field-data/index.ts";
import { listed, suggestion } from "../../text/nearest.ts";
import { isMap, mapValues } from "../paths.ts";
import { type Given, Wrong } from "./given.ts";
import { moreOften, timesIn } from "./more-often.ts";
import { orUnknown } from "./quantities.ts";
import { shown, type Type } from "./type.ts";

/** `own`: failures by name of a kind of thing; `kind`: "host", "instance", "service", "change", or that of domains. */
export function withFieldData<T>(own: Type<T>, kind: string): Type<T> {
  const data = namesFor(kind);
  const from = {
    anyOf: [
      { enum: ["none", ...data] },
      { ...orUnknown("string"), pattern: "^[0-9.]+ ?x( |$)", examples: ["3x"] },
    ],
    description:
      "field data set that replaces the default failure modes, or a multiplier of their rates such as 3x",
  };
  const schema = { ...own.schema, properties: { from } };
  return {
    words: own.words,
    each: own.each,
    schema: { anyOf: [from, schema] },
    read: (given) => {
      const { written } = given;
      const { from: source, ...rest } = isMap(written) ? written : { from: written };
      if (typeof rest.times === "number") throw new Wrong(insteadOfTimes(given, rest.times, source, kind));
      const all = source === undefined ? given : failuresFrom(given.as(rest), source, kind);
      return defaultsFirst(own.read(all), Object.keys(all.facts ?? {}));
    },
  };
}

/** The order of failures numbers their processes, so it must not depend on which default ones a scenario writes out. */
function defaultsFirst<T>(failures: T, defaults: readonly string[]): T {
  if (!isMap(failures)) return failures;
  const names = [...defaults.filter((name) => Object.hasOwn(failures, name)), ...Object.keys(failures)];
  return Object.fromEntries(names.map((name) => [name, failures[name]])) as T;
}

/** The data sets that cover a kind of thing. */
function namesFor(kind: string): string[] {
  return FIELD_DATA.filter(({ kinds }) => Object.hasOwn(kinds, kind)).map(({ name }) => name);
}

/** `{times: 3}` is `{from: 3x}`; the data set that is multiplied is kept. */
function insteadOfTimes(given: Given, times: number, source: unknown, kind: string): string {
  if (timesIn(`${times}x`) === undefined)
    return '"times" is not a valid key, and a multiplier must be greater than zero';
  const names = namesFor(kind);
  const data = names.find((name) => name === source) ?? (given.facts === undefined ? names[0] : undefined);
  return `"times" is not a valid key; write \`from: ${times}x${data === undefined ? "" : ` ${data}`}\``;
}

/** `lanl-2005`, `3x` the default ones, `3x lanl-2005`; `given` with these below what is written. */
function failuresFrom(given: Given, source: unknown, kind: string): Given {
  const [, often, name = source] = /^([\d.]+\s*x)(?:\s+(.+))?$/.exec(String(source)) ?? [];
  const times = timesIn(often);
  const isDefault = times !== undefined && name === source;
  // No field data tell of starts that get stuck, which is all that instances have by default.
  const kept = kind === "instance" ? (given.facts as Facts) : {};
  const from = isDefault
    ? given
    : given.with(name === "none" ? {} : { ...kept, ...fieldData(name, kind) }, "field data");
  if (from.facts === undefined)
    throw new Wrong(`there are no default failure modes to multiply; write ${source} ${namesFor(kind)[0]}`);
  if (times === undefined) return from;
  return from.with(mapValues(from.facts as Facts, (failure) => moreOften(failure as Facts, times)));
}

function fieldData(name: unknown, kind: string): Facts {
  const names = [...namesFor(kind), "none"];
  if (typeof name !== "string")
    throw new Wrong(
      `${shown(name)} is not a map of failure modes or the name of a field data set; ${listed(names)}`,
    );
  const data = FIELD_DATA.find((known) => known.name === name);
  if (data === undefined)
    throw new Wrong(`there is no field data set ${shown(name)}; ${suggestion(name, names)}`);
  if (Object.hasOwn(data.kinds, kind)) return withName(data.kinds[kind], data.name);
  const known = Object.keys(data.kinds).join(", ");
  throw new Wrong(`${name} has no data for the kind ${JSON.stringify(kind)}; it covers ${known}`);
}

/** Sources that begin with the name of the data set. */
function withName(facts: Facts, data: string): Facts {
  return mapValues(facts, (one) =>
    isFact(one) ? { ...one, source: `${data}: ${one.source}` } : withName(one, data),
  );
}
