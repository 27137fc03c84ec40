/**
 * Hosts that run on out of reach, because their switch or their agent is gone, and come back. What becomes of their guests differs
 * by platform (docs/reference/platforms.md); the sums are of the clocks written there.
 */
import { describe, expect, it } from "vitest";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE, outage } from "./site.ts";

/** Two of seven hosts hang on the second switch: the others keep any majority, and the platform's own control plane. */
function twoOfSeven(platform: string, cluster: string, script: string): string {
  return `
horizon: 20d
only: script
domains:
  room: {count: 2, failures: none}
  array: {failures: none}
  switch: {count: 2, in: room, failures: none}
clusters:
  prod:
    platform: ${platform}
    storage: array
    ${cluster}
    hosts: {host: {count: 7, cpu: 32, memory: 256GiB, in: {room-1: 5, room-2: 2}, needs: switch, start: 10m, failures: none}}
    instances: {web: {count: 8, cpu: 4, memory: 16GB, start: 60s, failures: none}}
services: {web: {needs: web}}
script: [${script}]
`;
}

const switchAway = (minutes: number) => `{at: 10d, fail: switch-2, for: ${minutes}m}`;

describe("a switch restarts, or is away for an hour", () => {
  it.each([
    ["vsphere", ""],
    ["openstack", ""],
    ["openstack", "recovery: people"],
    ["proxmox", "recovery: none"],
    ["nutanix", "recovery: none"],
    ["bare-metal", ""],
  ])("%s %s: guests run on, and are back with it", (platform, cluster) => {
    for (const minutes of [4, 60]) {
      const { least, most } = outage(twoOfSeven(platform, cluster, switchAway(minutes)), 5);
      expect([least, most]).toEqual([minutes * MINUTE, minutes * MINUTE]);
    }
  });

  it.each([
    ["kubevirt", ""],
    ["kubevirt", "recovery: people"],
    ["openshift", ""],
    ["kubermatic", ""],
    ["harvester", "recovery: none"],
  ])(
    "%s %s: guests run on, but past 345 s they are stopped when it is back, and start anew",
    (platform, cluster) => {
      expect(outage(twoOfSeven(platform, cluster, switchAway(4)), 5).most).toBe(4 * MINUTE);
      expect(outage(twoOfSeven(platform, cluster, "{at: 10d, fail: switch-2, for: 330s}"), 20).most).toBe(
        330,
      );
      const { least, most } = outage(twoOfSeven(platform, cluster, switchAway(60)));
      // Up to 30 s to shut down, 10 to 20 s to a new instance, a minute to start.
      expect(least).toBeGreaterThan(HOUR + 10 + MINUTE);
      expect(most).toBeLessThan(HOUR + 30 + 20 + MINUTE);
      expect(most - least).toBeGreaterThan(10);
    },
  );

  it.each([
    // Verdict, fencing, preparation, handling: earliest and latest, s.
    ["kubevirt", "recovery: self-remediation", 340 + 180 + 0 + 10, 355 + 180 + 20 + 20],
    ["kubevirt", "recovery: reschedule", 340, 355],
    ["harvester", "", 235 + 0 + 10, 250 + 20 + 20],
    // One of the two is the primary: first the rest elects another.
    ["nutanix", "", 40 + 5 + 2, 95 + 5],
    ["proxmox", "", 110 + 0 + 2, 130 + 20 + 5],
  ])("%s %s: guests start elsewhere", (platform, cluster, earliest, latest) => {
    const { least, most } = outage(twoOfSeven(platform, cluster, switchAway(60)));
    expect(least).toBeGreaterThan(earliest + MINUTE);
    expect(most).toBeLessThan(latest + MINUTE);
  });

  it("a host that died after it was given up has nothing left to stop when its switch is next away for a moment", () => {
    const died = "{at: 14430m, fail: [host-06, host-07], for: 1h}, {at: 12d, fail: switch-2, for: 4m}";
    const { outages } = simulate(twoOfSeven("kubevirt", "", `${switchAway(60)}, ${died}`), 5);
    const later = outages.duration_s.filter((_, i) => outages.start_s[i] >= 12 * 24 * HOUR);
    expect(new Set(later)).toEqual(new Set([4 * MINUTE]));
  });

  it("nothing is given up while over 55 % of the nodes are out of touch", () => {
    const script = `${switchAway(60)}, {at: 10d, fail: [host-04, host-05], for: 60m, effect: cut-off}`;
    expect(outage(twoOfSeven("kubevirt", "", script), 5).most).toBe(HOUR);
  });
});

