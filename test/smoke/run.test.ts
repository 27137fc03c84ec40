/** Runs the main job as users do, in a process with worker threads, and checks each method's estimate. */
import { readFileSync } from "node:fs";
import { tableFromIPC } from "apache-arrow";
import { expect, test } from "vitest";
import { finished, start, writeScenario } from "../end-to-end/quorate.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { expectInterval } from "../validation/closed-forms/expect-exact.ts";

const inFolder = useTemporaryFolder();
const YEAR = 8760 * 3600;

test.each([
  { method: "plain", mtbf: 200, replications: 400, verdict: "not met", code: 99 },
  { method: "forced", mtbf: 100_000, replications: 30, verdict: "met", code: 0 },
])(
  "run --method $method gives the exact downtime of two of three hosts",
  async ({ method, mtbf, replications, verdict, code }) => {
    writeScenario(
      inFolder("site.yaml"),
      `warmUp: 200h
clusters: {c: {platform: plain, hosts: {h: {count: 3, failures: {crash: {mtbf: ${mtbf}h, mttr: 10h}}}}}}
services: {api: {needs: 2 of h, objective: 99.9999%}}`,
    );
    const command = `run site.yaml --method ${method} -n ${replications} -o out -q`;
    expect(await finished(start(command.split(" "), inFolder()))).toEqual({
      code,
      stdout: expect.stringContaining(`99.9999 %: ${verdict}`),
      stderr: "",
    });
    const metrics = tableFromIPC(readFileSync(inFolder("out/metrics.arrow"))).toArray();
    const downtime = metrics.find(({ metric }) => metric === "downtime_per_year");
    // If each host is down for a fraction u of the time, two or more are down for 3u² − 2u³.
    const u = 10 / (mtbf + 10);
    expectInterval(downtime, YEAR * (3 * u ** 2 - 2 * u ** 3), 0.1);
    expect(readFileSync(inFolder("out/report.html"), "utf8")).toContain("host crash");
  },
);
