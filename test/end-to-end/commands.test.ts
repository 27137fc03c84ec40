/**
 * Starts every command as a separate process. Most other tests call the program within their own process,
 * which bypasses the bundle that users run.
 */
import { symlinkSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { WEAK_SITES } from "../support/weak-sites.ts";
import { commandsIn } from "./help-examples.ts";
import { finished, quorate, REPOSITORY, start, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const SMALL = "-n 20 --method plain -q";

/**
 * A call of each command, its expected output, and its exit code if that is not 0. `stored` is a finished
 * run.
 */
const CALLS: [line: string, output: RegExp, code?: number][] = [
  ["init new.yaml --platform vsphere", /^Created new\.yaml/],
  ["import examples/importing/rvtools.xlsx", /2 clusters, 8 hosts, 72 VMs/],
  ["whatif examples/importing/rvtools.xlsx --fail esx01", /Verdict: unsafe/, 99],
  [`run site.yaml ${SMALL}`, /^two-of-three .* 99 %: met$/m],
  ["advise weak.yaml -q", /^1\. Power off the VMs of isolated hosts/m],
  ["size weak.yaml -q", /^vSphere needs \d+ hosts/],
  [`compare site.yaml five.yaml ${SMALL}`, /^ +five .* −\d/m],
  [
    `sweep site.yaml --set clusters.site.hosts.host.count=3,4 ${SMALL}`,
    /\(host\.count=3\) meets every SLO, and one design is undecided/,
  ],
  ["resume stored -n 30 -q", /30 replications/],
  ["replay stored -k 3", /^Replication 3 \(seed 1\): \d+ events/m],
  ["report stored", /^stored\/report\.html: \d+ kB/],
  ["export stored -f csv", /replications\.csv: 40 rows/],
  ["contingency site.yaml -q", /^two-of-three +N-1 +3 +0 +0 +3$/m],
  ["validate site.yaml", /^site\.yaml is valid/],
  ["play site.yaml -o site.html", /^Playground .*site\.html$/m],
  ["explain site.yaml", /horizon +2y +set by you/],
  ["platforms", /^vsphere /m],
  ["field-data", /^google-cluster-year /m],
  ["fit scenarios/outages-synthetic.csv", /45 outages on 10 components/],
  ["backtest examples/backtest/site.yaml examples/backtest/tickets.csv -n 400 -q", /log is inconsistent/, 99],
  [
    "calibrate site.yaml scenarios/outages-synthetic.csv --where part=none --from 2025-01-01 --until 2026-01-01 -q",
    /^Wrote site-calibrated/m,
  ],
  ["convert examples/convert/old.yaml", /two-of-three: \{needs: 2 of site\}/],
  ["schema", /json-schema\.org\/draft\/2020-12/],
  ["completion bash", /^complete .* quorate$/m],
];

test("every command in the help has a call in this file", async () => {
  const { stdout } = await quorate(["--help"], REPOSITORY);
  expect(CALLS.map(([line]) => line.split(" ")[0]).sort()).toEqual(commandsIn(stdout).sort());
});

test.for(CALLS)("quorate %s works as a process", async ([line, output, code = 0]) => {
  for (const folder of ["examples", "scenarios"]) symlinkSync(`${REPOSITORY}/${folder}`, inFolder(folder));
  writeScenario(inFolder("site.yaml"), twoOfThree("99%"));
  writeScenario(inFolder("five.yaml"), twoOfThree("99%").replace("count: 3", "count: 5"));
  writeScenario(inFolder("weak.yaml"), WEAK_SITES["isolation-response"]);
  if (line.includes("stored"))
    await quorate(`run site.yaml -o stored --no-report ${SMALL}`.split(" "), inFolder());
  expect(await finished(start(line.split(" "), inFolder()))).toEqual({
    code,
    stdout: expect.stringMatching(output),
    stderr: "",
  });
});
