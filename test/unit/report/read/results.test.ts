import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { compareDesigns } from "../../../../src/analysis/compare/comparison.ts";
import { readResultsForReport } from "../../../../src/report/read/results.ts";
import type { RunReportData } from "../../../../src/report/read/run-data.ts";
import { writeReport } from "../../../../src/report/write.ts";
import { writeManifestAndChecksums } from "../../../../src/storage/folder/checksums.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";
import { compareInto } from "../write-comparison.ts";
import { runInto, TWO_OF_THREE } from "../write-run.ts";

const inFolder = useTemporaryFolder();
const FOUR_HOSTS = TWO_OF_THREE.replace("count: 3", "count: 4");

async function readSingleRun(folder: string): Promise<RunReportData> {
  const results = await readResultsForReport(folder);
  if (results.kind !== "run") throw new Error("not a run");
  return results.run;
}

/** Applies `change` to the run.json in `folder`, and updates the folder's checksums. */
function edit(folder: string, change: (run: Record<string, unknown>) => void): void {
  const file = join(folder, "run.json");
  const run = JSON.parse(readFileSync(file, "utf8"));
  change(run);
  writeManifestAndChecksums(folder, run);
}

describe("a run read from its folder", () => {
  test("has the empirical survival curve of its outages and the recorded downtime of each year", async () => {
    const { accumulator } = await runInto(inFolder("run"), TWO_OF_THREE);
    const { shown } = await readSingleRun(inFolder("run"));
    const [twoOfThree, any] = accumulator.services;
    const durations = [...twoOfThree.outages.durations.values()];
    expect(shown[0].outages).toBe(durations.length);
    // The horizon may censor some outages. If it censors none, the curve is the empirical survival function.
    const ended = twoOfThree.outages.ended.values().every((end) => end === 1);
    expect(shown[0].censored === 0).toBe(ended);
    if (ended) {
      for (const { x, share } of shown[0].survival) {
        expect(share).toBeCloseTo(durations.filter((duration) => duration > x).length / durations.length, 10);
      }
    }
    expect(shown[0].years).toEqual(twoOfThree.yearly.values());
    expect(shown[0].years).toHaveLength(40);
    expect(shown[1].survival.length === 0).toBe(any.outages.length === 0);
  });

  test("has no years if its replications are shorter than a year", async () => {
    await runInto(inFolder("run"), TWO_OF_THREE.replace("horizon: 2y", "horizon: 90d"));
    const { shown } = await readSingleRun(inFolder("run"));
    expect(shown.map(({ years }) => years.length)).toEqual([0, 0]);
  });

  test("has the inputs and name of the variant that was run", async () => {
    const text = `${TWO_OF_THREE}variants:\n  four:\n    clusters.site.hosts.host.count: 4\n`;
    await runInto(inFolder("run"), text, { variant: "four" });
    const { inputs, result } = await readSingleRun(inFolder("run"));
    expect(inputs.values?.find(({ path }) => path.endsWith("host.count"))?.value).toBe("4");
    expect(result.run.scenario.variant).toBe("four");
  });
});

describe("a folder of several runs", () => {
  test("is read without differences if the runs were not compared", async () => {
    for (const name of ["a", "b"]) await runInto(inFolder(name), TWO_OF_THREE, { name });
    const results = await readResultsForReport(inFolder());
    if (results.kind !== "several") throw new Error("one run");
    expect(results.runs.map(({ result }) => result.run.scenario.name)).toEqual(["a", "b"]);
    expect(results.differences).toBeUndefined();
  });

  test("is read with the stored differences if it is a comparison", async () => {
    const finished = await compareInto(inFolder("c"), { a: TWO_OF_THREE, four: FOUR_HOSTS });
    const results = await readResultsForReport(inFolder("c"));
    if (results.kind !== "several") throw new Error("one run");
    const records = finished.map(({ accumulator }) => accumulator);
    expect(results.differences).toEqual(compareDesigns(records, 0.95));
    expect(results.runs.map(({ result }) => result.run.scenario.name)).toEqual(["a", "four"]);
  });
});

describe("reading invalid results", () => {
  const intact = mkdtempSync(join(tmpdir(), "quorate-report-"));
  beforeAll(() => runInto(intact, TWO_OF_THREE, { replications: 2 }));
  afterAll(() => rmSync(intact, { recursive: true }));

  test.each<[string, (folder: string) => void, RegExp]>([
    [
      "no such folder",
      (folder) => rmSync(folder, { recursive: true }),
      /is not a folder; specify the results folder of a run/,
    ],
    ["no run in it", (folder) => rmSync(join(folder, "run.json")), /contains no run \(run.json is missing\)/],
    ["not JSON", (folder) => writeFileSync(join(folder, "run.json"), "{"), /run.json is damaged/],
    [
      "a newer one",
      (folder) => edit(folder, (run) => Object.assign(run, { version: 2 })),
      /has version 2, .* install a newer version/,
    ],
    [
      "of a contingency",
      (folder) => edit(folder, (run) => Object.assign(run, { command: "contingency" })),
      /results of quorate contingency; specify the folder of a run/,
    ],
    [
      "without a field",
      (folder) => edit(folder, (run) => delete run.seed),
      /run.json is damaged: the field seed is invalid/,
    ],
    ["a table gone", (folder) => rmSync(join(folder, "outages.arrow")), /outages.arrow cannot be read/],
    [
      "a table cut off",
      (folder) =>
        writeFileSync(
          join(folder, "metrics.arrow"),
          readFileSync(join(folder, "metrics.arrow")).subarray(0, 500),
        ),
      /metrics.arrow is damaged/,
    ],
    [
      "a table that is none",
      (folder) => writeFileSync(join(folder, "importance.arrow"), "hello"),
      /importance.arrow is damaged/,
    ],
    [
      "another scenario",
      (folder) => writeFileSync(join(folder, "scenario.yaml"), `${TWO_OF_THREE}# changed\n`),
      /does not match the scenario hash/,
    ],
  ])("fails with a one-line ResultsError for: %s", async (_, damage, message) => {
    cpSync(intact, inFolder("run"), { recursive: true });
    damage(inFolder("run"));
    const error = await readResultsForReport(inFolder("run")).catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(Error);
    expect((error as Error).name).toBe("ResultsError");
    expect((error as Error).message).toMatch(message);
    expect((error as Error).message).not.toContain("\n");
  });

  test("fails with a ScenarioError if the scenario lacks the stored variant", async () => {
    cpSync(intact, inFolder("run"), { recursive: true });
    edit(inFolder("run"), (run) => Object.assign(run.scenario as object, { variant: "other" }));
    await expect(writeReport(inFolder("run"))).rejects.toMatchObject({ name: "ScenarioError" });
  });

  test("fails if a comparison's variants are outside its folder, or if it has none", async () => {
    await compareInto(inFolder("c"), { a: TWO_OF_THREE, four: FOUR_HOSTS });
    cpSync(inFolder("c", "v0"), inFolder("c2"), { recursive: true });
    edit(inFolder("c"), (run) =>
      Object.assign((run.variants as { folder: string }[])[0], { folder: "../c2" }),
    );
    await expect(readResultsForReport(inFolder("c"))).rejects.toThrow("does not list ..");
    edit(inFolder("c"), (run) => Object.assign((run.variants as { folder: string }[])[0], { folder: ".." }));
    await expect(readResultsForReport(inFolder("c"))).rejects.toThrow("does not list ..");
    edit(inFolder("c"), (run) => Object.assign(run, { variants: [] }));
    await expect(readResultsForReport(inFolder("c"))).rejects.toThrow(
      "no design of this comparison was finished",
    );
  });
});
