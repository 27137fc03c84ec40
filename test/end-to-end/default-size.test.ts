/** Tests which services decide the size of a run that has neither `--replications` nor `--precision`. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { RunManifest } from "../../src/metrics/estimates/manifest.ts";
import { limitDefaultRuns } from "../support/default-limit.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/**
 * The downtime of `shop` has a relative variance of 1/365 per year, so the minimum of 30 replications gives
 * ±2 %. The repair times of `wiki` have a heavy tail, which takes far more replications. The two rates
 * are within a factor of ten, so the hosts form one class, which is too frequent to be forced.
 */
function scenario(objective: string, mttr = "1h"): string {
  return `clusters:
  site:
    platform: plain
    hosts:
      web: {count: 1, failures: {crash: {mtbf: 12h, mttr: ${mttr}}}}
      old: {count: 1, failures: {crash: {mtbf: 4d, repair: {median: 10m, p95: 4h}}}}
services:
  wiki: {needs: old}
  shop: {needs: web${objective && `, objective: ${objective}`}}
`;
}

async function run(text: string, ...flags: string[]) {
  writeScenario(inFolder("s.yaml"), text);
  const { stdout } = await quorate(["run", "s.yaml", "-o", "run", "-q", ...flags], inFolder());
  return { stdout, ...stored("run") };
}

function stored(folder: string) {
  const manifest: RunManifest = JSON.parse(readFileSync(inFolder(`${folder}/run.json`), "utf8"));
  const { method, replications, diagnostics } = manifest;
  if (method.kind !== "precision") throw new Error("The run has a fixed size.");
  const imprecise = diagnostics
    .filter(({ code }) => code === "imprecise-without-slo")
    .flatMap(({ parts }) => parts);
  return { method, size: replications.finished, imprecise };
}

const LINE = /wiki \(no SLO\) is imprecise: ±\d+(\.\d)? %\./;

test("the service with an SLO decides the size, and the output names the other", async () => {
  const { stdout, method, imprecise } = await run(scenario("90%"), "--no-report");
  expect(method.decided_by).toBe("shop");
  expect(imprecise).toEqual(["wiki"]);
  expect(method.services.map(({ service, reached }) => [service, Number(reached) <= 0.05])).toEqual([
    ["wiki", false],
    ["shop", true],
  ]);
  expect(stdout).toMatch(LINE);
});

test("Markdown and the report name it too, and resume --precision makes it precise", async () => {
  const { stdout, size } = await run(scenario("90%"), "--markdown");
  const report = readFileSync(inFolder("run/report.html"), "utf8");
  expect(stdout.replaceAll("\\", "")).toMatch(LINE);
  expect(report).toContain("wiki (no SLO) is imprecise");
  expect(report).not.toContain("stopped at the default limit");
  await quorate(["resume", "run", "-q", "--no-report"], inFolder());
  expect(stored("run")).toMatchObject({ size, imprecise: ["wiki"] });
  await quorate(["resume", "run", "-q", "--no-report", "--precision", "5%"], inFolder());
  expect(stored("run")).toMatchObject({ method: { decided_by: "wiki" }, imprecise: [] });
  expect(stored("run").size).toBeGreaterThan(2 * size);
});

test.each([
  ["no service has an SLO", scenario(""), "wiki"],
  ["the only SLO is a yearly one", scenario("{availability: 90%, years: 90%}"), "shop"],
  ["a parameter is uncertain", scenario("90%", "{unknown: 50m..70m}"), "shop"],
])("the right service decides if %s", async (_, text, deciding) => {
  expect((await run(text, "--no-report")).method.decided_by).toBe(deciding);
});

test("a comparison and a batch name the imprecise service once", async () => {
  writeScenario(inFolder("a.yaml"), scenario("90%"));
  writeScenario(inFolder("b.yaml"), scenario("90%", "30m"));
  for (const command of ["compare", "run"]) {
    const { stdout } = await quorate(
      [command, "a.yaml", "b.yaml", "-o", command, "-q", "--no-report"],
      inFolder(),
    );
    expect(stdout.split("\n").filter((line) => LINE.test(line))).toHaveLength(1);
  }
});

test("a service that is never degraded gets the replications that confirm its SLO", async () => {
  // An unseen overload lasts 1 % of a year, so the rule of three needs -ln(0.05) / 0.03 = 99.9 replications.
  const { size, stdout } = await run(scenario("[90%, {degraded: 0.03%}]"), "--no-report");
  expect(size).toBe(100);
  expect(stdout).not.toContain("undecided");
});

test("the downtime that an SLO excludes does not make a run look precise", async () => {
  // Maintenance of five days per month would hide the variance of the crashes, whose repairs have a heavy tail.
  // They are too frequent for importance sampling to remove that variance.
  const text = (objective: string) => `clusters:
  site: {platform: plain, hosts: {web: {count: 1, failures: {crash: {mtbf: 12h, repair: {median: 10s, p95: 10m}}}}}}
changes: {patches: {to: site, every: 30d, takes: 5d}}
services: {shop: {needs: web, objective: ${objective}}}`;
  // The second run is plain. Its pilot needs 64 replications, and may use a quarter of the limit.
  limitDefaultRuns(400);
  const sizeOf = async (objective: string) => (await run(text(objective), "--no-report")).size;
  expect(await sizeOf("90%")).toBe(30);
  expect(await sizeOf("{availability: 90%, excluding: maintenance}")).toBeGreaterThan(30);
});
