/**
 * Tests where Kubermatic Virtualization differs from KubeVirt. The Kube-OVN databases are separate Raft
 * groups, and management needs them in addition to etcd (reference "High-Availability Deployment", OVN Raft
 * ports; kube-ovn dist/images/start-db.sh). The other timings are listed in kubevirt-suite.ts.
 */
import { describe, expect, it } from "vitest";
import { simulate } from "../../support/simulate.ts";
import { crashing, failure, vms } from "../timelines/scenario-builders.ts";
import { describeKubeVirtPlatform, runKubeVirt } from "./kubevirt-suite.ts";
import { expectTimeline, PATCHES, T } from "./platform-timeline.ts";

const RESTART = [340 + 10, 355 + 60 + 20] as const;
const UP = [10 + 60, 20 + 60] as const;

/**
 * Returns settings that put the two OVN databases on the host groups `members`, so that they can fail without
 * etcd.
 */
const network = (...members: string[]) => ({
  management: { quorum: { etcd: "controller", northbound: members, southbound: members } },
  instances: { vm: vms(2, { in: ["a", "b"] }) },
});
const NETWORK = network("network");
/** Settings in which the hosts of the OVN databases fail ten seconds before `T` and stay down for an hour. */
const DATABASES_DOWN = {
  ...NETWORK,
  domains: { room: { failures: { outage: failure("863990s", "1h") } } },
};
const ROOM = { count: 3, in: "room", start: "0s" };
const DYING = { a: crashing(1, "10d", "2h"), b: { count: 2 } };

describeKubeVirtPlatform("kubermatic", [40, 55]);

describe("when a host dies", () => {
  it("its VM waits while the network databases have no majority, and other VMs keep running", () => {
    const timeline = runKubeVirt("kubermatic", {
      ...DATABASES_DOWN,
      recovery: "fence-agent",
      hosts: { ...DYING, network: ROOM },
    });
    const BACK = 3600 - 10;
    expectTimeline(timeline, /management|vm-\d (lost|starts|runs|unavailable)/, [
      [0, 0, "vm-1 unavailable"],
      [0, 0, "vm-1 lost"],
      [BACK, BACK + 3, "management up"],
      [BACK + 2 + RESTART[0], BACK + 20 + RESTART[1], "vm-1 starts on b-02"],
      [BACK + 2 + RESTART[0] + UP[0], BACK + 20 + RESTART[1] + UP[1], "vm-1 runs"],
    ]);
  });

  it("its VM restarts normally while only one of three network database members is down", () => {
    const timeline = runKubeVirt("kubermatic", {
      ...network("network", "third"),
      recovery: "fence-agent",
      hosts: { ...DYING, network: { count: 2 }, third: crashing(1, "5d", "10d") },
    });
    expectTimeline(timeline, /management|vm-1 (starts|runs)/, [
      [...RESTART, "vm-1 starts on b-02"],
      [RESTART[0] + UP[0], RESTART[1] + UP[1], "vm-1 runs"],
    ]);
  });

  it("its VM stays down until the host returns if there is no fencing and no operator", () => {
    const hosts = { ...DYING, network: { count: 3 } };
    expectTimeline(
      runKubeVirt("kubermatic", { ...NETWORK, hosts, recovery: "none" }),
      /management|vm-1 (starts|runs)/,
      [
        [7200, 7200, "vm-1 starts on a-01"],
        [7260, 7260, "vm-1 runs"],
      ],
    );
  });
});

it("no host is drained while the network databases are down", () => {
  const timeline = runKubeVirt("kubermatic", {
    ...DATABASES_DOWN,
    hosts: { a: {}, b: { count: 2 }, network: ROOM },
    changes: { patches: PATCHES },
  });
  const begun = timeline.times(/maintenance of/);
  expect(begun.length).toBeGreaterThan(3);
  expect(Math.min(...begun)).toBeGreaterThanOrEqual(T - 10 + 3600);
});

describe("a live migration", () => {
  /**
   * Returns the seconds that it takes to migrate an idle 8 GiB guest off a host. `host` holds extra host keys
   * in YAML.
   */
  const migrationSeconds = (host: string) => {
    const { migrations } = simulate(
      `
horizon: 2d
clusters:
  prod:
    platform: kubermatic
    management: none
    hosts: {host: {count: 3, ${host}}}
    instances: {vm: {cpu: 2, memory: 8GiB, dirtyRate: 0B/s}}
changes: {patches: {to: prod, every: 2d, takes: 1h}}
`,
      1,
      { policies: { migration: { overhead: "0s" } } },
    );
    expect(migrations.duration_s.length).toBeGreaterThan(0);
    return migrations.duration_s[0];
  };
  const bits = 8 * 1024 ** 3 * 8;

  it("uses a dedicated 10 Gb/s network by default", () => {
    expect(migrationSeconds("failures: none")).toBeCloseTo(bits / 10e9, 6);
  });

  it("takes ten times as long at 1 Gb/s, the minimum that the manual allows", () => {
    expect(migrationSeconds("failures: none, network: 1Gbps")).toBeCloseTo(bits / 1e9, 6);
  });
});
