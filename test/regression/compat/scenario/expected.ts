/** Checks the cases in cases.ts against the models that were recorded with 0.1.0. */

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { stringify } from "yaml";
import {
  compile,
  parseScenario,
  parseYamlMap,
  type ResolvedScenario,
} from "../../../../src/scenario/index.ts";
import { applyOverrides } from "../../../../src/scenario/load/overrides.ts";
import { convertScenario } from "../../../../src/scenario/migrations/convert/convert.ts";
import { scenarioWarnings } from "../../../../src/warnings/warnings.ts";
import { simulate } from "../../../support/simulate.ts";
import { type Case, labelOf } from "./cases.ts";
import { type Fields, fieldsOf } from "./fields.ts";

export const FILE = "test/regression/compat/scenario/fixtures/site.yaml";
export const TEXT = readFileSync(FILE, "utf8");
export const recorded: { keys: string[]; cases: Record<string, Fields> } = JSON.parse(
  readFileSync("test/regression/compat/scenario/fixtures/recorded.json", "utf8"),
);

/** Returns whether the case sets something that the engine does not simulate as 0.1.0 did, or at all. */
export function isDropped(testCase: Case): boolean {
  return /^demandStep|\.(storageNetwork|limit\.cpu|\w+Weight|progressTimeout):|whenBack:go-on|^quorums.unused|storage.second:/.test(
    labelOf(testCase),
  );
}

const changesOf = ({ given, path, value }: Case) => ({ ...given, [path]: value });

function read(testCase: Case): ResolvedScenario {
  return parseScenario(TEXT, FILE, changesOf(testCase));
}

/**
 * Returns the model fields that the case changed in 0.1.0, except those that are now compiled differently in
 * both the old and the current language.
 */
function expectedOf(testCase: Case): Fields {
  // Common-cause failures now split a member's downtime instead of its failure rate, so lifetimes differ.
  const isShared = /beta|alpha|mgl/.test(labelOf(testCase));
  // The default boot time of hosts, Masakari's retry time and the variation of demand were corrected. Explicit
  // values still apply.
  const isCorrectedDefault = (key: string) =>
    (testCase.path.endsWith(".count") && key.endsWith(": boot")) ||
    (testCase.path.startsWith("hostedControlPlanes") && /demand: (noise|correlation)$/.test(key)) ||
    (testCase.value === "masakari" && key.endsWith(": attempts"));
  // A hosted control plane with one tenant is no set of identical services.
  const isUngrouped = (key: string) => testCase.path.endsWith(".guest") && key.endsWith(": oneOf");
  // The model now holds overcommitment only through the reservations that are derived from it.
  const isComparable = (key: string) =>
    !isUngrouped(key) &&
    !key.endsWith("Overcommit") &&
    !(isShared && key.endsWith(": lifetime")) &&
    !isCorrectedDefault(key);
  return Object.fromEntries(
    Object.entries(recorded.cases[labelOf(testCase)]).filter(([key]) => isComparable(key)),
  );
}

export function expectAsRecorded(testCase: Case): void {
  const resolved = read(testCase);
  const model = compile(resolved);
  const expected = expectedOf(testCase);
  expect(expected).not.toEqual({});
  if (labelOf(testCase).includes("together:")) {
    const members = model.affinityGroups[0].instances.map((instance) => model.instances[instance].name);
    expect(members).toEqual(expected["rule prod/near: instances"]);
    return;
  }
  const fields = fieldsOf({ ...model, runDefaults: resolved.runDefaults });
  const others = Object.entries(expected).filter(([key]) => !key.startsWith("rule "));
  // Admission control that is off keeps no number of hosts.
  if (fields["cluster prod admission: policy"] === "none" && testCase.path.endsWith("admission.hosts"))
    fields["cluster prod admission: hosts"] = testCase.value;
  for (const [key, value] of others.map((entry) => withCurrentNames(testCase, entry)))
    if (key.endsWith(": requirements")) expect(requirementsIn(fields, key), key).toEqual(canonical(value));
    else if (key.endsWith(": required")) expect(canonical(fields[key]), key).toEqual(canonical(value));
    else expect(fields[key], key).toEqual(value);
  for (const rule of rulesIn(expected)) expect(rulesOf(fields)).toContainEqual(expect.objectContaining(rule));
}

