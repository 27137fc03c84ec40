/**
 * Checks that memory use does not grow with the number of outages, by handling ten million of them in
 * separate processes.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { finished, start, writeScenario } from "../end-to-end/quorate.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

/** A scenario with 1,000 outages a year. */
const FLAPPING = `clusters: {site: {platform: plain, hosts: {host: {failures: {crash: {mtbf: 8h, mttr: 45m}}}}}}
services: {up: {needs: host}}
`;

/** Runs a command and returns the peak memory of its process, including all threads, in megabytes. */
async function megabytes(...args: string[]): Promise<number> {
  const hook = inFolder("peak.cjs");
  writeFileSync(hook, 'process.on("exit", () => console.error(process.resourceUsage().maxRSS));');
  const { code, stderr } = await finished(start(args, inFolder(), { NODE_OPTIONS: `--require ${hook}` }));
  expect([code, stderr]).toEqual([0, expect.stringMatching(/^[\d\n]+$/)]);
  return Math.round(Math.max(...stderr.trim().split("\n").map(Number)) * 1.024e-3);
}

test("run, join, report and export stay under 500 MB", async () => {
  const runArgs = [
    "run",
    writeScenario(inFolder("up.yaml"), FLAPPING),
    "-n",
    "10050",
    "--method",
    "plain",
    "-o",
    "out",
  ];
  const quietly = ["-q", "-w", "2", "--no-report"];
  const peaks = {
    part: await megabytes(...runArgs, ...quietly, "--shard", "1/2"),
    "the rest and join": await megabytes("resume", "out", ...quietly),
    larger: await megabytes("resume", "out", "-n", "10100", ...quietly),
    report: await megabytes("report", "out"),
    csv: await megabytes("export", "out", "-f", "csv", "--tables", "outages", "-q"),
    parquet: await megabytes("export", "out", "-f", "parquet", "--tables", "outages", "-q"),
  };
  const { tables } = JSON.parse(readFileSync(inFolder("out", "run.json"), "utf8"));
  reportMeasurement(`${tables["outages.arrow"]} outages, MB: ${JSON.stringify(peaks)}`);
  expect(tables["outages.arrow"]).toBeGreaterThan(1e7);
  expect(Math.max(...Object.values(peaks))).toBeLessThan(500);
});
