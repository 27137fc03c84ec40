/** Tests `quorate calibrate`, its nested includes, and the log options that it shares. */

import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { ciTest } from "../support/cases.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const run = (command) => quorate(command.split(" "), inFolder());
const write = (name, text) => writeFileSync(inFolder(name), text);
const PERIOD = "--from 2025-01-01 --until 2026-01-01";
const calibrated = async (more, file = "site.yaml") =>
  JSON.parse((await run(`calibrate ${file} log.csv ${PERIOD} --json --force -q ${more}`.trim())).stdout);

/** The scenario has 10 outages of 1 h a year. The log has 48 of 2 h, which take down both services. */
beforeEach(() => {
  mkdirSync(inFolder("estate"));
  write(
    "estate/hosts.yaml",
    "clusters: {c: {platform: plain, hosts: {h: {failures: {f: {mtbf: 876h, repair: 1h}}}}}}",
  );
  write("estate/all.yaml", "include: hosts.yaml");
  write(
    "site.yaml",
    "include: estate/all.yaml\nservices: {api: {needs: h, objective: 99.5%}, web: {needs: h}}\nvariants: {longer: {horizon: 2y}}",
  );
  const at = (week, hour) => new Date(Date.UTC(2025, 0, 2 + 7 * week, hour)).toISOString();
  const rows = Array.from({ length: 48 }, (_, week) =>
    ["api", "web"].map(
      (name) => `${name},${at(week, 0)},${week === 47 ? "" : at(week, 2)},${week < 12 ? "Major" : "minor"}`,
    ),
  );
  write("log.csv", ["service,start,end,severity", ...rows.flat()].join("\n"));
});

ciTest(
  "counts each incident once, and writes a scenario that has the log's downtime and the original's variants",
  async () => {
    const { outages, factors, services } = await calibrated("");
    expect(outages).toMatchObject({ observed: 48, timed: 47 });
    expect(services[0].before.mean_s / 36_000).toBeCloseTo(1, 1);
    expect(services[0].after.mean_s / (96 * 3600)).toBeCloseTo(1, 1);
    expect([services[0].before.breach_chance, services[0].after.breach_chance]).toEqual([
      0,
      expect.closeTo(1, 1),
    ]);
    expect((await run("run site-calibrated.yaml --variant longer -n 200 -q --no-report")).stdout).toMatch(
      /^api +(3\.[89]|4(\.0)?) d /m,
    );
    expect((await calibrated("", "site-calibrated.yaml")).factors).toEqual(factors);
  },
  120_000,
);

ciTest(
  "--where filters rows, and an empty log is evidence only for a stated period",
  async () => {
    expect((await calibrated("--where severity!=minor")).outages.observed).toBe(12);
    const { factors, notes } = await calibrated("--where severity=fatal");
    expect(factors.rates[1]).toBeLessThan(0.4);
    expect(notes.join()).toContain('No row has "fatal"');
    write("log.csv", "service,start,end\n");
    expect(await run("calibrate site.yaml log.csv --force")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--from"),
    });
    expect((await run(`backtest site.yaml log.csv ${PERIOD} --of api -n 200 -q`)).code).toBe(99);
    // The one-sided 95 % bound is a year divided by ln 20.
    expect((await run(`fit log.csv ${PERIOD} --population 1`)).stdout).toMatch(/121\sd/);
  },
  120_000,
);

test("fit censors an ongoing repair, but leaves out an unknown one", async () => {
  const fitted = async (meaning) =>
    (await run(`fit log.csv ${PERIOD} --where service=api --simulations 99 --missing-end ${meaning}`)).stdout;
  expect(await fitted("ongoing")).toContain("47 repairs, 1 right-censored");
  expect(await fitted("unknown")).toContain("47 repairs, 0 right-censored");
});

test.each([
  ["include: ../site.yaml", "", /estate\/all.yaml:1:10 .*cycle/],
  ["include: gone.yaml", "", /estate\/all.yaml:1:10 .*estate\/gone.yaml/],
  ["include: ../../outside.yaml", "", /cannot be read/],
  ["include: hosts.yaml", " --force --out estate/../site.yaml", /is an input/],
  [
    "clusters: {c: {platform: plain, hosts: {h: {failures: {f: {mtbf: 100y, repair: 1h}}}}}}",
    "",
    /cannot explain the log/,
  ],
])("refuses %s%s", async (estate, flags, message) => {
  write("estate/all.yaml", estate);
  expect(await run(`calibrate site.yaml log.csv -q${flags}`)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(message),
  });
  expect(existsSync(inFolder("site-calibrated.yaml"))).toBe(false);
});