/** A bad patch is named after its change, and a datastore on an array after the array. */
function withCurrentNames({ path, value }: Case, entry: [string, unknown]): [string, unknown] {
  const text = JSON.stringify(entry).replace('"bad patch"', '"patches bad-patch"');
  return JSON.parse(
    path.endsWith(".vsan") && value.domain ? text.replaceAll("prod/vsan", "prod/filer") : text,
  );
}

/** Ignores the order of a list. A reserve without recharge time is what 0.1.0 called `after`. */
function canonical(list): string[] {
  const plain = (key, value) =>
    key === "batteries" || (key === "recharge" && value === 0) ? undefined : value;
  return list.map((item) => JSON.stringify(item, plain)).sort();
}

/** Returns the requirements at `key`. A location has its redundant ones through a domain of its own. */
function requirementsIn(fields: Fields, key: string): string[] {
  const supplied = (need) =>
    /-supply$/.test(need.domains) ? fields[`domain ${need.domains}: requirements`] : need;
  return canonical(fields[key].flatMap(supplied));
}

/** Returns the fields of each rule. The names of rules have changed. */
function rulesIn(fields: Fields): Fields[] {
  const rules = new Map<string, Fields>();
  for (const [key, value] of Object.entries(fields)) {
    const [, name, field] = /^rule (.*): (\w+)$/.exec(key) ?? [];
    if (name !== undefined) rules.set(name, { ...rules.get(name), [field]: value });
  }
  return [...rules.values()];
}

/** Returns the current rules, and also the forms in which 0.1.0 held them. */
function rulesOf(fields: Fields): Fields[] {
  const rules = rulesIn(fields);
  // Each group has its own copy of a pin.
  const pins = rules
    .filter(({ kind }) => kind === "pin")
    .map((pin) => ({
      ...pin,
      instances: rules
        .filter(({ allowed }) => String(allowed) === String(pin.allowed))
        .flatMap(({ instances }) => instances),
    }));
  // A soft rule with more instances than places spreads them evenly.
  const even = rules
    .filter(({ must, maxSkew }) => !must && maxSkew === 1)
    .map((rule) => ({ ...rule, kind: "separate" }));
  return [...rules, ...pins, ...even];
}

/** Asserts that the result names a setting that is dropped, and says whether that leaves the SLOs open. */
export function expectNamed(testCase: Case): void {
  const resolved = read(testCase);
  const model = compile(resolved);
  const own = scenarioWarnings(resolved, model).filter(({ code, path }) => {
    if (code !== "note") return false;
    const [outer, inner] = [path, testCase.path].sort((a, b) => a.length - b.length);
    return (
      `${inner}.`.startsWith(`${outer}.`) && outer.split(".").length >= Math.min(2, inner.split(".").length)
    );
  });
  const isHarmless = /^demandStep|storageNetwork|^quorums|storage.second/.test(testCase.path);
  // The cluster `edge` has no datastore, and therefore no traffic on a storage network.
  const isUnused = /edge.*storageNetwork/.test(testCase.path);
  expect(own.map(({ message }) => /no effect|share the migration|SLOs .* undecided/.test(message))).toEqual(
    isUnused ? [] : [true],
  );
  expect(model.services.some(({ hasUnmodeledCauses }) => hasUnmodeledCauses)).toBe(!isHarmless);
}

/** Asserts that a file and its conversion have the same model and variants, and give the same tables. */
export function expectSameAsConverted(text: string, file: string, horizon: number): void {
  const converted = convertScenario(text, file);
  expect(converted).not.toContain("Needs editing");
  for (const variant of [undefined, ...parseScenario(text, file).variants]) {
    const [before, after] = [text, converted].map((each) =>
      compile(parseScenario(each, file, { name: "same" }, {}, variant)),
    );
    expect(after).toEqual(before);
    const [old, current] = [before, after].map((model) =>
      simulate({ ...model, horizon }, 1, { checked: true }),
    );
    expect(current).toEqual(old);
  }
}

/** Returns the text of the fixture with the case applied. */
export function textOf(testCase: Case): string {
  return stringify(applyOverrides(parseYamlMap(TEXT, FILE).data, changesOf(testCase)));
}
