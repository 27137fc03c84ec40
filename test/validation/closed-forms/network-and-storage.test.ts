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
 * What the host of one instance needs fails at 1 h for 30 min. The other host, which has more to do, needs nothing. Gives the
 * length of the instance's only outage, s, the hosts' one, and the restarts.
 */
function cutOff(isolationResponse: string, effect: string, place: "first" | "last") {
  const hosts = ["struck: {in: bad-switch}", "spare: {}"];
  const text = `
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

describe("a host is cut off for 30 min", () => {
  const all = 0.5 * HOUR;

  test("left alone, its instance is gone until the switch is back", () => {
    expect(cutOff("leave", "cut-off", "first")).toEqual([[all], [all], 0]);
  });

  test("a secondary powers off after isolation and delay; restart after preparation and start", () => {
    expect(cutOff("power-off", "cut-off", "first")).toEqual([[30 + 20 + 10 + 60], [all], 1]);
  });

  test("shutting down first takes longer", () => {
    expect(cutOff("shut-down", "cut-off", "first")).toEqual([[30 + 20 + 40 + 10 + 60], [all], 1]);
  });

  test("the primary isolates itself sooner, but the others must first elect another", () => {
    expect(cutOff("power-off", "cut-off", "last")).toEqual([[50 + 60], [all], 1]);
  });

  test("without management network only, nothing is lost", () => {
    expect(cutOff("leave", "isolated", "first")).toEqual([[], [], 0]);
  });

  test("isolated and told to power off, the instance is restarted though it could be reached", () => {
    expect(cutOff("power-off", "isolated", "first")).toEqual([[10 + 60], [], 1]);
  });

  test("partitioned, it runs on and cannot be reached", () => {
    expect(cutOff("power-off", "partitioned", "first")).toEqual([[all], [all], 0]);
  });

  test("without power it is down: dead after 28 s, restarted", () => {
    const [instance, , restarts] = cutOff("leave", "down", "first");
    expect([instance, restarts]).toEqual([[18 + 10 + 60], 1]);
  });
});

describe("three hosts, each with a switch of its own that fails, and one array", () => {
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

  test("hosts are reached or not: two of three", () => {
    expectMean(unavailability(result, 0), tailUnavailability(3, 2, tor));
  });

  test("instances also hang while the array is gone", () => {
    expectMean(unavailability(result, 1), 1 - (1 - array) * (1 - tailUnavailability(3, 2, tor)));
  });

  test("the array itself", () => {
    expectMean(unavailability(result, 2), array);
  });
});

describe("a host dies while the storage is gone", () => {
  /** Storage is gone from 3,590 s for `repair`, host and instance die at 3,600 s; the verdict is at 3,628 s. */
  function lossOf(repair: string, horizon: string): number[] {
    const text = `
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

  test("the first attempt after its return succeeds", () => {
    expect(lossOf("600s", "2h")).toEqual([38 + 14 * 60 + 60, 3]);
  });

  test("when the last has failed an operator acts", () => {
    expect(lossOf("30m", "8170s")).toEqual([38 + 14 * 60 + HOUR + 60, 4]);
  });
});
