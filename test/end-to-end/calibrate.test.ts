/** Tests `quorate calibrate`, its nested includes, and the log options that it shares. */

import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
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

test("counts each incident once, and writes a scenario that has the log's downtime and the original's variants", async () => {
  const { outages, factors, services } = await calibrated("");
  expect(outages).toMatchObject({ observed: 48, timed: 47 });
  expect(services[0].before.mean_s / 36_000).toBeCloseTo(1, 1);
  expect(services[0].after.mean_s / (96 * 3600)).toBeCloseTo(1, 1);
  expect([services[0].before.breach_chance, services[0].after.breach_chance]).toEqual([
    0,
    expect.closeTo(1, 1),
  ]);
  expect((await run("run site-calibrated.yaml --variant longer -n 200 -q --no-report")).stdout).toMatch(
    /^api .* (3\.[89]|4(\.0)?) d /m,
  );
  expect((await calibrated("", "site-calibrated.yaml")).factors).toEqual(factors);
}, 120_000);

test("--where filters rows, and an empty log is evidence only for a stated period", async () => {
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
}, 120_000);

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

const host = (mode, more = "services: {api: {needs: h, objective: 99.9%}}") =>
  write("site.yaml", `clusters: {c: {platform: plain, hosts: {h: {failures: {f: {${mode}}}}}}}\n${more}`);
/** Writes a log with outages of these `minutes`, evenly spaced over 2025. */
const logOf = (minutes) =>
  write(
    "log.csv",
    [
      "service,start,duration",
      ...minutes.map(
        (each, i) =>
          `api,${new Date(Date.UTC(2025, 0, 2 + Math.floor((360 * i) / minutes.length), 11, 7)).toISOString()},${each}m`,
      ),
    ].join("\n"),
  );
const SIX = [45, 200, 90, 30, 130, 75];
const PATCHED = `changes: {patch: {to: api, every: 730h, takes: 30m}}
services: {api: {needs: h, objective: {availability: 99.9%, window: month}}}`;

test("many short outages do not hide a few long ones", async () => {
  host("mtbf: 73h, mttr: 2h");
  logOf(Array(30).fill([5, 10, 15, 450]).flat());
  const [{ log, after, reproduces_log }] = (await calibrated("")).services;
  expect([log, reproduces_log]).toEqual([{ outages_per_year: 120, mean_s: 240 * 3600 }, true]);
  expect(Math.abs(after.mean_s / log.mean_s - 1)).toBeLessThan(0.1);
});

test("planned work keeps its calendar, and is recognized in the log unless the user objects", async () => {
  host("mtbf: 10y, repair: 2h", PATCHED);
  logOf(Array(12).fill(30));
  const {
    planned,
    outages,
    services: [{ before, after }],
  } = await calibrated("");
  expect([planned, outages.observed]).toEqual([{ in_log: true, expected: 12, found: 12 }, 0]);
  // Only a failure breaches a month.
  expect(Math.abs(before.breach_chance - (1 - Math.exp(-0.1)))).toBeLessThan(0.005);
  for (const { lower_s } of [before, after]) expect(lower_s).toBeCloseTo(6 * 3600, 0);
  expect((await calibrated("--no-planned")).outages.observed).toBe(12);
});

test("a log of incidents alone is not explained by planned work", async () => {
  host("mtbf: 6 months, repair: {median: 1h, p95: 4h}", PATCHED);
  logOf(SIX);
  const { planned, factors } = await calibrated("");
  expect(planned.in_log).toBe(false);
  // These are the percentiles of the prior times a Poisson likelihood, by numerical integration.
  expect([factors.rates[0] / 1.22, factors.rates[1] / 4.85]).toEqual(
    [1, 1].map((one) => expect.closeTo(one, 1)),
  );
});

// In the long run, the failures are proportional to the factor. In the first year, they rise more steeply.
test.each([
  ["settled", [0]],
  ["new", [1, 2]],
])("a run of the written file agrees with the factors for wear that begins %s", async (start, needed) => {
  host(
    "lifetime: {weibull: {shape: 3, mean: 2y}}, repair: {median: 1h, p95: 4h}",
    `initialState: ${start}\nservices: {api: {needs: h, objective: 99.9%}}`,
  );
  logOf(SIX);
  const {
    corrections,
    services: [{ after }],
  } = await calibrated("");
  expect(needed).toContain(corrections);
  expect(Math.abs(after.outages_per_year - 6)).toBeLessThan(Math.sqrt(6));
  const { metrics } = JSON.parse(
    (await run("run site-calibrated.yaml --method plain -n 4000 --json -q --no-report")).stdout,
  );
  expect(metrics.find(({ metric }) => metric === "downtime_per_year").estimate / after.mean_s).toBeCloseTo(
    1,
    1,
  );
});

test("a log that no factor can reproduce gets a warning, as does a period that ends in the future", async () => {
  logOf(Array(40).fill(60));
  const { services, notes } = await calibrated("--of api,web --until 2120-01-01");
  expect(services.map(({ reproduces_log }) => reproduces_log)).toEqual([true, false]);
  expect(notes.join()).toMatch(/Scaling cannot explain this log.* web\..*ends in the future/);
});
