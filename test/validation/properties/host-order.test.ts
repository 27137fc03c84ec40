/** Reordering or renaming the hosts of a site changes no estimate beyond sampling error. */
import { expect, test } from "vitest";
import type { SimulationOptions } from "../../../src/engine/simulation.ts";
import { nightlyTest } from "../../support/cases.ts";
import { mean, simulate, standardError, totals } from "../../support/simulate.ts";

const RACKS = 3;
const PER_RACK = 3;
const HOSTS = RACKS * PER_RACK;
/** The limit on a difference, in standard errors. Chance exceeds it in 1 of 16,000 comparisons. */
const Z_MAX = 4;

/** The rack of each position in the host list, and the name of the host there. */
interface HostListing {
  readonly rackOf: (position: number) => number;
  readonly nameOf: (position: number) => string;
}

const BY_RACK: HostListing = { rackOf: (i) => Math.floor(i / PER_RACK), nameOf: (i) => `a${i}` };
const INTERLEAVED: HostListing = { rackOf: (i) => i % RACKS, nameOf: (i) => `b${i}` };
/** The hosts of `BY_RACK`, with the same names and racks, listed backward. */
const REVERSED: HostListing = {
  rackOf: (i) => BY_RACK.rackOf(HOSTS - 1 - i),
  nameOf: (i) => BY_RACK.nameOf(HOSTS - 1 - i),
};

interface OrderedSite {
  readonly cluster: object;
  readonly nested?: object;
  readonly changes?: object;
  readonly script?: readonly object[];
}

const vms = (count: number, more: object = {}) => ({ count, cpu: 2, memory: "8GB", ...more });
const ETCD = { api: { quorum: { etcd: "member" } } };
const MEMBERS = { member: vms(3, { apart: "host" }) };

/** Each rack fails once for an hour, unless the site has its own script. */
function scenarioOf({ cluster, nested, ...more }: OrderedSite, listing: HostListing): string {
  const hosts = Array.from({ length: HOSTS }, (_, i) => [
    listing.nameOf(i),
    { count: 1, cpu: 16, memory: "64GB", in: `rack-${listing.rackOf(i) + 1}` },
  ]);
  return JSON.stringify({
    horizon: "4d",
    only: "script",
    domains: { rack: RACKS },
    clusters: { site: { hosts: Object.fromEntries(hosts), ...cluster }, ...nested },
    services: ETCD,
    script: [1, 2, 3].map((rack) => ({ at: `${24 * rack - 14}h`, fail: `rack-${rack}`, for: "1h" })),
    ...more,
  });
}

/** Returns the largest difference between the two listings in downtime or outages, in standard errors. */
function largestDifference(
  site: OrderedSite,
  replications: number,
  hostOrder: SimulationOptions["hostOrder"],
  other: HostListing = INTERLEAVED,
): number {
  const [a, b] = [BY_RACK, other].map((listing) =>
    simulate(scenarioOf(site, listing), replications, { hostOrder }),
  );
  const services = [...new Set(a.replications.service)];
  expect(mean(totals(a, "downtime_s")) + mean(totals(b, "downtime_s"))).toBeGreaterThan(0);
  const scores = services.flatMap((service) =>
    (["downtime_s", "outages"] as const).map((column) => {
      const [x, y] = [totals(a, column, service), totals(b, column, service)];
      return Math.abs(mean(x) - mean(y)) / (Math.hypot(standardError(x), standardError(y)) + 1e-6);
    }),
  );
  return Math.max(...scores);
}

const OPENSTACK: OrderedSite = { cluster: { platform: "openstack", management: "none", instances: MEMBERS } };

test("a quorum of VMs has the same downtime for any order of hosts, but not if ties follow the list", () => {
  expect(largestDifference(OPENSTACK, 150, "random")).toBeLessThan(Z_MAX);
  expect(largestDifference(OPENSTACK, 50, "listed")).toBeGreaterThan(Z_MAX);
});

// The default scheduler of pve-ha-manager breaks ties by the name of the node.
test("on Proxmox VE, the names of hosts matter, but their order does not", () => {
  const site = { cluster: { platform: "proxmox", instances: MEMBERS } };
  expect(largestDifference(site, 300, "random", REVERSED)).toBeLessThan(Z_MAX);
  expect(largestDifference(site, 300, "random", INTERLEAVED)).toBeGreaterThan(Z_MAX);
});

const onStorage = (platform: string, storage: unknown): OrderedSite => ({
  cluster: {
    platform,
    management: "none",
    storage,
    instances: { member: vms(3, { apart: "rack", disk: "10GB" }) },
  },
});

const SITES: Readonly<Record<string, OrderedSite>> = {
  "OpenStack with built-in controllers": { cluster: { platform: "openstack", instances: MEMBERS } },
  "KubeVirt with built-in controllers": { cluster: { platform: "kubevirt", instances: MEMBERS } },
  "Harvester with Longhorn": { cluster: { platform: "harvester", instances: MEMBERS } },
  Nutanix: { cluster: { platform: "nutanix", instances: MEMBERS } },
  "Proxmox VE with the static scheduler": {
    cluster: { platform: "proxmox", recovery: { "ha-manager": { crs: "static" } }, instances: MEMBERS },
  },
  "vSphere with DRS": { cluster: { platform: "vsphere", instances: { ...MEMBERS, other: vms(12) } } },
  "dedicated failover hosts": {
    cluster: { platform: "vsphere", management: "none", spare: { dedicated: 3 }, instances: MEMBERS },
  },
  vSAN: onStorage("vsphere", "vsan"),
  Ceph: onStorage("openstack", "ceph"),
  "a rolling change of two hosts at once": {
    // The members cannot leave their hosts, so the quorum is lost whenever two hosts of rack-1 overlap.
    cluster: {
      platform: "vsphere",
      management: "none",
      spare: 0,
      instances: { member: vms(3, { in: "rack-1", apart: "host", storage: "local" }) },
    },
    changes: {
      patch: { to: "site", every: "2d", first: "1h", atOnce: 2, takes: "30m", blocked: "power-off" },
    },
    script: [{ at: "95h", fail: "rack-3", for: "1m" }],
  },
  "a nested cluster": {
    cluster: {
      platform: "vsphere",
      management: "none",
      instances: { node: vms(4, { cpu: 8, memory: "32GB" }) },
    },
    nested: {
      inner: {
        platform: "kubevirt",
        management: "none",
        hosts: { worker: { instances: "node" } },
        instances: { member: vms(3, { cpu: 1, memory: "1GB", apart: "host" }) },
      },
    },
  },
};

nightlyTest.each(Object.keys(SITES))("the order and names of hosts do not matter for %s", (name) => {
  expect(largestDifference(SITES[name], 300, "random")).toBeLessThan(Z_MAX);
});
