/** Under constant demand, a rebalancer comes to rest, and ignores the hosts that cannot run VMs. */
import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { runScripted } from "../../behaviour/platforms/scripted-run.ts";
import { cases } from "../../support/cases.ts";

const HOUR = 3600;
const HOST = { cpu: 64, memory: "256GiB" };

/** Each row ends with the hours in which it must come to rest. Watcher moves as little as one VM an hour. */
const REBALANCERS = [
  ["vsphere", "drs", 6],
  ["openstack", "watcher", 24],
  ["openstack", { watcher: { strategy: "workload_balance" } }, 72],
  ["nutanix", "ads", 12],
  ["proxmox", "ha-auto-rebalance", 6],
  ["kubevirt", "descheduler", 6],
  ["openshift", "descheduler", 6],
];

/**
 * Returns a cluster with one crowded host. The descheduler gets only small VMs, because the real one
 * keeps evicting a VM that pushes any host over the threshold.
 */
function site(platform, rebalancing, hours, seed, idleHosts) {
  const random = seedrandom(`rest ${seed}`);
  const between = (least, most) => least + Math.floor(random() * (most - least + 1));
  const size = rebalancing === "descheduler" ? 1 : [1, 3, 6][seed % 3];
  const group = (host, count, demand) => ({
    count,
    cpu: 2 * size,
    memory: `${size * between(4, 7)}GiB`,
    demand: `${demand}%`,
    in: "node",
    ...(idleHosts === undefined && { in: { [host]: count } }),
  });
  return {
    only: "script",
    horizon: `${2 * hours}h`,
    clusters: {
      prod: {
        platform,
        rebalancing,
        management: "none",
        eviction: "migrate",
        spare: 0,
        hosts: {
          node: { count: between(3, 6), ...HOST },
          ...(idleHosts && { idle: { count: idleHosts, ...HOST } }),
        },
        instances: {
          busy: group("node-01", Math.ceil(between(24, 30) / size), between(85, 100)),
          calm: group("node-02", Math.ceil(between(1, 10) / size), between(10, 90)),
        },
      },
    },
    services: { shop: { needs: "all of busy" } },
    ...(idleHosts !== undefined && { script: [{ at: "1m", maintain: "prod/node-01" }] }),
  };
}

test.each(REBALANCERS)("%s with %j comes to rest", (platform, rebalancing, hours) => {
  let moves = 0;
  for (let seed = 0; seed < cases(8); seed++) {
    const migrations = runScripted(site(platform, rebalancing, hours, seed), seed, "random").all("migration");
    expect(migrations.filter(({ time }) => time > hours * HOUR).length, `seed ${seed}`).toBe(0);
    moves += migrations.length;
  }
  expect(moves).toBeGreaterThan(0);
});

test.each(REBALANCERS)("%s with %j ignores hosts that no VM may use", (platform, rebalancing, hours) => {
  for (let seed = 0; seed < cases(2); seed++) {
    const migrations = (idleHosts) =>
      runScripted(site(platform, rebalancing, hours, seed, idleHosts)).all("migration");
    expect(migrations(3), `seed ${seed}`).toEqual(migrations(0));
  }
});

// OpenShift's descheduler operator selects only nodes with the label kubevirt.io/schedulable=true.
test("a balanced OpenShift cluster with three masters migrates nothing", () => {
  const prod = {
    platform: "openshift",
    rebalancing: "descheduler",
    demand: "40%",
    hosts: { master: { count: 3, ...HOST }, node: { count: 4, ...HOST } },
    instances: { vm: { count: 80, cpu: 4, memory: "4GiB" } },
  };
  const scenario = {
    only: "script",
    horizon: "6h",
    clusters: { prod },
    services: { shop: { needs: "all of vm" } },
  };
  expect(runScripted(scenario).all("migration")).toEqual([]);
});
