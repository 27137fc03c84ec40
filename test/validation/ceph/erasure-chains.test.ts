/** Compares erasure coding on k + m hosts with Markov chains. Rebuilds and resynchronization take no time. */
import { describe, test } from "vitest";
import { exponential, fixed } from "../../../src/kernel/distributions.ts";
import { nightlyTest } from "../../support/cases.ts";
import { simulate, totals, unavailability } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";
import { expectMean } from "../closed-forms/expect-exact.ts";
import { explore, longRunOutages } from "../oracles/markov-chain.ts";

const HOUR = 3600;
const [REPAIR, RESTORE, OBSERVED] = [10, 20, 10_000];
const PRECISION = 0.12;
const INSTANT = {
  pause: fixed(0),
  resync: fixed(0),
  peering: undefined,
  restore: exponential(RESTORE * HOUR),
  salvageChance: 0,
  flappingWithin: 0,
};

/** The state counts the shards that are current and up, current and down, and stale but up. */
function chainOfOutages({ k, n, need }, mtbf) {
  const settled = (up, down, waiting) => {
    const serving = up >= k ? up + waiting : up;
    return [serving, serving >= need ? 0 : down, up >= k ? 0 : waiting];
  };
  const transitions = ([up, down, waiting]) => [
    { to: settled(up - 1, down + 1, waiting), rate: up / mtbf },
    { to: settled(up, down, waiting - 1), rate: waiting / mtbf },
    { to: settled(up + 1, down - 1, waiting), rate: down / REPAIR },
    { to: settled(up, down, waiting + 1), rate: (n - up - down - waiting) / REPAIR },
  ];
  const { states, q } = explore([n, 0, 0], transitions, String);
  return longRunOutages(q, (i) => states[i][0] < need);
}

/** Every failure destroys a shard. A restore takes its time, and then waits for `restoresOn` hosts. */
function chainOfLosses({ k, n, need, restoresOn }, mtbf) {
  const settled = (up, data) => {
    if (data === "intact") return [up, up < k ? "lost" : data];
    return [up, data === "fetched" && up >= restoresOn ? "intact" : data];
  };
  const transitions = ([up, data]) => [
    { to: settled(up - 1, data), rate: up / mtbf },
    { to: settled(up + 1, data), rate: (n - up) / REPAIR },
    { to: settled(up, "fetched"), rate: data === "lost" ? 1 / RESTORE : 0 },
  ];
  const { states, q } = explore([n, "intact"], transitions, String);
  return longRunOutages(q, (i) => states[i][1] !== "intact" || states[i][0] < need);
}

describe.each([
  { platform: "vsphere", product: "vsan", k: 3, n: 4, need: 3, restoresOn: 3 },
  { platform: "vsphere", product: "vsan", k: 4, n: 6, need: 4, restoresOn: 4 },
  { platform: "openstack", product: "ceph", k: 4, n: 6, need: 5, restoresOn: 6 },
  { platform: "openstack", product: "ceph", k: 2, n: 3, need: 2, restoresOn: 3 },
])("$product with $k data shards of $n", (scheme) => {
  const { platform, product, k, n } = scheme;
  const check = product === "ceph" && k === 4 ? test : nightlyTest;
  check.each([
    ["down", 100, simulate, chainOfOutages],
    ["destroyed", 100, simulate, chainOfLosses],
    ["down", 10_000, simulateBranches, chainOfOutages],
    ["destroyed", 10_000, simulateBranches, chainOfLosses],
  ])("matches the chain if hosts are %s every %i h", (effect, mtbf, method, chain) => {
    const failures = `{from: none, fault: {mtbf: ${mtbf}h, mttr: ${REPAIR}h, effect: ${effect}}}`;
    const scenario = `
only: infrastructure
horizon: ${OBSERVED + 500}h
warmUp: 500h
clusters:
  c:
    platform: ${platform}
    management: none
    spare: 0
    diskTimeout: never
    storage: {${product}: {erasure: ${k}+${n - k}}}
    hosts: {osd: {count: ${n}, start: 0s, failures: ${failures}}, compute: {disk: 0B, failures: none}}
    instances: {vm: {in: compute, disk: 0B, start: 0s, failures: none}}
services: {writes: {needs: vm}}`;
    const change = (model) => ({ ...model, stores: model.stores.map((store) => ({ ...store, ...INSTANT })) });
    const result = method(scenario, 40, { change });
    const exact = chain(scheme, mtbf);
    expectMean(unavailability(result), exact.unavailability, PRECISION);
    expectMean(totals(result, "outages"), exact.frequency * OBSERVED, PRECISION);
  });
});
