/**
 * Power fails for hours and returns. The platform determines how stopped instances are restarted
 * (docs/reference/platforms.md, "Power outage"). Delays that elapsed during the outage, including the
 * response time of operators, are not repeated.
 */
import { describe, expect, it } from "vitest";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE, outage, site } from "./site.ts";

const ALL_DARK = "{at: 10d, fail: room, for: 10h}";

describe("all hosts lose power for ten hours", () => {
  /** Hosts boot for 10 min and guests for 1; between them what the platform takes, at most. */
  it.each([
    ["vsphere", 2 * MINUTE],
    ["proxmox", 2 * MINUTE],
    ["nutanix", 3 * MINUTE],
    ["kubevirt", 40],
    ["openshift", 40],
    ["kubermatic", 40],
    ["harvester", 40],
    ["bare-metal", 0],
  ])("%s starts its guests by itself", (platform, most) => {
    const { least, most: longest } = outage(site({ platform, script: ALL_DARK }));
    expect(least).toBeGreaterThanOrEqual(10 * HOUR + 11 * MINUTE);
    expect(longest).toBeLessThanOrEqual(10 * HOUR + 11 * MINUTE + most);
  });

  it.each([
    ["openstack", "recovery: none"],
    ["openstack", "recovery: people"],
    ["openstack", "recovery: masakari"],
    ["vsphere", "recovery: none"],
    ["proxmox", "recovery: none"],
  ])("%s, %s: people start them, who had ten hours to come", (platform, cluster) => {
    const { least, median } = outage(site({ platform, cluster, script: ALL_DARK }));
    expect(least).toBeGreaterThanOrEqual(10 * HOUR + 11 * MINUTE);
    expect(median).toBeLessThanOrEqual(10 * HOUR + 15 * MINUTE);
  });

  it.each(["openstack", "vsphere", "proxmox"])("%s: after ten minutes they are still to come", (platform) => {
    const script = "{at: 10d, fail: room, for: 10m}";
    const { median } = outage(site({ platform, cluster: "recovery: none", script }), 100);
    expect(median).toBeGreaterThan(40 * MINUTE);
    const alone = site({ platform, cluster: "recovery: {none: {autostart: true}}", script });
    expect(outage(alone).most).toBeLessThan(25 * MINUTE);
  });
});

/** Guests bear any wait. */
const PATIENT = "diskTimeout: never";

describe("one of two rooms is dark, with the array in it", () => {
  it("HA starts what was lost as soon as the other room has its storage again", () => {
    const { least, most } = outage(
      site({ platform: "vsphere", cluster: PATIENT, script: "{at: 10d, fail: room-1, for: 10h}" }),
    );
    expect(least).toBeGreaterThan(10 * HOUR + MINUTE);
    expect(most).toBeLessThan(10 * HOUR + 2 * MINUTE);
  });

  it("KubeVirt tries again every five minutes", () => {
    const script = "{at: 10d, fail: array, for: 10h}, {at: 10d, fail: host-02, for: 20h}";
    const cluster = "recovery: self-remediation";
    const { least, most } = outage(site({ platform: "kubevirt", cluster, script }));
    expect(least).toBeGreaterThan(10 * HOUR + MINUTE);
    expect(most).toBeLessThan(10 * HOUR + 7 * MINUTE);
    expect(most - least).toBeGreaterThan(MINUTE);
  });

  it("is booked to the repair, not to people", () => {
    const { outages } = simulate(
      site({ platform: "vsphere", cluster: PATIENT, script: "{at: 10d, fail: room-1, for: 10h}" }),
      20,
    );
    const sum = (column: Float64Array) => column.reduce((total, value) => total + value, 0);
    expect(sum(outages.repair_s) / sum(outages.duration_s)).toBeGreaterThan(0.99);
    expect(sum(outages.operator_s)).toBe(0);
  });
});

describe("things start in the order of their needs", () => {
  it("guests come after the array, though hosts and switches are there before", () => {
    const { least, most } = outage(site({ platform: "vsphere", array: "start: 30m", script: ALL_DARK }));
    expect(least).toBeGreaterThanOrEqual(10 * HOUR + 31 * MINUTE);
    expect(most).toBeLessThanOrEqual(10 * HOUR + 32 * MINUTE);
  });

  it("a switch that lost its power forwards after its start; one that was repaired, at once", () => {
    const services = "{web: {needs: 1 of web}, reach: {needs: prod/host-01}}";
    const reach = (script: string) =>
      durations(simulate(site({ platform: "plain", storage: "local", services, script }), 1), 1);
    expect(reach("{at: 10d, fail: switch-1, for: 1h}")).toEqual([HOUR]);
    expect(reach("{at: 10d, fail: room-1, for: 1h}")).toEqual([HOUR + 10 * MINUTE]);
  });

  it("so they do where it is the room that needs power and cooling, which all that stands in it then lacks", () => {
    const text = site({ platform: "vsphere", array: "start: 30m", script: "{at: 10d, fail: feed, for: 1h}" })
      .replace("room: {count: 2,", "room: {count: 2, needs: [1 of feed + battery, cooling],")
      .replace(
        "domains:",
        "domains:\n  feed: {}\n  battery: {lasts: 20m}\n  cooling: {in: room-1, lasts: 30m}",
      );
    const { least, most } = outage(text);
    expect(least).toBeGreaterThanOrEqual((60 - 20 + 30 + 1) * MINUTE);
    expect(most).toBeLessThanOrEqual((60 - 20 + 30 + 2) * MINUTE);
  });

  it.each([10, 30])("a start that power interrupts for %i min begins anew", (minutes) => {
    const script = `{at: 10d, fail: room-1, for: 1h}, {at: 868200s, fail: room-1, for: ${minutes}m}`;
    const { least, most } = outage(
      site({ platform: "vsphere", cluster: PATIENT, array: "start: 30m", script }),
      5,
    );
    expect(least).toBeGreaterThanOrEqual(HOUR + (10 + minutes + 30 + 1) * MINUTE);
    expect(most).toBeLessThanOrEqual(HOUR + (10 + minutes + 30 + 2) * MINUTE);
  });
});

