/** Tests the output, gates and stored results of SLOs with windows and degraded time. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readRows } from "../../src/storage/read-rows.ts";
import { SLO_VERDICTS_TABLE } from "../../src/tables/tables.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const site = (objective: string, others: string, host = "1"): string => `
clusters: {c: {platform: plain, hosts: {h: ${host}}}}
services: {s: {needs: h, objective: ${objective}}}
${others}
`;

/** One-hour outages every 300 days use 14 % of the budget, and breach 9.5 % of windows and 70 % of years. */
const RANDOM = "{count: 1, failures: {crash: {mtbf: 300d, repair: 1h}}}";
const PLAIN = ["-n", "400", "--method", "plain"];
const MONTHLY = "availability: 99.9%, window: 30d";

async function run(text: string, ...options: string[]) {
  writeScenario(inFolder("s.yaml"), text);
  const { stdout, stderr, code } = await quorate(
    ["run", "s.yaml", "-q", "--out", "out", ...options],
    inFolder(),
  );
  expect(stderr).toBe("");
  expect(stdout.split("\n").filter(({ length }) => length > 80 && !options.includes("--json"))).toEqual([]);
  return { code, stdout, text: stdout.replace(/\s+/g, " ") };
}

test("a met SLO states its breach chances in the same sentence, also in the stored report", async () => {
  const { code, text } = await run(site(`{${MONTHLY}}`, "", RANDOM), "-n", "20");
  const sentence =
    /s meets its SLO of 99.9 % per calendar 30-day window on average: it uses 1(4|3.9) % of the 43.2 min error budget, and the chance of a breach is 9.\d+ %( \(.*\))? per window and (69|70|71)(.\d)? %( \(.*\))? in a year\./;
  expect(code).toBe(0);
  expect(text).toMatch(sentence);
  const full = await run(site(`{${MONTHLY}}`, "", RANDOM), "-n", "20", "--full");
  expect(full.text).toMatch(/share of the error budget.* h(ost)? crash 1(4|3.9) %/);
  await quorate(["report", "out", "--out", "page.html"], inFolder());
  const page = readFileSync(inFolder("page.html"), "utf8").replace(/\s+/g, " ");
  expect(page).toMatch(sentence);
  expect(page).toContain("Error budgets");
});

test("a required share of windows fails the gate although the mean is met", async () => {
  const objectives = `[{${MONTHLY}}, {${MONTHLY}, rolling: true, windows: 95%}]`;
  const { code, stdout } = await run(site(objectives, "", RANDOM), ...PLAIN, "--json", "--no-report");
  expect(code).toBe(99);
  expect(JSON.parse(stdout).objectives).toMatchObject([
    { availability: 0.999, window_s: 2_592_000, window_kind: "calendar", verdict: "met" },
    { window_kind: "rolling", windows: 0.95, verdict: "missed" },
  ]);
});

test("a horizon shorter than the window gives a verdict, but no chance of a breach", async () => {
  const { text } = await run(site(`{${MONTHLY}}`, "horizon: 10d", RANDOM), "-n", "20", "--no-report");
  expect(text).toContain("s meets its SLO");
  expect(text).toContain("the chance of a breach is unknown without a whole calendar 30-day window");
});

test("a scripted run is judged by its worst window, whatever the horizon", async () => {
  const scripted = (horizon: string, duration: string) =>
    run(
      site(
        "{availability: 99%, window: 30d}",
        `horizon: ${horizon}\nscript: [{at: 1h, fail: h, for: ${duration}}]`,
      ),
      ...["-n", "1000", "--no-report"],
    );
  // The budget is 7.2 h. The first fault takes 45 % of its horizon, and the second only 0.1 %.
  const [short, long] = [await scripted("4h", "108m"), await scripted("1y", "9h")];
  expect(short.text).toContain(
    "s meets its SLO of 99 % per calendar 30-day window: the worst window uses 25 %",
  );
  expect(long.text).toContain("the worst window uses 125 % of the 432 min error budget");
  expect([short.code, long.code]).toEqual([0, 99]);
});

/** The two instances overload one host while the other is down, which is a tenth of the time. */
const overloaded = (objective: string): string => `
clusters:
  c:
    platform: vsphere
    spare: 0
    hosts:
      a: {count: 1, cpu: 8, memory: 64GiB, failures: none}
      b: {count: 1, cpu: 8, memory: 64GiB, failures: none}
    instances: {vm: {count: 2, cpu: 8, memory: 4GiB, demand: 70%, failures: none}}
services: {s: {needs: 1 of vm, objective: ${objective}}}
horizon: 10d
script: [{at: 1d, fail: a, for: 1d}]
`;

test("degraded time is shown beside downtime and gates like other SLOs", async () => {
  const missed = await run(overloaded("{degraded: 1%}"), "-n", "40", "--no-report");
  expect(missed.text).toMatch(/s misses its SLO of 1 % degraded time: it is degraded (9.\d+|10(.\d+)?) %/);
  expect(missed.text).toMatch(/degraded outages SLO s none 24 h/);
  const met = await run(overloaded("{degraded: 30%}"), "-n", "40", "--no-report", "--fail-on", "undecided");
  expect([missed.code, met.code]).toEqual([99, 0]);
});

test("a batch lists the budgets, and stores the measure of each verdict", async () => {
  writeScenario(inFolder("a.yaml"), site(`{${MONTHLY}, windows: 80%}`, "", RANDOM));
  writeScenario(inFolder("b.yaml"), site("{degraded: 20%}", "", RANDOM));
  const { stdout } = await quorate(["run", "a.yaml", "b.yaml", "-q", ...PLAIN, "--out", "both"], inFolder());
  expect(stdout).toMatch(/windows breached.*\n.*calendar 30-day windows\n +a +met +\d/);
  expect(await readRows(inFolder("both/verdicts.arrow"), SLO_VERDICTS_TABLE)).toMatchObject([
    { measure: "share_of_windows", target: 0.8, verdict: "met" },
    { measure: "share_not_degraded", target: 0.8, estimate: 1, verdict: "met" },
  ]);
});

test("a site that is never overloaded meets a strict limit on degraded time", async () => {
  // An unseen overload has a probability below 7.3 % after 40 replications, and lasts 1 % of a year.
  const verdictAt = async (limit: string) => {
    const { stdout } = await run(
      site(`{degraded: ${limit}}`, "", RANDOM),
      "--method",
      "plain",
      "-n",
      "40",
      "--json",
      "--no-report",
    );
    return JSON.parse(stdout).objectives[0].verdict;
  };
  expect([await verdictAt("0.08%"), await verdictAt("0.07%")]).toEqual(["met", "undecided"]);
});

test("the summary leaves out the maintenance that an SLO excludes", async () => {
  const patches = "changes: {patches: {to: c, every: 30d, takes: 2d}}";
  const hosts = "{count: 1, start: 10m, failures: hypervisor-host-default}";
  const { text } = await run(
    site("{availability: 99%, excluding: maintenance}", patches, hosts),
    "-n",
    "20",
    "--full",
  );
  expect(text).toContain("99 % unplanned: met");
  // The maintenance alone is six times the budget, so it would leave no margin.
  expect(text).toMatch(/s misses its SLO if assumed failure rates rise \d[\d.]*-fold/);
  const lenient = await run(site("{availability: 50%, excluding: maintenance}", patches, hosts), "-n", "20");
  expect(lenient.text).toMatch(/[5-9]\d\s% of the unplanned downtime of s,/);
});
