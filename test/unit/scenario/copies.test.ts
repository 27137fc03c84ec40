/** `per` makes one copy of a cluster, service, team or hazard in each location. */

import { describe, expect, test } from "vitest";
import { compile } from "../../../src/scenario/compile/compile.ts";
import { parseScenario } from "../../../src/scenario/load/files.ts";
import { modelFor } from "../../support/simulate.ts";

const DOMAINS = `
domains:
  hub: {kind: room}
  region: {kind: zone, count: 2}
  shop: {kind: site, per: region, count: 2}
  mains: {kind: feed, per: shop, failures: {storm: {mtbf: never, repair: 2h}}}
  wan: {between: [hub, shop]}`;
const CORE = "core: {platform: plain, hosts: {node: {in: hub}}, instances: {api: {}}}";
const SHOPS = [1, 2, 3, 4];
const regionOf = (shop) => Math.ceil(shop / 2);

const WITH_PER = `${DOMAINS}
people: {noc: {}, tech: {per: region, response: 4h}}
hazards: {storm: {per: region, mtbf: 2y, fail: mains, mode: storm}}
clusters:
  ${CORE}
  edge:
    per: shop
    platform: vsphere
    management: plane
    spare: 0
    storage: {vsan: {witness: hub}}
    hosts: {host: {count: 2, needs: mains, failures: {hardware: {by: tech}}}}
    instances: {vm: 2}
  apps: {per: shop, platform: kubernetes, hosts: {node: {instances: vm}}, instances: {pos: {}}}
changes: {upgrade: {to: [edge-1, 50% of edge, edge], every: 30d}}
services:
  plane: {needs: api}
  store: {per: shop, needs: pos, calls: {plane: required}}`;

const lines = (line) => SHOPS.map(line).join("\n");
const BY_HAND = `${DOMAINS}
people: {noc: {}, tech-1: {response: 4h}, tech-2: {response: 4h}}
hazards:
  storm-1: {mtbf: 2y, fail: [mains-1, mains-2], mode: storm}
  storm-2: {mtbf: 2y, fail: [mains-3, mains-4], mode: storm}
clusters:
  ${CORE}
${lines(
  (n) => `  edge-${n}:
    platform: vsphere
    management: plane
    spare: 0
    storage: {vsan: {witness: hub}}
    hosts: {host: {count: 2, in: shop-${n}, needs: mains, failures: {hardware: {by: tech-${regionOf(n)}}}}}
    instances: {vm: 2}`,
)}
${lines((n) => `  apps-${n}: {platform: kubernetes, hosts: {node: {instances: edge-${n}/vm}}, instances: {pos: {}}}`)}
changes: {upgrade: {to: [edge-1, edge-2, edge-3 + edge-4], every: 30d}}
services:
  plane: {needs: api}
${lines((n) => `  store-${n}: {needs: apps-${n}/pos, calls: {plane: required}}`)}`;

/** Drops what names the entry: the set of a service, and the root cause that the copies of a hazard share. */
function comparable({ causes, services, commonCauses, processes, assumptions: _, ...others }) {
  const named = (each) => ({ ...each, cause: causes[each.cause].replace(/^storm-\d$/, "storm") });
  return {
    ...others,
    services: services.map(({ oneOf: _, ...service }) => service),
    commonCauses: commonCauses.map(named),
    processes: processes.map(named),
  };
}

test("a file with per has the model of its handwritten expansion", () => {
  expect(comparable(modelFor(WITH_PER, {}))).toEqual(comparable(modelFor(BY_HAND, {})));
});

test("the copies of a service are a set, and those of a hazard are one root cause", () => {
  const { services, causes } = modelFor(WITH_PER, {});
  expect(services.filter(({ oneOf }) => oneOf === "store")).toHaveLength(4);
  expect(causes.filter((cause) => cause.startsWith("storm"))).toEqual(["storm"]);
});

test("a copy of a hazard fails nothing outside its location", () => {
  const text = WITH_PER.replace(
    "mains: {kind: feed, per: shop,",
    "mains: {kind: feed, count: 2, in: region-1,",
  );
  expect(
    modelFor(text, {}).commonCauses.flatMap(({ name }) => (name.startsWith("storm") ? name : [])),
  ).toEqual(["storm-1"]);
});

