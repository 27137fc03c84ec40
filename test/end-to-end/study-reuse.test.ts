/** Tests that the designs of a study are independent, and that a second study repeats only what is new. */
import { readFileSync, truncateSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { batch, loadScenario, sweep } from "../../dist/src/index.js";
import { jsonIn, rowsIn } from "../regression/compat/storage/released.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { resultIn } from "./endurance/folders.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const HOST = "clusters.site.hosts.host";
const MTTR = `${HOST}.failures.crash.mttr`;

const site = (mttr = "10h") => `
clusters: {site: {platform: plain, hosts: {host: {count: 3, failures: {crash: {mtbf: 5y, mttr: ${mttr}}}}}}}
services: {web: {needs: 2 of host, objective: 99.9999%}}
`;

beforeEach(() => {
  writeFileSync(inFolder("a.yaml"), site());
  writeFileSync(inFolder("b.yaml"), "include: base.yaml\n");
  writeFileSync(inFolder("base.yaml"), site("5h"));
});

const command = (line) => quorate(`${line} -q --no-report`.split(" "), inFolder());
const reusedIn = (folder) => jsonIn(inFolder(folder, "run.json")).timing.reused_designs;

async function figuresOf(options, folder) {
  await command(`sweep a.yaml ${options} -o ${folder}`);
  const rows = await rowsIn(inFolder(folder, "sweep.arrow"));
  return rows.map((row) => [row.downtime_per_year_s, row.downtime_per_year_s_upper, row.replications]);
}

test.each([
  [`${HOST}.count`, ["2", "3", "4"], ""],
  [MTTR.replace("mttr", "mtbf"), ["4y", "7y", "20d"], ""],
  [MTTR, ["11h", "13h", "300h"], " --method plain"],
  ["services.web.objective", ["99%", "99.9999%", "null"], ""],
])("a design of %s=%s%s has the same figures beside other designs", async (path, [a, b, c], options) => {
  const all = await figuresOf(`--set ${path}=${a},${b},${c}${options}`, "all");
  expect(all[1][1]).toBeGreaterThan(0);
  expect(await figuresOf(`--set ${path}=${c},${b}${options}`, "some")).toEqual([all[2], all[1]]);
});

test("designs that differ in a duration are paired", async () => {
  writeFileSync(inFolder("a.yaml"), site().replace("2 of", "3 of"));
  const [[short], [long]] = await figuresOf(`--set ${MTTR}=10h,20h -n 4`, "out");
  expect(long / short).toBeCloseTo(2, 1);
  const { pilot, more_pilots } = jsonIn(inFolder("out", "request.json"));
  expect(more_pilots[0].choices[0].plan.frequencies).toBe(pilot.choices[0].plan.frequencies);
});

test("a shared prescan is lengthened for a sampled design with a longer repair", async () => {
  writeFileSync(
    inFolder("a.yaml"),
    site()
      .replace("2 of", "3 of")
      .replace("5y", "5000y")
      .replace("objective", "failures: {glitch: {mtbf: 9d, mttr: 1ms}}, objective"),
  );
  const [[, short], [, long]] = await figuresOf(
    `--set ${MTTR}=10h,13h --latin 2 -n 30 --method plain`,
    "out",
  );
  expect(Math.max(long / short, short / long)).toBeCloseTo(1.3, 1);
});

test("a sweep reuses the designs whose included file is unchanged, and equals a fresh one", async () => {
  const line = `sweep a.yaml b.yaml --set ${HOST}.count=2,3`;
  expect((await command(`${line} -o out`)).stdout).not.toContain("Reused");
  writeFileSync(inFolder("base.yaml"), site("6h"));
  expect((await command(`${line} -o out`)).stdout).toContain("Reused 2 of 4 designs");
  await command(`${line} -o fresh`);
  expect(resultIn(inFolder("out"))).toEqual(resultIn(inFolder("fresh")));
  await command(`sweep b.yaml --set ${HOST}.count=3,2 -o out`);
  expect(reusedIn("out")).toBe(2);
  await command(`sweep b.yaml --set ${HOST}.count=3,2 -o out --seed 2`);
  expect(reusedIn("out")).toBe(0);
});

test("the progress of a sweep never falls, and a repeated sweep runs no pilot", async () => {
  const progressOf = async () => {
    const reports = [];
    await sweep(loadScenario(inFolder("a.yaml")), {
      set: { [`${HOST}.count`]: [2, 3, 4] },
      folder: inFolder("out"),
      onProgress: (progress) => reports.push(progress),
    });
    return reports;
  };
  const first = await progressOf();
  expect(first[0]).toMatchObject({ phase: "learn", done: 1 });
  expect(first).toEqual(first.toSorted((a, b) => a.phase.localeCompare(b.phase) || a.done - b.done));
  expect((await progressOf())[0].phase).toBe("run");
});

test("a batch reuses its unchanged and intact scenarios, and equals a fresh one", async () => {
  const reusedBy = async (options) =>
    JSON.parse((await command(`run a.yaml b.yaml --json ${options}`)).stdout).reused_scenarios;
  expect(await reusedBy("-o out")).toBe(0);
  writeFileSync(inFolder("base.yaml"), site("6h"));
  expect(await reusedBy("-o out")).toBe(1);
  truncateSync(inFolder("out", "a", "outages.arrow"), 500);
  expect(await reusedBy("-o out")).toBe(1);
  await reusedBy("-o fresh");
  expect(resultIn(inFolder("out"))).toEqual(resultIn(inFolder("fresh")));
  expect(await reusedBy("-o out -n 60")).toBe(0);
  await command("resume out --precision 50%");
  expect(await reusedBy("-o out --precision 50%")).toBe(0);
  expect(await reusedBy("-o out --precision 50%")).toBe(2);
});

test("the library returns the same results for a reused batch", async () => {
  const runBatch = () => batch([loadScenario(inFolder("a.yaml"))], { folder: inFolder("out") });
  const first = await runBatch();
  expect(await runBatch()).toEqual(first);
});

test.each([
  ["the cheapest", "cost: 1 kUSD/y, ", false],
  ["selected as the cheapest", "cost: 1 kUSD/y, ", true],
  ["selected for its downtime", "", true],
])("a design is not %s if a service that only it has misses its SLO", async (_, cost, select) => {
  const priced = (mttr) => site(mttr).replace("99.9999%", "99%").replace("count", `${cost}count`);
  writeFileSync(inFolder("a.yaml"), priced("200h").replace("1 kUSD", "2 kUSD"));
  writeFileSync(inFolder("base.yaml"), priced("10h"));
  const chosenWith = async (objective) => {
    // The three hosts are up together for 99.93 % of the time.
    const shop = `services: {shop: {needs: 3 of host, objective: ${objective}}}`;
    writeFileSync(inFolder("b.yaml"), `include: base.yaml\n${shop}`);
    const sites = await Promise.all(["a.yaml", "b.yaml"].map((file) => loadScenario(inFolder(file))));
    const { conclusion, points, warnings } = await sweep(sites, { select, workers: 1 });
    return [conclusion.design, points.at(-1).verdict, warnings[0].figures.unmet];
  };
  expect(await chosenWith("99.99%")).toEqual([0, "missed", 1]);
  expect(await chosenWith("99%")).toEqual([1, "met", 0]);
});

test.each([
  ["run a.yaml b.yaml", "scenarios", "metrics.arrow"],
  ["compare a.yaml b.yaml", "designs", "differences.arrow"],
  ["sweep a.yaml b.yaml", "designs", "metrics.arrow"],
])("%s keeps its replications when -n grows, and equals a fresh study", async (line, noun, table) => {
  const printed = async (options) => (await command(`${line} ${options}`)).stdout;
  expect(await printed("-n 20 -o out")).not.toContain("Reused");
  const extended = await printed("-n 24 -o out");
  expect(extended).toContain("Reused 40 of 48 replications from");
  await printed("-n 24 -o fresh");
  expect(readFileSync(inFolder("out", table))).toEqual(readFileSync(inFolder("fresh", table)));
  const repeated = await printed("-n 24 -o out");
  expect(repeated).toContain(`Reused 2 of 2 ${noun} from`);
  const figures = (text) => text.split("\n").filter((each) => /\d \(|\d %/.test(each));
  expect(figures(repeated)).toEqual(figures(extended));
});

test("a comparison with a damaged table is simulated again", async () => {
  await command("compare a.yaml b.yaml -n 20 -o out");
  truncateSync(inFolder("out", "a", "outages.arrow"), 100);
  const { stdout, stderr } = await command("compare a.yaml b.yaml -n 20 -o out");
  expect([stdout.includes("Reused 2 of 2"), stderr]).toEqual([false, ""]);
  expect((await rowsIn(inFolder("out", "a", "outages.arrow"))).length).toBeGreaterThan(0);
});
