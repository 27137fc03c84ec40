/** Tests how links, stretched storage and primaries are compiled, and which mistakes are refused. */
import { expect, test } from "vitest";
import { allComponentNames, ComponentNumbering } from "../../../src/model/parts.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

function modelWith({
  domains = "",
  storage = "shared",
  platform = "vsphere",
  service = "needs: db",
  others = "",
}) {
  const text = `domains: {site: 2, witness-site: {}, rack: {count: 4, in: site}, array: {count: 2, in: site}, ${domains}}
clusters:
  prod: {platform: ${platform}, storage: ${storage}, hosts: {esx: {count: 8, in: rack}}, instances: {db: 2, one: 1}}
services: {s: {${service}}, ${others}}`;
  return compile(parseScenario(text, "test.yaml"));
}

test.each([
  ["between: site", ["site-1 site-2"]],
  ["between: site, count: 2", ["site-1 site-2", "site-1 site-2"]],
  ["between: [site, witness-site]", ["site-1 witness-site", "site-2 witness-site"]],
  [
    "between: [site-1, site-2, witness-site]",
    ["site-1 site-2", "site-1 witness-site", "site-2 witness-site"],
  ],
])("a link with %s joins %j, and each link has its own cost", (keys, pairs) => {
  const { domains, cost } = modelWith({ domains: `link: {${keys}, cost: 10 EUR/y}` });
  expect(domains.flatMap(({ between }) => between?.map((end) => domains[end].name).join(" ") ?? [])).toEqual(
    pairs,
  );
  expect(cost?.items[0].total).toBeCloseTo(10 * pairs.length);
});

test.each([
  ["{vsan: {apart: site, witness: witness-site}}", ["site-1", "site-2"]],
  ["{vsan: {apart: site, witness: witness-site, preferred: site-2}}", ["site-2", "site-1"]],
  ["{mirrored: {preferred: array-2}}", ["site-2", "site-1"]],
])("the sides of %s are %j, with the preferred one first", (storage, places) => {
  const { stores, domains } = modelWith({ storage });
  const sides = stores[0].kind === "external" ? [] : (stores[0].arbitration?.sides ?? []);
  expect(sides.map(({ place, hosts }) => [domains[place].name, hosts.length])).toEqual(
    places.map((place) => [place, 4]),
  );
});

test("a number of monitors is spread over the sites first, and then over their racks", () => {
  const model = modelWith({ platform: "proxmox", storage: "{ceph: {monitors: 3}}" });
  const [store] = model.stores;
  const monitors = store.kind === "replicated" ? store.arbitration?.monitors : [];
  expect(monitors?.map(({ index }) => model.hosts[index].name)).toEqual([
    "prod/esx-01",
    "prod/esx-05",
    "prod/esx-03",
  ]);
});

test("the primary comes first, and only its service and the services that need it have data", () => {
  const model = modelWith({
    service: "primary: db-2, standbys: [db, one]",
    others: "app: {needs: s}, other: {needs: one}",
  });
  const names = model.data?.[0].members.map(
    (member) => allComponentNames(model)[new ComponentNumbering(model).of(member)],
  );
  expect(names).toEqual(["prod/db-2", "prod/db-1", "prod/one-1"]);
  expect(model.services.filter(({ hasData }) => hasData).map(({ name }) => name)).toEqual(["s", "app"]);
});

test("`witness: none` leaves mirrored arrays without a witness", () => {
  const [store] = modelWith({ storage: "{mirrored: {witness: none}}" }).stores;
  expect(store).toEqual(modelWith({ storage: "mirrored" }).stores[0]);
});

test("`by: people` is not reported as an undefined name beside another error", () => {
  expect(() => modelWith({ service: "primary: db, failover: {by: people, fails: 200%}" })).toThrow(
    /^(?!.*not defined).*too large/s,
  );
});

const ceph = (keys: string) => ({ platform: "proxmox", storage: `{ceph: {${keys}}}` });

test.each([
  [{ domains: "link: {between: site-1}" }, "a link joins two locations, but this is only one"],
  [{ domains: "link: {between: array}" }, '"array" is not a location'],
  [{ domains: "link: {between: site, in: site}" }, '"in" does not apply to a link'],
  [{ domains: "link: {kind: site-link}" }, "a link needs the locations that it joins"],
  [{ domains: "a: {between: site}, b: {between: rack}" }, "rack-1 is inside site-1, and both have links"],
  [{ domains: "zone: 1000, link: {between: zone}" }, "more than 200,000 domains"],
  [{ storage: "1 of array" }, "write `storage: {mirrored: {arrays: [array]}}`"],
  [{ storage: "{mirrored: {arrays: array-1}}" }, "a mirror needs exactly two arrays, not 1"],
  [{ storage: "{mirrored: {preferred: witness-site}}" }, "write site-1 or site-2"],
  [{ domains: "link: {between: site}", storage: "{mirrored: {witness: link}}" }, '"link" is a link'],
  [{ storage: "{vsan: {preferred: site-1}}" }, '"preferred" applies only to a stretched datastore'],
  [{ storage: "{replicated: {replication: {lag: 1s, every: 1m}}}" }, "either continuous or periodic"],
  [ceph("witness: witness-site"), "needs copies in exactly two locations"],
  [ceph("apart: site, copies: 30"), "each site needs 15 hosts"],
  [ceph("minSize: 4"), "specify 3 or less"],
  [ceph("monitors: 9"), "specify monitors: 8 or fewer"],
  [{ service: "primary: one" }, "the primary has no standby"],
  [{ service: "needs: db, standbys: one" }, '"standbys" applies only to a service with a "primary"'],
  [{ service: "primary: db, standby: one" }, 'write "standbys"'],
  [{ service: "primary: db, failover: manual" }, "write {by: people}"],
  [{ service: "primary: db, failover: {lease: 5s}" }, '"lease" applies only to a failover with "needs"'],
  [{ service: "primary: db, failover: {needs: app}", others: "app: {needs: s}" }, "circular dependency"],
])("%j is refused with: %s", (keys, message) => {
  expect(() => modelWith(keys)).toThrow(message);
});
