/**
 * Tests rollouts with maintenance windows and stages, on hosts, instances, domains and services. Every timer
 * is fixed, and day 0 is a Monday.
 */
import { expect, test } from "vitest";
import type { Fragment } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const HOUR = 3600;

const runChange = (change: Fragment, more: Fragment = {}) =>
  new TestTimeline({
    horizon: "14d",
    clusters: {
      a: { platform: "plain", hosts: { a: { count: 3 } } },
      c: { platform: "plain", hosts: { c: {} }, instances: { vm: { count: 3, start: "1m" } } },
      b: { platform: "plain", hosts: { b: { count: 2 } } },
    },
    changes: { work: { every: "30d", first: "1d", ...change } },
    services: { shop: { needs: "2 of vm" } },
    ...more,
  }).run();

const hoursOf = (timeline: TestTimeline, matching: RegExp) =>
  timeline.times(matching).map((time) => time / HOUR);
const badChange = (more: Fragment) => ({ failures: { bug: { chance: "100%", repair: "1h", ...more } } });

test.each([
  ["a", /maintenance/],
  ["vm", /lost/],
])("work on %s stops when Friday's window closes and resumes in Monday's", (to, begins) => {
  const timeline = runChange({ to, first: "100h", takes: "4h", hours: "Mon..Fri 22:00..04:00" });
  expect(hoursOf(timeline, begins).map(Math.floor)).toEqual([118, 122, 190]);
});

test("rollouts that fall due on the weekend are merged into one on Monday", () => {
  const timeline = runChange({ to: "shop", every: "1d", first: "4d", hours: "Mon..Fri 10:00..16:00" });
  expect(hoursOf(timeline, /incident/).slice(0, 3)).toEqual([106, 178, 202]);
});

test("a staged rollout patches a canary, the rest of its cluster and the next cluster, with pauses between them", () => {
  const timeline = runChange({ to: ["a-02", "a", "b"], atOnce: 2, takes: "1h", pause: "10h" });
  expect(hoursOf(timeline, /maintenance/)).toEqual([24, 35, 35, 46, 46]);
  expect(hoursOf(timeline, /maintenance of a-02/)).toEqual([24]);
});

test("two changes of one cluster run one after the other, each with its own duration", () => {
  const change = { to: "b", every: "30d", first: "1d" };
  const timeline = runChange(
    {},
    { changes: { one: { ...change, takes: "1h" }, other: { ...change, takes: "5h" } } },
  );
  expect(hoursOf(timeline, /back/)).toEqual([25, 26, 31, 36]);
});

test("instances restart one at a time, and the rollout waits while any of them is down", () => {
  const timeline = runChange({ to: "vm" }, { script: [{ at: "1d30s", fail: "vm-3", for: "1h" }] });
  expect(timeline.since(DAY, /lost/)).toEqual(["0 vm-1 lost", "3630 vm-2 lost", "3690 vm-3 lost"]);
});

test("a bad change that shows immediately stops at the first instance, and a late one reaches all and is rolled back together", () => {
  expect(runChange({ to: "vm", ...badChange({ noticed: "30m" }) }).since(DAY, /lost|shop/)).toEqual([
    "0 vm-1 lost",
  ]);
  const late = runChange(
    { to: "vm", ...badChange({ after: "10m", noticed: "30m" }) },
    { people: { team: { response: "5m" } } },
  );
  expect(late.tables().outages).toMatchObject([
    { start_s: DAY + 720, cause: "work bug", part: "c", detection_s: 1740, operator_s: 300, repair_s: HOUR },
  ]);
});

test.each([
  ["1h", 1],
  ["20m", 2],
  ["1m", 4],
])("with pauses of %s a bad release reaches %i of four clusters", (pause, reached) => {
  const services = { tenant: { count: 4, needs: "1 of b" } };
  const timeline = runChange({ to: "tenant", pause, ...badChange({ noticed: "30m" }) }, { services });
  expect(timeline.since(DAY, /up/)).toEqual(
    Array.from({ length: reached }, (_, i) => `5400 tenant-${i + 1} up`),
  );
});

test.each([
  ["nothing", {}, []],
  ["a slip", { slip: { chance: "100%", when: "work", hits: "another", repair: "2m" } }, [120, 120]],
])(
  "work on two redundant switches causes an outage only through an operator error (injected: %s)",
  (_, failures, durations) => {
    const more = { domains: { switch: { count: 2, failures } }, services: { net: { needs: "1 of switch" } } };
    const { outages } = runChange({ to: "switch", takes: "10m" }, more).tables();
    expect(outages.map(({ duration_s }) => duration_s)).toEqual(durations);
  },
);

test("work on a switch reveals a hidden fault in its partner", () => {
  const domains = {
    "switch-a": {},
    "switch-b": { failures: { dead: { lifetime: "20h", tested: "1y", repair: "4m" } } },
  };
  const timeline = runChange(
    { to: "switch", takes: "10m" },
    { domains, services: { net: { needs: "1 of switch" } } },
  );
  expect(timeline.since(1, /net/)).toEqual(["86399 net down", "86639 net up"]);
});

test("`only: infrastructure` keeps host maintenance, but drops bad changes and work on instances and services", () => {
  const timeline = runChange(
    { to: ["b", "vm", "shop"], takes: "1h", ...badChange({}) },
    { only: "infrastructure" },
  );
  expect(timeline.since(DAY, /down|lost|back/)).toEqual(["3600 b-01 back", "7200 b-02 back"]);
});

test("a canary that is down blocks the rest of its group", () => {
  expect(runChange({ to: ["vm-1", "vm"], ...badChange({ noticed: "5h" }) }).since(DAY, /lost/)).toEqual([
    "0 vm-1 lost",
  ]);
});

test("a release that waits for a standby service reveals the hidden fault in its dependency", () => {
  const domains = { backup: { failures: { dead: { lifetime: "20h", tested: "1y", repair: "2h" } } } };
  const timeline = runChange(
    { to: "spare" },
    { domains, services: { spare: { needs: "backup", standby: true } } },
  );
  expect(hoursOf(timeline, /incident of spare/)).toEqual([26]);
});

test("a change renews components that it does not target when its rollout ends", () => {
  const failures = { certificate: { lifetime: "10d", renewed: "work", repair: "1h" } };
  const timeline = runChange({ to: "b", takes: "1h" }, { services: { shop: { needs: "vm", failures } } });
  expect(hoursOf(timeline, /shop down/)).toEqual([266]);
});

test.each([
  ["work", ["3660 tenant-1 up", "3720 tenant-2 up", "86460 tenant-2 up"]],
  ["vm", ["60 tenant-1 up", "120 tenant-2 up", "90000 tenant-2 up"]],
])(
  "a per-tenant failure with `when: %s` is triggered only through that tenant's instance",
  (when, expected) => {
    const timeline = runChange(
      { to: "vm" },
      {
        clusters: {
          c: { platform: "plain", hosts: { c: {} }, instances: { vm: { per: "tenant", start: "1m" } } },
        },
        services: {
          tenant: { count: 2, needs: "vm", failures: { slip: { chance: "100%", when, repair: "1h" } } },
        },
        script: [{ at: "2d", fail: "tenant-2-vm-1", for: "1m" }],
      },
    );
    expect(timeline.since(DAY, /up/).slice(-3)).toEqual(expected);
  },
);
