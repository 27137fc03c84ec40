/** Checks on real platforms, which have no closed form, that unrelated hosts do not change an estimate. */
import { describe, expect, test } from "vitest";
import { cloud, rooms } from "../../bench/answers/scale-scenarios.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { runModel } from "../validation/rare-events/beyond-the-branch/run.ts";

async function downtimeOf(text, options = {}) {
  const { metric } = await runModel(text, { replications: undefined, ...options });
  return metric("downtime_per_year");
}

const errorOf = ({ lower, upper }) => (upper - lower) / 2 / 1.96;
const distance = (a, b) => Math.abs(a.estimate - b.estimate) / Math.hypot(errorOf(a), errorOf(b));

/** Expects precise estimates that all agree within three standard errors. */
function expectAgreement(...downtimes) {
  reportMeasurement(
    downtimes
      .map((each) => `${each.estimate.toPrecision(3)} s (error ${errorOf(each).toPrecision(2)})`)
      .join(", "),
  );
  for (const each of downtimes) {
    expect(errorOf(each)).toBeLessThan(0.11 * each.estimate);
    for (const other of downtimes) expect(distance(each, other)).toBeLessThan(3);
  }
}

test("etcd on OpenStack is equally reliable among 12, 200 and 600 hosts", async () => {
  expectAgreement(await downtimeOf(cloud(12)), await downtimeOf(cloud(200)), await downtimeOf(cloud(600)));
});

test("ten equal Kubernetes clusters in three rooms get equal estimates", async () => {
  // The services alternate between an API and its workers, and only the APIs need the precision.
  const byService = Array.from({ length: 20 }, (_, i) => (i % 2 === 0 ? 0.2 : undefined));
  const { services } = await runModel(rooms(10), {
    replications: { precision: 0.2, byService, maximum: 5000 },
  });
  const apis = services.filter(({ name }) => name.startsWith("api-"));
  expect(apis).toHaveLength(10);
  expectAgreement(...apis.map(({ metrics }) => metrics.downtime_per_year));
});

const hostsOf = (count, mtbf) =>
  `{host: {count: ${count}, cpu: 32, memory: 512GiB, failures: {from: none, hardware: {mtbf: ${mtbf}, mttr: 24h}}}}`;

const pods = (hosts, mtbf) => `
only: infrastructure
clusters:
  prod:
    platform: kubevirt
    management: none
    hosts: ${hostsOf(hosts, mtbf)}
    instances: {worker: {count: 12, cpu: 8, memory: 32GiB, apart: host, failures: none}}
  shop:
    platform: kubernetes
    management: none
    hosts: {node: {instances: prod/worker}}
    instances: {db: {kind: StatefulSet, count: 3, cpu: 2, memory: 8GiB, storage: local, apart: host}}
services: {orders: {needs: 2 of db}}
`;

/** The VM's own host never fails, so every outage is the loss of both copies of its volume. */
const volumes = (hosts, mtbf) => `
only: infrastructure
clusters:
  prod:
    platform: kubevirt
    management: none
    storage: {longhorn: {copies: 2, rebuildDelay: 12h}}
    hosts:
      compute: {failures: none}
      host: {count: ${hosts}, failures: {from: none, hardware: {mtbf: ${mtbf}, mttr: 24h}}}
    instances: {vm: {in: compute, failures: none}}
services: {app: {needs: vm}}
`;

describe.each([
  ["pods on KubeVirt", pods],
  ["a replicated volume", volumes],
])("the downtime of %s", (_, site) => {
  test("is the same among 30 and 300 hosts", async () => {
    expectAgreement(await downtimeOf(site(30, "3y")), await downtimeOf(site(300, "3y")));
  });

  test("agrees with a plain run at raised failure rates", async () => {
    const text = site(80, "20d");
    expectAgreement(await downtimeOf(text), await downtimeOf(text, { method: "plain", replications: 1500 }));
  });
});

/** Each VM fills a host, and one host is free. The service waits for a repair if another VM has taken it. */
const FULL_CLUSTER = `
only: infrastructure
clusters:
  prod:
    platform: openstack
    recovery: masakari
    management: none
    overcommit: {memory: 1}
    hosts: ${hostsOf(100, "1y")}
    instances:
      vm: {cpu: 16, memory: 400GiB, failures: none}
      other: {count: 98, cpu: 16, memory: 400GiB, failures: none}
services: {app: {needs: vm}}
`;

/** One person repairs all hosts, and is busy over half of the time. */
const BUSY_TEAM = `
people: {engineers: {count: 1}}
clusters:
  prod:
    platform: plain
    hosts: {host: {count: 200, failures: {hardware: {mtbf: 1y, mttr: 24h, by: engineers}}}}
    instances: {vm: {count: 3, apart: host}}
services: {app: {needs: 2 of vm}}
`;

// Without the shortage, the downtimes would be a few minutes for a restart, and 3 / 365^2 years or 710 s.
test.each([
  ["capacity", FULL_CLUSTER],
  ["responders", BUSY_TEAM],
])("harm from remote failures through a lack of %s agrees with a plain run", async (_, text) => {
  const forced = await downtimeOf(text);
  expect(forced.lower).toBeGreaterThan(3000);
  expectAgreement(forced, await downtimeOf(text, { method: "plain", replications: 8000 }));
});
