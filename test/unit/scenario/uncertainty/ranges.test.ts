import { expect, test } from "vitest";
import { mean } from "../../../../src/kernel/distributions.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { parseUncertainRange } from "../../../../src/scenario/uncertainty/range.ts";
import { sampledModel } from "../../../../src/scenario/uncertainty/sampled-model.ts";

const site = (hosts: string) =>
  `clusters:\n  c:\n    platform: plain\n    hosts: {${hosts}}\nservices: {s: {needs: all of c}}\n`;
const failing = (failure: string) => site(`h: {count: 2, failures: {f: {${failure}}}}`);
const modelOf = (text: string) => compile(parseScenario(text, "s.yaml"));

test.each([
  ["5y..20y", "mtbf", 5, 20, "y"],
  ["6 months..2y", "mtbf", 0.5, 2, "y"],
  ["1d..1000d", "mtbf", 1, 1000, "d"],
  ["9.99y..10y", "mtbf", 9.99, 10, "y"],
  ["1..4 per year", "mtbf", 1, 4, " per year"],
  ["2%..60%", "afr", 2, 60, "%"],
  ["1 in 100..1 in 20", "chance", 1, 5, "%"],
  ["30m..1h30m", "repair", 0.5, 1.5, "h"],
  ["100..900", "fit", 100, 900, ""],
  ["0.5x..3x software-default", "failures", 0.5, 3, "x software-default"],
])("the range %s of %s has its bounds as the 5th and 95th percentiles", (text, key, lower, upper, unit) => {
  const range = parseUncertainRange(text, [key]);
  expect([range.at(0.05) / lower, range.at(0.95) / upper, range.unit]).toEqual([
    expect.closeTo(1, 4),
    expect.closeTo(1, 4),
    unit,
  ]);
});

test("a sampled probability stays below 100 %", () => {
  expect(parseUncertainRange("10%..99%", ["chance"]).at(0.995)).toBeLessThan(100);
});

test.each([
  ["mtbf: 5y..20y, repair: 1h", "for an uncertain parameter, write {unknown: 5y..20y}"],
  ["mtbf: {unknown: 5y}, repair: 1h", "expected the range that contains the true value"],
  ["mtbf: {unknown: 20y..5y}, repair: 1h", "put the lower bound first"],
  ["mtbf: 1y, repair: 1h, count: {unknown: 2..5}", "vary counts, sizes and prices with quorate sweep"],
  ["chance: {unknown: 0%..5%}, repair: 1h", "0.005%..5%"],
  ["chance: {unknown: 50%..100%}, repair: 1h", "the upper bound must be below 100%"],
  [
    "mtbf: 1y, repair: {median: {unknown: 1h..6h}, p95: 8h}",
    "1h..6h can be sampled as 9.96h, in which case the percentile must not be below the median",
  ],
])("%s is rejected at its line", (failure, message) => {
  expect(() => modelOf(failing(failure))).toThrow(message);
  expect(() => modelOf(failing(failure))).toThrow(/^s.yaml:4:/);
});

test.each([
  [
    failing("mtbf: 1y, repair: {median: {unknown: 1h..6h}, p95: {unknown: 2h..12h}}"),
    ["h.failures.f.repair"],
  ],
  [failing("mtbf: 1y, repair: 1h, hits: {unknown 5%..20%: all}"), ["h.failures.f.hits"]],
  [failing("mtbf: 1y, repair: {unknown 5%..20%: 1d, rest: 1h}"), ["h.failures.f.repair"]],
  [
    site("a: &same {count: 1, failures: {f: {mtbf: {unknown: 1y..3y}, repair: 1h}}}, b: *same"),
    ["a.failures.f.mtbf"],
  ],
  [site("h: {count: 1, failures: {unknown: {mtbf: 1y, repair: 1h}}}"), undefined],
])("ranges are grouped into the expected uncertain parameters (case %#)", (text, names) => {
  expect(modelOf(text).unknowns?.inputs.map(({ name }) => name.replace("clusters.c.hosts.", ""))).toEqual(
    names,
  );
});

test("a parameter sample is shared by two consecutive replications and all hosts of a group, and recurs after 200 replications", () => {
  const model = modelOf(failing("mtbf: {unknown: 1y..9y}, repair: 1h"));
  const lifetimes = (replication: number, seed = "1") =>
    sampledModel(model, seed, replication).processes.map(({ lifetime }) => mean(lifetime));
  expect(new Set([0, 1, 200].flatMap((replication) => lifetimes(replication))).size).toBe(1);
  expect(new Set([lifetimes(0), lifetimes(2), lifetimes(0, "2")].flat()).size).toBe(3);
});

test("explain reports the range and its median", () => {
  const { values } = parseScenario(failing("mtbf: 1y, repair: {unknown: 1h..4h}"), "s.yaml");
  expect(values.find(({ path }) => path.endsWith("f.repair"))).toMatchObject({
    value: "{unknown: 1h..4h}",
    standsFor: "median 2h",
  });
});
