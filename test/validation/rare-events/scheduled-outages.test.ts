/** Checks failures during planned work and scripted outages against closed forms. */
import { expect, test } from "vitest";
import { nightlyTest } from "../../support/cases.ts";
import { expectInterval } from "../closed-forms/expect-exact.ts";
import { runModel } from "./beyond-the-branch/run.ts";

const YEAR = 31_536_000;
const feeds = (failure: string, start: string, outage: string) => `
domains: {feed: {count: 2, failures: {from: none, dip: {${failure}}}}}
clusters: {c: {platform: plain, hosts: {h: {count: 1, needs: 1 of feed, start: ${start}}}}}
services: {s: {needs: h}}
${outage}`;
const DIP = "mtbf: 12 per year, repair: 1m";
const rate = 12 / YEAR;
const twoDips = 2 * 12 * rate * 60 * 7230;
const INSPECTION = feeds(DIP, "2h", "changes: {inspection: {to: feed, every: 1y, takes: 2h}}");
// Two dips that are t apart in one inspection share 7260 - t seconds of downtime.
const sharedByDips = rate ** 2 * ((7200 ** 2 * 7260) / 2 - 7200 ** 3 / 6);
const duringInspections = twoDips + 2 * (7200 * rate * 7260 - sharedByDips);
const UPDATE = `
clusters:
  c:
    platform: plain
    hosts: {h: 2}
    instances: {web: {count: 2, apart: host, failures: {crash: {mtbf: 30d, repair: 2m}}}}
changes: {u: {to: web, every: 90d, takes: 30m}}
services: {s: {needs: 1 of web}}`;
// The end of an update cuts short a crash in its last two minutes.
const duringUpdates =
  YEAR * (120 / 2_592_000) ** 2 + (2 * (365 / 90) * (1800 * 120 - 120 ** 2 / 2)) / 2_592_000;

test.each([
  ["an inspection of a domain", INSPECTION, duringInspections],
  [
    "a scripted outage",
    feeds(DIP, "2h", "script: [{at: 100d, fail: feed-1, for: 2h}]"),
    twoDips + 7260 * rate * 7260,
  ],
  [
    "a scripted outage that is shorter than a repair",
    feeds("mtbf: 100y, repair: 4h", "0s", "script: [{at: 100d, fail: feed-1, for: 10m}]"),
    YEAR * (144 / YEAR) ** 2 + 600 * (144 / YEAR),
  ],
  [
    "a reboot at a fixed age",
    `
clusters:
  c:
    platform: plain
    hosts:
      a: {count: 1, failures: {crash: {${DIP}}, reboot: {lifetime: 90d, renewed: repair, repair: 1h}}}
      b: {count: 1, failures: {crash: {${DIP}}}}
services: {s: {needs: 1 of a + b}}`,
    720 * rate * 60 + (365 / 90) * 3600 * rate * 60,
  ],
  ["an update of VMs", UPDATE, duringUpdates],
])("30 replications find the failures during %s", async (_, text, exact) => {
  const { metric } = await runModel(text, { seed: "4" });
  expect(Math.abs(metric("downtime_per_year").estimate / exact - 1)).toBeLessThan(0.05);
});

test.each(["1", "5", "7"])("a run finds work that begins during a failure, with seed %s", async (seed) => {
  const text = `
domains:
  feed: {count: 2, failures: {from: none, outage: {mtbf: 2y, repair: 6h}}}
  psu-a: {per: h, needs: feed-1, failures: none}
  psu-b: {per: h, needs: feed-2, failures: none}
clusters: {c: {platform: plain, hosts: {h: {count: 3, start: 0s, needs: 1 of psu-a + psu-b}}}}
changes: {work: {to: feed-1, every: 73d, takes: 8h}}
services: {s: {needs: 1 of h}}`;
  const down = (3 * 3600) / YEAR;
  const { metric } = await runModel(text, { seed, replications: undefined });
  expectInterval(metric("downtime_per_year"), YEAR * down * down + 5 * 8 * 3600 * down, 0.06);
});

nightlyTest.each([
  ["an inspection of a domain", INSPECTION, duringInspections],
  ["an update of VMs", UPDATE, duringUpdates],
])("1,000 replications estimate the downtime during %s within 0.5 percent", async (_, text, exact) => {
  const { metric } = await runModel(text, { seed: "4", replications: 1000 });
  expect(Math.abs(metric("downtime_per_year").estimate / exact - 1)).toBeLessThan(0.005);
});
