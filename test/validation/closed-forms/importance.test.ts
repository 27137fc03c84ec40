/**
 * Compares the importance measures and minimal cut sets of systems of independent components with state
 * enumeration.
 */

import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { cutSetsFor } from "../../../src/metrics/estimates/cut-sets.ts";
import {
  componentImportanceRows,
  downtimeSavedIfNeverFailing,
  importanceMeasureOf,
} from "../../../src/metrics/estimates/importance.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import type { Estimate } from "../../../src/text/format/format.ts";
import { cases } from "../../support/cases.ts";
import { importanceOf, minimalCuts, type System, systemUnavailability } from "../oracles/importance.ts";

const HORIZON = 8_000;
const REPLICATIONS = cases(120);
/** At this confidence level, one comparison in 30,000 would fail by chance. The seeds are fixed. */
const CONFIDENCE = 0.99997;

/**
 * The MTBF of host a and of the three hosts b, in hours. Their repairs take 10 h. The network has an MTBF of
 * 200 h and an MTTR of 4 h.
 */
const MTBF = { a: 90, b: 40 };
const UNAVAILABLE = [10 / 100, 10 / 50, 10 / 50, 10 / 50, 4 / 204];

const count = (up: readonly boolean[]) => up.filter(Boolean).length;

const SYSTEMS: Record<string, { needs: string; works: System["works"] }> = {
  series: { needs: "shop", works: (up) => count(up.slice(0, 4)) === 4 },
  parallel: { needs: "[a, 1 of b]", works: (up) => up[0] && count(up.slice(1, 4)) >= 1 },
  "two-of-four": { needs: "2 of shop", works: (up) => count(up.slice(0, 4)) >= 2 },
  "three-of-four": { needs: "3 of shop", works: (up) => count(up.slice(0, 4)) >= 3 },
  "with-network": {
    needs: "[3 of shop, network]",
    works: (up) => up[4] && count(up.slice(0, 4)) >= 3,
  },
};

const SCENARIO = `
horizon: ${HORIZON}h
warmUp: 500h
domains: {network: {failures: {outage: {mtbf: 200h, mttr: 4h}}}}
clusters:
  shop:
    platform: plain
    hosts:
      a: {failures: {breakdown: {mtbf: ${MTBF.a}h, mttr: 10h}}}
      b: {count: 3, failures: {breakdown: {mtbf: ${MTBF.b}h, mttr: 10h}}}
services:
  ${Object.entries(SYSTEMS)
    .map(([name, { needs }]) => `${name}: {needs: ${needs}}`)
    .join("\n  ")}
`;

const { model, record } = simulateAndRecord(SCENARIO);
const PARTS = ["shop/a-01", "shop/b-01", "shop/b-02", "shop/b-03", "network"];

function simulateAndRecord(scenario: string) {
  const model = compile(parseScenario(scenario, "importance.yaml"));
  const record = new RunAccumulator(summarizeModel(model));
  const simulation = new Simulation(model);
  for (let replication = 0; replication < REPLICATIONS; replication++) {
    simulation.run("importance", replication);
    record.add(simulation.take());
  }
  return { model, record };
}

/**
 * Asserts that the confidence interval contains `exact`, and that its half-width relative to `exact` is below
 * `precision`, so that the comparison means something.
 */
function expectCovered({ lower, upper }: Estimate, exact: number, precision = 0.25): void {
  expect(lower).toBeLessThan(exact);
  expect(upper).toBeGreaterThan(exact);
  expect((upper - lower) / 2 / exact).toBeLessThan(precision);
}

