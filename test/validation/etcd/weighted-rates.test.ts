/** Compares the rates of elections, quorum losses and platform events with closed forms. */

import { expect, test } from "vitest";
import { YEAR } from "../../../src/text/units.ts";
import { runModel } from "../rare-events/beyond-the-branch/run.ts";

/** A host fails once a year, and the room that holds all three every `roomYears`. Nothing else fails. */
const site = (roomYears) => `
domains: {room: {failures: {outage: {mtbf: ${roomYears}y, repair: 1h}}}}
clusters:
  c:
    platform: plain
    hosts: {h: {count: 3, in: room, failures: {crash: {mtbf: 1y, repair: 1m}}}}
services: {api: {quorum: {etcd: h}}}`;

function expectCovered({ estimate, lower, upper }, exact) {
  expect(lower).toBeLessThanOrEqual(exact);
  expect(upper).toBeGreaterThanOrEqual(exact);
  expect(Math.abs(estimate / exact - 1)).toBeLessThan(0.15);
}

test.each([
  ["plain Monte Carlo", 2, { method: "plain", replications: 1500 }],
  ["importance sampling", 200, { replications: 200 }],
])("%s finds the rates of elections and losses", async (_, roomYears, options) => {
  const { quorums, platform, run } = await runModel(site(roomYears), { confidence: 0.99, ...options });
  expect(run.failures === "forced").toBe(options.method === undefined);
  const [{ metrics, each }] = quorums;
  const electionsBy = (trigger) => each.leader_elections_per_year.find(({ of }) => of === trigger).value;
  // Only the leader's host causes an election, and one follows each loss. Any of three hosts, followed by
  // either other within its minute of repair, also causes a loss.
  const overlaps = (3 * 2 * 60) / YEAR;
  expectCovered(electionsBy("host failure"), 1);
  expectCovered(electionsBy("domain failure"), 1 / roomYears);
  expectCovered(metrics.leader_elections_per_year, 1 + 1 / roomYears);
  expectCovered(metrics.majority_losses_per_year, 1 / roomYears + overlaps);
  expectCovered(platform.host_failures_per_year, 3 + 3 / roomYears);
  expect(platform.quorum_losses_per_year).toEqual(metrics.majority_losses_per_year);
  expect(platform.elections_per_year).toEqual(metrics.leader_elections_per_year);
});

test("the rates of a platform include a rare failure that hits every VM", async () => {
  const { platform } = await runModel(
    `
domains: {room: {failures: {outage: {mtbf: 500y, repair: 1h}}}}
clusters:
  c:
    platform: vsphere
    management: none
    storage: {replicated: {copies: 3}}
    hosts: {h: {count: 3, in: room, failures: none}}
    instances: {vm: 30}
services: {app: {needs: 1 of vm}}`,
    { confidence: 0.99 },
  );
  expectCovered(platform.volume_outages_per_year, 30 / 500);
  expectCovered(platform.host_failures_per_year, 3 / 500);
});
