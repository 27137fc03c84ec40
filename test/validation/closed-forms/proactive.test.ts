/**
 * Announced failures: with all of them announced long enough before and room enough, none loses an instance; with a share
 * p announced, each failure loses what is on its host with probability 1 - p, independently of all others.
 */
import { describe, expect, it } from "vitest";
import { cases } from "../../support/cases.ts";
import { simulate } from "../../support/simulate.ts";

const REPLICATIONS = cases(60);

/** Four hosts with an instance each that returns home after every failure, so that a failure always finds one. */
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

/** Failures of hosts, and how many of them took an instance down. */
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
  it.each(["maintenance", "quarantine"])("lose nothing when all are announced: %s", (mode) => {
    const { all, losing } = failures(failing("100%", mode));
    expect(all).toBeGreaterThan(1200);
    expect(losing).toBe(0);
  });

  it("lose something in the share that is not announced", () => {
    const { all, losing } = failures(failing("60%"));
    const expected = 0.4 * all;
    const z = (losing - expected) / Math.sqrt(expected * 0.6);
    // About one failure in 1,400 strikes while the instance is still away, which is not counted here: 0.1 of an error.
    expect(Math.abs(z)).toBeLessThan(3);
  });

  it("lose something every time when none is announced", () => {
    const { all, losing } = failures(failing("0%"));
    expect(losing / all).toBeGreaterThan(0.998);
  });
});
