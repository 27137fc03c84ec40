/** Importance measures and minimal cut sets of systems whose parts fail independently, against enumeration. */

import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { cutSetsFor } from "../../../src/metrics/estimates/cut-sets.ts";
import { importanceFor, measureOf, savedBy } from "../../../src/metrics/estimates/importance.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import type { Estimate } from "../../../src/text/format/format.ts";
import { cases } from "../../support/cases.ts";
import { importanceOf, minimalCuts, type System, systemUnavailability } from "../oracles/importance.ts";

const HORIZON = 8_000;
const REPLICATIONS = cases(120);
/** Wrong by chance once in 30,000 comparisons; seeds are fixed. */
const CONFIDENCE = 0.99997;

/** One host a and three hosts b with repairs of 10 h and these times between failures, h; the network has 200 h and 4 h. */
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

const { model, record } = recorded(SCENARIO);
const PARTS = ["shop/a-01", "shop/b-01", "shop/b-02", "shop/b-03", "network"];

function recorded(scenario: string) {
  const model = compile(parseScenario(scenario, "importance.yaml"));
  const record = new RunAccumulator(summarizeModel(model));
  const simulation = new Simulation(model);
  for (let replication = 0; replication < REPLICATIONS; replication++) {
    simulation.run("importance", replication);
    record.add(simulation.take());
  }
  return { model, record };
}

/** `precision`: half the interval's width, relative to the exact value, that the comparison is to be worth something. */
function expectCovered({ lower, upper }: Estimate, exact: number, precision = 0.25): void {
  expect(lower).toBeLessThan(exact);
  expect(upper).toBeGreaterThan(exact);
  expect((upper - lower) / 2 / exact).toBeLessThan(precision);
}

describe.each(Object.entries(SYSTEMS))("%s", (name, { works }) => {
  const system = { unavailability: UNAVAILABLE, works };
  const service = model.services.findIndex((one) => one.name === name);
  const cutSets = cutSetsFor(service, record);

  test.each(PARTS)("importance of %s", (part) => {
    const unit = PARTS.indexOf(part);
    const one = importanceFor(service, record, CONFIDENCE).find((row) => row.part === part);
    const exact = importanceOf(system, unit);
    if (exact.birnbaum === 0) {
      expect(one).toBeUndefined();
      return;
    }
    if (one === undefined) throw new Error(`${part} is not there`);
    expect(one.failed_share / UNAVAILABLE[unit]).toBeCloseTo(1, 1);
    expectCovered(measureOf(one, "birnbaum"), exact.birnbaum);
    expectCovered(measureOf(one, "fussell_vesely"), exact.fussellVesely);
    expectCovered(measureOf(one, "risk_achievement_worth"), exact.riskAchievement);
    expectCovered(measureOf(one, "risk_reduction_worth"), exact.riskReduction);
    expectCovered(savedBy(one), exact.saved * 8760 * 3600);
  });

  test("the sets seen are the minimal cut sets, and their downtime is all of it", () => {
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

test("a room surely takes down what is in it, though that is back long after the room", () => {
  const { record } = recorded(`
horizon: 10000h
domains: {room: {failures: {fire: {mtbf: 1000h, repair: 1h}}}}
clusters: {shop: {platform: plain, hosts: {a: {count: 2, in: room, start: 9h, failures: none}}}}
services: {all: {needs: shop}}
`);
  const [room] = importanceFor(0, record, CONFIDENCE);
  expect(room).toMatchObject({ part: "room", birnbaum: 1, fussell_vesely: 1 });
  // Failed for 1 h in 1,001 h; each time the service is down for 10 h, unless the room fails again before.
  expect(room.failed_share * 1001).toBeCloseTo(1, 1);
  const unavailability = room.saved_s_per_year / (8760 * 3600);
  expect(unavailability / room.failed_share).toBeGreaterThan(9.8);
  // Always failed, it would keep the service down all the time.
  expect(room.risk_achievement_worth * unavailability).toBeCloseTo(1, 9);
});

describe("a part counts as failed while it is so itself, whatever it is", () => {
  const importance = (scenario: string) =>
    importanceFor(0, recorded(`horizon: 1000h\n${scenario}`).record, CONFIDENCE);
  const birnbaum = (scenario: string) =>
    Object.fromEntries(importance(scenario).map((row) => [row.part, row.birnbaum]));
  const cluster = (more: string) =>
    `clusters: {shop: {platform: plain, hosts: {a: {count: 2, start: 5h, ${more}}}, instances: {vm: {count: 1, start: 1h}}}}`;
  const services = "services: {all: {needs: vm}}";

  test("a common cause: while a host is that it hit, not while guests start after it", () => {
    const shocks = "failures: {bug: {mtbf: 200h, repair: 5h, hits: {beta: 100%}}}";
    const [cause] = importance([cluster(shocks), services].join("\n"));
    expect(cause.part).not.toBe("shop/a-01");
    expect(cause.birnbaum).toBe(1);
    // Five hours of repair and one until the guest has started.
    const down = cause.saved_s_per_year / (8760 * 3600);
    expect(down / cause.failed_share).toBeCloseTo(6 / 5, 1);
    expect(down / cause.failed_share).toBeGreaterThan(1.15);
  });

  test("a guest that crashed", () => {
    const script = "only: script\nscript: [{at: 10h, fail: vm-1}]";
    expect(birnbaum([script, cluster(""), services].join("\n"))).toEqual({ "shop/vm-1": 1 });
  });

  test("a host that was only worked on never did", () => {
    const changes =
      "only: script\nchanges: {patches: {to: shop, every: 400h, takes: 1h, blocked: power-off}}";
    const values = birnbaum([changes, cluster(""), services].join("\n"));
    expect(values).toEqual({ "shop/a-01": Number.NaN });
  });
});
