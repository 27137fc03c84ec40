/** Tests the descheduler's evictions. The right answers follow from its source and OpenShift's operator. */
import { expect, test } from "vitest";
import { eventsOf, site } from "./support.ts";

const LARGE = { cpu: 64, memory: "512GiB" };
const SMALL_VM = { cpu: 1, memory: "1GiB", demand: "1%" };

/** Returns the events of the kind `name` in the first run of the descheduler that has any. */
function firstRun(name, platform, cluster) {
  const scenario = site(platform, { rebalancing: "descheduler", ...cluster }, [], { horizon: "1h" });
  const found = eventsOf(scenario).filter(({ event }) => event === name);
  return found.filter(({ incident }) => incident === found[0].incident);
}

test.each([
  [3, { skew: 1 }, 2],
  [3, {}, 2],
  [3, { skew: 2 }, 1],
  [4, { skew: 1 }, 3],
  [12, { skew: 1 }, 8],
])("of %i VMs on one of three hosts with the spread %j, %i restart together", (count, spread, evicted) => {
  const lost = firstRun("instance lost", "kubevirt", {
    rebalancing: { descheduler: { topologySpread: true } },
    hosts: { a: LARGE, b: LARGE, d: LARGE },
    instances: { vm: { ...SMALL_VM, count, spread: { over: "host", ...spread } } },
  });
  expect(lost).toHaveLength(evicted);
});

test.each([
  [110, 25],
  [250, 0],
])("with maxPods %i, one run restarts %i of 80 small VMs", (maxPods, evicted) => {
  const cluster = { hosts: { a: LARGE, b: LARGE }, instances: { vm: { ...SMALL_VM, count: 80 } } };
  expect(firstRun("instance lost", { kubevirt: { maxPods } }, cluster)).toHaveLength(evicted);
});

const busy = (sources) => ({
  hosts: { a: { ...LARGE, count: sources }, b: { ...LARGE, count: 6 } },
  instances: { vm: { count: 20 * sources, demand: "100%" } },
});

test.each([
  [1, 2],
  [4, 5],
])("on OpenShift, a run relieves %i hosts of %i VMs", (sources, evicted) => {
  expect(firstRun("migration started", "openshift", busy(sources))).toHaveLength(evicted);
});

test("on OpenShift, unfinished evictions count against the limit of their host", () => {
  const { hosts, instances } = busy(1);
  const platform = { openshift: { parallelOutboundMigrationsPerNode: 5 } };
  const slow = { ...hosts, a: { ...hosts.a, network: "1Gbps" } };
  const events = eventsOf(site(platform, { hosts: slow, instances, rebalancing: "descheduler" }));
  const { time: end } = events.find(({ event }) => event === "migration ended");
  expect(end).toBeGreaterThan(90);
  expect(events.filter(({ event, time }) => event === "migration started" && time < end)).toHaveLength(2);
});