describe.each(Object.entries(SYSTEMS))("in the %s system", (name, { works }) => {
  const system = { unavailability: UNAVAILABLE, works };
  const service = model.services.findIndex((candidate) => candidate.name === name);
  const cutSets = cutSetsFor(service, record);

  test.each(PARTS)("the importance measures of %s match state enumeration", (part) => {
    const unit = PARTS.indexOf(part);
    const estimate = componentImportanceRows(service, record, CONFIDENCE).find((row) => row.part === part);
    const exact = importanceOf(system, unit);
    if (exact.birnbaum === 0) {
      expect(estimate).toBeUndefined();
      return;
    }
    if (estimate === undefined) throw new Error(`${part} is not there`);
    expect(estimate.failed_share / UNAVAILABLE[unit]).toBeCloseTo(1, 1);
    expectCovered(importanceMeasureOf(estimate, "birnbaum"), exact.birnbaum);
    expectCovered(importanceMeasureOf(estimate, "fussell_vesely"), exact.fussellVesely);
    expectCovered(importanceMeasureOf(estimate, "risk_achievement_worth"), exact.riskAchievement);
    expectCovered(importanceMeasureOf(estimate, "risk_reduction_worth"), exact.riskReduction);
    expectCovered(downtimeSavedIfNeverFailing(estimate), exact.saved * 8760 * 3600);
  });

  test("the observed cut sets are the minimal cut sets and account for all downtime", () => {
    const exact = minimalCuts(system).map((cut) =>
      cut
        .map((unit) => PARTS[unit])
        .sort()
        .join(" "),
    );
    const seen = cutSets.map(({ failures }) =>
      failures
        .split(" + ")
        .map((failure) => failure.replace(/^.* of /, ""))
        .sort()
        .join(" "),
    );
    expect(seen.toSorted()).toEqual(exact.toSorted());
    const shares = cutSets.reduce((sum, set) => sum + set.downtime_share, 0);
    expect(shares).toBeCloseTo(1, 9);
    const downtime = cutSets.reduce((sum, set) => sum + set.downtime_s, 0);
    const observed = REPLICATIONS * (HORIZON - 500) * 3600;
    expect(downtime / observed / systemUnavailability(system)).toBeCloseTo(1, 1);
  });
});

test("a room has a Birnbaum importance of 1 even if its hosts are back long after its repair", () => {
  const { record } = simulateAndRecord(`
horizon: 10000h
domains: {room: {failures: {fire: {mtbf: 1000h, repair: 1h}}}}
clusters: {shop: {platform: plain, hosts: {a: {count: 2, in: room, start: 9h, failures: none}}}}
services: {all: {needs: shop}}
`);
  const [room] = componentImportanceRows(0, record, CONFIDENCE);
  expect(room).toMatchObject({ part: "room", birnbaum: 1, fussell_vesely: 1 });
  // The room is failed for 1 h in 1,001 h. Each failure takes the service down for 10 h, unless the room
  // fails again sooner.
  expect(room.failed_share * 1001).toBeCloseTo(1, 1);
  const unavailability = room.saved_s_per_year / (8760 * 3600);
  expect(unavailability / room.failed_share).toBeGreaterThan(9.8);
  // If the room were always failed, the service would always be down.
  expect(room.risk_achievement_worth * unavailability).toBeCloseTo(1, 9);
});

describe("the time in which a component counts as failed", () => {
  const importance = (scenario: string) =>
    componentImportanceRows(0, simulateAndRecord(`horizon: 1000h\n${scenario}`).record, CONFIDENCE);
  const birnbaum = (scenario: string) =>
    Object.fromEntries(importance(scenario).map((row) => [row.part, row.birnbaum]));
  const cluster = (more: string) =>
    `clusters: {shop: {platform: plain, hosts: {a: {count: 2, start: 5h, ${more}}}, instances: {vm: {count: 1, start: 1h}}}}`;
  const services = "services: {all: {needs: vm}}";

  test("lasts for a common cause until the hosts that it hit are repaired, not until their guests have started", () => {
    const shocks = "failures: {bug: {mtbf: 200h, repair: 5h, hits: {beta: 100%}}}";
    const [cause] = importance([cluster(shocks), services].join("\n"));
    expect(cause.part).not.toBe("shop/a-01");
    expect(cause.birnbaum).toBe(1);
    // The service is down for five hours of repair and one hour in which the guest starts.
    const down = cause.saved_s_per_year / (8760 * 3600);
    expect(down / cause.failed_share).toBeCloseTo(6 / 5, 1);
    expect(down / cause.failed_share).toBeGreaterThan(1.15);
  });

  test("covers the crash of a guest, whose Birnbaum importance is 1", () => {
    const script = "only: script\nscript: [{at: 10h, fail: vm-1}]";
    expect(birnbaum([script, cluster(""), services].join("\n"))).toEqual({ "shop/vm-1": 1 });
  });

  test("excludes maintenance, so a host that never failed has no Birnbaum importance", () => {
    const changes =
      "only: script\nchanges: {patches: {to: shop, every: 400h, takes: 1h, blocked: power-off}}";
    const values = birnbaum([changes, cluster(""), services].join("\n"));
    // The guest starts on either host, depending on the replication.
    expect(values).toEqual({ "shop/a-01": Number.NaN, "shop/a-02": Number.NaN });
  });
});
