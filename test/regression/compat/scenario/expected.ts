/** What the cases must come to, by the recording of 0.1.0. */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { stringify } from "yaml";
import { languageFor } from "../../../../src/cli/input/language.ts";
import { convert } from "../../../../src/compat/scenario/convert.ts";
import type { Model } from "../../../../src/model/model.ts";
import { compile, parseScenario, parseRaw } from "../../../../src/scenario/index.ts";
import { applyOverrides } from "../../../../src/scenario/load/overrides.ts";
import { type Case, labelOf } from "./cases.ts";
import { type Fields, fieldsOf } from "./fields.ts";

export const FILE = "test/regression/compat/scenario/fixtures/site.yaml";
export const TEXT = readFileSync(FILE, "utf8");
export const recorded: { keys: string[]; cases: Record<string, Fields> } = JSON.parse(
  readFileSync("test/regression/compat/scenario/fixtures/recorded.json", "utf8"),
);

/** Whether the mechanism of a case is gone. */
export function isRefused(one: Case): boolean {
  return /^demandStep|\.(storageNetwork|limit\.cpu|\w+Weight|progressTimeout):|together:|whenBack:go-on/.test(
    labelOf(one),
  );
}

const changesOf = ({ given, path, value }: Case) => ({ ...given, [path]: value });

export function modelOf(one: Case): Model {
  return compile(parseScenario(TEXT, FILE, changesOf(one)));
}

/** The fields that the case changed in 0.1.0, except for those that are compiled differently now in either language. */
function expectedOf(one: Case): Fields {
  // Shared failures split the time that a member is down instead of its rate.
  const isShared = /beta|alpha|mgl/.test(labelOf(one));
  // Overcommitment is only in the reservations that follow from it.
  const isComparable = (key: string) =>
    !key.endsWith("Overcommit") && !(isShared && key.endsWith(": lifetime"));
  return Object.fromEntries(
    Object.entries(recorded.cases[labelOf(one)]).filter(([key]) => isComparable(key)),
  );
}

export function expectAsRecorded(one: Case, model: Model): void {
  const expected = expectedOf(one);
  const fields = fieldsOf(model);
  expect(expected).not.toEqual({});
  expect(Object.fromEntries(Object.keys(expected).map((key) => [key, fields[key]]))).toEqual(expected);
}

/** Either the head of the conversion names the setting, or the setting is in its model. */
export function expectCarriedOrNamed(one: Case): void {
  const isWithin = (path: string, outer: string) => `${path}.`.startsWith(`${outer}.`);
  const { lost, fields } = converted(changesOf(one));
  if (lost.some((path) => isWithin(one.path, path) || isWithin(path, one.path))) return;
  expect(isRefused(one)).toBe(false);
  expect(fields).not.toEqual(converted(one.given).fields);
  // The current language names rules, stores and causes differently, and may order requirements differently.
  const comparable = Object.entries(expectedOf(one)).filter(
    ([key]) => key in fields && !/: (requirements|required|store|processes|cause)$/.test(key),
  );
  expect(fields).toMatchObject(Object.fromEntries(comparable));
}

const known = new Map<string, { lost: string[]; fields: Fields }>();

/** Without the search for values that equal their defaults, which takes most of the time. */
function converted(changes: Record<string, unknown>): { lost: string[]; fields: Fields } {
  const key = JSON.stringify(changes);
  const found = known.get(key);
  if (found !== undefined) return found;
  const data = applyOverrides(parseRaw(TEXT, FILE).data, changes);
  const text = convert(stringify(data), data, { ...languageFor(FILE), meaningOf: () => undefined });
  const lost = /^# Not carried over: (.*)/.exec(text)?.[1].split(", ") ?? [];
  const fields = text.includes("# Needs editing") ? {} : fieldsOf(compile(parseScenario(text, FILE)));
  known.set(key, { lost, fields });
  return { lost, fields };
}
