/** Tests how quickly responders arrive, and how they learn of an incident. */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE, site } from "./site.ts";

/**
 * Runs `script` on OpenStack, where only responders restart lost instances, and returns the outage durations
 * in seconds.
 */
function outages(people: string, script: string, more = {}): number[] {
  const text = site({ platform: "openstack", cluster: "recovery: people", script, ...more });
  return durations(simulate(`people: {${people}}\n${text}`, 20, { checked: true }));
}

const START = MINUTE;

describe("responders", () => {
  const died = "{at: 10d, fail: prod/host-05, for: 5d}, {at: 10d, fail: prod/host-06, for: 5d}";

  it("arrive after their response time", () => {
    for (const duration of outages("admins: {response: 20m}", died)) {
      // Nova notices the failure after a minute, and the evacuation takes a few more.
      expect(duration).toBeGreaterThan(20 * MINUTE + START);
      expect(duration).toBeLessThan(25 * MINUTE + START);
    }
  });

  it("arrive once per incident, so they are already present when a long outage ends", () => {
    // The power is out for twelve hours, far longer than the response time. Checking the hosts takes up to
    // 8 min.
    const services = "{web: {needs: web}, management-plane: {failures: {no-start: none}}}";
    const blackouts = outages("admins: {response: 2h}", "{at: 10d, fail: room, for: 12h}", { services });
    expect(Math.max(...blackouts)).toBeLessThan(12 * HOUR + (20 + 8) * MINUTE);
  });

  it("take the time in `takes` instead, if a cluster or an instance group sets it", () => {
    const cluster = "recovery: {people: {takes: 3h}}";
    for (const duration of outages("admins: {response: 20m}", died, { cluster }))
      expect(duration / HOUR).toBeCloseTo(3.03, 1);
    const instances = "{web: {count: 4, cpu: 4, memory: 16GB, start: 60s, recovery: {people: {takes: 5h}}}}";
    for (const duration of outages("admins: {response: 20m}", died, { instances }))
      expect(duration / HOUR).toBeCloseTo(5.03, 1);
  });

  it("start a repair only when they have arrived", () => {
    const text = `
horizon: 1y
people: {technician: {response: 3h}}
clusters: {prod: {platform: plain, hosts: {host: {failures: {fault: {lifetime: 30d, repair: 1h}}}}}}
services: {host: {needs: prod}}`;
    expect(durations(simulate(text, 1))[0]).toBe(4 * HOUR);
  });
});

describe("monitoring that fails in the same incident", () => {
  const services = "{monitoring: {needs: 1 of monitor}, web: {needs: web}}";
  const instances = (where: string) =>
    `{web: {count: 2, cpu: 4, memory: 16GB, start: 60s, in: room-2}, monitor: {cpu: 4, memory: 16GB, in: ${where}}}`;
  const blackout = "{at: 10d, fail: [host-04, host-05, host-06], for: 10m}";
  const median = (where: string) => {
    const text = site({
      platform: "openstack",
      cluster: "recovery: none",
      instances: instances(where),
      services,
      script: blackout,
    });
    const people = "people: {admins: {response: 10m, alarms: monitoring}}\n";
    const sorted = durations(
      simulate(people + text, 200, { policies: { recovery: { hostCheck: "0s" } } }),
      1,
    ).sort((a, b) => a - b);
    return sorted[100];
  };

  ciTest("delays the response until users report the outage", () => {
    // The hosts return after 10 min and start nothing. Responders arrive at the same moment, and evacuate or
    // start the instances.
    expect(median("room-1") / MINUTE).toBeGreaterThan(11);
    expect(median("room-1") / MINUTE).toBeLessThan(13);
    // Users take a median of 40 min to report the outage.
    expect(median("room-2") / MINUTE).toBeGreaterThan(42);
    expect(median("room-2") / MINUTE).toBeLessThan(62);
  });
});
