/**
 * Tests the flavors of the reference document (openCenter, "Hypervisor", OpenStack) on hosts with two NUMA
 * nodes and huge pages. The expected counts are calculated per node in the comments. CPU is overcommitted by
 * a factor of 1.5, and memory is not.
 */
import { describe, expect, it } from "vitest";
import { INSTANCE_RUNNING } from "../../../../../src/engine/state/phases.ts";
import {
  crashing,
  type Fragment,
  vsphere,
  withDefaults,
} from "../../../../behaviour/timelines/scenario-builders.ts";
import { DAY, TestTimeline } from "../../../../behaviour/timelines/test-timeline.ts";

const SMALL = { cpu: 4, memory: "8GB", pinned: true, hugePages: true };
const MEDIUM = { cpu: 8, memory: "16GB", pinned: true, hugePages: true };
const LARGE = { cpu: 16, memory: "32GB", pinned: true, hugePages: true };
const GENERAL = { cpu: 4, memory: "16GB", hugePages: true };
const COMPUTE = { cpu: 8, memory: "16GB", pinned: true };
const MEMORY = { cpu: 4, memory: "32GB", hugePages: true };

function cloud(
  hosts: Fragment,
  instances: Fragment,
  { policies, changes = {} }: Fragment = {},
): TestTimeline {
  return new TestTimeline({
    horizon: "39d",
    clusters: {
      region: vsphere({
        hosts,
        instances: withDefaults({ start: "60s" }, instances),
        overcommit: { cpu: 1.5, memory: 1 },
        policies: {
          recovery: { respectSeparation: true },
          placement: { strategy: "weighers" },
          ...(policies as Fragment),
        },
      }),
    },
    changes,
  });
}

/**
 * Returns how many of 40 instances of `flavor` are placed on `host`, which is the only host that they may
 * use.
 */
function placedOn(host: Fragment, flavor: Fragment): number {
  const hosts = { a: { count: 1, ...host }, spare: { count: 1, cpu: 1000, memory: "2TiB" } };
  const timeline = cloud(hosts, { vm: { count: 40, in: "a", ...flavor } }).runUntil(0);
  return timeline.simulation.context.state.phase.filter((phase) => phase === INSTANCE_RUNNING).length;
}

describe("on one host", () => {
  // Each NUMA node has 16 cores, 80 GiB (85.9 GB) of huge pages and 48 GiB (51.5 GB) of ordinary memory.
  const host = { cpu: 32, memory: "256GiB", numa: 2, hugePages: "160GiB" };

  it("each flavor fits as often as the two NUMA nodes hold it", () => {
    // Cores are the limit: each node holds 16 / 4, 16 / 8 or 16 / 16 instances.
    expect(placedOn(host, SMALL)).toBe(8);
    expect(placedOn(host, MEDIUM)).toBe(4);
    expect(placedOn(host, LARGE)).toBe(2);
    // Each node holds 16 / (4 / 1.5) = 6 by cores, but only 85.9 / 16 = 5 by huge pages.
    expect(placedOn(host, GENERAL)).toBe(10);
    // Each node holds 2 by cores, and would hold 51.5 / 16 = 3 by ordinary memory.
    expect(placedOn(host, COMPUTE)).toBe(4);
    // Each node holds 85.9 / 32 = 2 by huge pages. The host as a whole would hold 5.
    expect(placedOn(host, MEMORY)).toBe(4);
    expect(placedOn({ ...host, numa: 1 }, MEMORY)).toBe(5);
  });

  it("fewer instances fit if each node has cores left over", () => {
    // Each node of 12 cores holds one instance of 8 cores, whereas the host as a whole would hold three.
    const odd = { ...host, cpu: 24 };
    expect(placedOn(odd, MEDIUM)).toBe(2);
    expect(placedOn({ ...odd, numa: 1 }, MEDIUM)).toBe(3);
    expect(placedOn(odd, SMALL)).toBe(6);
  });

  it("pinned CPUs are not overcommitted, whereas 1.5 times as many shared ones fit", () => {
    const plenty = { ...host, memory: "1TiB", hugePages: "0B" };
    expect(placedOn(plenty, { cpu: 4, memory: "8GB", pinned: true })).toBe(8);
    expect(placedOn(plenty, { cpu: 4, memory: "8GB" })).toBe(12);
  });

  it("a flavor that fits no NUMA node is rejected when the scenario is compiled", () => {
    const alone = (more: Fragment, flavor: Fragment) => () =>
      cloud({ host: { ...host, count: 1, ...more } }, { vm: flavor });
    expect(alone({ cpu: 24 }, LARGE)).toThrow(/no NUMA node has enough cores and memory/);
    expect(alone({ hugePages: "60GiB" }, MEMORY)).not.toThrow();
    expect(alone({ hugePages: "50GiB" }, MEMORY)).toThrow(/no NUMA node/);
    expect(alone({ hugePages: "250GiB" }, { cpu: 4, memory: "16GB" })).toThrow(
      /no host has enough regular memory/,
    );
  });
});

describe("a region with all flavors", () => {
  it("keeps its capacity accounting consistent through failures, evacuations and a rollout", () => {
    const hosts = withDefaults(
      { cpu: 32, memory: "256GiB", numa: 2, hugePages: "160GiB" },
      { a: crashing(1, "5d", "6h"), b: crashing(1, "12d", "2d"), c: { count: 4 } },
    );
    const instances = {
      small: { count: 3, apart: "host", ...SMALL },
      medium: { count: 3, apart: "host", ...MEDIUM },
      large: { count: 3, apart: "host", ...LARGE },
      general: { count: 10, ...GENERAL },
      compute: { count: 4, ...COMPUTE },
      memory: { count: 5, ...MEMORY },
      plain: { count: 6, cpu: 4, memory: "8GB" },
    };
    const timeline = cloud(hosts, instances, {
      changes: { patches: { to: "region", every: "30d", first: "20d", takes: "1h" } },
      policies: { maintenance: { pauseWhenDegraded: false } },
    }).run();
    expect(timeline.times(/maintenance of/)).toHaveLength(6);
    const { state } = timeline.simulation.context;
    expect([...state.phase]).toEqual(Array(34).fill(INSTANCE_RUNNING));
    const bound = timeline.model.instances.flatMap(({ name }, i) => (/\/plain/.test(name) ? [] : [i]));
    expect(bound.every((instance) => (state.numa?.nodeOf[instance] ?? -1) >= 0)).toBe(true);
    expect(new Set(timeline.hostsOf("large")).size).toBe(3);
    expect(timeline.since(5 * DAY, /starts on/, 5 * DAY + 100).length).toBeGreaterThan(0);
  });

  it("cannot restart an instance that fits no single NUMA node, even if a host as a whole has capacity", () => {
    // Three hosts with 12 cores per node each run two instances of 8 cores. When one host dies, each of the
    // four remaining nodes has 4 free cores.
    const hosts = withDefaults(
      { cpu: 24, memory: "256GiB" },
      { a: crashing(1, "5d", "6h"), b: { count: 2 } },
    );
    const restarted = (numa: number) =>
      cloud(withDefaults({ numa }, hosts), { vm: { count: 6, ...MEDIUM } })
        .run()
        .since(5 * DAY, /stranded|starts on/, 6 * DAY);
    expect(restarted(2)).toEqual([
      "28 vm-4 stranded",
      "28 vm-1 stranded",
      "21600 vm-4 starts on a-01",
      "21600 vm-1 starts on a-01",
    ]);
    expect(restarted(1)).toEqual(["28 vm-4 starts on b-01", "28 vm-1 starts on b-02"]);
  });
});
