/** Tests the recommendation of a sweep against closed forms. */
import { readFileSync, writeFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { readRows } from "../../src/storage/read-rows.ts";
import { DIFFERENCES_TABLE, OBSERVATIONS_TABLE } from "../../src/tables/tables.ts";
import { mean } from "../support/simulate.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const HOST = "clusters.site.hosts.host";

const SITE = `clusters:
  site:
    platform: plain
    hosts: {host: {count: 1, cost: 100 kEUR/y, failures: {failure: {mtbf: 490h, mttr: 10h}}}}
services:
  web: {count: 2, needs: 1 of host, objective: 80%, downtime: 500 EUR/h}
`;

const command = (line) => quorate(line.split(" "), inFolder());
const report = () => parseHTML(readFileSync(inFolder("out", "report.html"), "utf8")).document;

async function sweep(scenario, options) {
  writeFileSync(inFolder("s.yaml"), scenario);
  return JSON.parse((await command(`sweep s.yaml ${options} -q -w 1 -o out --json`)).stdout);
}

test("a second host pays off if hosts fail more often than every 856 h", async () => {
  const { points, recommendation, conclusion } = await sweep(
    SITE,
    `--method plain -n 40 --confidence 99.9% --set ${HOST}.count=1,2 --set ${HOST}.failures.failure.mtbf=190h,490h,1990h`,
  );
  const totals = [1, 2].flatMap((hosts) =>
    [0.05, 0.02, 0.005].map((down) => 1e5 * hosts + 8760e3 * down ** hosts),
  );
  for (const row of points) {
    expect(row.cost_in_all_lower).toBeLessThan(totals[row.point]);
    expect(row.cost_in_all_upper).toBeGreaterThan(totals[row.point]);
  }
  expect(recommendation.cases.map(({ best, tied }) => [best, ...tied])).toEqual([[3], [4], [2]]);
  expect(conclusion).toMatchObject({
    design: 0,
    sentences: [
      `Build host.count=2 if host.failure.mtbf is 190h or 490h, and host.count=1 if it is 1990h. At those values, each has the lowest total cost, and meets every SLO. The choice changes between 490h and 1990h (break-even at approximately ${recommendation.changes[0].break_even}).`,
      "All 6 designs meet every SLO.",
    ],
  });
  expect(Math.abs((24 * Number.parseFloat(recommendation.changes[0].break_even)) / 856 - 1)).toBeLessThan(
    0.15,
  );
  const costRows = async (table) =>
    (await readRows(inFolder("out", table.file), table)).filter(({ metric }) => metric === "cost_in_all");
  const [differences, observations] = [await costRows(DIFFERENCES_TABLE), await costRows(OBSERVATIONS_TABLE)];
  const meanOf = (name) =>
    mean(observations.filter(({ variant }) => variant === name).map(({ value }) => value));
  expect(differences).toHaveLength(5);
  for (const [i, { variant, than, estimate, lower, upper }] of differences.entries()) {
    expect(lower).toBeLessThan(totals[i + 1] - totals[0]);
    expect(upper).toBeGreaterThan(totals[i + 1] - totals[0]);
    expect(estimate).toBeCloseTo(meanOf(variant) - meanOf(than), 3);
  }
  const charts = [...report().querySelectorAll("svg.wide > title")].map(({ id }) => id.split("-")[0]);
  expect(charts).toEqual(["total", "causes", "downtime"]);
  expect(report().querySelectorAll(".picture")).toHaveLength(2);

  // The cost chart spaces the three MTBFs by their rates, and draws both designs at the same positions.
  const costChart = report().querySelector("svg.wide > title").parentNode;
  const positions = [...costChart.querySelectorAll("circle[r='4.5']")].map((dot) => dot.getAttribute("cx"));
  const [left, middle, right, ...others] = [...new Set(positions)].map(Number).toSorted((a, b) => a - b);
  expect(others).toEqual([]);
  expect((middle - left) / (right - left)).toBeCloseTo((1 / 190 - 1 / 490) / (1 / 190 - 1 / 1990), 2);
});

test("an unseen failure widens the cost like the downtime, and equal designs tie", async () => {
  const rare = SITE.replace("10h}", "1s}, fire: {mtbf: 5000y, mttr: 90d}");
  const {
    points: [row],
    recommendation,
  } = await sweep(rare, `--method plain -n 20 --set ${HOST}.cpu=8,16`);
  expect(row.downtime_per_year_s_upper).toBeGreaterThan(10 * row.downtime_per_year_s);
  expect(row.cost_downtime_period_upper).toBeCloseTo((1000 * row.downtime_per_year_s_upper) / 3600, 3);
  expect(recommendation.cases).toMatchObject([{ best: 0, tied: [1] }]);
});

test("a drill is not scaled to a year, and its total cost ranks no design", async () => {
  const drill = `${SITE}only: script\nhorizon: 2h\nscript: [{at: 30m, fail: host-01, for: 10m}]`;
  const { points, recommendation } = await sweep(drill, `-n 20 --set ${HOST}.count=1,2`);
  expect(points[0]).toMatchObject({
    drill_s: 7200,
    drill_downtime_s: expect.closeTo(600),
  });
  expect(points[0].cost_in_all).toBeCloseTo(points[0].cost_period + points[0].cost_downtime_period);
  expect(points[0].cost_downtime_period).toBeGreaterThan(0);
  expect(recommendation.criterion).toBe("cost");
  const text = report().querySelector("main").textContent.replace(/\s/g, " ");
  expect(text).toContain("error budget 24 min per drill");
  expect(text).toContain("Design 0: 10 min");
  expect(text).not.toMatch(/(per|a) year/);
});

test("several files are swept with several variants, and one without costs is not recommended", async () => {
  writeFileSync(
    inFolder("t.yaml"),
    `${SITE.replace("cost: 100 kEUR/y,", "")}variants: {two: {${HOST}.count: 2}}`,
  );
  const { designs, recommendation, diagnostics } = await sweep(
    `${SITE}variants: {two: {${HOST}.count: 2}}`,
    "t.yaml --variant baseline,two --method plain -n 20",
  );
  expect(designs.map(({ scenario }) => scenario)).toEqual(["s", "s.two", "t", "t.two"]);
  expect(recommendation.cases).toMatchObject([{ best: 1, tied: [] }]);
  expect(diagnostics.find(({ code }) => code === "unpriced-designs").designs).toEqual([2, 3]);
  expect((await command("play out")).stderr).toContain("contains the results of quorate sweep");
});

test("a verdict near its budget is qualified if it rests on assumed rates", async () => {
  const site = `only: infrastructure
domains: {room: 1}
clusters: {site: {platform: plain, hosts: {host: {in: room, failures: none}}}}
services: {web: {needs: host}}`;
  const { points } = await sweep(site, "-n 30 --set services.web.objective=99%,99.998%,99.9995%");
  expect(points.map((row) => [row.verdict, row.verdict_qualifier])).toEqual([
    ["met", null],
    ["met", "may miss"],
    ["missed", "may meet"],
  ]);
});

test("a run counts the SLOs of services that its screen omits", async () => {
  const services = [80, 80, 80, 80, 80, 90].map((slo, i) => `  s${i}: {needs: host, objective: ${slo}%}\n`);
  writeFileSync(inFolder("s.yaml"), SITE + services.join(""));
  const { stdout } = await command("run s.yaml --method plain -n 20 -q -w 1 --no-report");
  expect(stdout).toContain("All 8 SLOs are met");
});

test("the headline names the values at which its choice only ties", async () => {
  const { conclusion, recommendation } = await sweep(
    SITE,
    `--method plain -n 20 --no-report --confidence 99.9% --set ${HOST}.count=1,2 --set ${HOST}.failures.failure.mtbf=856h,1990h`,
  );
  expect(recommendation.cases.map(({ tied }) => tied.length)).toEqual([1, 0]);
  expect(conclusion.sentences[0]).toBe(
    "Build host.count=1, because it has the lowest total cost, and meets every SLO. If host.failure.mtbf is 856h, host.count=2 may be as good.",
  );
});

test("linked values are named one by one, and a priced table keeps its downtime", async () => {
  const linked = `${HOST}.failures.failure.mtbf+${HOST}.cost=190h+10kEUR/y,1990h+20kEUR/y`;
  const repairs = `${HOST}.failures.failure.mttr+clusters.site.cost=10h+1kEUR/y,1h+900kEUR/y`;
  writeFileSync(inFolder("s.yaml"), SITE);
  const { stdout } = await command(
    `sweep s.yaml --method plain -n 20 -q -w 1 -o out --set ${linked} --set ${repairs}`,
  );
  expect(stdout.replace(/\s+/g, " ")).toContain(
    "Build host.failure.mtbf=1990h, host.cost=20kEUR/y, host.failure.mttr=10h and site.cost=1kEUR/y (design 2)",
  );
  expect(stdout).toContain("down/yr");
  expect(report().querySelector("svg.wide").textContent).toContain("2: 1990h, 10h");
});
