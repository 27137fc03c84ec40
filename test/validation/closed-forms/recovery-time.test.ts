/** Compares the chance of breaching an RTO with closed forms, for plain and for importance sampling. */
import { describe, expect, test } from "vitest";
import { complementInterval } from "../../../src/statistics/nines.ts";
import { estimateServices } from "../../support/estimate-services.ts";
import { expectInterval } from "./expect-exact.ts";

const site = (failure: string, objective: string, others = ""): string => `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {crash: {${failure}}}}}}}
services: {s: {needs: h, objective: ${objective}}}
${others}
`;

describe.each([
  { method: "plain", replications: 2500 },
  { method: "forced", replications: 20 },
] as const)("with $method sampling", ({ method, replications }) => {
  const breachOf = (scenario: string) => {
    const [{ reached, verdict }] = estimateServices(scenario, method, replications).services[0].thresholds;
    return { chance: complementInterval(reached!), verdict };
  };

  test.each(["1y", "2.5y"])("long outages are a thinned Poisson process over a horizon of %s", (horizon) => {
    const { chance, verdict } = breachOf(site("mtbf: 0.5y, mttr: 1h", "{rto: 2h}", `horizon: ${horizon}`));
    expectInterval(chance, 1 - Math.exp(-2 * Math.exp(-2)), 0.1);
    expect(verdict).toBe("missed");
  });

  test("an outage as long as the RTO meets it", () => {
    const { chance } = breachOf(site("mtbf: 0.5y, repair: 1h", "{rto: 1h}"));
    expect(chance.estimate).toBe(0);
    expect(chance.upper).toBeCloseTo(1 - 0.05 ** (1 / replications), 9);
  });
});

test("a short horizon is extrapolated to a year, without the time in which no breach can begin", () => {
  const scenario = site("mtbf: 100y, repair: 5d", "{rto: 3d}", "horizon: 30d");
  const [{ reached }] = estimateServices(scenario, "forced", 20).services[0].thresholds;
  expectInterval(complementInterval(reached!), 1 - Math.exp(-0.01), 0.02);
});

test("a breach once in a billion years is resolved", () => {
  const scenario = `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {crash: {mtbf: 0.5y, repair: 10m}, fire: {afr: 1e-7%, repair: 1d}}}}}}
services: {s: {needs: h, objective: {rto: 1h, years: 99.9999%}}}`;
  const [{ reached, verdict }] = estimateServices(scenario, "forced", 30).services[0].thresholds;
  expectInterval(complementInterval(reached!), 1e-9, 0.05);
  expect(verdict).toBe("met");
});
