/**
 * Tests the programming interface as a program uses it: the examples run, and the types match the results.
 */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { ServiceResult } from "../../src/index.ts";
import { execFileSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, REPOSITORY, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
/** The tests use the built package, because worker threads need plain JavaScript. */
const built = `${REPOSITORY}/dist/src/index.js`;
const { compare, loadScenario, parseScenario, run, ScenarioError }: typeof import("../../src/index.ts") =
  await import(built);
const EXAMPLES = join(REPOSITORY, "examples", "programming");

it.each(readdirSync(EXAMPLES))("examples/programming/%s runs", (name) => {
  // Run the example with fewer replications, from a folder with the same layout as the repository.
  const program = inFolder("examples", "programming", name);
  mkdirSync(inFolder("examples", "programming"), { recursive: true });
  mkdirSync(inFolder("node_modules"));
  symlinkSync(REPOSITORY, inFolder("node_modules", "quorate"));
  symlinkSync(join(REPOSITORY, "scenarios"), inFolder("scenarios"));
  const text = readFileSync(join(EXAMPLES, name), "utf8");
  writeFileSync(program, text.replace(/replications: \d+/, "replications: 5, workers: 1, method: 'plain'"));
  const output = execFileSync(process.execPath, [program], { encoding: "utf8" });
  expect(output.split("\n").length).toBeGreaterThan(3);
  expect(output).not.toMatch(/NaN|undefined|object Object/);
});

it("the published types accept correct calls and reject mistakes", () => {
  mkdirSync(inFolder("node_modules"));
  symlinkSync(REPOSITORY, inFolder("node_modules", "quorate"));
  writeFileSync(
    inFolder("use.mts"),
    `import { type Comparison, compare, loadScenario, run } from "quorate";
const scenario = loadScenario("small.yaml");
const result = await run(scenario, { replications: 3 });
export const share: number = result.services[0].metrics.availability.estimate;
const comparison: Comparison = await compare([scenario, scenario.with({ name: "b" })]);
export const sentence: string = comparison.conclusions[0].sentences[0];
// @ts-expect-error there is no such option
await run(scenario, { replicas: 3 });
// @ts-expect-error a number is no text
export const wrong: string = result.services[0].metrics.availability.estimate;
// @ts-expect-error there is no such metric
export const none = result.services[0].metrics.downtime_per_month;
`,
  );
  const options = { module: "NodeNext", target: "ES2022", strict: true, noEmit: true, types: [] };
  writeFileSync(inFolder("tsconfig.json"), JSON.stringify({ compilerOptions: options, files: ["use.mts"] }));
  const compiler = join(REPOSITORY, "node_modules", ".bin", "tsc");
  expect(execFileSync(compiler, ["-p", "."], { cwd: inFolder(), encoding: "utf8" })).toBe("");
});

describe("the run and compare functions", () => {
  it("return the same metrics and warnings as the command line", async () => {
    const file = writeScenario(inFolder("small.yaml"));
    const result = await run(loadScenario(file), { replications: 3, seed: "x", folder: inFolder("api") });
    const { stdout } = await quorate(["run", file, "-n", "3", "-s", "x", "--json", "-q"], inFolder());
    const { metrics, warnings } = JSON.parse(stdout) as {
      metrics: { subject: string; metric: keyof ServiceResult["metrics"]; estimate: number | null }[];
      warnings: string[];
    };
    for (const { name, metrics: apiMetrics } of result.services) {
      const rows = metrics.filter(({ subject, metric }) => subject === name && metric in apiMetrics);
      expect(rows.length).toBeGreaterThan(10);
      for (const { metric, estimate } of rows)
        expect(estimate ?? Number.NaN).toBe(apiMetrics[metric]?.estimate);
    }
    expect(result.run.warnings).toEqual(warnings);
    expect(readdirSync(inFolder("api"))).toContain("run.json");
  });

  it("store a modified scenario in the results folder, so that it can be replayed", async () => {
    const changed = parseScenario(twoOfThree(), "small.yaml").with({
      "clusters.site.hosts.host.failures.failure.mttr": "200h",
    });
    const { services } = await run(changed, { replications: 1, method: "plain", folder: inFolder("api") });
    const { stdout } = await quorate(["replay", "api", "--replication", "0", "--json"], inFolder());
    const replayed = JSON.parse(stdout).services[0];
    expect(replayed.service).toBe("two-of-three");
    expect(replayed.downtime_s / 2).toBeCloseTo(services[0].metrics.downtime_per_year.estimate, 6);
    expect(replayed.outages).toBeGreaterThan(0);
  });

  it("compare a scenario with its variants", async () => {
    const scenario = parseScenario(
      `${twoOfThree()}variants: {one: {clusters.site.hosts.host.count: 4}}\n`,
      "small.yaml",
    );
    expect(scenario.variants).toEqual(["one"]);
    const { runs, conclusions } = await compare(scenario, { replications: 100, method: "plain" });
    expect(runs.map((result) => result.run.scenario.name)).toEqual(["small", "one"]);
    expect(conclusions[0].best).toBe("one");
  });

  it("leave an earlier run unchanged if they are aborted before any replication finishes", async () => {
    const scenario = parseScenario(twoOfThree(), "small.yaml");
    const folder = inFolder("api");
    await run(scenario, { replications: 5, method: "plain", folder });
    const files = () => readdirSync(folder).map((name) => readFileSync(join(folder, name), "latin1"));
    const before = files();
    const stopped = await run(scenario, { replications: 9, folder, signal: AbortSignal.abort() });
    expect(stopped).toMatchObject({
      run: { replications: { finished: 0 }, interrupted: true },
      services: [],
    });
    expect(files()).toEqual(before);
  });

  it("reject invalid scenarios and options with an explanation", async () => {
    expect(() => parseScenario("title: x")).toThrow(ScenarioError);
    const scenario = parseScenario(twoOfThree(), "small.yaml");
    expect(() => scenario.with({ "clusters.site.hosts.host.count": 0 })).toThrow(ScenarioError);
    expect(() => scenario.variant("none")).toThrow(RangeError);
    await expect(compare([scenario, scenario])).rejects.toThrow(/named "small"/);
    await expect(compare([scenario])).rejects.toThrow(/two scenarios/);
    await expect(compare(scenario, { confidence: 95 })).rejects.toThrow(RangeError);
    const untyped = run as (...args: unknown[]) => Promise<unknown>;
    await expect(untyped(scenario, { replication: 10 })).rejects.toThrow('unknown option "replication"');
    await expect(untyped(scenario, { replications: "10" })).rejects.toThrow('got "10"');
    await expect(untyped(scenario, { seed: 1 })).rejects.toThrow("must be a string");
    await expect(untyped("small.yaml")).rejects.toThrow("loadScenario");
  });
});
