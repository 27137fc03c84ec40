/**
 * Common-cause models by name against all sets of units, with the rates of the published formulas: beta factors, alpha factors and
 * multiple Greek letters are failures of their own with one repair, shocks fail what is up, and each is repaired by itself.
 */
import { describe, expect, test } from "vitest";
import { causeNames } from "../../../src/model/parts.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { cases } from "../../support/cases.ts";
import { outagesBegun, type Simulated, simulate, unavailability } from "../../support/simulate.ts";
import {
  byAlpha,
  byBeta,
  byGreekLetters,
  byShocks,
  eventRates,
  fallenTogether,
  sharedOutages,
} from "../oracles/shared-failures.ts";
import { expectMean } from "./expect-exact.ts";

const HOUR = 3600;
/** Of those in which each event is counted. */
const REPLICATIONS = cases(20);
const RATE = 1 / (100 * HOUR);

function hosts(m: number, hits: string, mttr: string, place = ""): string {
  return `
horizon: 8500h
warmUp: 500h
domains: {rack: {count: 3, failures: none}}
clusters:
  shop:
    platform: plain
    hosts: {host: {count: ${m}, ${place} failures: {crash: {mtbf: 100h, mttr: ${mttr}, hits: ${hits}}}}}
services:
${Array.from({ length: m }, (_, i) => `  least-${i + 1}: {needs: ${i + 1} of shop}`).join("\n")}
`;
}

const MODELS = [
  { m: 2, model: "{beta: 10%}", q: byBeta(2, 0.1, RATE) },
  { m: 3, model: "{beta: 10%}", q: byBeta(3, 0.1, RATE) },
  { m: 3, model: "{alpha: [90%, 6%, 4%]}", q: byAlpha([0.9, 0.06, 0.04], RATE) },
  { m: 4, model: "{alpha: [80%, 0%, 20%]}", q: byAlpha([0.8, 0, 0.2, 0], RATE) },
  { m: 4, model: "{mgl: [20%, 60%, 50%]}", q: byGreekLetters(4, [0.2, 0.6, 0.5], RATE) },
  { m: 3, model: "{mgl: [15%]}", q: byGreekLetters(3, [0.15], RATE) },
  {
    m: 3,
    model: "{shocks: {mtbf: 300h, chance: 40%, lethal: 1000h}}",
    q: byShocks(3, { alone: RATE, shocks: 1 / (300 * HOUR), p: 0.4, lethal: 1 / (1000 * HOUR) }),
  },
];

describe.each(MODELS)("$m hosts with $model", ({ m, model, q }) => {
  const result = simulate(hosts(m, model, "10h"), cases(60));
  const needs = Array.from({ length: m }, (_, i) => i + 1);

  test.each(needs)("unavailability and outages of at least %i", (need) => {
    const outages = model.includes("shocks") ? sharedOutages : fallenTogether;
    const exact = outages(q, 1 / (10 * HOUR), need);
    // All at once is rare.
    const precision = need === 1 ? 0.13 : 0.05;
    expectMean(unavailability(result, need - 1), exact.unavailability, precision);
    const perSecond = outagesBegun(result, need - 1).map((begun) => begun / (8_000 * HOUR));
    expectMean(perSecond, exact.frequency, precision);
  });

  test("events of each number come at their rates", () => {
    // Repairs so short that practically all are up when something strikes.
    const text = hosts(m, model, "1s");
    const counts = eventsByNumber(text, simulate(text, REPLICATIONS), m);
    eventRates(q).forEach((rate, i) => {
      const expected = rate * REPLICATIONS * 8_500 * HOUR;
      if (expected < 1e-6) expect(counts[i]).toBe(0);
      else expect(Math.abs(counts[i] - expected) / Math.sqrt(expected), `${i + 1} at once`).toBeLessThan(4);
    });
  });
});

/** Incidents that took 1, 2, ... hosts down. */
function eventsByNumber(text: string, { incidents }: Simulated, most: number): number[] {
  const causes = causeNames(compile(parseScenario(text, "test.yaml")));
  const counts = new Array<number>(most).fill(0);
  for (const cause of new Set(incidents.cause)) expect(causes[cause]).toMatch(/^host crash/);
  for (const lost of incidents.hosts_lost) if (lost > 0) counts[lost - 1]++;
  return counts;
}

describe("groups by domain", () => {
  const text = hosts(6, "{20%: rack}", "1s", "in: rack,");
  const result = simulate(text, REPLICATIONS);

  test("two hosts of one rack fail together, never those of several racks", () => {
    const counts = eventsByNumber(text, result, 6);
    const [alone, together] = eventRates(byBeta(2, 0.2, RATE)).map(
      (rate) => 3 * rate * REPLICATIONS * 8_500 * HOUR,
    );
    expect(Math.abs(counts[0] - alone) / Math.sqrt(alone)).toBeLessThan(4);
    expect(Math.abs(counts[1] - together) / Math.sqrt(together)).toBeLessThan(4);
    // Two events within a second of repair would each still be incidents of their own.
    expect(counts.slice(2)).toEqual([0, 0, 0, 0]);
  });
});

describe("domains with failures in common", () => {
  const text = `
horizon: 8500h
warmUp: 500h
domains: {feed: {count: 3, failures: {outage: {mtbf: 100h, mttr: 10h, hits: {beta: 10%}}}}}
clusters: {shop: {platform: plain, hosts: {host: {needs: 1 of feed}}}}
services: {line: {needs: shop}}
`;
  test("one of three needed", () => {
    const exact = fallenTogether(byBeta(3, 0.1, RATE), 1 / (10 * HOUR), 1);
    expectMean(unavailability(simulate(text, cases(60))), exact.unavailability, 0.07);
  });
});

describe("published examples", () => {
  /** Mean time between failures of what is unavailable for a tenth of the time and repaired in 10 h. */
  const part = (hits: string) =>
    `{kind: feed, count: 3, failures: {from: none, fault: {mtbf: 90h, mttr: 10h, hits: ${hits}}}}`;

  // SCRAM, tests/bench_core_tests.cc: three trains of a pump and a valve, all of which must fail. A static tree.
  test.each([
    ["{beta: 20%}", 0.04308],
    ["{mgl: [20%, 10%]}", 0.0163],
    ["{alpha: [70%, 20%, 10%]}", 0.05298],
  ])("three trains with %s", (hits, published) => {
    const text = `
horizon: 20500h
warmUp: 500h
domains: {pump: ${part(hits)}, valve: ${part(hits)}}
clusters: {site: {platform: plain, hosts: {${[1, 2, 3].map((i) => `train-${i}: {needs: [pump-${i}, valve-${i}]}`).join(", ")}}}}
services: {line: {needs: 1 of site}}
`;
    expectMean(unavailability(simulate(text, cases(100))), published);
  });

  // IEC 61508-6: two channels that always fail together are one.
  test("two channels, beta 100 %", () => {
    const text = hosts(2, "{beta: 100%}", "10h");
    expectMean(unavailability(simulate(text, cases(60))), 10 / 110);
  });
});
