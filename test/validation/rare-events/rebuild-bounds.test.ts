/**
 * The cautious downtime of a striped datastore follows its rebuilds only where the engine guarantees them.
 */
import { expect, test } from "vitest";
import { failureSequencesOf } from "../../../src/engine/rare-events/evidence/failure-sequences.ts";
import { sumBy } from "../../../src/statistics/sum.ts";
import { modelFor, simulate } from "../../support/simulate.ts";
import { runModel } from "./beyond-the-branch/run.ts";
import { cephCluster, withInstantCatchUp } from "./ceph-clusters.ts";

const boundOf = (text, change = undefined) =>
  sumBy(failureSequencesOf(modelFor(text, { change })), ({ downtime }) => downtime);

test.each([
  [96, true],
  [480, true],
  [96, false],
  [480, false],
])("the bound for %d hosts, with room to rebuild: %s, is just above the exact downtime", (hosts, hasRoom) => {
  const { text, exact } = cephCluster({ hosts, hasRoom });
  expect(boundOf(text) / exact).toBeGreaterThanOrEqual(1);
  expect(boundOf(text) / exact).toBeLessThan(1.2);
});

const withStore = (fields) => (model) => ({
  ...model,
  stores: model.stores.map((store) => ({ ...store, ...fields(store, model) })),
});

test.each([
  ["never rebuilds", () => ({ rebuildAfter: Infinity })],
  ["must keep nearly all hosts in", () => ({ minIn: 0.99 })],
  [
    "has locations of two hosts",
    ({ placeOfHost }) => ({ locationOfHost: placeOfHost.map((_, i) => i >> 1) }),
  ],
  ["rebuilds too slowly to keep up", () => ({ rebuildBandwidth: 1e-3 })],
  ["stops only once its data is unreadable", () => ({ need: 1 })],
])("a cluster that %s is bounded by its repairs", (_, fields) => {
  const [withRoom, full] = [true, false].map((hasRoom) => cephCluster({ hosts: 96, hasRoom }).text);
  const change = withStore((store) => ({ ...fields(store), backfillAfter: Infinity }));
  expect(boundOf(withRoom, change)).toBeCloseTo(boundOf(full, change), 6);
});

test("a cluster with room for three hosts keeps the chance that four are down", () => {
  const { text, exact } = cephCluster({ hosts: 96, hasRoom: true, mtbf: 1 });
  const fourInOne = withStore(({ placeOfHost }) => ({ locationOfHost: placeOfHost.map((_, i) => i >> 2) }));
  const down = 96 / 366;
  const fourOrMore = 1 - Math.exp(-down) * (1 + down + down ** 2 / 2 + down ** 3 / 6);
  expect((boundOf(text, fourInOne) - exact) / (fourOrMore * 8760 * 3600)).toBeCloseTo(0.95, 1);
});

test("the loss of a room holds up rebuilds, and so prolongs an overlap", () => {
  const { text, exact } = cephCluster({ hosts: 96, hasRoom: true });
  const outage = "failures: {from: none, outage: {mtbf: 1y, repair: {exponential: 10h}}}";
  const roomDown = 10 / 8760;
  // One of 64 hosts fails while another room is down, and both stay down.
  const withHost = 3 * roomDown * (64 / 20) * (3600 / (1 / 10 + 1 / 24));
  const ofRooms = 3 * roomDown ** 2 * 8760 * 3600;
  const bound = boundOf(text.replace("count: 3, failures: none", `count: 3, ${outage}`));
  expect(bound).toBeGreaterThan(exact + withHost + ofRooms);
  expect(bound).toBeLessThan(1.5 * (exact + withHost + ofRooms));
});

test.each([true, false])(
  "a run of 96 hosts, with room to rebuild: %s, covers the exact value",
  async (hasRoom) => {
    const { text, exact } = cephCluster({ hosts: 96, hasRoom });
    const { lower, upper } = (await runModel(text, {}, withInstantCatchUp)).metric("downtime_per_year");
    expect(lower).toBeLessThan(exact);
    expect(upper).toBeGreaterThan(exact);
    expect(upper).toBeLessThan(2 * exact);
  },
);

/** Each site breaks an assumption of the simplest bound, at rates that plain years can measure. */
const stressed = ({ hosts, mtbf, repair, data = "1MB", ceph = "", room = "none" }) => `
gaps: {missing-disk-sizes: accepted}
domains: {room: {count: 3, failures: ${room === "none" ? room : `{from: none, outage: {mtbf: 2y, repair: ${room}}}`}}}
clusters:
  c:
    platform: openstack
    management: none
    spare: 0
    diskTimeout: never
    storage: {ceph: {monitors: none, pause: 0s, ${ceph}}}
    hosts:
      osd: {count: ${hosts}, in: room, start: 0s, disk: 100TB, failures: {from: none, board: {mtbf: ${mtbf}, repair: ${repair}}}}
      compute: {disk: 0B, failures: none}
    instances: {vm: {in: compute, disk: ${data}, failures: none}}
services: {s: {needs: vm}}`;

const IN_ROOMS = { hosts: 48, mtbf: "1y", repair: "{exponential: 7d}", ceph: "apart: room" };

test.each([
  ["a room backfills after its return", { ...IN_ROOMS, data: "320TB", room: "{exponential: 1h}" }],
  [
    "hosts return before their rebuild ends",
    { hosts: 24, mtbf: "2y", repair: "{exponential: 1h}", data: "160TB" },
  ],
  [
    "a third loss leaves no source",
    { hosts: 100, mtbf: "2y", repair: "{exponential: 21d}", ceph: "rebuildDelay: 3h" },
  ],
  ["the repair of a room has a heavy tail", { ...IN_ROOMS, room: "{median: 1h, p95: 24h}" }],
])("the bound holds if %s", (_, site) => {
  const change = withStore(() => ({ salvageChance: 0 }));
  const downtimes = simulate(modelFor(stressed(site), { change }), 600).replications.downtime_s;
  const simulated = sumBy([...downtimes], (seconds) => seconds) / downtimes.length;
  const bound = boundOf(stressed(site), change);
  expect(simulated).toBeGreaterThan(300);
  expect(bound).toBeGreaterThan(simulated);
});

test("hosts that are VMs have no guarantee, because their hypervisor takes a whole domain", () => {
  const text = `
clusters:
  metal: {platform: plain, recovery: none, hosts: {m: {count: 3, failures: {from: none, board: {mtbf: 1y, repair: 24h}}}}, instances: {vm: {count: 12, in: {m-1: 4, m-2: 4, m-3: 4}, failures: none}}}
  c:
    platform: openstack
    management: none
    spare: 0
    storage: {ceph: {buckets: {a: [n-01, n-02, n-03, n-04], b: [n-05, n-06, n-07, n-08], c: [n-09, n-10, n-11, n-12]}}}
    hosts: {n: {instances: metal/vm, failures: none}, compute: {disk: 0B, failures: none}}
    instances: {app: {in: compute, cpu: 1, memory: 1GiB, disk: 1MB, failures: none}}
services: {s: {needs: app}}`;
  expect(boundOf(text)).toBeGreaterThan((3 * 8760 * 3600) / 366 ** 2);
});

test("a nearly empty cluster with a copy on each of three hosts has room to rebuild", () => {
  const pairs = (100 * 99) / 2;
  const bound = boundOf(stressed({ hosts: 100, mtbf: "20y", repair: "24h", data: "1GB" }));
  expect(bound / ((pairs * (600 / 20) ** 2) / (8760 * 3600))).toBeCloseTo(1, 0);
});
