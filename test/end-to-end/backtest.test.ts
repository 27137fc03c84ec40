import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { plainSite } from "../unit/analysis/backtest/logs.ts";
import { range, rangeResponse, series } from "../unit/scenario/logs/prometheus.ts";
import { quorate, REPOSITORY, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const EXAMPLE = ["examples/backtest/site.yaml", "examples/backtest/tickets.csv"];

test("the example prints one screen with the verdict first, and exits with 99", async () => {
  const year = ["--from", "2025-01-01", "--until", "2026-01-01"];
  const { code, stdout, stderr } = await quorate(
    ["backtest", ...EXAMPLE, ...year, "-n", "400", "-q"],
    REPOSITORY,
  );
  expect([code, stderr]).toEqual([99, ""]);
  const lines = stdout.trimEnd().split("\n");
  expect(lines[1]).toMatch(/^! The log is inconsistent with the model/);
  expect(stdout.replaceAll(/\s+/g, " ")).toMatch(
    /kubernetes-api outages: observed 10, above the predicted 0 to \d\. Top cause in the log: "deployment" \(8\)/,
  );
  expect(stdout).toMatch(/^host failures\n +count +1\d to \d\d +18 +0\.\d\d +0\.\d+x\.\.1\.\dx$/m);
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);

  // The suggested values must each be on one line, and `validate` must accept them as printed.
  const [mtbf] = /mtbf: \{.*?\}/.exec(stdout) ?? [];
  const [factor] = /[\d.]+x\.\.[\d.]+x/.exec(stdout) ?? [];
  writeScenario(
    inFolder("advised.yaml"),
    `clusters: {prod: {platform: vsphere, hosts: {esx: {count: 3, failures: {unknown: ${factor}}}}}}
services: {api: {needs: 1 of esx, failures: {outage: {${mtbf}, mttr: 1h}}}}
`,
  );
  expect(await quorate(["validate", "advised.yaml"], inFolder())).toMatchObject({ code: 0, stderr: "" });
});

test("the JSON is the same for any number of threads, and its mtbf is valid in a scenario", async () => {
  writeScenario(inFolder("site.yaml"), plainSite("4d"));
  writeFileSync(inFolder("up.json"), range({ "ESX01.example.com:9100": `1100${"1".repeat(90)}0011` }, 3600));
  const run = (workers: string) =>
    quorate(["backtest", "site.yaml", "up.json", "--json", "-q", "-n", "200", "-w", workers], inFolder());
  const { code, stdout } = await run("1");
  expect((await run("2")).stdout).toBe(stdout);
  const { alarm, subjects } = JSON.parse(stdout);
  expect([code, alarm]).toEqual([0, false]);
  expect(subjects).toMatchObject([
    { name: "hosts", parts: 1, figures: { failures: { had: 2 }, down_s: { had: 14_400 } } },
  ]);
  writeScenario(inFolder("fitted.yaml"), plainSite(subjects[0].mtbf));
  expect((await quorate(["validate", "fitted.yaml"], inFolder())).code).toBe(0);
});

test("with many subjects, one screen shows those with an alarm and suggests only a lower bound for an MTBF without failures", async () => {
  const services = Array.from({ length: 6 }, (_, i) => `  one-${i + 1}: {needs: esx-0${i + 1}}\n`).join("");
  writeScenario(inFolder("site.yaml"), plainSite("1y", services));
  writeFileSync(inFolder("log.csv"), "host,start,end\nesx-01,2025-03-01 10:00,2025-03-01 11:00\n");
  const options = [
    "--from",
    "2025-01-01",
    "--until",
    "2026-01-01",
    "--of",
    "hosts,services",
    "-n",
    "200",
    "-q",
  ];
  const { stdout } = await quorate(["backtest", "site.yaml", "log.csv", ...options], inFolder());
  expect(stdout).toMatch(
    /^host failures\n +count .* !.*\n[\s\S]*^all outages\n +count .* !.*\n[\s\S]*^7 more groups/m,
  );
  expect(stdout.trimEnd().split("\n").length).toBeLessThanOrEqual(24);
  expect(stdout.replaceAll(/\s+/g, " ")).toContain("suggests an MTBF above 4.2y");
});

test.each<[string[], RegExp]>([
  [[EXAMPLE[0], "none.csv"], /^none\.csv:1:1 there is no such file/],
  [[EXAMPLE[0], EXAMPLE[0]], /^examples\/backtest\/site\.yaml:\d+:\d+ /],
  [[...EXAMPLE, "--name", "esx"], /esx07=prod\/esx-07/],
  [[...EXAMPLE, "--from", "2025"], /such as 2026-03-01/],
  [[...EXAMPLE, "--from", "2030-01-01"], /observation period is empty or unknown/],
])("rejects the arguments %j with exit code 2", async (args, message) => {
  const { code, stdout, stderr } = await quorate(["backtest", ...args], REPOSITORY);
  expect([code, stdout]).toEqual([2, ""]);
  expect(stderr).toMatch(message);
});

test("a runaway simulation is an input error", async () => {
  const hosts = "{esx: {count: 2, failures: {failure: {mtbf: 0.0001s, mttr: 0.0001s}}}}";
  writeScenario(inFolder("site.yaml"), `horizon: 1s\nclusters: {site: {platform: plain, hosts: ${hosts}}}\n`);
  writeFileSync(inFolder("log.csv"), "host,start,end\nesx-01,2025-03-01 10:00,2025-03-01 11:00\n");
  const options = ["--from", "2025-01-01", "--until", "2026-01-01", "-q", "-w", "1"];
  const { code, stderr } = await quorate(["backtest", "site.yaml", "log.csv", ...options], inFolder());
  expect([code, stderr]).toEqual([2, expect.stringMatching(/million events/)]);
});

test("a script takes the step of alerts from the scenario, and warns of gaps in samples", async () => {
  const validate = (log: string, keys: string) => {
    writeFileSync(inFolder("log.json"), log);
    writeScenario(inFolder("site.yaml"), plainSite("1y", `horizon: 1h\nscript: {file: log.json${keys}}\n`));
    return quorate(["validate", "site.yaml", "--json"], inFolder());
  };
  const alerts = rangeResponse(series({ alertname: "Down", node: "esx-01" }, "1..1...1", 86_400));
  expect(await validate(alerts, "")).toMatchObject({ code: 2, stdout: expect.stringContaining("step: 1h") });
  expect((await validate(alerts, ", step: 1h")).code).toBe(0);
  expect((await validate(range({ "esx-01": "1101...11" }, 3600), "")).stdout).toMatch(
    /No series has samples for 3 h .* replayed without outages/,
  );
});
