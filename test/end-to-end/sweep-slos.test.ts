/** Tests which design a sweep picks, given its capacity after a failure and SLOs of every kind. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

async function sweep(scenario: string, options: string) {
  writeScenario(inFolder("s.yaml"), scenario);
  const finished = await quorate(`sweep s.yaml -o out -q ${options}`.split(" "), inFolder());
  return { ...finished, text: finished.stdout.replace(/\s+/g, " ") };
}

async function sweepJson(scenario: string, options: string) {
  return JSON.parse((await sweep(scenario, `${options} --json --no-report`)).stdout);
}

describe("capacity after a failure", () => {
  // The VMs demand 48 cores, so each site needs three hosts. Two per site leave the service degraded.
  const SITE = `only: script
horizon: 2d
script: [{at: 1h, fail: site-1, for: 1d}]
domains: {site: 2}
clusters:
  c:
    platform: vsphere
    management: none
    storage: shared
    overload: {degraded: 10%, down: 60%}
    hosts: {h: {count: 4, cpu: 16, memory: 100GB, reserved: {cpu: 0, memory: 0B}, in: site, cost: 1 kEUR/y}}
    instances: {vm: {count: 12, cpu: 8, memory: 1GB, demand: 50%, spread: site}}
services: {app: {needs: 12 of vm, objective: 95%}}
`;
  const SET = "--set clusters.c.hosts.h.count";
  const REASON = "c has 32 of the 48 cores that it needs at peak load, so app is degraded.";

  test("--select passes over the cheapest design and says why", async () => {
    const { text, code } = await sweep(SITE, `${SET}=4,6,8 --select --no-report`);
    expect(text).toContain("Selected: design 1 (h.count=6)");
    expect(text).toContain(`Design 0 (h.count=4): Without site-1, ${REASON}`);
    expect(code).toBe(0);
  });

  test("so do a selection by downtime and a sweep without --select", async () => {
    const { selection, overloaded } = await sweepJson(
      SITE.replace(", cost: 1 kEUR/y", ""),
      `${SET}=4,6 --select`,
    );
    expect(selection).toMatchObject({ goal: "least-downtime", selected: 1, decided: true });
    expect(overloaded).toMatchObject([{ point: 0, values: ["4"], cores: 32, needed_cores: 48 }]);
    const { text } = await sweep(SITE, `${SET}=4,6 -n 20 --full`);
    expect(text).toContain(
      "Build h.count=6 (design 1), because it has the lowest cost of the designs that meet every SLO and can carry the load",
    );
    expect(text).toMatch(/degraded per .*?drill/);
  });

  test("if no design qualifies, none is selected, and the folder can be opened and resumed", async () => {
    const { text, code } = await sweep(SITE, `${SET}=2,4 --select`);
    expect(text).toContain("No design is selected");
    expect(code).toBe(99);
    expect((await quorate(["report", "out"], inFolder())).code).toBe(0);
    expect(readFileSync(inFolder("out", "report.html"), "utf8")).toContain(REASON);
    expect((await quorate(["export", "out", "-f", "csv", "-q"], inFolder())).code).toBe(0);
    expect((await quorate(["resume", "out", "-q"], inFolder())).code).toBe(99);
  });

  test.each([
    ["60%", 0],
    ["40%", 1],
  ])("with degraded: %s, half of the time degraded leads to design %i", async (budget, selected) => {
    const scenario = SITE.replace("95%}", `[95%, {degraded: ${budget}}]}`);
    expect((await sweepJson(scenario, `${SET}=4,6 --select`)).selection).toMatchObject({
      selected,
      decided: true,
    });
  });

  test("contingency lists the sets that degrade a service", async () => {
    writeScenario(inFolder("s.yaml"), SITE);
    const { stdout } = await quorate("contingency s.yaml --size 1 --json -q".split(" "), inFolder());
    const [{ degraded_with }] = JSON.parse(stdout).services;
    const sets: { parts: string[]; degraded_s: number }[] = degraded_with.flatMap(
      (group: { sets: object[] }) => group.sets,
    );
    const lasting = sets.filter(({ degraded_s }) => degraded_s > 23 * 3600).map(({ parts }) => parts);
    expect(lasting).toEqual(expect.arrayContaining([["site-1"], ["site-2"]]));
  });
});

describe("SLOs other than long-run availability", () => {
  /**
   * Outages of exactly 2 h occur 6, 1 or 0.1 times a year, and each breaks the 43 minutes of a 30-day window.
   * They breach 1 - exp(-rate x 30 / 365) = 39 %, 7.9 % or 0.8 % of windows, and 99.8 %, 63 % or 9.5 % of
   * years. The unavailabilities are 0.137 %, 0.023 % and 0.002 %.
   */
  const scenario = (objective: string) => `clusters:
  c:
    platform: plain
    hosts: {h: {count: 1, cost: 1 kEUR/y, failures: {from: none, crash: {mtbf: 1y, repair: 2h}}}}
services: {app: {needs: h, objective: ${objective}}}
`;
  const SET =
    "--set clusters.c.hosts.h.failures.crash.mtbf+clusters.c.hosts.h.cost=1460h+1kEUR/y,1y+2kEUR/y,10y+3kEUR/y";

  test.each([
    ["{availability: 99.9%, window: 30d}", "plain", 1],
    ["{availability: 99.9%, window: 30d, windows: 85%}", "plain", 1],
    ["{availability: 99.99%, years: 75%}", "plain", 2],
    ["{availability: 99.9%, hours: Mon..Fri 08:00..18:00}", "plain", 1],
    ["[99.9%, {availability: 99.9%, window: 30d, windows: 96%}]", "forced", 2],
  ])("--select meets %s with --method %s", async (objective, method, selected) => {
    const { selection } = await sweepJson(scenario(objective), `${SET} --select --method ${method}`);
    expect(selection).toMatchObject({ goal: "cheapest", selected, decided: true });
  });

  test("the table, the terminal and the report give each SLO", async () => {
    const text = scenario("[99.9%, {availability: 99.9%, window: 30d, windows: 96%}]");
    const options = `${SET} -n 400 --method plain --confidence 99.9%`;
    const { points } = await sweepJson(text, options);
    expect(points[1]).toMatchObject({
      slo_1_verdict: "met",
      slo_2_verdict: "missed",
      slo_2_limit: 0.04,
      verdict: "missed",
    });
    expect(points[1].slo_2_value_lower).toBeLessThan(1 - Math.exp(-30 / 365));
    expect(points[1].slo_2_value_upper).toBeGreaterThan(1 - Math.exp(-30 / 365));
    const title = "99.9 % in 96 % of calendar 30-day windows";
    const shown = await sweep(text, options);
    expect(shown.text).toMatch(/^s Build .* \(design 2\), because it alone meets every SLO/);
    expect(shown.text).toContain(title);
    expect(readFileSync(inFolder("out", "report.html"), "utf8").replace(/\s/g, " ")).toContain(title);
  });

  test("--select refuses an SLO that allows no exception", async () => {
    const { code, stderr } = await sweep(scenario("{availability: 100%, window: 30d}"), `${SET} --select`);
    expect(code).toBe(2);
    expect(stderr).toContain("no simulation can confirm");
  });
});
