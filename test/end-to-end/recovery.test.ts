/** Tests the output, gates and stored results of recovery times, data losses, RTOs and RPOs. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseScenario, run } from "../../src/index.ts";
import { readRows } from "../../src/storage/read-rows.ts";
import { DATA_LOSSES_TABLE, DIFFERENCES_TABLE, SLO_VERDICTS_TABLE } from "../../src/tables/tables.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/**
 * The primary fails once in ten years, and its standby never does. A failover takes 2 min and loses the lag,
 * so the chance of a loss in a year is 1 - exp(-0.1) = 9.5 %.
 */
const pair = (objective: string, others = ""): string => `
clusters:
  c:
    platform: plain
    hosts:
      main: {count: 1, failures: {crash: {mtbf: 10y, repair: 1h}}}
      spare: {count: 1, failures: none}
services:
  db:
    primary: main
    standbys: spare
    replication: {lag: 30s}
    failover: {takes: 2m, failback: 1h, switchover: 1s}
    objective: ${objective}
${others}
`;

async function command(name: string, text: string, ...options: string[]) {
  writeScenario(inFolder("s.yaml"), text);
  const { stdout, stderr, code } = await quorate(
    [name, "s.yaml", "-q", "--out", "out", ...options],
    inFolder(),
  );
  expect(stderr).toBe("");
  expect(stdout.split("\n").filter(({ length }) => length > 80 && !options.includes("--json"))).toEqual([]);
  return { code, stdout, text: stdout.replace(/\s+/g, " ") };
}

test("a scripted failover that loses more than the RPO fails the gate, and meets its RTO", async () => {
  const scenario = pair(
    "{rto: 5m, rpo: 10s}",
    "horizon: 1d\nscript: [{at: 1h, fail: main, for: 1h}]",
  ).replace(/\{crash: .*?\}\}/, "none");
  const { code, text } = await command("run", scenario, "-n", "20", "--no-report");
  expect(code).toBe(99);
  expect(text).toContain("db misses its RPO of 10 s: 20 of 20 replications had a larger loss.");
  expect(JSON.parse(readFileSync(inFolder("out/run.json"), "utf8")).objectives).toMatchObject([
    { rto_s: 300, verdict: "met" },
    { rpo_s: 10, verdict: "missed" },
  ]);
  const losses = await readRows(inFolder("out", DATA_LOSSES_TABLE.file), DATA_LOSSES_TABLE);
  expect(losses.map(({ service, lost_s, recovery }) => [service, lost_s, recovery])).toEqual(
    Array(20).fill(["db", 30, "failover"]),
  );
});

test("a run states the chance of a breach, and the stored report repeats it with both charts", async () => {
  const { code, text } = await command("run", pair("{rpo: 0s}"), "--method", "plain", "-n", "2000");
  const sentence =
    /db misses its RPO of 0 s: the chance of a loss in a year is (8|9|10)\S* % \(.*?\), and 1 % is allowed/;
  expect(code).toBe(99);
  expect(text).toMatch(sentence);
  await quorate(["report", "out", "--out", "page.html"], inFolder());
  const page = readFileSync(inFolder("page.html"), "utf8").replace(/\s+/g, " ");
  expect(page).toMatch(sentence);
  expect(page).toContain("Distribution of the recovery time");
  expect(page).toContain("Distribution of the data loss");
});

test("an RPO that nothing breaches is undecided until the rule of three confirms it", async () => {
  const plain = ["--method", "plain", "--no-report", "--fail-on", "undecided"];
  const short = await command("run", pair("{rpo: 1m}"), ...plain, "-n", "100");
  expect(short.code).toBe(99);
  expect(short.text).toContain("no breach was seen, but 100 replications cannot confirm the target");
  const { code, stdout } = await command("run", pair("{rpo: 1m}"), ...plain, "--json");
  expect(code).toBe(0);
  // The smallest n with 0.99^n <= 0.05.
  expect(JSON.parse(stdout).replications.finished).toBe(299);
});

test("a comparison pairs the data lost, and qualifies a verdict on cost", async () => {
  const others = `variants:
  synchronous: {services.db.replication: synchronous, clusters.c.hosts.spare.cost: 5000 EUR/y}`;
  const scenario = pair("[99.9%, {rpo: 10s}]", others).replace(
    "failures: none",
    "failures: none, cost: 1000 EUR/y",
  );
  const { text } = await command("compare", scenario, "--method", "plain", "-n", "2000", "--no-report");
  expect(text).toMatch(/Service db loses [23]\S* s .*?more of its writes per year in s than in synchronous/);
  expect(text).toMatch(
    /RPO 10 s in 99 % of years s not met [\d.]+ % \(.*?\) synchronous met none seen \(below 0.15 %\)/,
  );
  const rows = await readRows(inFolder("out", DIFFERENCES_TABLE.file), DIFFERENCES_TABLE);
  const chance = rows.find(({ metric }) => metric === "chance_of_data_loss");
  expect(chance?.verdict).toBe("better");
  expect(chance?.estimate).toBeCloseTo(Math.expm1(-0.1), 1.5);
});

test("a selection passes over the design with the least downtime if it misses the RPO", async () => {
  const parameter = "services.db.replication.lag+services.db.failover.takes=5m+1m,30s+4m";
  const options = ["--set", parameter, "--select", "--method", "plain", "--json"];
  const { conclusion, points } = JSON.parse((await command("sweep", pair("{rpo: 1m}"), ...options)).stdout);
  expect(conclusion).toMatchObject({ design: 1, decided: true });
  expect(points.map((point: Record<string, number>) => point.data_loss_mean_s)).toEqual([300, 30]);
});

test("the API has the metrics of data loss, and a service without data has none", async () => {
  const scenario = pair("99.9%", "  web: {needs: spare}\n  app: {needs: db}");
  const { services } = await run(parseScenario(scenario), {
    method: "plain",
    replications: 2000,
    workers: 1,
  });
  const [db, web, app] = services.map(({ metrics }) => metrics);
  expect(db.data_loss_mean?.estimate).toBeCloseTo(30);
  expect(db.chance_of_data_loss?.estimate).toBeCloseTo(-Math.expm1(-0.1), 1.5);
  expect(app.chance_of_data_loss).toEqual(db.chance_of_data_loss);
  expect(web.chance_of_data_loss).toBeUndefined();
});

test("a batch fails if one scenario misses its RPO", async () => {
  writeScenario(inFolder("a.yaml"), pair("{rpo: 10s}"));
  writeScenario(inFolder("b.yaml"), pair("{rpo: 1m}"));
  const options = ["-q", "--method", "plain", "--out", "out"];
  expect((await quorate(["run", "a.yaml", "b.yaml", ...options], inFolder())).code).toBe(99);
  expect(await readRows(inFolder("out", SLO_VERDICTS_TABLE.file), SLO_VERDICTS_TABLE)).toMatchObject([
    { objective: "RPO 10 s in 99 % of years", verdict: "missed" },
    { objective: "RPO 1 min in 99 % of years", verdict: "met" },
  ]);
});
