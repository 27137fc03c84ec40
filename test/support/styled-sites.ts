/** Ten sites in different styles, each with an evident weakness and the catalog entry that fixes it. */

import { list } from "../../bench/inputs/site.ts";
import {
  CLAIM_TEMPLATE,
  deployment,
  NODES,
  object,
  service,
  statefulSet,
  withEnv,
} from "../unit/import/manifests.ts";
import { exportOf, hostsOf } from "../unit/import/vsphere-export.ts";

const room = (number: number, members: number) => `
  room${number}:
    platform: proxmox
    management: none
    storage: shared
    hosts: {pve: {count: 3, in: room-${number}}}
    instances: {zk: {count: ${members}, apart: host}}`;

const shop = (claims: object, ...more: object[]) => ({
  "cluster.json": list([
    ...NODES,
    deployment("web", withEnv({ STORE: "db:5432" })),
    statefulSet("db", {}, { replicas: 1, ...claims }),
    service("web", { type: "LoadBalancer" }),
    service("db"),
    ...more,
  ]),
});

const ESX = hostsOf("Prod", new Array(4).fill(undefined));

/** A site is the text of a scenario, or exports by file name. */
export const STYLED_SITES = [
  [
    "a quorum over one cluster in each of two rooms",
    "quorum-witness",
    `domains: {room: 2}\nclusters:${room(1, 2)}${room(2, 1)}\nservices: {locks: {quorum: {etcd: [room1/zk, room2/zk]}}}`,
  ],
  [
    "two quorums on named servers in two linked sites",
    "quorum-witness",
    `
domains: {north: {kind: site}, south: {kind: site}, fiber: {between: [north, south]}}
clusters:
  metal:
    platform: bare-metal
    management: none
    hosts: {db: {in: {north: [ada, bob], south: [cyd, dee]}}, kv: {in: {north: [eve, fay], south: gus}}}
services: {shop: {quorum: {galera: db, etcd: kv}}}`,
  ],
  [
    "Patroni with its lock in an unreliable API",
    "patroni-failsafe",
    `
clusters:
  prod: {platform: openstack, management: none, storage: local, hosts: {kvm: 4}, instances: {pg: {count: 2, apart: host}}}
services:
  api: {needs: 1 of kvm, failures: {bug: {mtbf: 6 months, repair: 1h}}}
  orders: {primary: pg, failover: {manager: patroni, needs: api}, objective: 99.99%}`,
  ],
  [
    "frequent releases that take hours to undo",
    "fast-rollback",
    `
clusters:
  apps: {platform: kubernetes, hosts: {node: 3}, instances: {web: {count: 3, spread: host}}}
changes: {releases: {to: web, every: 3d, failures: {from: software-default, gone-bad: {repair: 1h..4h}}}}
services: {site: {needs: 1 of web}}`,
  ],
  [
    "a redundant group on one array of its own",
    "second-array",
    `
domains: {san: {kind: array, failures: 5x}}
clusters:
  prod:
    platform: vsphere
    management: none
    storage: local
    hosts: {esx: 4}
    instances: {app: {count: 2, apart: host, storage: san}}
services: {erp: {needs: 1 of app}}`,
  ],
  [
    "a single VM on a local disk",
    "replicated-storage",
    `
clusters:
  lab: {platform: proxmox, storage: local, hosts: {pve: 3}, instances: {git: {}}}
services: {source: {needs: git, objective: 99.99%}}`,
  ],
  [
    "listed hosts that are too full to take over",
    "spare-hosts",
    `
clusters:
  prod:
    platform: vsphere
    management: none
    storage: shared
    spare: 0
    hosts: {esx: {cpu: 32, memory: 256GiB, in: {none: [left, right]}}}
    instances: {hana: {count: 2, cpu: 16, memory: 200GiB, reserved: {memory: 200GiB}}}
services: {erp: {needs: hana}}`,
  ],
  ["an imported database pod on bare metal", "machine-health-check", shop(CLAIM_TEMPLATE)],
  [
    "an imported database pod on Longhorn",
    "longhorn-pod-deletion",
    shop(
      { volumeClaimTemplates: [{ metadata: { name: "data" }, spec: { storageClassName: "fast" } }] },
      object("StorageClass", "fast", { provisioner: "driver.longhorn.io" }),
    ),
  ],
  [
    "an imported vSphere cluster behind one switch",
    "second-switch",
    {
      ...exportOf(ESX),
      "racks.csv": `host,rack,switches\n${ESX.map(({ Host }) => `${Host},r1,sw-a\n`).join("")}`,
    },
  ],
] as const;

/** Returns the text of a site's scenario. `textOf` imports exports. */
export const scenarioOf = async (site, textOf) => (typeof site === "string" ? site : textOf(site));
