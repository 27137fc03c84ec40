/** Tests that both methods sample or bound a rare, long repair that blocks the only engineer. */
import { expect, test } from "vitest";
import { sectorsOf } from "../../../src/engine/rare-events/branching/sectors/sectors.ts";
import { accountsOf } from "../../../src/engine/rare-events/evidence/account.ts";
import { DAY, HOUR, YEAR } from "../../../src/text/units.ts";
import { modelFor } from "../../support/simulate.ts";
import { runModel } from "./beyond-the-branch/run.ts";

const site = (repair = "{99.8%: 1h, rest: 60d}", engineers = 1) => `people: {engineer: {count: ${engineers}}}
clusters:
  batch: {platform: plain, hosts: {node: {count: 4, failures: {from: none, fault: {mtbf: 2y, repair: ${repair}}}}}}
  prod: {platform: plain, hosts: {db: {count: 2, failures: {from: none, fault: {mtbf: 6 months, repair: 8h}}}}}
services: {database: {needs: 1 of db, objective: 99.999%}}`;

/** During 0.004 long repairs a year, both hosts have failed by the time t with the chance (1 - e^(-2t))^2. */
function exactDowntime() {
  const t = (60 * DAY) / YEAR;
  const waiting = t + Math.expm1(-2 * t) - Math.expm1(-4 * t) / 4;
  const repairing = 8 * HOUR * Math.expm1(-2 * t) ** 2;
  return 105 + 0.004 * (YEAR * waiting + repairing);
}

test.each([
  ["a rare, long repair", site(), 1],
  ["only short repairs", site("1h"), 2],
  ["enough engineers", site(undefined, 4), 2],
])("with %s, the clusters form the right number of sectors", (_, text, count) => {
  const model = modelFor(text, {});
  expect(sectorsOf(model).count).toBe(count);
  expect(accountsOf(model)[0].some(({ kind }) => kind === "responder-wait")).toBe(count === 1);
});

test.each(["forced", "plain"])("the interval of a short %s run covers the wait", async (method) => {
  const { metric, run } = await runModel(site(), { method, replications: 100 });
  const { lower, upper } = metric("downtime_per_year");
  expect(lower).toBeLessThan(exactDowntime());
  expect(upper).toBeGreaterThan(exactDowntime());
  expect(run.objectives[0].verdict).toBe(method === "forced" ? "missed" : "undecided");
});
