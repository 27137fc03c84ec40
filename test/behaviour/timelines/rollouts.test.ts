/** Changes in windows and stages, of instances, domains and services. Every clock is fixed; day 0 is a Monday. */
import { expect, test } from "vitest";
import { DAY, History } from "./history.ts";
import type { Part } from "./story.ts";

const HOUR = 3600;

const site = (change: Part, more: Part = {}) =>
  new History({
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

const hoursOf = (history: History, what: RegExp) => history.times(what).map((time) => time / HOUR);
const bad = (more: Part) => ({ failures: { bug: { chance: "100%", repair: "1h", ...more } } });

test.each([
  ["a", /maintenance/],
  ["vm", /lost/],
])("work on %s stops with Friday's window, and goes on in Monday's", (to, begins) => {
  const history = site({ to, first: "100h", takes: "4h", hours: "Mon..Fri 22:00..04:00" });
  expect(hoursOf(history, begins).map(Math.floor)).toEqual([118, 122, 190]);
});

test("rounds that fall due at the weekend are one on Monday", () => {
  const history = site({ to: "shop", every: "1d", first: "4d", hours: "Mon..Fri 10:00..16:00" });
  expect(hoursOf(history, /incident/).slice(0, 3)).toEqual([106, 178, 202]);
});

test("a canary, then the rest of its cluster, then the next cluster, with pauses", () => {
  const history = site({ to: ["a-02", "a", "b"], atOnce: 2, takes: "1h", pause: "10h" });
  expect(hoursOf(history, /maintenance/)).toEqual([24, 35, 35, 46, 46]);
  expect(hoursOf(history, /maintenance of a-02/)).toEqual([24]);
});

test("two changes of one cluster take turns, each in its own time", () => {
  const change = { to: "b", every: "30d", first: "1d" };
  const history = site(
    {},
    { changes: { one: { ...change, takes: "1h" }, other: { ...change, takes: "5h" } } },
  );
  expect(hoursOf(history, /back/)).toEqual([25, 26, 31, 36]);
});

test("instances restart one after the other, and wait for one that is down", () => {
  const history = site({ to: "vm" }, { script: [{ at: "1d30s", fail: "vm-3", for: "1h" }] });
  expect(history.since(DAY, /lost/)).toEqual(["0 vm-1 lost", "3630 vm-2 lost", "3690 vm-3 lost"]);
});

test("a flaw that shows at once stops at the first; one that shows late has reached all, which are rolled back together", () => {
  expect(site({ to: "vm", ...bad({ noticed: "30m" }) }).since(DAY, /lost|shop/)).toEqual(["0 vm-1 lost"]);
  const late = site(
    { to: "vm", ...bad({ after: "10m", noticed: "30m" }) },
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
  const history = site({ to: "tenant", pause, ...bad({ noticed: "30m" }) }, { services });
  expect(history.since(DAY, /up/)).toEqual(
    Array.from({ length: reached }, (_, i) => `5400 tenant-${i + 1} up`),
  );
});

test.each([
  ["nothing", {}, []],
  ["a slip", { slip: { chance: "100%", when: "work", hits: "another", repair: "2m" } }, [120, 120]],
])("work on two switches, and %s", (_, failures, durations) => {
  const more = { domains: { switch: { count: 2, failures } }, services: { net: { needs: "1 of switch" } } };
  const { outages } = site({ to: "switch", takes: "10m" }, more).tables();
  expect(outages.map(({ duration_s }) => duration_s)).toEqual(durations);
});

test("work on a switch finds out that its partner has long been dead", () => {
  const domains = {
    "switch-a": {},
    "switch-b": { failures: { dead: { lifetime: "20h", tested: "1y", repair: "4m" } } },
  };
  const history = site(
    { to: "switch", takes: "10m" },
    { domains, services: { net: { needs: "1 of switch" } } },
  );
  expect(history.since(1, /net/)).toEqual(["86399 net down", "86639 net up"]);
});

test("only: infrastructure keeps maintenance, and nothing else of it", () => {
  const history = site({ to: ["b", "vm", "shop"], takes: "1h", ...bad({}) }, { only: "infrastructure" });
  expect(history.since(DAY, /down|lost|back/)).toEqual(["3600 b-01 back", "7200 b-02 back"]);
});

test("a canary that is down holds up its group", () => {
  expect(site({ to: ["vm-1", "vm"], ...bad({ noticed: "5h" }) }).since(DAY, /lost/)).toEqual(["0 vm-1 lost"]);
});

test("a release that waits for a standby finds what is wrong with it", () => {
  const domains = { backup: { failures: { dead: { lifetime: "20h", tested: "1y", repair: "2h" } } } };
  const history = site({ to: "spare" }, { domains, services: { spare: { needs: "backup", standby: true } } });
  expect(hoursOf(history, /incident of spare/)).toEqual([26]);
});

test("a change renews what it does not work on, at the end of its round", () => {
  const failures = { certificate: { lifetime: "10d", renewed: "work", repair: "1h" } };
  const history = site({ to: "b", takes: "1h" }, { services: { shop: { needs: "vm", failures } } });
  expect(hoursOf(history, /shop down/)).toEqual([266]);
});

test.each([
  ["work", ["3660 tenant-1 up", "3720 tenant-2 up", "86460 tenant-2 up"]],
  ["vm", ["60 tenant-1 up", "120 tenant-2 up", "90000 tenant-2 up"]],
])("a failure of each tenant when: %s is about its own instance", (when, expected) => {
  const history = site(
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
  expect(history.since(DAY, /up/).slice(-3)).toEqual(expected);
});
