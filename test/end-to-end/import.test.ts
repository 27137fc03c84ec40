/** `quorate import` in a folder: what it writes, what it leaves alone, and what it says of changes. */
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useImport } from "../unit/import/imported.ts";
import { CONTROL, list, node } from "../unit/import/site.ts";
import { quorate } from "./quorate.ts";

const { inFolder, write } = useImport();
const run = (...args: string[]) => quorate(args, inFolder());
const read = (file: string) => readFileSync(inFolder(file), "utf8");
const importing = (...args: string[]) =>
  run("import", "nodes.json", "places.csv", "-q", "--method", "plain", ...args);

/** Three control planes on bare metal, in these racks. */
function site(...racks: string[]): void {
  write({
    "nodes.json": list(racks.map((_, i) => node(`m${i + 1}`, CONTROL))),
    "places.csv": `host,rack\n${racks.map((rack, i) => `m${i + 1},${rack}`).join("\n")}`,
  });
}

/** A rack is down for 2 h once a year; nothing else fails, and hosts are back with their rack. */
const OWN = `
domains: {rack: {failures: {outage: {mtbf: 1y, repair: 2h}}}}
clusters: {metal: {hosts: {control-plane-8x31: {start: 0s, failures: {from: none}}}}}
services: {kubernetes-workers: none}
`;

test("the first import writes two files, and ends with what to type", async () => {
  site("a1", "a1", "b1");
  const { code, stdout } = await importing("-o", "site/mine.yaml");
  expect(code).toBe(0);
  expect(readdirSync(inFolder("site"))).toEqual(["estate.yaml", "mine.yaml"]);
  expect(stdout).toContain("a1 is a single point of failure: it holds 2 of 3 quorum members of etcd");
  expect(stdout).toMatch(/\nNext step\n +quorate run site\/mine.yaml\n$/);
  expect((await run("validate", "site/mine.yaml")).code).toBe(0);
});

test("two voters that come to share a rack cost its outages, by the rates of the scenario, which stays as it is", async () => {
  site("a1", "b1", "c1");
  await importing();
  appendFileSync(inFolder("scenario.yaml"), OWN);
  const own = read("scenario.yaml");
  expect(await importing()).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^Nothing has changed since the last import/),
  });

  site("a1", "a1", "c1");
  const worse = await importing("-n", "400");
  expect(worse.stdout).toContain(
    "- a1 now holds 2 of 3 quorum members of etcd.\n  - 1 host changed location",
  );
  const [, lower, upper] = /kubernetes-api: \+[\d.]+ h \(\+([\d.]+) … \+([\d.]+)\)/.exec(worse.stdout) ?? [];
  // The interval is the program's own, at 95 %; it is to be no wider than ±15 %.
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
  const better = await importing("-n", "100");
  expect(better.stdout).toMatch(/a1 no longer holds 2 of 3 quorum members[\s\S]*kubernetes-api: −\d/);
  expect(better.code).toBe(0);
  expect(read("scenario.yaml")).toBe(own);
});

test.each([
  ["1m", 99],
  ["5h", 0],
])("with --tolerate %s a service that loses two hours a year ends with %i", async (tolerated, code) => {
  site("a1", "a1", "a1");
  await importing();
  appendFileSync(
    inFolder("scenario.yaml"),
    OWN.replace("kubernetes-workers: none", "kubernetes-workers: {needs: all of metal}"),
  );
  site("a1", "a1", "b1");
  expect((await importing("-n", "100", "--tolerate", tolerated)).code).toBe(code);
});

test("files that are not those of an import are never replaced, and a wrong import writes nothing", async () => {
  site("a1");
  for (const [file, advice] of [
    ["scenario.yaml", 'add the line "include: estate.yaml"'],
    ["estate.yaml", "move it"],
  ]) {
    writeFileSync(inFolder(file), "title: mine\n");
    expect(await importing()).toMatchObject({ code: 2, stderr: expect.stringContaining(advice) });
    expect(read(file)).toBe("title: mine\n");
    rmSync(inFolder(file));
  }
  expect((await importing("-o", "estate.yaml")).code).toBe(2);
  expect(await importing("gone.xlsx")).toMatchObject({
    code: 2,
    stderr: "gone.xlsx:1:1 there is no such file\n",
  });
  expect(readdirSync(inFolder())).toEqual(["nodes.json", "places.csv"]);
});

test("a scenario that names what is gone is told so, at its line", async () => {
  site("a1", "b1", "c1");
  await importing();
  writeFileSync(inFolder("scenario.yaml"), "include: ./estate.yaml\nservices: {last: {needs: m3}}\n");
  site("a1", "b1");
  const { code, stdout, stderr } = await importing("-n", "2");
  expect(stdout).toMatch(/1 host removed: metal\/m3[\s\S]*compared\s+without\s+it/);
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^scenario.yaml:2:26 services.last.needs: /)]);
});

test("the estate goes with the scenario: into sweeps, and into a run that is replayed, reported and played without it", async () => {
  site("a1", "a1", "b1");
  await importing();
  appendFileSync(inFolder("scenario.yaml"), OWN.replace("mtbf: 1y", "mtbf: {unknown: 6 months..2y}"));
  const done = async (...args: string[]) => expect(await run(...args)).toMatchObject({ code: 0 });
  await done("explain", "scenario.yaml");
  await done(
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
  await done("run", "scenario.yaml", "-n", "8", "-o", "run", "-q", "--no-report", "--method", "plain");
  const estate = read("estate.yaml");
  rmSync(inFolder("estate.yaml"));
  expect(JSON.parse(read("run/files.json"))).toEqual({ "estate.yaml": estate });
  await done("replay", "run", "--replication", "1");
  await done("report", "run");
  await done("play", "run", "-o", "site.html");
  expect(existsSync(inFolder("run/report.html"))).toBe(true);
  expect(read("site.html")).toContain("control-plane-8x31");
});
