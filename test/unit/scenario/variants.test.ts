import { expect, it, test } from "vitest";
import { compile, parseScenario, parseVariants, ScenarioError } from "../../../src/scenario/index.ts";
import { parseVariant } from "../../../src/scenario/load/single-variant.ts";

const BASE = `title: A title
clusters:
  site:
    platform: plain
    hosts:
      machine:
        count: 3
        failures:
          hardware: {mtbf: 1y, mttr: 4h}
services:
  site:
    objective: 99%
    needs: 2 of machine
`;

function problemsOf(variants: string, base = BASE): { line: number; path: string; message: string }[] {
  try {
    parseVariants(`${base}${variants}`, "base.yaml");
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.problems.map(({ line, path, message }) => ({ line, path, message }));
  }
  throw new Error("nothing was found wrong");
}

it("each variant becomes a scenario with its own name and its changes applied", () => {
  const [base, larger, bare] = parseVariants(
    `${BASE}variants:
  larger:
    clusters.site.hosts.machine.count: 5
    title: Five hosts
  bare:
    services.site.objective: null
    clusters.site.hosts.machine.failures.hardware: {mtbf: 2y, mttr: 1h}
`,
    "base.yaml",
  );
  expect([base, larger, bare].map(({ variant }) => variant)).toEqual([undefined, "larger", "bare"]);
  expect(base.variants).toEqual(["larger", "bare"]);
  const models = [base, larger, bare].map(compile);
  expect(models.map(({ name, title }) => [name, title])).toEqual([
    ["base", "A title"],
    ["larger", "Five hosts"],
    ["bare", "A title"],
  ]);
  expect(models.map(({ hosts }) => hosts.length)).toEqual([3, 5, 3]);
  expect(models.map(({ services }) => services[0].objective)).toEqual([0.99, 0.99, Number.NaN]);
  expect(base.scenario.variants).toBeUndefined();
});

it("overrides take precedence over the changes of a variant", () => {
  const text = `${BASE}variants: {larger: {clusters.site.hosts.machine.count: 5}}`;
  const resolved = parseScenario(text, "base.yaml", { "clusters.site.hosts.machine.count": 7 }, {}, "larger");
  expect(compile(resolved).hosts.length).toBe(7);
});

it("a variant leaves the base scenario unchanged", () => {
  const text = `${BASE}variants: {larger: {clusters.site.hosts.machine.count: 5}}`;
  const [withoutVariants] = parseVariants(BASE, "base.yaml");
  const [base] = parseVariants(text, "base.yaml");
  expect(base.raw).toEqual(withoutVariants.raw);
});

test.each([
  [
    "a value is wrong",
    "  a:\n    clusters.site.hosts.machine.failures.hardware.mttr: 20\n",
    16,
    "has no unit",
  ],
  ["a key is unknown", "  a:\n    clusters.site.hots.count: 5\n", 16, 'did you mean "hosts"?'],
  [
    "a key below a change is unknown",
    "  a:\n    clusters.site.hosts: {machine: {cuont: 3}}\n",
    16,
    'did you mean "count"?',
  ],
  ["a path is none", "  a:\n    clusters..count: 5\n", 16, "is not a path"],
  ["it has variants", "  a:\n    variants: {}\n", 16, "variants"],
  ["it has more clusters", "  a:\n    clusters: {site: {count: 2}}\n", 16, 'give the cluster "per"'],
  ["it is no map", "  a: 5\n", 15, "expected a map of paths"],
  ["it is empty", "  a:\n", 15, "expected a map of paths"],
  ["it is named as the scenario is", "  base: {}\n", 15, "is the name of the baseline"],
  ["it takes away what is needed", "  a:\n    clusters.site.platform: null\n", 16, "is missing"],
])("a problem in a variant is reported at its line when %s", (_, variants, line, message) => {
  const problems = problemsOf(`variants:\n${variants}`);
  expect(problems[0].line).toBe(line);
  expect(problems[0].message).toContain(message);
});

it("a variant's path cannot reach the object prototype", () => {
  expect(problemsOf(`variants: {a: {clusters.__proto__.count: 5}}\n`)[0].message).toContain("__proto__");
});

it("a variant that the scenario does not define is rejected", () => {
  expect(() => parseScenario(BASE, "base.yaml", {}, {}, "other")).toThrow('there is no variant "other"');
});

it.each(["{clusters: {site: {hosts: {machine: {count: 5}}}}}", "{clusters.site.hosts.machine: {count: 5}}"])(
  "a variant that would drop sibling keys is rejected with the full path to use: %s",
  (changes) => {
    expect(() => parseVariants(`${BASE}variants: {more: ${changes}}`, "base.yaml")).toThrow(
      "with its full path: clusters.site.hosts.machine.count: 5",
    );
  },
);

test("the problems of the base scenario and of all variants are reported together, each only once", () => {
  const variants = `variants:
  a: {clusters.site.hosts.machine.cpu: many}
  b: {clusters.site.hots: 5, clusters.site.platform: vsphere}
`;
  const problems = problemsOf(variants, BASE.replace("99%", "99"));
  expect(problems.map(({ line }) => line)).toEqual([12, 15, 16]);
  const text = `${BASE.replace("99%", "99")}${variants}`;
  expect(() => parseVariants(text, "base.yaml")).not.toThrow("in variant");
});

test("a problem that a variant causes in the base scenario names that variant", () => {
  const text = `${BASE.replace("plain", "vsphere\n    recovery: ha")}variants: {other: {clusters.site.platform: openstack}}\n`;
  expect(() => parseVariants(text, "base.yaml")).toThrow(
    /^base\.yaml:5:15 in variant other: clusters\.site\.recovery: "ha" is not valid here/,
  );
});

test("the suggestion for an empty section in a variant is valid", () => {
  const [{ message }] = problemsOf("variants: {other: {services: {}}}\n");
  const [, advice] = /write (.*)$/.exec(message) ?? [];
  expect(advice).toBe("services: null");
  expect(parseVariants(`${BASE}variants: {other: {${advice}}}\n`, "base.yaml")).toHaveLength(2);
});

test("the suggestion for a cluster's key in a variant names its path, and omits the possibly invalid value", () => {
  const [{ message }] = problemsOf("variants: {other: {recovery: masakari}}\n");
  expect(message).toBe("this key belongs to a cluster; its path is clusters.site.recovery");
});

test("an override of one variant does not need to suit the baseline", () => {
  const text = `${BASE}variants:\n  cloud: {clusters.site.platform: openstack, clusters.site.management: none}\n`;
  const overrides = { "clusters.site.rebalancing.watcher.threshold": "10%" };
  expect(parseVariant(text, "base.yaml", "cloud", overrides).variant).toBe("cloud");
  expect(() => parseVariant(text, "base.yaml", undefined, overrides)).toThrow(ScenarioError);
  expect(() => parseVariant(text, "base.yaml", "clod", overrides)).toThrow("its variants are cloud");
});
