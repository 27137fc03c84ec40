/** The sites of a fleet are partitioned, updated and voted on independently. */

import { expect, test } from "vitest";
import { DAY, Drill, fail, HOUR } from "../../support/drill.ts";
import { modelFor, simulate } from "../../support/simulate.ts";

const spokes = (count) => `
horizon: 1d
domains: {hub: {kind: room}, shop: {kind: site, count: ${count}}, wan: {between: [hub, shop]}}
clusters:
  pair:
    per: shop
    platform: vsphere
    management: none
    spare: 0
    storage: {vsan: {witness: hub}}
    hosts: {host: 2}
    instances: {pos: {in: {host-01: 1}}}
services: {store: {per: shop, needs: pos}}`;

test("among 100 spokes, a pair loses its majority only if its own link and a host are down", () => {
  const drill = new Drill(spokes(100), [
    fail("wan-70", HOUR, 4 * HOUR),
    fail("pair-70/host-02", 2 * HOUR, 10 * HOUR),
    fail("pair-71/host-02", 2 * HOUR, 10 * HOUR),
  ]);
  const down = (store) => drill.durations(store).reduce((sum, each) => sum + each, 0);
  expect(down("store-70")).toBeGreaterThanOrEqual(3 * HOUR);
  expect(down("store-71")).toBeLessThan(60);
  expect(down("store-6")).toBe(0);
});

test("one cluster cannot span more than 30 linked locations", () => {
  const text = `
domains: {hub: {kind: room}, shop: {kind: site, count: 30}, wan: {between: [hub, shop]}}
clusters: {wide: {platform: plain, hosts: {core: {in: hub}, box: {per: shop}}}}`;
  expect(() => modelFor(text, {})).toThrow(/clusters\.wide: the cluster spans 31 locations/);
  expect(modelFor(text.replace("count: 30", "count: 29"), {}).hosts).toHaveLength(30);
});

const waves = (change) => `
horizon: 10d
initialState: new
domains: {shop: {kind: site, count: 4, failures: none}}
clusters:
  edge: {per: shop, platform: plain, hosts: {host: {count: 2, failures: none, start: 0s}}}
changes: {upgrade: {every: 1y, first: 1d, takes: 1h, pause: 1d, ${change}}}
services: {whole: {per: shop, needs: host}, part: {per: shop, needs: 1 of host}}`;

/** Returns the time of each service's first outage, and its downtime, in hours. */
function outagesOf(change) {
  const { outages } = simulate(waves(change), 1);
  return Array.from({ length: 8 }, (_, service) => {
    const rows = [...outages.service.keys()].filter((row) => outages.service[row] === service);
    const seconds = rows.reduce((sum, row) => sum + outages.duration_s[row], 0);
    return [(outages.start_s[rows[0]] - DAY) / HOUR, seconds / HOUR];
  });
}

test("the clusters of a wave are updated side by side, one host at a time in each", () => {
  const outages = outagesOf("to: [edge-1, 75% of edge, edge]");
  expect(outages.slice(0, 4)).toEqual([
    [0, 2],
    [26, 2],
    [26, 2],
    [52, 2],
  ]);
  expect(outages.slice(4).map(([, hours]) => hours)).toEqual([0, 0, 0, 0]);
});

test("atOnce counts within each cluster of a wave", () => {
  expect(outagesOf("to: [edge-1, edge], atOnce: 2").slice(4)).toEqual([
    [0, 1],
    [25, 1],
    [25, 1],
    [25, 1],
  ]);
});

test("a bad release that is noticed in one wave reaches all of its clusters, and no later wave", () => {
  const bug = "failures: {bug: {chance: 100%, noticed: 12h, repair: 6h}}";
  const reached = outagesOf(`to: [edge-1 + edge-2, edge], ${bug}`).slice(0, 4);
  expect(reached.map(([, hours]) => hours > 6)).toEqual([true, true, false, false]);
  expect(reached.slice(2).map(([, hours]) => hours)).toEqual([0, 0]);
});

const witnessed = (hosts) => `
horizon: 1d
clusters:
  edge:
    platform: harvester
    storage: {longhorn: {copies: 2}}
    hosts: {${hosts}}
    instances: {pos: {cpu: 1, memory: 1GB, in: {host-01: 1}}}
services: {store: {needs: pos}}`;

test.each(["witness: {cpu: 2, memory: 4GB}", "tie: {witness: true}"])("%s only votes", (witness) => {
  const scenario = witnessed(`host: 2, ${witness}`);
  const { stores, quorums } = modelFor(scenario, {});
  expect(stores[0].placeOfHost[2]).toBe(-1);
  expect(quorums[0].members).toHaveLength(3);
  const first = fail("edge/host-01", HOUR, 10 * HOUR);
  const drill = new Drill(scenario, [first]);
  expect(drill.durations("management-plane").filter((seconds) => seconds > 60)).toEqual([]);
  expect(drill.durations("store")[0]).toBeLessThan(HOUR);
  const both = new Drill(
    scenario.replace("edge:", "edge:\n    management: none").replace("{longhorn: {copies: 2}}", "shared"),
    [first, fail("edge/host-02", HOUR, 10 * HOUR)],
  );
  expect(both.durations("store")[0]).toBeGreaterThanOrEqual(10 * HOUR);
});

test("the witness is among the three voters of a larger cluster", () => {
  const { quorums } = modelFor(witnessed("host: 4, witness: {}"), {});
  expect(quorums[0].members.map(({ index }) => index)).toContain(4);
  expect(quorums[0].members).toHaveLength(3);
});