test("one override changes all copies", () => {
  const overrides = { "clusters.edge.instances.vm": 3 };
  const { clusters } = compile(parseScenario(WITH_PER, "fleet.yaml", overrides));
  const copies = clusters.filter(({ name }) => name.startsWith("edge"));
  expect(copies.map(({ instances }) => instances.length)).toEqual([3, 3, 3, 3]);
});

test("one range is one uncertain parameter, which is named after the entry", () => {
  const text = WITH_PER.replace("{by: tech}", "{by: tech, mtbf: {unknown: 2y..8y}}");
  expect(modelFor(text, {}).unknowns.inputs.map(({ name }) => name)).toEqual([
    "clusters.edge.hosts.host.failures.hardware.mtbf",
  ]);
});

test("explain has one row for each key of an entry", () => {
  const { copies, values, overridable } = parseScenario(WITH_PER, "fleet.yaml");
  const rows = copies.collapsedRows(values, overridable.written);
  expect(rows.filter(({ path }) => /^clusters\.edge(-\d)?\.per$/.test(path))).toMatchObject([
    { path: "clusters.edge.per", value: "shop" },
  ]);
});

test("each copy of a cluster has its own built-in management plane", () => {
  const text = `${DOMAINS}\nclusters: {edge: {per: shop, platform: harvester, hosts: {host: 3}}}`;
  const { clusters, services, quorums } = modelFor(text, {});
  for (const { hosts, management } of clusters) {
    const [{ index }] = services[management].terms[0].parts;
    expect(quorums[index].members.map((member) => member.index).sort((a, b) => a - b)).toEqual(hosts);
  }
});

test("a service of a region needs only the copies in that region", () => {
  const { services } = modelFor(`${WITH_PER}\n  area: {per: region, needs: 1 of store}`, {});
  const needed = services.find(({ name }) => name === "area-2").terms[0].parts;
  expect(needed.map(({ index }) => services[index].name)).toEqual(["store-3", "store-4"]);
});

describe("an error in an entry is reported once, at the entry", () => {
  test.each([
    [
      "per: shop\n    platform",
      "per: shops\n    platform",
      /clusters\.edge\.per: there is no location "shops"/,
    ],
    ["per: shop\n    platform", "per: mains\n    platform", /"mains" is not a location/],
    ["spare: 0", "spare: 2", /clusters\.edge\.spare: spare capacity must be less/],
    ["per: region, count: 2", "per: region, count: 501", /makes 1,002 copies, but the limit is 1,000/],
    ["core: {", "edge-2: {", /this is the name of a copy of edge; change all copies under clusters\.edge/],
    ["noc: {}, ", "", /people\.tech\.per: the first team restarts instances in all clusters/],
    [
      "{node: {in: hub}}",
      "{node: {in: hub, failures: {crash: {mtbf: 1y, repair: 1h, by: tech}}}}",
      /name one, such as tech-1/,
    ],
    ["{count: 2, needs", "{per: region, needs", /the hosts of a cluster with "per" cannot have it too/],
    ["edge-1, 50%", "edge-1 + store, 50%", /a stage has one kind of target/],
    ["50% of edge", "50% of edge + 50% of apps", /a stage has one amount/],
    ["storm: {per: region", "storm: {per: hub", /nothing that the hazard fails is in any hub/],
    ["edge-1, 50%", "vm, 50%", /a stage of instances holds one group of one cluster/],
    ["storm: {per: region, mtbf: 2y", "storm: {per: region, when: upgrade", /has no copies/],
  ])("%s becomes %s", (written, wrong, message) => {
    let problems = [];
    try {
      modelFor(WITH_PER.replace(written, wrong), {});
    } catch (error) {
      ({ problems } = error);
    }
    expect(problems.map(({ path, message }) => `${path}: ${message}`)).toEqual([
      expect.stringMatching(message),
    ]);
  });
});

test("a translation refuses copies", () => {
  expect(() => parseScenario(WITH_PER, "fleet.yaml", { translate: "harvester" })).toThrow(
    /clusters\.edge\.per: a translation does not support copies/,
  );
});
