/**
 * The storage array fails and recovers. The tests fix the disk timeout, whose distribution is tested in
 * test/behaviour/storage/. After the timeout the guest needs a reset, which is manual unless the platform
 * monitors the guest.
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { durations, simulate } from "../../support/simulate.ts";
import { site as anySite, HOUR, MINUTE, outage } from "./site.ts";

/** Returns a site whose guests time out after 180 s on vSphere, and never on the other platforms. */
function site(options: Parameters<typeof anySite>[0]): string {
  const { platform, cluster = "", storage } = options;
  if (storage === "longhorn" || cluster.includes("diskTimeout")) return anySite(options);
  const timeout = platform === "vsphere" ? "180s" : "never";
  return anySite({ ...options, cluster: `${cluster}\n    diskTimeout: ${timeout}` });
}

const arrayDown = (minutes: number) => `{at: 10d, fail: array, for: ${minutes}m}`;

describe("guests resume by themselves", () => {
  it.each(["openstack", "proxmox", "nutanix", "bare-metal"])(
    "on %s as soon as the array is back",
    (platform) => {
      for (const minutes of [1, 5, 80]) {
        const { least, most } = outage(site({ platform, script: arrayDown(minutes) }), 5);
        expect([least, most]).toEqual([minutes * MINUTE, minutes * MINUTE]);
      }
    },
  );

  it.each(["kubevirt", "openshift", "kubermatic", "harvester"])(
    "on %s within 180 s of the array's return",
    (platform) => {
      for (const minutes of [1, 5, 80]) {
        const { least, median, most } = outage(site({ platform, script: arrayDown(minutes) }));
        const latest = minutes * MINUTE + Math.min(180, minutes * MINUTE);
        expect(least).toBeGreaterThan(minutes * MINUTE);
        expect(median).toBeGreaterThan(latest - 100);
        expect(most).toBeLessThanOrEqual(latest);
      }
    },
  );

  it("only if the outage is shorter than their timeout", () => {
    expect(outage(site({ platform: "vsphere", script: arrayDown(1) })).most).toBe(MINUTE);
    expect(outage(site({ platform: "vsphere", script: arrayDown(2.9) })).most).toBeCloseTo(2.9 * MINUTE, 6);
    expect(outage(site({ platform: "vsphere", script: arrayDown(3.1) })).least).toBeGreaterThan(4 * MINUTE);
  });
});

describe("guests whose disks timed out", () => {
  ciTest("wait for operators, who are usually present by the end of an 80 min outage", () => {
    const short = outage(site({ platform: "vsphere", script: arrayDown(5) }), 100);
    const long = outage(site({ platform: "vsphere", script: arrayDown(80) }), 100);
    expect(short.median).toBeGreaterThan(40 * MINUTE);
    expect(long.median).toBeGreaterThan(82 * MINUTE);
    expect(long.median).toBeLessThan(90 * MINUTE);
  });

  it("are in the operator phase, not the capacity phase, while they queue for their reset", () => {
    const { outages } = simulate(site({ platform: "vsphere", script: arrayDown(2000) }), 1);
    expect(outages.capacity_s[0]).toBe(0);
    expect(outages.operator_s[0]).toBeGreaterThan(0);
  });

  it("are reset highest priority first", () => {
    const instances =
      "{web: {count: 60, cpu: 1, memory: 4GB, start: 60s, priority: low}, db: {cpu: 1, memory: 4GB, start: 60s, priority: high}}";
    const services = "{db: {needs: db}, some: {needs: 1 of web}, all: {needs: web}}";
    const simulated = simulate(
      site({
        platform: "vsphere",
        cluster: "reset: {atOnce: 1}",
        instances,
        services,
        script: arrayDown(2000),
      }),
      30,
    );
    const [db, some, all] = [0, 1, 2].map((service) => {
      const sorted = durations(simulated, service).sort((a, b) => a - b);
      return sorted[15];
    });
    expect(db).toBeLessThan(some);
    // Each of 60 guests takes about a minute. The reported incident took 65 min.
    expect(all - some).toBeGreaterThan(50 * MINUTE);
    expect(all - some).toBeLessThan(70 * MINUTE);
  });

  it("are reset immediately if the platform monitors them", () => {
    const cluster = "recovery: {ha: {monitoring: true}}";
    const { least, most } = outage(site({ platform: "vsphere", cluster, script: arrayDown(80) }));
    // Each power-on takes 2 to 5 s.
    expect(least).toBeGreaterThanOrEqual(81 * MINUTE + 2);
    expect(most).toBeLessThanOrEqual(81 * MINUTE + 5);
  });

  it("stop like any other guest when their host goes down, and restart with it", () => {
    const script = `${arrayDown(80)}, {at: 865000s, fail: room, for: 1h}`;
    const { most } = outage(site({ platform: "vsphere", script }), 100);
    expect(most).toBeLessThan(1000 + HOUR + 80 * MINUTE);
  });

  it("follow the `diskTimeout` of their cluster, which an instance group can override", () => {
    const outages = (cluster: string, timeout: string) => {
      const instances = `{web: {cpu: 1, memory: 4GB}, other: {cpu: 1, memory: 4GB, diskTimeout: ${timeout}}}`;
      const services = "{web: {needs: web}, other: {needs: other}}";
      const simulated = simulate(
        site({ platform: "vsphere", cluster, instances, services, script: arrayDown(2) }),
        1,
      );
      return [0, 1].map((service) => durations(simulated, service)[0] === 2 * MINUTE);
    };
    expect(outages("", "60s")).toEqual([true, false]);
    expect(outages("diskTimeout: 60s", "never")).toEqual([false, true]);
  });

  it("need a reset on Longhorn after 16 s, because their volume then gets a new device", () => {
    const harvester = (seconds: number, storage: string) =>
      outage(site({ platform: "harvester", storage, script: `{at: 10d, fail: switch, for: ${seconds}s}` }));
    expect(harvester(10, "longhorn").most).toBeLessThan(30);
    expect(harvester(240, "longhorn").median).toBeGreaterThan(30 * MINUTE);
    expect(harvester(240, "array").most).toBe(240);
  });
});
