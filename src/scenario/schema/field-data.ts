/**
 * Lets a field data set replace the default failure modes: `failures: lanl-2005` or `failures: {from:
 * lanl-2005, psu: ...}`.
 */

import { FIELD_DATA } from "../../catalog/field-data/index.ts";
import { START_FAILURE_MODE_NAME } from "../../catalog/recovery-tails.ts";
import { type DefaultTree, isSourcedDefault } from "../../catalog/sourced-default.ts";
import { expectedOneOfText, spellingSuggestionText } from "../../text/nearest.ts";
import { isMap, mapValues } from "../paths.ts";
import { type ConfigNode, InvalidValueError } from "./config-node.ts";
import { jsonSchemaAllowingUncertain } from "./quantities.ts";
import { parseMultiplier, withScaledFailureRate } from "./rate-multiplier.ts";
import { describeValue, type SchemaType } from "./type.ts";

/**
 * Extends `base`, the schema type of a map of failure modes, to accept the name of a published failure data
 * set and a rate multiplier such as `3x`. `kind` is what fails: "host", "instance", "service", "change" or a
 * kind of domain.
 */
export function withFailureDataSetSyntax<T>(base: SchemaType<T>, kind: string): SchemaType<T> {
  const data = namesFor(kind);
  const from = {
    anyOf: [
      { enum: ["none", ...data] },
      { ...jsonSchemaAllowingUncertain("string"), pattern: "^[0-9.]+ ?x( |$)", examples: ["3x"] },
    ],
    description:
      "field data set that replaces the default failure modes, or a multiplier of their rates such as 3x",
  };
  const schema = { ...base.schema, properties: { from } };
  return {
    words: base.words,
    example: base.example,
    each: base.each,
    schema: { anyOf: [from, schema] },
    read: (node) => {
      const { written } = node;
      // A default of `none` has no modes, whose rows in `explain` would show it.
      if (written === undefined && node.value === "none") node.recordValue("none");
      const { from: source, ...rest } = isMap(written) ? written : { from: written };
      if (typeof rest.times === "number")
        throw new InvalidValueError(insteadOfTimes(node, rest.times, source, kind));
      const resolved = source === undefined ? node : failuresFrom(node.withValue(rest), source, kind);
      return defaultsFirst(base.read(resolved), Object.keys(resolved.defaults ?? {}));
    },
  };
}

/**
 * Returns `failures` with the default failure modes first. This order determines how the failure processes
 * are numbered, so it must be the same whether or not a scenario lists a default mode explicitly.
 */
function defaultsFirst<T>(failures: T, defaults: readonly string[]): T {
  if (!isMap(failures)) return failures;
  const names = [...defaults.filter((name) => Object.hasOwn(failures, name)), ...Object.keys(failures)];
  return Object.fromEntries(names.map((name) => [name, failures[name]])) as T;
}

/** Returns the names of the field data sets that cover components of `kind`. */
function namesFor(kind: string): string[] {
  return FIELD_DATA.filter(({ kinds }) => Object.hasOwn(kinds, kind)).map(({ name }) => name);
}

/**
 * Returns the error message for the invalid scenario key `times`. For `times: 3` it suggests `from: 3x`,
 * which means three times the failure rate. If the rate comes from a named set of field data, the suggestion
 * is `from: 3x NAME`.
 */
function insteadOfTimes(node: ConfigNode, times: number, source: unknown, kind: string): string {
  if (parseMultiplier(`${times}x`) === undefined)
    return '"times" is not a valid key, and a multiplier must be greater than zero';
  const names = namesFor(kind);
  const data = names.find((name) => name === source) ?? (node.defaults === undefined ? names[0] : undefined);
  return `"times" is not a valid key; write \`from: ${times}x${data === undefined ? "" : ` ${data}`}\``;
}

/**
 * Returns `node` with the default failure modes that `source` selects: a data set (`lanl-2005`), a multiple
 * of the defaults (`3x`), or both (`3x lanl-2005`).
 */
function failuresFrom(node: ConfigNode, source: unknown, kind: string): ConfigNode {
  const [, multiplier, name = source] = /^([\d.]+\s*x)(?:\s+(.+))?$/.exec(String(source)) ?? [];
  const times = parseMultiplier(multiplier);
  const isDefault = times !== undefined && name === source;
  // Choose the default failure modes to keep alongside the data set. Domains and services keep only their
  // failed-start mode, which data sets do not cover. Instances keep every mode except the failed-start mode.
  // Hosts keep none.
  const { [START_FAILURE_MODE_NAME]: noStart, ...others } = (node.defaults ?? {}) as DefaultTree;
  const kept =
    kind === "instance"
      ? others
      : { ...(kind !== "host" && noStart && { [START_FAILURE_MODE_NAME]: noStart }) };
  const from = isDefault
    ? node
    : node.withDefaults(name === "none" ? {} : { ...kept, ...fieldData(name, kind) }, "field data");
  if (from.defaults === undefined || (isDefault && kind === "service" && Object.keys(others).length === 0))
    throw new InvalidValueError(
      `there are no default failure modes to multiply; write ${source} ${namesFor(kind)[0]}`,
    );
  if (times === undefined) return from;
  return from.withDefaults(
    mapValues(from.defaults as DefaultTree, (failure) =>
      withScaledFailureRate(failure as DefaultTree, times),
    ),
  );
}

function fieldData(name: unknown, kind: string): DefaultTree {
  const names = [...namesFor(kind), "none"];
  if (typeof name !== "string")
    throw new InvalidValueError(
      `${describeValue(name)} is not a map of failure modes or the name of a field data set; ${expectedOneOfText(names)}`,
    );
  const data = FIELD_DATA.find((known) => known.name === name);
  if (data === undefined)
    throw new InvalidValueError(
      `there is no field data set ${describeValue(name)}; ${spellingSuggestionText(name, names)}`,
    );
  if (Object.hasOwn(data.kinds, kind)) return withName(data.kinds[kind], data.name);
  const known = Object.keys(data.kinds).join(", ");
  throw new InvalidValueError(`${name} has no data for the kind ${JSON.stringify(kind)}; it covers ${known}`);
}

/**
 * Returns `defaults` with the source citation of each value prefixed by `data`, the name of the field data
 * set.
 */
function withName(defaults: DefaultTree, data: string): DefaultTree {
  return mapValues(defaults, (child) =>
    isSourcedDefault(child) ? { ...child, source: `${data}: ${child.source}` } : withName(child, data),
  );
}
