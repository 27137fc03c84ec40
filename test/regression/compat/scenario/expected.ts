/** Checks the cases in cases.ts against the models that were recorded with 0.1.0. */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { stringify } from "yaml";
import { legacyConversionToolsFor } from "../../../../src/cli/input/language.ts";
import { convertLegacyScenario } from "../../../../src/compat/scenario/convert.ts";
import type { Model } from "../../../../src/model/model.ts";
import { compile, parseScenario, parseYamlMap } from "../../../../src/scenario/index.ts";
import { applyOverrides } from "../../../../src/scenario/load/overrides.ts";
import { type Case, labelOf } from "./cases.ts";
import { type Fields, fieldsOf } from "./fields.ts";

export const FILE = "test/regression/compat/scenario/fixtures/site.yaml";
export const TEXT = readFileSync(FILE, "utf8");
export const recorded: { keys: string[]; cases: Record<string, Fields> } = JSON.parse(
  readFileSync("test/regression/compat/scenario/fixtures/recorded.json", "utf8"),
);

/** Returns whether the case sets a mechanism that is no longer simulated, so that loading it must fail. */
export function isRefused(testCase: Case): boolean {
  return /^demandStep|\.(storageNetwork|limit\.cpu|\w+Weight|progressTimeout):|together:|whenBack:go-on/.test(
    labelOf(testCase),
  );
}

const changesOf = ({ given, path, value }: Case) => ({ ...given, [path]: value });

export function modelOf(testCase: Case): Model {
  return compile(parseScenario(TEXT, FILE, changesOf(testCase)));
}

/**
 * Returns the model fields that the case changed in 0.1.0, except those that are now compiled differently in
 * both the old and the current language.
 */
function expectedOf(testCase: Case): Fields {
  // Common-cause failures now split a member's downtime instead of its failure rate, so lifetimes differ.
  const isShared = /beta|alpha|mgl/.test(labelOf(testCase));
  // The default boot time of hosts and Masakari's retry time were corrected. Explicit values still apply.
  const isCorrectedDefault = (key: string) =>
    (testCase.path.endsWith(".count") && key.endsWith(": boot")) ||
    (testCase.value === "masakari" && key.endsWith(": attempts"));
  // The model now holds overcommitment only through the reservations that are derived from it.
  const isComparable = (key: string) =>
    !key.endsWith("Overcommit") && !(isShared && key.endsWith(": lifetime")) && !isCorrectedDefault(key);
  return Object.fromEntries(
    Object.entries(recorded.cases[labelOf(testCase)]).filter(([key]) => isComparable(key)),
  );
}

export function expectAsRecorded(testCase: Case, model: Model): void {
  const expected = expectedOf(testCase);
  const fields = fieldsOf(model);
  expect(expected).not.toEqual({});
  expect(Object.fromEntries(Object.keys(expected).map((key) => [key, fields[key]]))).toEqual(expected);
}

/**
 * Asserts that `convert` either carries the setting over into the model, or lists it as lost in the header of
 * the converted file.
 */
export function expectCarriedOrNamed(testCase: Case): void {
  const isWithin = (path: string, outer: string) => `${path}.`.startsWith(`${outer}.`);
  const { lost, fields } = converted(changesOf(testCase));
  if (lost.some((path) => isWithin(testCase.path, path) || isWithin(path, testCase.path))) return;
  expect(isRefused(testCase)).toBe(false);
  expect(fields).not.toEqual(converted(testCase.given).fields);
  // The current language names rules, stores and causes differently, and may order requirements differently.
  const comparable = Object.entries(expectedOf(testCase)).filter(
    ([key]) => key in fields && !/: (requirements|required|store|processes|cause)$/.test(key),
  );
  expect(fields).toMatchObject(Object.fromEntries(comparable));
}

const conversionCache = new Map<string, { lost: string[]; fields: Fields }>();

/**
 * Converts the fixture with `changes` applied, and returns the lost settings and the model's fields. It skips
 * the search for values that equal their defaults, which would take most of the time.
 */
function converted(changes: Record<string, unknown>): { lost: string[]; fields: Fields } {
  const key = JSON.stringify(changes);
  const cached = conversionCache.get(key);
  if (cached !== undefined) return cached;
  const data = applyOverrides(parseYamlMap(TEXT, FILE).data, changes);
  const text = convertLegacyScenario(stringify(data), data, {
    ...legacyConversionToolsFor(FILE),
    meaningOf: () => undefined,
  });
  const lost = /^# Not carried over: (.*)/.exec(text)?.[1].split(", ") ?? [];
  const fields = text.includes("# Needs editing") ? {} : fieldsOf(compile(parseScenario(text, FILE)));
  conversionCache.set(key, { lost, fields });
  return { lost, fields };
}
