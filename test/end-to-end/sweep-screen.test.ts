/** Tests that the answer of a sweep comes first and fits a screen, and that a design can be investigated. */
import { readFileSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { jsonIn } from "../regression/compat/storage/released.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const HOST = "clusters.site.hosts.host";
const MTBF = `${HOST}.failures.failure.mtbf`;
const MTTR = `${HOST}.failures.failure.mttr`;

// One host is down a fifth of the time, which is 73 d a year, and two hosts are down for 14.6 d.
const SCENARIO = `clusters:
  site:
    platform: plain
    hosts: {host: {count: 1, cpu: 8, failures: {failure: {mtbf: 100h, mttr: 25h}}}}
services:
  web: {needs: 1 of host, objective: 90%}
  all: {needs: all of host, objective: 50%}
`;

const command = (line, folder = "") => quorate(line.split(" "), inFolder(folder));
const oneLine = (text) => text.replace(/\s+/g, " ");

async function sweep(options, scenario = SCENARIO) {
  writeFileSync(inFolder("s.yaml"), scenario);
  const { stdout, stderr } = await command(`sweep s.yaml -q -o out ${options}`);
  expect(stderr).toBe("");
  return stdout;
}

const plain = (options) => sweep(`--method plain -n 30 ${options}`);

test("tied designs that share no value are named by their numbers", async () => {
  // Nine hosts, or repairs of a millisecond, each leave almost none of the 73 d of downtime.
  const stdout = await sweep(
    `--method plain -n 30 --set ${HOST}.count=1,9 --set ${MTTR}=1ms,25h`,
    SCENARIO.replace(/ {2}all: .*\n/, ""),
  );
  expect(oneLine(stdout)).toContain("Build design 0, 2 or 3, which are equivalent: they tie");
});

test("twelve designs fit a screen, which begins with the choice and names the tie", async () => {
  const stdout = await plain(
    `--set ${HOST}.count=1,2 --set ${HOST}.cpu=8,16,32 --set ${HOST}.memory=64GB,1TB`,
  );
  expect(oneLine(stdout)).toMatch(
    /^s Build any design with host.count=2, which are equivalent: they tie for the lowest downtime of web, and meet every SLO. The designs with host.count=2 meet every SLO with each host.cpu and host.memory. The designs with host.count=1 miss an SLO of web, and the main cause is host failure. web: SLO/,
  );
  const [one, two] = [/^0 .* met +([\d.]+)/m, /^6 tie .* met +([\d.]+)/m].map((row) => row.exec(stdout)[1]);
  // Four standard errors of 30 years are 7 d and 3 d.
  expect(Math.abs(one - 73)).toBeLessThan(7);
  expect(Math.abs(two - 14.6)).toBeLessThan(3);
  expect(oneLine(stdout)).toMatch(/all is down for .* per year, and always meets its SLO\./);
  expect(jsonIn(inFolder("out", "run.json")).ties[0].designs.toSorted((a, b) => a - b)).toEqual([
    6, 7, 8, 9, 10, 11,
  ]);
  const lines = stdout.trimEnd().split("\n");
  const rows = lines.filter((line) => /^\d+ .* met /.test(line));
  expect(rows).toHaveLength(12);
  expect(lines.indexOf(rows[11]) - lines.indexOf(rows[0])).toBe(11);
  expect(lines.indexOf(rows[11])).toBeLessThan(25);
  expect(lines.length).toBeLessThanOrEqual(40);
  expect(lines.filter((line) => line.length > 80 && !line.includes("out"))).toEqual([]);
});

test.each([
  [
    `--set ${HOST}.count=1,2 --set ${MTTR}=25h`,
    /^s Build host.count=2 \(design 1\), because it alone meets every SLO\./,
  ],
  [`--set ${HOST}.cpu=8,16`, /^s ! No design meets every SLO\. Both designs miss an SLO of web/],
  [
    `--set ${MTTR}=5h,50h --set ${MTBF}=100h,200h`,
    /^s Build host.failure.mttr=5h, because .* at every host.failure.mtbf/,
  ],
  [`--set ${MTBF}=400h,800h`, /No design is recommended, because they differ in host.failure.mtbf/],
])("the finding of %s is %s", async (options, finding) => {
  expect(oneLine(await plain(options))).toMatch(finding);
});

test("the report's run command and a replay simulate the design that the sweep did", async () => {
  await plain(`--set ${HOST}.count=1,2 --set ${MTTR}=5h,50h`);
  const { document } = parseHTML(readFileSync(inFolder("out", "report.html"), "utf8"));
  const [, ...commands] = [...document.querySelectorAll("#investigate-content code")];
  const line = commands[3].textContent.trim().replace("quorate ", "").replaceAll("'", "");
  expect((await command(`${line} -n 30 -q`, "out")).stderr).toBe("");
  expect(jsonIn(inFolder("design-3", "run.json")).scenario.changes).toEqual({
    [`${HOST}.count`]: 2,
    [MTTR]: "50h",
  });
  const replayed = async (source) =>
    JSON.parse((await command(`replay ${source} --worst web --json -q`)).stdout);
  const [design, run] = [await replayed("out --design 3"), await replayed("design-3")];
  expect(design).toMatchObject({ design: 3, new_simulation: false, replication: run.replication });
  expect(run.incidents.length).toBeGreaterThan(0);
  expect(design.incidents).toEqual(run.incidents);
});

test("a replay says that it is a new simulation if the sweep used importance sampling", async () => {
  await sweep(`--method forced -n 10 --set ${HOST}.count=1,2`, SCENARIO.replace("100h", "20y"));
  const { stdout } = await command("replay out --design 1 --worst web -q");
  expect(oneLine(stdout)).toMatch(/^Design 1 \(host\.count=2\).* This is a new simulation of the design/);
  expect(stdout).toMatch(/host-02/);
});

test("a replay refuses a missing or unknown design, and a design of a file", async () => {
  await sweep(`--method plain -n 2 --set ${HOST}.count=1,2`);
  for (const [source, message] of [
    ["out", "--design, from 0 to 1"],
    ["out --design 2", "--design, from 0 to 1"],
    ["out --design 1 --seed 2", "was swept with seed 1"],
    ["s.yaml --design 0", "omit --design"],
  ])
    expect(await command(`replay ${source} -k 0`)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(message),
    });
});

test.each([
  ["1m", ["frequent-change"]],
  ["30d", []],
])("a change every %s gets the notes %j", async (every, topics) => {
  writeFileSync(inFolder("s.yaml"), `${SCENARIO}changes: {patching: {to: site, every: ${every}}}\n`);
  const [{ diagnostics }] = JSON.parse((await command("validate s.yaml --json")).stdout).scenarios;
  expect(
    diagnostics.map(({ figures }) => figures.topic).filter((topic) => topic === "frequent-change"),
  ).toEqual(topics);
});

test("verdicts that are undecided for lack of replications say so", async () => {
  const stdout = await sweep(`--method plain -n 5 --set ${HOST}.count=1,2`);
  expect(oneLine(stdout)).toContain("2 are undecided. A verdict needs --replications 20 or more.");
});