describe("some hosts do not come back", () => {
  const hosts = (failure: string, script: string) => `
horizon: 60d
only: script
domains: {room: {failures: none}, feed: {in: room, failures: none}}
clusters:
  prod: {platform: plain, hosts: {host: {count: 500, in: room, needs: feed, start: 10m, failures: {fault: {${failure}, repair: 5h}}}}}
services: {most: {needs: 80% of prod}, all: {needs: prod}}
script: [${script}]`;
  const down = (text: string) => simulate(text, 4);

  it("a share, each time the power returns", () => {
    const script = "{at: 10d, fail: room, for: 1h}, {at: 20d, fail: feed, for: 1h}";
    const simulated = down(hosts("chance: 10%", script));
    expect(new Set(durations(simulated, 0))).toEqual(new Set([HOUR + 10 * MINUTE]));
    expect(new Set(durations(simulated, 1))).toEqual(new Set([6 * HOUR]));
    expect(durations(simulated, 1)).toHaveLength(8);
    // 500 hosts, 4 histories, twice: 400 of 4,000 with a standard error of 19.
    const failures = simulated.activity.host_failures.reduce((sum, count) => sum + count, 0);
    expect(failures).toBe(4000);
  });

  it("some of them a while after, in the incident of the power loss", () => {
    const simulated = down(hosts("chance: 10%, after: 1d..30d", "{at: 10d, fail: room, for: 1h}"));
    expect(new Set(durations(simulated, 0))).toEqual(new Set([HOUR + 10 * MINUTE]));
    const { incidents } = simulated;
    // 4 histories of 500 hosts: 2,000 with the room, and 200 later with a standard error of 13.
    expect(incidents.hosts_lost).toHaveLength(4);
    const later = incidents.hosts_lost.reduce((sum, count) => sum + count, 0) - 2000;
    expect(Math.abs(later - 200)).toBeLessThan(4 * 13);
  });

  it("what breaks with the room hits the hosts that the room takes down, unless it is back before", () => {
    const most = (failure: string) => durations(down(hosts(failure, "{at: 10d, fail: room, for: 1h}")), 0)[0];
    expect(most("chance: 30%, when: room")).toBe(5 * HOUR);
    expect(most("chance: 30%, when: room, after: 5m")).toBe(5 * HOUR + 5 * MINUTE);
    expect(most("chance: 30%, when: room, after: 2h")).toBe(HOUR + 10 * MINUTE);
  });
});

/**
 * UPS software shuts hosts down when the battery is low and does not call that off (NUT user manual, "Shutdown design": "we intend to
 * go all the way"). Where it cannot switch the UPS off and on, hosts that had power all the time wait for somebody.
 */
describe("an orderly shutdown after seven minutes", () => {
  const switchedOn = "{off: {chance: 100%, repair: 1h}}";
  const down = (cut: string, failures: string) =>
    durations(
      simulate(
        `
horizon: 60d
only: script
domains: {feed: {failures: none}, battery: {lasts: 7m}}
clusters: {prod: {platform: plain, hosts: {host: {count: 3, needs: 1 of feed + battery, start: 10m, failures: ${failures}}}}}
services: {all: {needs: prod}}
script: [{at: 10d, fail: feed, for: ${cut}}]`,
        1,
      ),
      0,
    );

  it("goes on though the power is back after eight: hosts are off until somebody switches them on", () => {
    expect(down("8m", switchedOn)).toEqual([MINUTE + HOUR]);
    expect(down("6m", switchedOn)).toEqual([]);
  });

  it("ends by itself where the UPS switches them off and on", () => {
    expect(down("8m", "none")).toEqual([11 * MINUTE]);
  });

  /** From the shutdown after 7 min: power is back after 23 min more, hosts have booted after 10, guests run after 1. */
  const guests = (platform: string, shutsDown: boolean) => {
    const { least, most } = outage(
      `people: {admins: {response: 2h}}\n${site({
        platform,
        instances:
          "{web: {count: 4, cpu: 4, memory: 16GB, start: 60s, failures: {stuck: {chance: 100%, repair: 5h}}}}",
        script: "{at: 10d, fail: feed, for: 30m}",
      })
        .replace("room: {count: 2,", "room: {count: 2, needs: 1 of feed + battery,")
        .replace("domains:", `domains:\n  feed: {}\n  battery: {lasts: 7m, shutsDown: ${shutsDown}}`)}`,
      5,
    );
    return [least, most];
  };

  it("vSphere HA takes guests that were shut down to be off on purpose: people start them", () => {
    const [least, most] = guests("vsphere", true);
    expect(least).toBeGreaterThanOrEqual(2 * HOUR + MINUTE);
    expect(most).toBeLessThan(2 * HOUR + 2 * MINUTE);
  });

  it("elsewhere they start like all else, and none gets stuck as after a crash", () => {
    const [least, most] = guests("proxmox", true);
    expect(least).toBeGreaterThanOrEqual(34 * MINUTE);
    expect(most).toBeLessThanOrEqual(36 * MINUTE);
    expect(guests("proxmox", false)[0]).toBeGreaterThan(5 * HOUR);
  });
});
