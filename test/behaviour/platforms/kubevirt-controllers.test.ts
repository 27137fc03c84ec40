/** Preemption, migration slots and lost targets on KubeVirt. The sources are in its entry of the catalog. */
import { describe, expect, test } from "vitest";
import { DAY, Drill, fail, HOUR, MINUTE } from "../../support/drill.ts";

/** Returns three nodes with 64 GiB. `vms` gives each VM its node, its GiB and further keys. */
function drill(vms, script, { platform = "kubevirt", recovery = "self-remediation" } = {}) {
  const groups = Object.entries(vms).map(
    ([name, [node, gib, keys = ""]]) =>
      `${name}: {memory: ${gib}GiB, in: {n-0${node}: 1}, failures: none, ${keys}}`,
  );
  const services = Object.keys(vms).map((name) => `${name}-up: {needs: ${name}}`);
  return new Drill(
    `
horizon: 1d
people: {ops: {response: 2h}}
clusters:
  kv:
    platform: ${platform}
    recovery: ${recovery}
    management: none
    overload: none
    hosts: {n: {count: 3, cpu: 32, memory: 64GiB, reserved: {cpu: 0, memory: 0B}}}
    instances: {${groups}}
services: {${services}}`,
    script,
  );
}

const hostsOf = (run, names) => names.map((name) => run.hostOf(`${name}-1`));

describe("a VM without room", () => {
  const FAILURE = [fail("n-01", HOUR, DAY)];
  const GOLD = [1, 30, "priority: highest"];

  test("preempts on the node whose victims have the lowest priority", () => {
    const run = drill({ gold: GOLD, silver: [2, 50], bronze: [3, 50, "priority: low"] }, FAILURE).at(
      2 * HOUR,
    );
    expect(hostsOf(run, ["gold", "silver", "bronze"])).toEqual(["n-03", "n-02", "nowhere"]);
    expect(run.outages("bronze-up")).toMatchObject([{ causes: ["n-01"] }]);
  });

  test("preempts on the node with the fewest victims, and spares what it can", () => {
    const small = [2, 12];
    const vms = {
      gold: GOLD,
      a: small,
      b: small,
      c: small,
      d: small,
      e: small,
      big: [3, 35],
      f: [3, 20, "priority: high"],
    };
    const run = drill(vms, FAILURE).at(2 * HOUR);
    expect(hostsOf(run, ["gold", "big", "f", "a"])).toEqual(["n-03", "nowhere", "n-03", "n-02"]);
  });

  test.each([
    ["an equal priority", { gold: [1, 30], a: [2, 50], b: [3, 50] }, {}],
    [
      "too little to gain",
      { gold: GOLD, a: [2, 40, "priority: highest"], b: [3, 50, "priority: highest"], c: [2, 8] },
      {},
    ],
    [
      "the policy Never",
      { gold: [GOLD[0], GOLD[1], `${GOLD[2]}, preemptionPolicy: Never`], a: [2, 50], b: [3, 50] },
      {},
    ],
    ["OpenStack", { gold: GOLD, a: [2, 50], b: [3, 50] }, { platform: "openstack", recovery: "masakari" }],
  ])("preempts nothing with %s", (_, vms, keys) => {
    const hosts = hostsOf(drill(vms, FAILURE, keys).at(2 * HOUR), Object.keys(vms));
    expect(hosts.map((host) => host === "nowhere")).toEqual(hosts.map((_, i) => i === 0));
  });

  test("also preempts for its migration, and stays up", () => {
    const vms = {
      gold: [1, 30, "priority: high, eviction: migrate"],
      a: [2, 50],
      b: [3, 50, "priority: low"],
    };
    const run = drill(vms, ["{at: 1h, maintain: n-01, for: 9h}"]).at(2 * HOUR);
    expect(hostsOf(run, ["gold", "a", "b"])).toEqual(["n-03", "n-02", "nowhere"]);
    expect(run.outages("gold-up")).toEqual([]);
  });
});

test.each([
  [1, 2 * MINUTE],
  [2, 7 * MINUTE],
])(
  "with %d unschedulable migrations in the cluster's two slots, another node is drained within %d s",
  (count, time) => {
    const stuck = Array.from({ length: count }, (_, i) => [`big${i}`, [1, 30, "eviction: migrate"]]);
    const vms = { ...Object.fromEntries(stuck), small: [2, 4, "eviction: migrate"], full: [3, 50] };
    const script = ["{at: 1h, maintain: n-01, for: 9h}", "{at: 3601s, maintain: n-02}"];
    const run = drill({ ...vms, other: [2, 50, "eviction: restart"] }, script, {
      platform: "{kubevirt: {parallelMigrationsPerCluster: 2}}",
    });
    expect(run.at(HOUR + Math.max(1, time - 3 * MINUTE)).hostOf("small-1")).toBe("n-02");
    expect(run.at(HOUR + time).hostOf("small-1")).toBe("n-03");
  },
);

describe("a migration whose target dies", () => {
  // The VM goes to n-02, and the migration takes more than 10 s.
  const VMS = { vm: [1, 16, "eviction: migrate"], other: [3, 8] };

  test.each([
    ["fencing", "self-remediation", DAY, 8, 12],
    ["responders", "people", DAY, 120, 125],
    ["the return of the node", "none", HOUR, 59, 80],
  ])("is repeated only after %s", (_, recovery, length, before, after) => {
    const run = drill(VMS, ["{at: 1h, maintain: n-01, for: 9h}", fail("n-02", HOUR + 5, length)], {
      recovery,
    });
    expect(run.at(HOUR + before * MINUTE).hostOf("vm-1")).toBe("n-01");
    expect(run.at(HOUR + after * MINUTE).hostOf("vm-1")).toMatch(/n-0[23]/);
  });
});

test.each([
  ["unmanaged", 1],
  ["{unmanaged: virt-handler}", 0],
])("with fencing, the effect %s restarts a VM %d times", (effect, restarts) => {
  expect(drill({ vm: [1, 16] }, [fail("n-01", HOUR, HOUR, effect)]).outages("vm-up")).toHaveLength(restarts);
});

test("a node without virt-handler takes no VM", () => {
  const script = [fail("n-02", HOUR, 5 * HOUR, "{unmanaged: virt-handler}"), fail("n-01", 2 * HOUR, DAY)];
  expect(
    drill({ vm: [1, 16], other: [3, 30] }, script)
      .at(3 * HOUR)
      .hostOf("vm-1"),
  ).toBe("n-03");
});
