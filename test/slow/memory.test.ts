/** Memory does not grow with the number of outages: ten million of them, in processes of their own. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { finished, start, writeScenario } from "../end-to-end/quorate.ts";
import { found } from "../support/found.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

/** Down 1,000 times a year. */
const FLAPPING = `clusters: {site: {platform: plain, hosts: {host: {failures: {crash: {mtbf: 8h, mttr: 45m}}}}}}
services: {up: {needs: host}}
`;

/** Of the whole process, threads included, at its most. */
async function megabytes(...args: string[]): Promise<number> {
  const hook = inFolder("peak.cjs");
  writeFileSync(hook, 'process.on("exit", () => console.error(process.resourceUsage().maxRSS));');
  const { code, stderr } = await finished(start(args, inFolder(), { NODE_OPTIONS: `--require ${hook}` }));
  expect([code, stderr]).toEqual([0, expect.stringMatching(/^[\d\n]+$/)]);
  return Math.round(Math.max(...stderr.trim().split("\n").map(Number)) * 1.024e-3);
}

test("run, join, report and export stay under 500 MB", async () => {
  const asked = [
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
    part: await megabytes(...asked, ...quietly, "--part", "1/2"),
    "the rest and join": await megabytes("resume", "out", ...quietly),
    larger: await megabytes("resume", "out", "-n", "10100", ...quietly),
    report: await megabytes("report", "out"),
    csv: await megabytes("export", "out", "-f", "csv", "--tables", "outages", "-q"),
    parquet: await megabytes("export", "out", "-f", "parquet", "--tables", "outages", "-q"),
  };
  const { tables } = JSON.parse(readFileSync(inFolder("out", "run.json"), "utf8"));
  found(`${tables["outages.arrow"]} outages, MB: ${JSON.stringify(peaks)}`);
  expect(tables["outages.arrow"]).toBeGreaterThan(1e7);
  expect(Math.max(...Object.values(peaks))).toBeLessThan(500);
});
