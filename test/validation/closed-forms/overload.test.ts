/**
 * Compares degraded time and starvation with the binomial distribution of the number of hosts that are down.
 * With k of n hosts down and an even load, each instance lacks the fraction 1 - (n - k) c / D of its demand,
 * where c is the capacity of a host and D the total demand.
 */
import { describe, expect, test } from "vitest";
import type { Model } from "../../../src/model/model.ts";
import { cases, nightlyTest } from "../../support/cases.ts";
import { mean, type Simulated, simulate, standardError, totals } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";
import { binomial, unitIntervalUnavailability } from "../oracles/k-of-n.ts";
import { expectMean } from "./expect-exact.ts";

const DAY = 86_400;
const CPU = "{count: 12, cpu: 4, memory: 1GiB, demand: 50%}";
const MEMORY = "{count: 12, cpu: 1, memory: 40GiB, activeMemory: 50%, demand: 0%}";

/**
 * Four hosts of 8 cores and 80 GiB carry 12 instances that need 24 cores or 240 GiB. They fit on three hosts,
 * lack a third on two, and lack two thirds on one. Operators even the load out within seconds.
 */
function site(instances: string, mtbf: string, demand = ""): string {
  return `
horizon: 2y
warmUp: 0.2y
clusters:
  prod:
    platform: vsphere
    management: none
    spare: 0
    rebalancing: none
    overload: {response: 1s}
    ${demand}
    hosts:
      host:
        count: 4
        cpu: 8
        memory: 80GiB
        network: 100Gbps
        reserved: {cpu: 0, memory: 0B}
        failures: {from: none, crash: {mtbf: ${mtbf}, repair: {exponential: 10d}}}
    instances: {vm: ${instances.replace("}", ", start: 1s, failures: {stuck: none}}")}}
services: {app: {needs: 1 of vm}}`;
}

function sharesOf(simulated: Simulated, column: "degraded_s" | "downtime_s"): number[] {
  return totals(simulated, column).map((seconds) => seconds / (simulated.horizon - simulated.warmUp));
}

describe.each([
  ["CPU", CPU],
  ["memory", MEMORY],
])("with too little %s on the hosts that are left", (resource, instances) => {
  (resource === "CPU" ? test : nightlyTest)(
    "a service is degraded without 2 of 4, and down without 3",
    () => {
      const simulated = simulate(site(instances, "20d"), cases(40));
      const down = 1 / 3;
      expectMean(sharesOf(simulated, "degraded_s"), binomial(4, 2, down));
      expectMean(sharesOf(simulated, "downtime_s"), binomial(4, 3, down) + binomial(4, 4, down), 0.07);
    },
  );

  nightlyTest("importance sampling finds the same if those states are rare", () => {
    const text = site(instances, "9990d").replace(
      "{needs: 1 of vm}",
      "{needs: 1 of vm, objective: {degraded: 1%}}",
    );
    const simulated = simulateBranches(text, 60);
    expect(simulated.outages.branch.some((branch) => branch >= 0)).toBe(true);
    const down = unitIntervalUnavailability(1e6 * DAY, 1 / (9990 * DAY), 1 / (10 * DAY));
    expectMean(sharesOf(simulated, "degraded_s"), binomial(4, 2, down));
  });
});

nightlyTest("importance sampling follows the daily cycle in a cluster that has no load balancer", () => {
  // The demand is 12 + 8 cos(t) cores. On two hosts it exceeds 16 / 0.9 within 2.9 h of the peak, which are
  // 5 whole hours. On one host it lies between 8 / 0.9 and 16 from 4 h to 7.5 h away, which are 8 hours.
  const text = site("{count: 12, cpu: 5, memory: 1GiB}", "990d", "demand: 10%..30%").replace(
    "{needs: 1 of vm}",
    "{needs: 1 of vm, objective: {degraded: 1%}}",
  );
  const change = (model: Model): Model => ({
    ...model,
    groups: model.groups.map((group) => ({ ...group, demand: { ...group.demand, daily: 2 / 3, noise: 0 } })),
  });
  const simulated = simulateBranches(text, 200, { change });
  expectMean(sharesOf(simulated, "degraded_s"), (5 * binomial(4, 2, 0.01) + 8 * binomial(4, 3, 0.01)) / 24);
});

nightlyTest(
  "importance sampling agrees with plain sampling if operators are slow and demand is noisy",
  () => {
    const text = site("{count: 12, cpu: 6, memory: 1GiB}", "300d", "demand: 15%..35%")
      .replace("response: 1s", "response: {median: 12h, p95: 2d}")
      .replace("exponential: 10d", "exponential: 6h")
      .replace("{needs: 1 of vm}", "{needs: 10 of vm, objective: {degraded: 1%}}");
    const [plain, forced] = [simulate(text, 1000), simulateBranches(text, 100)].map((simulated) =>
      sharesOf(simulated, "degraded_s"),
    );
    const error = Math.hypot(standardError(plain), standardError(forced));
    expect(error / mean(plain)).toBeLessThan(0.05);
    expect(Math.abs(mean(plain) - mean(forced))).toBeLessThan(4 * error);
  },
);
