/** Tests degenerate scenarios at the limits of what can be specified. */
import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { fixed } from "../../../src/kernel/distributions.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { durations, rowsOf, simulate, totals } from "../../support/simulate.ts";

const HOUR = 3600;

function scenario(times: string, failure: string, rest: string): string {
  return `
${times}
clusters:
  shop: {platform: plain, hosts: {host: {count: 3, failures: {breakdown: {${failure}}}}}}
${rest}
`;
}

const LINE = "services: {line: {needs: shop}}";

describe("in degenerate scenarios", () => {
  test("a horizon before the first event gives a row for each replication and no downtime", () => {
    const result = simulate(
      scenario("initialState: new\nhorizon: 1h", "lifetime: 10h, repair: 1h", LINE),
      3,
      { checked: true },
    );
    expect(result.events).toBe(0);
    expect(totals(result, "downtime_s")).toEqual([0, 0, 0]);
    expect([...result.activity.simulated_s]).toEqual([HOUR, HOUR, HOUR]);
    expect(result.incidents.start_s).toHaveLength(0);
  });

  test.each(["services: {}", ""])(
    "a scenario without services (%j) records host failures but no outages",
    (services) => {
      const result = simulate(scenario("horizon: 100h", "lifetime: 10h, repair: 1h", services), 2, {
        checked: true,
      });
      expect(result.replications.service).toHaveLength(0);
      expect(result.outages.start_s).toHaveLength(0);
      expect([...result.activity.host_failures]).toEqual([27, 27]);
    },
  );

  test("hosts that never fail cause no events and no downtime", () => {
    const result = simulate(`{clusters: {shop: {platform: plain, hosts: {host: {count: 2}}}}, ${LINE}}`, 2, {
      checked: true,
    });
    expect(result.events).toBe(0);
    expect(totals(result, "downtime_s")).toEqual([0, 0]);
  });

  test("a failure whose repair takes no time causes no outage", () => {
    const result = simulate(scenario("horizon: 100h", "lifetime: 10h, repair: 0s", LINE), 1, {
      checked: true,
    });
    expect(result.activity.host_failures[0]).toBe(30);
    expect(totals(result, "outages")).toEqual([0]);
  });

  test("a quorum of one has a leader again within two timeouts of its repair", () => {
    const text = `
horizon: 1000h
clusters:
  shop: {platform: plain, hosts: {host: {failures: {breakdown: {lifetime: 9h, repair: 1h}}}}}
services:
  api: {quorum: {alone: shop}}
`;
    const policies = { quorum: { electionTimeout: "60s", settle: "0s" } };
    const result = simulate(text, 1, { checked: true, policies });
    const elections = durations(result)
      .slice(0, -1)
      .map((seconds) => seconds - HOUR);
    expect(elections).toHaveLength(99);
    expect(Math.min(...elections)).toBeGreaterThan(0);
    expect(Math.max(...elections)).toBeLessThan(120);
    expect(result.activity.quorum_losses[0]).toBe(100);
  });
});

describe("shocks", () => {
  /**
   * Returns the rows of a replication in which a shock occurs exactly every 10 h and hits each host with
   * `chance`.
   */
  const shocked = (chance: string) => {
    const hits = `hits: {shocks: {mtbf: 10h, chance: ${chance}}}`;
    const text = scenario(
      "initialState: new\nhorizon: 1000h",
      `lifetime: 100000h, repair: 1h, ${hits}`,
      LINE,
    );
    const model = compile(parseScenario(text, "test.yaml"));
    const commonCauses = model.commonCauses.map((shock) => ({ ...shock, interval: fixed(10 * HOUR) }));
    const simulation = new Simulation({ ...model, commonCauses }, { checked: true, migrations: true });
    simulation.run("test", 0);
    return rowsOf(simulation);
  };

  test("of probability 0 % hit nothing", () => {
    const result = shocked("0%");
    expect(result.incidents.start_s).toHaveLength(100);
    expect([...result.incidents.hosts_lost].every((lost) => lost === 0)).toBe(true);
    expect(totals(result, "outages")).toEqual([0]);
  });

  test("of probability 100 % hit every host, as one incident and one outage", () => {
    const result = shocked("100%");
    expect([...result.incidents.hosts_lost]).toEqual(new Array(100).fill(3));
    // The last shock occurs exactly at the horizon, so it adds no downtime.
    expect(totals(result, "downtime_s")).toEqual([99 * HOUR]);
    expect([...result.outages.incident]).toEqual(Array.from({ length: 99 }, (_, i) => i));
  });
});
