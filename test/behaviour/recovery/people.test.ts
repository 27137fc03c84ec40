/** How fast people are there, and what they need to hear of it. */
import { describe, expect, it } from "vitest";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE, site } from "./site.ts";

/** On OpenStack nothing but people starts what a host lost, unless the host does when it is back. */
function outages(people: string, script: string, more = {}): number[] {
  const text = site({ platform: "openstack", cluster: "recovery: people", script, ...more });
  return durations(simulate(`people: {${people}}\n${text}`, 20, { checked: true }));
}

const START = MINUTE;

describe("people", () => {
  const died = "{at: 10d, fail: prod/host-05, for: 5d}, {at: 10d, fail: prod/host-06, for: 5d}";

  it("are there when they say", () => {
    for (const one of outages("admins: {response: 20m}", died)) {
      // Nova notices after a minute; an evacuation takes some more.
      expect(one).toBeGreaterThan(20 * MINUTE + START);
      expect(one).toBeLessThan(25 * MINUTE + START);
    }
  });

  it("come once for all that an incident took, repairs included", () => {
    // Twelve hours dark: at its end they have long been there.
    const all = outages("admins: {response: 2h}", "{at: 10d, fail: room, for: 12h}");
    expect(Math.max(...all)).toBeLessThan(12 * HOUR + 20 * MINUTE);
  });

  it("take what was measured, of a cluster or of a group", () => {
    const cluster = "recovery: {people: {takes: 3h}}";
    for (const one of outages("admins: {response: 20m}", died, { cluster }))
      expect(one / HOUR).toBeCloseTo(3.03, 1);
    const instances = "{web: {count: 4, cpu: 4, memory: 16GB, start: 60s, recovery: {people: {takes: 5h}}}}";
    for (const one of outages("admins: {response: 20m}", died, { instances }))
      expect(one / HOUR).toBeCloseTo(5.03, 1);
  });

  it("who repair begin when they are there", () => {
    const text = `
horizon: 1y
people: {technician: {response: 3h}}
clusters: {prod: {platform: plain, hosts: {host: {failures: {fault: {lifetime: 30d, repair: 1h}}}}}}
services: {host: {needs: prod}}`;
    expect(durations(simulate(text, 1))[0]).toBe(4 * HOUR);
  });
});

describe("alarms that run on what failed", () => {
  const services = "{monitoring: {needs: 1 of monitor}, web: {needs: web}}";
  const instances = (where: string) =>
    `{web: {count: 2, cpu: 4, memory: 16GB, start: 60s, in: room-2}, monitor: {cpu: 4, memory: 16GB, in: ${where}}}`;
  const dark = "{at: 10d, fail: [host-04, host-05, host-06], for: 10m}";
  const median = (where: string) => {
    const text = site({
      platform: "openstack",
      cluster: "recovery: none",
      instances: instances(where),
      services,
      script: dark,
    });
    const people = "people: {admins: {response: 10m, alarms: monitoring}}\n";
    const all = durations(simulate(people + text, 200), 1).sort((a, b) => a - b);
    return all[100];
  };

  it("leave people to hear of it from users", () => {
    // Hosts are back after 10 min and start nothing; people are there in that moment, and evacuate or start.
    expect(median("room-1") / MINUTE).toBeGreaterThan(11);
    expect(median("room-1") / MINUTE).toBeLessThan(13);
    // 40 min by the median until they hear of it.
    expect(median("room-2") / MINUTE).toBeGreaterThan(42);
    expect(median("room-2") / MINUTE).toBeLessThan(62);
  });
});
