/** Tests which files `quorate import` writes and keeps, and how it reports changes since the last import. */
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { CONTROL, list, node } from "../../bench/inputs/site.ts";
import { useImport } from "../unit/import/imported.ts";
import { quorate } from "./quorate.ts";

const { inFolder, write } = useImport();
const run = (...args: string[]) => quorate(args, inFolder());
const read = (file: string) => readFileSync(inFolder(file), "utf8");
const runImport = (...args: string[]) =>
  run("import", "nodes.json", "places.csv", "-q", "--method", "plain", ...args);

/** Writes an inventory with one bare-metal control plane node in each of `racks`. */
function site(...racks: string[]): void {
  write({
    "nodes.json": list(racks.map((_, i) => node(`m${i + 1}`, CONTROL))),
    "places.csv": `host,rack\n${racks.map((rack, i) => `m${i + 1},${rack}`).join("\n")}`,
  });
}

/**
 * Overrides under which each rack is down for 2 h once a year, nothing else fails, and hosts return with
 * their rack.
 */
const OVERRIDES = `
domains: {rack: {failures: {outage: {mtbf: 1y, repair: 2h}}}}
clusters: {metal: {hosts: {control-plane-8x31: {start: 0s, failures: {from: none}}}}}
services: {kubernetes-workers: none}
`;

test("the first import writes three files and ends with the next command to run", async () => {
  site("a1", "a1", "b1");
  const { code, stdout } = await runImport("-o", "site/mine.yaml");
  expect(code).toBe(0);
  expect(readdirSync(inFolder("site"))).toEqual(["estate-names.json", "estate.yaml", "mine.yaml"]);
  expect(stdout).toContain("a1 is a single point of failure: it holds 2 of 3 quorum members of etcd");
  expect(stdout).toMatch(/\nNext step\n +quorate run site\/mine.yaml\n$/);
  expect((await run("validate", "site/mine.yaml")).code).toBe(0);
});

test("moving two quorum members into one rack adds its downtime at the scenario's rates, and the scenario file is unchanged", async () => {
  site("a1", "b1", "c1");
  await runImport();
  appendFileSync(inFolder("scenario.yaml"), OVERRIDES);
  const editedScenario = read("scenario.yaml");
  expect(await runImport()).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^Nothing has changed since the last import/),
  });

  site("a1", "a1", "c1");
  const worse = await runImport("-n", "400");
  expect(worse.stdout).toContain(
    "- a1 now holds 2 of 3 quorum members of etcd.\n  - 1 host changed location",
  );
  const [, lower, upper] = /kubernetes-api: \+[\d.]+ h \(\+([\d.]+) … \+([\d.]+)\)/.exec(worse.stdout) ?? [];
  // The printed 95 % interval must contain 2 h and be no wider than ±15 %.
  expect([Number(lower) <= 2, Number(upper) >= 2, Number(upper) - Number(lower) < 0.6]).toEqual([
    true,
    true,
    true,
  ]);
  expect(worse.stdout.replaceAll("\n  ", " ")).toContain(
    "Check failed: one rack is now a single point of failure for etcd and the expected downtime of kubernetes-api rose by more than 60 s per year.",
  );
  expect(worse.code).toBe(99);
  expect(read("estate.yaml")).toContain("a1: [m1, m2]");

  site("a1", "b1", "c1");
  const better = await runImport("-n", "100");
  expect(better.stdout).toMatch(/a1 no longer holds 2 of 3 quorum members[\s\S]*kubernetes-api: −\d/);
  expect(better.code).toBe(0);
  expect(read("scenario.yaml")).toBe(editedScenario);
});

test.each([
  ["1m", 99],
  ["5h", 0],
])(
  "with --tolerate %s, an import that adds two hours of downtime a year exits with %i",
  async (tolerated, code) => {
    site("a1", "a1", "a1");
    await runImport();
    appendFileSync(
      inFolder("scenario.yaml"),
      OVERRIDES.replace("kubernetes-workers: none", "kubernetes-workers: {needs: all of metal}"),
    );
    site("a1", "a1", "b1");
    expect((await runImport("-n", "100", "--tolerate", tolerated)).code).toBe(code);
  },
);

test("files that import did not write are never replaced, and an invalid import writes nothing", async () => {
  site("a1");
  for (const [file, advice] of [
    ["scenario.yaml", 'add the line "include: estate.yaml"'],
    ["estate.yaml", "move it"],
  ]) {
    writeFileSync(inFolder(file), "title: mine\n");
    expect(await runImport()).toMatchObject({ code: 2, stderr: expect.stringContaining(advice) });
    expect(read(file)).toBe("title: mine\n");
    rmSync(inFolder(file));
  }
  expect((await runImport("-o", "estate.yaml")).code).toBe(2);
  expect(await runImport("gone.xlsx")).toMatchObject({
    code: 2,
    stderr: "gone.xlsx:1:1 there is no such file\n",
  });
  expect(readdirSync(inFolder())).toEqual(["nodes.json", "places.csv"]);
});

test("a scenario that refers to a removed host gets an error at that line", async () => {
  site("a1", "b1", "c1");
  await runImport();
  writeFileSync(inFolder("scenario.yaml"), "include: ./estate.yaml\nservices: {last: {needs: m3}}\n");
  site("a1", "b1");
  const { code, stdout, stderr } = await runImport("-n", "2");
  expect(stdout).toMatch(/1 host removed: metal\/m3[\s\S]*compared\s+without\s+it/);
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^scenario.yaml:2:26 services.last.needs: /)]);
});

test("the estate is used by explain, sweep and run, and is stored in the run for replay, report and play", async () => {
  site("a1", "a1", "b1");
  await runImport();
  appendFileSync(inFolder("scenario.yaml"), OVERRIDES.replace("mtbf: 1y", "mtbf: {unknown: 6 months..2y}"));
  const expectSuccess = async (...args: string[]) => expect(await run(...args)).toMatchObject({ code: 0 });
  await expectSuccess("explain", "scenario.yaml");
  await expectSuccess(
    "sweep",
    "scenario.yaml",
    "--set",
    "clusters.metal.hosts.control-plane-8x31.cpu=4,8",
    "--method",
    "plain",
    "-n",
    "2",
    "-q",
  );
  await expectSuccess(
    "run",
    "scenario.yaml",
    "-n",
    "8",
    "-o",
    "run",
    "-q",
    "--no-report",
    "--method",
    "plain",
  );
  const estate = read("estate.yaml");
  rmSync(inFolder("estate.yaml"));
  expect(JSON.parse(read("run/files.json"))).toEqual({ "estate.yaml": estate });
  await expectSuccess("replay", "run", "--replication", "1");
  await expectSuccess("report", "run");
  await expectSuccess("play", "run", "-o", "site.html");
  expect(existsSync(inFolder("run/report.html"))).toBe(true);
  expect(read("site.html")).toContain("control-plane-8x31");
});
