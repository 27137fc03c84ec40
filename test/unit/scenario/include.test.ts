/** `include`: two files are one scenario, and each problem is told in the file that has it. */
import { writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import {
  compile,
  loadScenario,
  parseScenario,
  parseVariants,
  scenarioHash,
} from "../../../src/scenario/index.ts";
import { readScenario } from "../../../src/scenario/load/load.ts";
import { warningsOn } from "../../../src/warnings/warnings.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

const ESTATE = `domains:
  rack: 2
clusters:
  prod:
    platform: vsphere
    recovery: {ha: {isolation: power-off}}
    hosts:
      esx: {in: {rack-1: [a, b], rack-2: [c]}, failures: {crash: {mtbf: 2y}, psu: {afr: 1%, repair: 1h}}}
    instances:
      web: {count: 4, cpu: 2}
services:
  web: {needs: 50% of web}
`;

const over = (text: string, estate = ESTATE, variant?: string) =>
  parseScenario(`include: estate.yaml\n${text}`, "site/mine.yaml", {}, { "estate.yaml": estate }, variant);

const messageOf = (read: () => unknown) => {
  try {
    read();
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error("it was read");
};

test("alone it is the scenario that is included", () => {
  expect(compile(over(""))).toEqual(compile(parseScenario(ESTATE, "mine.yaml")));
});

describe("what both files name is one thing", () => {
  const esx = (text: string) => `clusters: {prod: {hosts: {esx: ${text}}}}`;

  test.each([
    [
      "a key is added",
      "services: {web: {objective: 99%}}",
      { services: { web: { needs: "50% of web", objective: "99%" } } },
    ],
    [
      "to what is written short",
      "domains: {feed: 2, rack: {needs: feed}}",
      { domains: { rack: { count: 2, needs: "feed" } } },
    ],
    [
      "by what is written short",
      "clusters: {prod: {instances: {web: 6}}}",
      { clusters: { prod: { instances: { web: { count: 6, cpu: 2 } } } } },
    ],
    ["a key with only comments says nothing", "domains:\n  # feed: 2", { domains: { rack: 2 } }],
    [
      "the same choice gets a setting",
      "clusters: {prod: {recovery: {ha: {monitoring: true}}}}",
      { clusters: { prod: { recovery: { ha: { isolation: "power-off", monitoring: true } } } } },
    ],
  ])("%s", (_, text, expected) => {
    expect(over(text).written).toMatchObject(expected);
  });

  test("another choice, other places and another rate take the place of the included ones", () => {
    const { prod } = over("clusters: {prod: {recovery: {none: {autostart: true}}}}").scenario.clusters;
    expect(prod.recovery.name).toBe("none");
    expect(compile(over(esx("{in: {rack-2: [x, y]}}"))).hosts.map(({ name }) => name)).toEqual([
      "prod/x",
      "prod/y",
    ]);
    const { failures } = over(esx("{failures: {crash: {afr: 5%}}}")).scenario.clusters.prod.hosts.esx;
    expect(Object.keys(failures)).toContain("psu");
  });

  test("none takes a thing away, and a variant changes what is included", () => {
    expect(compile(over("services: {web: none}")).services.map(({ name }) => name)).toEqual([
      "management-plane",
    ]);
    const more = over("variants: {more: {clusters.prod.instances.web.count: 9}}", ESTATE, "more");
    expect(more.scenario.clusters.prod.instances?.web).toMatchObject({ count: 9, cpu: 2 });
  });
});

describe("a problem is told where it is written", () => {
  test("in the included file without its line, in the scenario with it", () => {
    const message = messageOf(() =>
      over(`horizon: soon${"\n# a line of the scenario".repeat(10)}`, ESTATE.replace("cpu: 2", "cpu: many")),
    );
    const lines = message.split("\n");
    expect(lines[0]).toMatch(/^site\/mine\.yaml:2:10 horizon: /);
    expect(lines[1]).toBe("    2 | horizon: soon");
    expect(lines.slice(3)).toEqual([
      expect.stringMatching(/^site\/estate\.yaml:10:28 clusters\.prod\.instances\.web\.cpu: /),
    ]);
  });

  test.each([
    ["cpu: 2", "cpu: hunter2", /web\.cpu: "…" is not a number$/],
    ["cpu: 2", 'cpu: "a\\"hunter2\\nb"', /"…" is not a number$/],
    ["cpu: 2", `cpu: ${"hunter2".repeat(99)}`, /"…" is not a number$/],
    ["cpu: 2", "hunter2: hunter2", /instances\.web: unknown key/],
    ["cpu: 2", "cores: hunter2", /web: .*cpu/],
    ["cpu: 2", "cpu: [hunter2, {a: hunter2}]", /web\.cpu: /],
    ["cpu: 2", "in: {hunter2: 1}", /web\.in: .*"…"/],
    ["cpu: 2", "start: {hunter2: 1}", /a map with the keys … is not a duration or distribution/],
    ["cpu: 2", "start: hunter2..hunter2", /"…" is not a duration/],
    ["cpu: 2", "start: 4", /: … has no unit/],
    ["of web", "of hunter2", /"…"/],
    [" of web", " hunter2", /needs: /],
  ])("in the included file without what is wrong there: case %#", (right, wrong, said) => {
    const message = messageOf(() => compile(over("", ESTATE.replace(right, wrong))));
    expect(message).toMatch(said);
    expect(message).not.toContain("hunter2");
  });

  test.each([
    ["a block", "start:\n          hunter2: 1"],
    ["a list", "cpu:\n          - hunter2"],
    ["an alias", "pool: &a hunter2\n        cpu: *a"],
    ["an alias of a map", "start: &a {hunter2: 1}\n        diskTimeout: *a"],
    ["a merge", "<<: {cpu: hunter2}"],
    ["a key in a merge", "<<: {hunter2: 1}"],
  ])("nor if that stands in %s", (_, wrong) => {
    const estate = `clusters:\n  prod:\n    platform: plain\n    hosts: {esx: 2}\n    instances:\n      web:\n        ${wrong}\n`;
    const message = messageOf(() => compile(over("", estate)));
    expect(message).toMatch(/^site\/estate\.yaml:\d+:\d+ clusters\.prod\.instances\.web/);
    expect(message).not.toContain("hunter2");
  });

  test("what only shows when it is put together, and warnings", () => {
    expect(messageOf(() => compile(over("", ESTATE.replace("of web", "of wbe"))))).toMatch(
      /^site\/estate\.yaml:12:16 [^\n]*$/,
    );
    expect(messageOf(() => compile(over("services: {web: {needs: wbe}}")))).toMatch(
      /^site\/mine\.yaml:2:25 /,
    );
    const idle = over("domains: {cooling: {}}", ESTATE.replace("rack: 2", "rack: 2\n  feed: 2"));
    const places = warningsOn(idle, compile(idle)).map(({ file, line, path }) => `${file}:${line} ${path}`);
    expect(places).toEqual(
      expect.arrayContaining(["site/mine.yaml:2 domains.cooling", "site/estate.yaml:3 domains.feed"]),
    );
  });

  test.each([
    ["include: [a.yaml, b.yaml]", /:1:10 include: expected a single file name/],
    ["include: gone.yaml", /:1:10 include: "gone.yaml" /],
    [
      "include: estate.yaml\nvariants: {b: {include: b.yaml}}",
      /variants\.b\.include: "include" cannot be changed by a variant/,
    ],
    [
      "include: mine.yaml\ndomains: {rack: 2}",
      /mine\.yaml:1:1 include: this key is not allowed in an included file/,
    ],
  ])("%s", (text, expected) => {
    writeFileSync(inFolder("estate.yaml"), ESTATE);
    writeFileSync(inFolder("mine.yaml"), text);
    expect(messageOf(() => parseVariants(text, inFolder("mine.yaml")))).toMatch(expected);
  });
});

test.each([
  "TOKEN=hunter2\nKEY=hunter2",
  "hunter2: hunter2",
  "a: !hunter2 b",
  "a: *hunter2",
  "services: {hunter2: {environment: hunter2}}",
  "clusters: [{name: hunter2}]\nhunter2: hunter2",
])("what is no scenario is refused without its content: %j", (secret) => {
  const message = messageOf(() => over("", secret));
  expect(message).toMatch(/^site\/mine\.yaml:1:10 include: "estate.yaml" is not a scenario: /);
  expect(message).not.toContain("hunter2");
});

test("the included text goes with the scenario, and into its hash", () => {
  writeFileSync(inFolder("estate.yaml"), ESTATE);
  writeFileSync(inFolder("mine.yaml"), "include: estate.yaml");
  const { asWritten, files, source, written } = loadScenario(inFolder("mine.yaml"));
  expect(files).toEqual({ "estate.yaml": ESTATE });
  expect(readScenario(asWritten).written).toEqual(written);
  expect(scenarioHash(source.text, files)).not.toBe(scenarioHash(source.text, {}));
});

test("ranges at the same line and column of the two files are two", () => {
  const feed = (name: string) => `domains: {feed-${name}: {failures: {outage: {mtbf: {unknown: 2y..9y}}}}}`;
  const { ranges } = over(feed("a"), `#\n${feed("b")}\nclusters: {c: {platform: plain, hosts: {h: 1}}}`);
  expect(new Set(ranges.map(({ input }) => input)).size).toBe(2);
});
