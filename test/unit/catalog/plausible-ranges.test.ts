/** Every built-in failure rate and repair time must have a plausible range. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { FIELD_DATA } from "../../../src/catalog/field-data/index.ts";
import { ALL_PLATFORMS } from "../../../src/catalog/platforms/index.ts";
import type { SourcedDefault } from "../../../src/catalog/sourced-default.ts";
import { dataSetView } from "../../../src/report/views/catalog.ts";
import { explainView } from "../../../src/report/views/explain.ts";
import { parseScenario } from "../../../src/scenario/index.ts";
import { DOMAIN_KINDS } from "../../../src/scenario/schema/kinds.ts";
import { QUORUM_DEFAULTS_BY_KIND } from "../../../src/scenario/schema/quorums.ts";
import { ciTest } from "../../support/cases.ts";

/** The keys that hold a failure rate, a chance of failure, or a time to notice, respond to or repair one. */
const RANGED =
  /^(mtbf|afr|fit|lifetime|chance|salvageChance|noticed|operator|repair|mttr|restore|replacement|salvage)$/;

/** Returns the paths of the rates and repair times under `tree` that lack a usable range. */
function withoutRange(tree: unknown, path: readonly string[] = []): string[] {
  if (typeof tree !== "object" || tree === null) return [];
  const { value, source, range } = tree as Partial<SourcedDefault>;
  if (typeof source !== "string" || value === undefined)
    return Object.entries(tree).flatMap(([key, child]) => withoutRange(child, [...path, key]));
  // These values state what the model does, and are not estimates.
  if (["100%", "0%", "0s", "never"].includes(String(value))) return [];
  const key = path.findLast((step) => step !== "otherwise") ?? "";
  const isUsable =
    range !== undefined && range.errorFactor > 1 && range.errorFactor <= 30 && range.reason.length > 20;
  return RANGED.test(key) && !isUsable ? [path.join(".")] : [];
}

test("the check finds a rate without a range", () => {
  const tree = {
    psu: { outage: { afr: { value: "1%", source: "a guess" }, by: { value: "x", source: "y" } } },
  };
  expect(withoutRange(tree)).toEqual(["psu.outage.afr"]);
});

test("the field data, platforms, kinds of domain and quorums give every rate and repair time a range", () => {
  expect(
    withoutRange({ FIELD_DATA, ALL_PLATFORMS, KINDS: DOMAIN_KINDS, QUORUMS: QUORUM_DEFAULTS_BY_KIND }),
  ).toEqual([]);
});

ciTest("so does every other export of the catalog", async () => {
  const files = readdirSync("src/catalog", { recursive: true, encoding: "utf8" }).filter((file) =>
    file.endsWith(".ts"),
  );
  expect(files.length).toBeGreaterThan(30);
  for (const file of files)
    expect(withoutRange(await import(/* @vite-ignore */ `../../../src/catalog/${file}`), [file])).toEqual([]);
});

const site = (failures: string, more = "") => `
clusters: {c: {platform: plain, hosts: {h: {count: 1}}}}
services: {api: {needs: h, failures: ${failures}}}
${more}`;

/** Returns the keys of the service's failure mode `fault` that have a plausible range. */
function rangedKeys(text: string, variant?: string): string[] {
  const { assumed } = parseScenario(text, "s.yaml", {}, {}, variant);
  return assumed.flatMap(({ path }) => /^services\.api\.failures\.fault\.(.+)/.exec(path)?.[1] ?? []);
}

test.each([
  ["software-default", ["mtbf", "noticed", "repair"]],
  ["3x software-default", ["mtbf", "noticed", "repair"]],
  ["{from: software-default, fault: 2x}", ["mtbf", "noticed", "repair"]],
  ["{from: software-default, fault: {mtbf: 16 months}}", ["noticed", "repair"]],
  ["{from: software-default, fault: {afr: 10%, mttr: 1h}}", ["noticed"]],
  ["{from: software-default, fault: {mtbf: {unknown: 1y..3y}}}", ["noticed", "repair"]],
  ["{from: software-default, fault: {repair: {median: {unknown: 1h..2h}, p95: 9h}}}", ["mtbf", "noticed"]],
  ["{unknown: 0.5x..2x software-default}", ["noticed", "repair"]],
  ["{from: {unknown: 0.5x..2x software-default}}", ["noticed", "repair"]],
  ["{from: software-default, fault: {unknown: 0.5x..2x}}", ["noticed", "repair"]],
  ["{from: software-default, mistake: {unknown: 0.5x..2x}}", ["mtbf", "noticed", "repair"]],
  ["{from: software-default, fault: none}", []],
  ["{fault: {mtbf: 1y, repair: 1h}}", []],
])("with failures: %s, the assumed values of a fault are %j", (failures, keys) => {
  expect(rangedKeys(site(failures))).toEqual(keys);
});

test("a value that a variant sets is assumed only in the baseline", () => {
  const text = site(
    "{from: software-default}",
    "variants: {measured: {services.api.failures.fault.mtbf: 2y}}",
  );
  expect([rangedKeys(text), rangedKeys(text, "measured")]).toEqual([
    ["mtbf", "noticed", "repair"],
    ["noticed", "repair"],
  ]);
});

test("field-data and explain show the ranges", () => {
  const lanl = FIELD_DATA.find(({ name }) => name === "lanl-2005")!;
  expect(JSON.stringify(dataSetView(lanl))).toContain("Plausible range: a factor of 7 either way");
  const { values } = parseScenario(site("software-default"), "s.yaml");
  expect(JSON.stringify(explainView(values))).toContain("Plausible range: a factor of 4 either way");
});
