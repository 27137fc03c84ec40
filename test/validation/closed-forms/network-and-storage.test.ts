import { describe, expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { durations, simulate, unavailability } from "../../support/simulate.ts";
import { tailUnavailability } from "../oracles/k-of-n.ts";
import { expectMean } from "./expect-exact.ts";

const HOUR = 3600;

const RECOVERY = {
  detection: "primary",
  by: "automatic",
  deadAfter: "18s",
  preparation: "10s",
  primaryLostAfter: "50s",
  isolatedAfter: "30s",
  primaryIsolatedAfter: "5s",
  isolationDelay: "20s",
  shutDown: "40s",
};

/**
 * Simulates a 30 min failure, at 1 h, of the switch in front of the host of the observed instance. The other
 * host does not depend on that switch. Returns the outage durations of the instance and of the hosts, in
 * seconds, and the number of restarts.
 */
function cutOff(isolationResponse: string, effect: string, place: "first" | "last") {
  const hosts = ["struck: {in: bad-switch}", "spare: {}"];
  const text = `
initialState: new
horizon: 2h
domains: {bad-switch: {failures: {outage: {lifetime: 1h, repair: 30m, effect: ${effect}}}}}
clusters:
  prod:
    platform: plain
    storage: shared
    hosts: {${(place === "first" ? hosts : hosts.toReversed()).join(", ")}}
    instances: {other: {in: spare}, vm: {start: 60s}}
services: {vm: {needs: prod/vm}, hosts: {needs: prod}}
`;
  const policies = { recovery: { ...RECOVERY, isolationResponse } };
  const result = simulate(text, 1, { checked: true, policies });
  const rounded = (service: number) => durations(result, service).map((seconds) => Math.round(seconds));
  return [rounded(0), rounded(1), result.activity.restarts[0]];
}

describe("when a host's switch fails for 30 min", () => {
  const wholeOutage = 0.5 * HOUR;

  test("an instance that is left running on the cut-off host is down until the switch is back", () => {
    expect(cutOff("leave", "cut-off", "first")).toEqual([[wholeOutage], [wholeOutage], 0]);
  });

  test("a secondary host powers off its instance after the isolation delay, and the instance restarts elsewhere", () => {
    expect(cutOff("power-off", "cut-off", "first")).toEqual([[30 + 20 + 10 + 60], [wholeOutage], 1]);
  });

  test("shutting the instance down takes longer than powering it off", () => {
    expect(cutOff("shut-down", "cut-off", "first")).toEqual([[30 + 20 + 40 + 10 + 60], [wholeOutage], 1]);
  });

  test("the primary host detects its isolation sooner, but the restart waits for the election of a new primary", () => {
    expect(cutOff("power-off", "cut-off", "last")).toEqual([[50 + 60], [wholeOutage], 1]);
  });

  test("losing only the management network causes no outage", () => {
    expect(cutOff("leave", "isolated", "first")).toEqual([[], [], 0]);
  });

  test("an isolated host that is set to power off has its instance restarted, although the instance was reachable", () => {
    expect(cutOff("power-off", "isolated", "first")).toEqual([[10 + 60], [], 1]);
  });

  test("the instance of a partitioned host keeps running but is unreachable", () => {
    expect(cutOff("power-off", "partitioned", "first")).toEqual([[wholeOutage], [wholeOutage], 0]);
  });

  test("a host that goes down has its instance restarted after 28 s of detection and preparation", () => {
    const [instance, , restarts] = cutOff("leave", "down", "first");
    expect([instance, restarts]).toEqual([[18 + 10 + 60], 1]);
  });
});

describe("with three hosts behind separate switches and one storage array, all of which fail", () => {
  const result = simulate(
    `
horizon: 4500h
warmUp: 500h
domains:
  switch: {count: 3, failures: {outage: {mtbf: 50h, mttr: 10h}}}
  array: {failures: {outage: {mtbf: 100h, mttr: 10h}}}
clusters:
  prod:
    platform: plain
    storage: array
    hosts: {host: {count: 3, in: switch}}
    instances: {vm: {count: 3, apart: host}}
services:
  hosts: {needs: 2 of prod}
  vms: {needs: 2 of vm}
  disks: {needs: array}
`,
    cases(100),
    { policies: { recovery: RECOVERY } },
  );
  const tor = 10 / 60;
  const array = 10 / 110;

  test("two of three hosts match the binomial unavailability of their switches", () => {
    expectMean(unavailability(result, 0), tailUnavailability(3, 2, tor));
  });

  test("instances are also down while the array is down", () => {
    expectMean(unavailability(result, 1), 1 - (1 - array) * (1 - tailUnavailability(3, 2, tor)));
  });

  test("the array's unavailability is MTTR / (MTBF + MTTR)", () => {
    expectMean(unavailability(result, 2), array);
  });
});

describe("when a host fails during a storage outage", () => {
  /**
   * Returns the instance's outage durations in seconds, followed by the number of failed restarts. Storage
   * fails at 3,590 s for the time `repair`. The host fails at 3,600 s, and the first restart is attempted at
   * 3,628 s.
   */
  function lossOf(repair: string, horizon: string): number[] {
    const text = `
initialState: new
horizon: ${horizon}
domains: {array: {failures: {outage: {lifetime: 3590s, repair: ${repair}}}}}
clusters:
  prod:
    platform: plain
    storage: array
    hosts: {doomed: {failures: {crash: {lifetime: 1h, repair: 100h}}}, spare: {}}
    instances: {vm: {start: 60s}}
services: {vm: {needs: prod/vm}}
`;
    const recovery = { ...RECOVERY, attempts: ["2m", "6m", "14m"], operator: "1h" };
    const result = simulate(text, 1, { checked: true, policies: { recovery } });
    return [...durations(result), result.activity.restarts_failed[0]];
  }

  test("the first restart attempt after storage is back succeeds", () => {
    expect(lossOf("600s", "2h")).toEqual([38 + 14 * 60 + 60, 3]);
  });

  test("an operator restarts the instance after the last attempt has failed", () => {
    expect(lossOf("30m", "8170s")).toEqual([38 + 14 * 60 + HOUR + 60, 4]);
  });
});