describe("an agent dies on a healthy host for an hour", () => {
  const agentAway = "{at: 10d, fail: [host-06, host-07], for: 60m, effect: unmanaged}";

  it.each([
    ["vsphere", ""],
    ["openstack", ""],
    ["openstack", "recovery: masakari"],
    // Given up, but its guests can be reached: none is killed for another to be made.
    ["kubevirt", "recovery: reschedule"],
  ])("%s %s: guests run on", (platform, cluster) => {
    expect(durations(simulate(twoOfSeven(platform, cluster, agentAway), 5))).toEqual([]);
  });

  it("and cannot be moved away before it is back", () => {
    const begin = (script: string) => {
      const { migrations } = simulate(twoOfSeven("openstack", "", script), 1);
      return Math.min(...migrations.start_s);
    };
    expect(begin("{at: 240h, maintain: host-06}")).toBeCloseTo(240 * HOUR, -2);
    expect(begin(`${agentAway}, {at: 14410m, maintain: host-06}`)).toBeGreaterThanOrEqual(241 * HOUR);
  });

  it("kubevirt: they run on, until the kubelet is back and ends them", () => {
    const { least, most } = outage(twoOfSeven("kubevirt", "", agentAway));
    expect(least).toBeGreaterThan(10 + MINUTE);
    expect(most).toBeLessThan(30 + 20 + MINUTE);
  });

  it("proxmox: the watchdog resets the host, and they start elsewhere", () => {
    const { least } = outage(twoOfSeven("proxmox", "", agentAway));
    expect(least).toBeGreaterThan(110 - 60 + MINUTE);
  });
});

/**
 * Longhorn's engine, on the host of its guest, goes on with the copies that it reaches, and copies the others anew afterwards
 * (longhorn issue 5476, "Node disconnection test"). vSAN asks for more than half of the pieces.
 */
describe("the only switch is away for five minutes, and the disks are on the hosts behind it", () => {
  const AWAY = 5 * MINUTE;
  const cutOff = (platform: string, storage: string, on: string) =>
    outage(
      `
horizon: 20d
only: script
domains: {switch: {failures: none}}
clusters:
  prod:
    platform: ${platform}
    storage: ${storage}
    hosts: {host: {count: 4, cpu: 32, memory: 256GiB, needs: switch, failures: none}}
    instances: {web: {count: 1, in: ${on}, cpu: 4, memory: 16GB, start: 60s, failures: none}}
services: {web: {needs: web}}
script: [{at: 10d, fail: switch, for: 5m}]`,
      5,
    );

  const HOSTS = ["host-01", "host-02", "host-03", "host-04"];

  it("on Longhorn a guest with a copy on its own host, as three of four have, runs on; the others need a reset", () => {
    const away = HOSTS.map((host) => cutOff("harvester", "longhorn", host).least);
    expect(away.filter((duration) => duration === AWAY)).toHaveLength(3);
    expect(Math.max(...away)).toBeGreaterThan(AWAY + MINUTE);
  });

  it("on vSAN every guest needs one", () => {
    const away = HOSTS.map((host) => cutOff("vsphere", "vsan", host).least);
    expect(Math.min(...away)).toBeGreaterThan(AWAY + MINUTE);
  });
});

/** A guest bears 180 s (open-vm-tools); nothing that runs on has to start. */
describe("disks are reached over the network, by NFS or iSCSI", () => {
  const site = (needs: string, minutes: number) => `
horizon: 20d
only: script
domains:
  rack: {count: 2, failures: none}
  switch: {per: rack, failures: none}
  core: {kind: switch, failures: none}
  array: {${needs}, start: 30m, failures: none}
clusters:
  prod:
    platform: vsphere
    storage: array
    hosts: {host: {count: 4, cpu: 32, memory: 256GiB, in: rack, needs: switch, failures: none}}
    instances: {web: {count: 4, cpu: 4, memory: 16GB, start: 60s, failures: none}}
services: {web: {needs: web}}
script: [{at: 10d, fail: SWITCH, for: ${minutes}m}]`;

  it.each(["switch-1", "core"])("%s is away for two minutes: guests go on", (away) => {
    expect(outage(site("needs: core", 2).replace("SWITCH", away), 5).most).toBe(2 * MINUTE);
  });

  it("the core is away for ten: each guest needs a reset", () => {
    expect(outage(site("needs: core", 10).replace("SWITCH", "core"), 5).least).toBeGreaterThan(11 * MINUTE);
  });

  it("with a network of their own they outlive the loss of the other", () => {
    expect(outage(site("in: rack-1", 10).replace("SWITCH", "switch-1"), 5).most).toBe(10 * MINUTE);
  });
});
