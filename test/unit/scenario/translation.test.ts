/** Tests the variant key `translate`, and services that name real VMs. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PRODUCTION_SETUPS } from "../../../src/catalog/production.ts";
import { compile, parseScenario, parseVariants } from "../../../src/scenario/index.ts";
import { clusterCapacityAndDemand } from "../../../src/warnings/capacity.ts";
import { singlePointsOfFailure } from "../../../src/warnings/single-points/single-point-warnings.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";
import { ciTest } from "../../support/cases.ts";

const SITE = `
domains: {rack: 3}
clusters:
  prod:
    platform: vsphere
    storage: vsan
    recovery: {ha: {monitoring: true}}
    hosts: {esx: {count: 6, cpu: 32, memory: 512GiB, in: rack}}
    instances: {nsx-manager: 3, vm: {count: 4, reserved: {cpu: 4}}}
  test: {platform: vsphere, hosts: {host: 6}, instances: {lab: 2}}
services:
  all: {needs: all of nsx-manager + vm + lab}
  network: {needs: 2 of nsx-manager}
  orders: {needs: [network, vm-3]}
vms:
  prod/vm:
    - mesh-IX-R1
    - {name: SQL-01, folder: /DC/Prod/Databases, tags: [Tier=gold]}
    - {name: SQL-02, folder: /DC/Prod/Databases}
    - {name: Web 1, folder: /DC/Production, tags: [Tier=gold]}
`;

const modelWith = (changes, text = SITE) => compile(parseScenario(text, "site.yaml", changes));
const membersOf = ({ services, instances }, service) =>
  services
    .find(({ name }) => name === service)
    .terms.flatMap(({ parts }) =>
      parts.map(({ index }) => instances[index].realName ?? instances[index].name),
    );

test.each([
  ["sql-02", "SQL-02"],
  ["Web 1", "Web 1"],
  ["1 of SQL*", "SQL-01,SQL-02"],
  ["folder:Prod", "SQL-01,SQL-02"],
  ["tag:gold", "SQL-01,Web 1"],
  ["2 of tag:Tier=gold + *-0*", "SQL-01,Web 1,SQL-02"],
])("%s selects %s", (needs, names) => {
  expect(membersOf(modelWith({ "services.mine": { needs } }), "mine").join()).toBe(names);
});

test("a pattern that selects nothing is an error", () => {
  expect(() => modelWith({ "services.mine": { needs: "ora*" } })).toThrow(/there is no .*"ora\*"/);
});

test.each(Object.keys(PRODUCTION_SETUPS).slice(1))(
  "%s restarts the same VMs, without the appliances",
  (translate) => {
    const model = modelWith({ translate });
    expect(model.clusters.map(({ platform, recovery }) => `${platform} ${recovery.by}`)).toEqual(
      new Array(2).fill(`${translate} automatic`),
    );
    expect(model.clusters.map((cluster) => clusterCapacityAndDemand(model, cluster).hosts)).toEqual([6, 6]);
    expect(membersOf(model, "all")).toEqual(["SQL-01", "SQL-02", "Web 1", "test/lab-1", "test/lab-2"]);
    expect(membersOf(model, "orders")).toEqual(["SQL-02"]);
    expect(model.groups[0].guaranteedCpu).toBe(0);
    expect(model.stores[0].places).toBe(6);
  },
);

test("only a translation reserves the platform's memory, and the user's own keys win", () => {
  const gib = (changes) => modelWith(changes).hosts[0].memory / 2 ** 30;
  expect([gib({}), gib({ translate: "vsphere" }), gib({ translate: "proxmox" })]).toEqual([
    512,
    512 - 40,
    512 - 34,
  ]);
  expect(gib({ translate: "proxmox", "clusters.prod.storage": "shared" })).toBe(510);
  expect(gib({ translate: "proxmox", "clusters.prod.hosts.esx.reserved.memory": "12GiB" })).toBe(500);
  expect(
    modelWith({ translate: "openshift", "clusters.prod.recovery": "people" }).clusters[0].recovery.by,
  ).toBe("operator");
});

test.each([
  ["clusters.prod.platform: openshift", /site.yaml:7:.*"translate: openshift"/],
  ["translate: openshit", /site.yaml:21:.*did you mean "openshift"/],
])("the first error of the variant %s has the remedy", (change, message) => {
  expect(() => parseVariants(`${SITE}variants: {new: {${change}}}`, "site.yaml")).toThrow(message);
});

test.each([
  [{}, []],
  [{ "clusters.prod.instances.vm.disk": "100TB" }, ["datastore-too-small"]],
  [{ "clusters.prod.hosts.esx.disk": "390GB" }, ["datastore-too-small"]],
  [{ "clusters.prod.hosts.esx.disk": "410GB" }, []],
  [{ "clusters.prod.instances.more": { count: 20, cpu: 1, memory: "120GiB" } }, ["platform-overhead"]],
])("without a translation, %j has the warnings %j", (changes, codes) => {
  const resolved = parseScenario(SITE, "site.yaml", changes);
  const found = scenarioWarnings(resolved, compile(resolved)).map(({ code }) => code);
  expect(found.filter((code) => /^(datastore-too|platform-over)/.test(code))).toEqual(codes);
});

ciTest.each(["vsphere", "openshift", "openstack", "proxmox"])(
  "only copies, or small or late hosts, keep a bundled scenario off %s",
  (translate) => {
    const refusals = readdirSync("scenarios")
      .filter((file) => file.endsWith(".yaml"))
      .flatMap((file) => {
        const text = readFileSync(`scenarios/${file}`, "utf8");
        try {
          if (!/^name:/m.test(text)) compile(parseScenario(text, `scenarios/${file}`, { translate }));
          return [];
        } catch ({ message }) {
          return /no cluster runs VMs|cluster has only|no NUMA node|joins later|does not support copies/.test(
            message,
          )
            ? []
            : message.split("\n")[0];
        }
      });
    expect(refusals).toEqual([]);
  },
);

test.each(["openshift", "openstack", "proxmox"])(
  "a stretched cluster on %s has no site with most votes",
  (translate) => {
    const model = modelWith(
      { translate },
      `
domains: {site: 2, witness-site: {}}
clusters:
  admin: {platform: vsphere, hosts: {esx: 2}, instances: {nsx: 2}}
  metro:
    platform: vsphere
    storage: {vsan: {apart: site, witness: witness-site}}
    hosts: {esx: {count: 8, in: site}}
    instances: {vm: {in: site-1}, other: {}}`,
    );
    expect(singlePointsOfFailure(model)).toEqual([]);
    expect(model.clusters.map((cluster) => clusterCapacityAndDemand(model, cluster).hosts)).toEqual([8]);
  },
);

test("HA that the user has turned off stays off", () => {
  const { clusters } = modelWith(
    { translate: "proxmox" },
    SITE.replace("test: {", "test: {recovery: people, "),
  );
  expect(clusters.map(({ recovery }) => recovery.by)).toEqual(["automatic", "operator"]);
});

test.each(Object.keys(PRODUCTION_SETUPS))(
  "without HA, hosts of %s start their VMs only if they do today",
  (translate) => {
    const starts = ["people", "none", "{none: {autostart: true}}"].map(
      (recovery) =>
        modelWith({ translate }, SITE.replace("test: {", `test: {recovery: ${recovery}, `)).clusters[1]
          .recovery.restartOnReturn,
    );
    expect(starts).toEqual([false, false, true]);
  },
);

test("new controllers need the shared domains of the hosts, but not their own ones with a similar name", () => {
  const site = `
domains: {nic: {per: esx, count: 2, kind: switch}, nic-switch: {kind: switch}}
clusters:
  prod: {platform: vsphere, hosts: {esx: {count: 4, needs: [1 of nic, nic-switch]}}, instances: {vm: 2}}
services: {app: {needs: vm}}
`;
  const { hosts, domains } = modelWith({ translate: "openstack" }, site);
  const { requirements } = hosts.find(({ name }) => name === "prod/controllers-01");
  expect(requirements.flatMap((each) => each.domains.map((i) => domains[i].name))).toEqual(["nic-switch"]);
});
