/** Tests the account's entry for the worst placement that can arise and last. */
import { expect, test } from "vitest";
import { accountsOf } from "../../../src/engine/rare-events/evidence/account.ts";
import { settlingOf } from "../../../src/engine/settling/settling.ts";
import { YEAR } from "../../../src/text/units.ts";
import { modelFor } from "../../support/simulate.ts";
import { runModel } from "./beyond-the-branch/run.ts";
import { GATHERED_SECONDS, gathering, SWAPPED_SECONDS, swap } from "./lasting-placements.ts";

function entriesOf(text) {
  const model = modelFor(text, {});
  return { model, entries: accountsOf(model)[0].filter(({ kind }) => kind === "worst-placement") };
}

test("a pair that can swap rooms is aged, and half of all random placements are swapped", () => {
  const { model, entries } = entriesOf(swap());
  expect(settlingOf(model) / YEAR).toBeCloseTo(5, 1);
  expect(entries).toMatchObject([
    { cause: "room outage", remedy: { rule: "spread: {over: room, pinned: true}", instances: "prod/db" } },
  ]);
  expect(entries[0].failures * entries[0].seconds).toBeCloseTo(SWAPPED_SECONDS / 2, 0);
});

test("the outage of a gathered pair ends with its restart, within the drill's allowance", () => {
  const [{ seconds, remedy }] = entriesOf(gathering()).entries;
  expect(remedy.rule).toBe("apart: rack");
  expect(seconds / (2 * 3600)).toBeCloseTo(2, 1);
});

test.each([
  ["the named rule pins the pair", swap({ db: "spread: {over: room, pinned: true}" })],
  ["the named rule keeps the pair apart", gathering({ web: "apart: rack" })],
  ["the disks are local", swap({ db: "apart: room, storage: local, migration: none" })],
  ["DRS repairs the soft rule", gathering({ cluster: "rebalancing: drs" })],
  ["nothing restarts the VMs elsewhere", gathering({ recovery: "none" })],
  ["the pair begins in one rack", gathering({ web: "in: {esx-01: 2}" })],
  [
    "the VMs are too large to share a host",
    gathering({ web: "memory: 200GiB, reserved: {memory: 200GiB}" }).replace("count: 4", "count: 2"),
  ],
])("there is no entry if %s", (_, text) => {
  expect(entriesOf(text).entries).toEqual([]);
});

test("thirty replications without a swap add a tenth of its harm, and the warning names the rule", async () => {
  const { run, metric } = await runModel(swap());
  const { estimate, upper } = metric("downtime_per_year");
  expect(estimate).toBeLessThan(1);
  expect(upper).toBeCloseTo(SWAPPED_SECONDS / 10, -1);
  expect(run.account[0]).toMatchObject({ prevented_by: "spread: {over: room, pinned: true}" });
  expect(run.diagnostics.find(({ code }) => code === "unsampled-placement").message).toContain(
    'give prod/db the rule "spread: {over: room, pinned: true}"',
  );
});

test("a new site keeps the entry of a swap, which no single restart brings about", async () => {
  const { run } = await runModel(`initialState: new\n${swap()}`);
  expect(run.account.map(({ kind }) => kind)).toContain("worst-placement");
});

test("the entry closes once ten replications have the placement", async () => {
  const { run, metric } = await runModel(gathering().replace("300y", "6y"), { replications: 60 });
  expect(run.account.filter(({ kind }) => kind === "worst-placement")).toEqual([]);
  const exact = 50 * GATHERED_SECONDS * (1 - Math.exp((-2 * 5.5) / 6)) + YEAR * (30 / (6 * 8760)) ** 2;
  const { lower, upper } = metric("downtime_per_year");
  expect([lower < exact, exact < upper]).toEqual([true, true]);
});

test("the rule for a switch in each rack names the rack", () => {
  const text = gathering()
    .replace("domains: {", "domains: {tor: {kind: switch, per: rack}, ")
    .replace("in: rack,", "in: rack, needs: tor,");
  const { entries } = entriesOf(text);
  expect(entries.map(({ cause }) => cause)).toContain("tor outage");
  expect(new Set(entries.map(({ remedy }) => remedy.rule))).toEqual(new Set(["apart: rack"]));
});
