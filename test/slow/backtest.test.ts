/**
 * Measures how often a backtest raises an alarm, on logs simulated from the model itself and on logs with
 * doubled failure rates.
 */
import { cpSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { BACKTEST_FALSE_ALARM_RATE } from "../../src/analysis/backtest/backtest.ts";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { consoleBlocksIn, withOutput } from "../support/console-blocks.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { A_YEAR, countAlarms, modelOf, plainSite } from "../unit/analysis/backtest/logs.ts";

const inFolder = useTemporaryFolder();

test.for([
  ["backtest", 99],
  ["calibrate", 0],
])("docs/guides/calibrate.md shows the output of %s", { tags: ["docs"] }, async ([name, exit]) => {
  const file = `${REPOSITORY}/docs/guides/calibrate.md`;
  const page = readFileSync(file, "utf8");
  const block = consoleBlocksIn(page).find(({ args }) => args[0] === name);
  cpSync(`${REPOSITORY}/examples/backtest`, inFolder("examples/backtest"), { recursive: true });
  const { code, stdout } = await quorate([...block.args, "-q"], inFolder());
  expect(code).toBe(exit);
  // The guide leaves out the notes after the last table.
  const tables = stdout.slice(0, stdout.lastIndexOf("\n\n"));
  expectGeneratedAtRelease(file, withOutput(page, block, `${tables}\n[...]`));
});

/**
 * Returns a model with racks, switches, restarts, a quorum, software failures and working hours. `factor`
 * multiplies the failure rates of hosts and software.
 */
const vsphere = (factor: number) =>
  modelOf(`people: {staff: {hours: Mon..Fri 08:00..18:00, response: 5m, onCall: 1h}}
domains: {rack: {count: 3, needs: switch}, switch: {count: 3, in: rack}}
clusters:
  prod:
    platform: vsphere
    rebalancing: none
    hosts:
      esx: {count: 24, cpu: 32, memory: 512GiB, in: rack, failures: {crash: {mtbf: ${16 / factor} months}, hardware: {afr: ${8 * factor}%}}}
    instances: {control-plane: {count: 3, cpu: 8, memory: 16GB, apart: rack}}
services:
  api: {quorum: {etcd: control-plane}, failures: ${factor}x software-default}
`);

const plain = (years: number) => modelOf(plainSite(`${years}y`));
const uncertain = modelOf(plainSite("{unknown: 0.5y..2y}"));
const YEARS = 2000;

// Logs that are tested against the same replications are slightly correlated. Few logs share them, so the
// standard error is hardly larger than for independent logs.
test.each([
  ["20 hosts", () => countAlarms(plain(1), plain(1), YEARS, A_YEAR, 5)],
  ["20 hosts, the period not told", () => countAlarms(plain(1), plain(1), YEARS, {})],
  [
    "20 hosts, a rate that is not known",
    () => countAlarms(uncertain, uncertain, YEARS, { ...A_YEAR, histories: 1000 }, 50),
  ],
  ["vSphere", () => countAlarms(vsphere(1), vsphere(1), YEARS, { ...A_YEAR, histories: 1000 }, 100)],
])("false alarms on the model's own logs occur at about the stated rate (%s)", (_, count) => {
  const share = count() / YEARS;
  reportMeasurement(`alarms on ${(100 * share).toFixed(1)} % of ${YEARS} years`);
  expect(share).toBeLessThan(
    BACKTEST_FALSE_ALARM_RATE +
      3 * Math.sqrt((BACKTEST_FALSE_ALARM_RATE * (1 - BACKTEST_FALSE_ALARM_RATE)) / YEARS),
  );
  expect(share).toBeGreaterThan(BACKTEST_FALSE_ALARM_RATE / 2);
});

test.each([
  ["20 hosts", () => countAlarms(plain(1), plain(0.5), 500, { ...A_YEAR, histories: 4000 }, 100)],
  ["vSphere", () => countAlarms(vsphere(1), vsphere(2), 500, { ...A_YEAR, histories: 4000 }, 250)],
])("most logs with doubled failure rates raise an alarm (%s)", (_, count) => {
  const share = count() / 500;
  reportMeasurement(`alarms on ${(100 * share).toFixed(0)} % of 500 years`);
  expect(share).toBeGreaterThan(0.7);
});
