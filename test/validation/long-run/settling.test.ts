/** Tests which placements settle before the observed time, and for how long. */
import { expect, test } from "vitest";
import { settlingOf, withSettledPlacements } from "../../../src/engine/settling/settling.ts";
import { sampledModel } from "../../../src/scenario/uncertainty/sampled-model.ts";
import { YEAR } from "../../../src/text/units.ts";
import { modelFor } from "../../support/simulate.ts";

const racks = ({
  count = 3,
  mtbf = "5y",
  etcd = "count: 3, spread: rack",
  cluster = "platform: proxmox",
} = {}) => `
domains: {rack: {count: ${count}, failures: {from: none, power: {mtbf: ${mtbf}, repair: 30h}}}}
clusters:
  prod:
    ${cluster}
    management: none
    hosts: {pve: {count: ${2 * count}, cpu: 32, memory: 256GiB, in: rack, failures: none}}
    instances: {etcd: {${etcd}, cpu: 4, memory: 16GiB, apart: host, failures: none}}
services: {api: {quorum: {etcd: etcd}}}
`;

const pair = ({ hosts = 4, web = "in: {esx-01: 1, esx-02: 1}", crash = "mtbf: 5y, repair: 2h" } = {}) => `
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: drs
    hosts: {esx: {count: ${hosts}, cpu: 32, memory: 256GiB, failures: {from: none, crash: {${crash}}}}}
    instances:
      web: {count: 2, cpu: 4, memory: 16GiB, ${web}, failures: none}
      other: {count: ${5 * hosts}, cpu: 4, memory: 16GiB, failures: none}
services: {shop: {needs: 1 of web}}
`;

const PATCHED = `
clusters:
  prod:
    platform: openstack
    management: none
    hosts: {pve: {count: 3, cpu: 32, memory: 256GiB, failures: {from: none, crash: {mtbf: 5y, repair: 2h}}}}
    instances: {web: {count: 3, cpu: 4, memory: 16GiB, in: {pve-01: 1, pve-02: 1, pve-03: 1}, failures: none}}
services: {shop: {needs: 2 of web}}
changes: {patch: {to: prod, every: 30d, takes: 20min}}
`;

test.each([
  ["a soft spread that nothing restores", racks(), 5],
  ["the same with rarer failures", racks({ mtbf: "12y" }), 5],
  ["the same with very rare failures", racks({ mtbf: "50y" }), 5],
  [
    "five members that come to need only two racks to fail",
    racks({ count: 5, etcd: "count: 5, spread: rack" }),
    5,
  ],
  ["a pair without a rule", pair(), 5],
  ["a pair without a rule on 60 hosts", pair({ hosts: 60 }), 5],
  ["a pair whose repair time is uncertain", pair({ crash: "mtbf: 5y, mttr: {unknown: 1h..9h}" }), 5],
  ["members that each patch cycle gathers", PATCHED, 5],
  [
    "a short horizon with very frequent crashes",
    `${pair({ crash: "mtbf: 4.38h, repair: 5min" })}horizon: 36.5d`,
    1,
  ],
  ["a stated age", `${racks()}placementAge: 2y`, 2],
  ["an age of zero", `${racks()}placementAge: 0d`, 0],
  ["a pinned spread", racks({ etcd: "count: 3, spread: {over: rack, pinned: true}" }), 0],
  ["a pair with a rule", pair({ web: "apart: host" }), 0],
  ["a pair that begins on one host", pair({ web: "in: esx-01" }), 0],
  ["an explicit warm-up", `${racks()}warmUp: 30d`, 0],
  ["a new site", `${racks()}initialState: new`, 0],
])("%s settles for the right time", (_, text, years) => {
  expect(settlingOf(modelFor(text, {})) / YEAR).toBeCloseTo(years, 1);
});

const busy = (more = "") => `
clusters:
  prod:
    platform: vsphere
    management: none
    demand: 30%..50%
    hosts: {esx: {count: 4, cpu: 16, memory: 256GiB, failures: {from: none, crash: {mtbf: 5y, repair: 2h}}}}
    instances:
      web: {count: 2, cpu: 4, in: {esx-01: 1, esx-02: 1}, failures: none}
      idle: {count: 2, demand: 0%, in: {esx-03: 1, esx-04: 1}, failures: none}
      other: {count: 22, cpu: 4, failures: none}
services: {shop: {needs: 1 of web}${more}}
`;

test("a pair that DRS keeps moving settles within weeks, unless another pair drifts only by failures", () => {
  expect(settlingOf(modelFor(busy(), {})) / 86_400).toBe(28);
  expect(settlingOf(modelFor(busy(", archive: {needs: 1 of idle}"), {})) / YEAR).toBeCloseTo(5, 1);
});

test("every sample of the uncertain parameters settles as its medians do", () => {
  const model = withSettledPlacements(modelFor(pair({ crash: "mtbf: 5y, mttr: {unknown: 1h..9h}" }), {}));
  expect(settlingOf(model) / YEAR).toBeCloseTo(5, 1);
  for (const replication of [0, 7]) {
    const { start } = sampledModel(model, "1", replication);
    expect([start.settling, start.placementAge]).toEqual([model.start.settling, undefined]);
  }
});
