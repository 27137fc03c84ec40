/**
 * Tests host failures that are announced in advance. If all are announced early enough and there is free
 * capacity, no instance is lost. If a share p is announced, each failure loses the instances on its host with
 * probability 1 - p, independently of other failures.
 */
import { describe, expect, it } from "vitest";
import { cases } from "../../support/cases.ts";
import { simulate } from "../../support/simulate.ts";

const REPLICATIONS = cases(60);

/**
 * Returns a scenario of four hosts with one instance each. Instances return home after a failure, so that
 * every failing host has an instance.
 */
function failing(share: string, mode = "maintenance"): string {
  return `
horizon: 1y
clusters:
  prod:
    platform: plain
    storage: shared
    hosts:
      host: {count: 4, failures: {crash: {mtbf: 60d, repair: 1h, warning: {share: ${share}, ahead: 30m}}}}
    instances: {vm: {count: 4, start: 60s}}
    proactive: ${mode}
`;
}

const POLICIES = {
  recovery: { detection: "primary", by: "automatic", deadAfter: "28s", returnsHome: true },
  migration: { enabled: true, downtimeTarget: "1s" },
  proactive: { delay: "1m" },
};

/** Returns the number of host failures, and how many of them took an instance down. */
function failures(text: string): { all: number; losing: number } {
  const { incidents } = simulate(text, REPLICATIONS, { policies: POLICIES });
  let all = 0;
  let losing = 0;
  incidents.hosts_lost.forEach((hosts, row) => {
    if (hosts === 0) return;
    all++;
    if (incidents.instances_lost[row] > 0) losing++;
  });
  return { all, losing };
}

describe("announced failures", () => {
  it.each(["maintenance", "quarantine"])("lose no instance if all are announced (%s)", (mode) => {
    const { all, losing } = failures(failing("100%", mode));
    expect(all).toBeGreaterThan(1200);
    expect(losing).toBe(0);
  });

  it("lose an instance in the share of failures that is not announced", () => {
    const { all, losing } = failures(failing("60%"));
    const expected = 0.4 * all;
    const z = (losing - expected) / Math.sqrt(expected * 0.6);
    // About one failure in 1,400 occurs while the instance is still away. Ignoring that shifts z by 0.1.
    expect(Math.abs(z)).toBeLessThan(3);
  });

  it("lose an instance nearly every time if none is announced", () => {
    const { all, losing } = failures(failing("0%"));
    expect(losing / all).toBeGreaterThan(0.998);
  });
});
