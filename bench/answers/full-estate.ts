/** Generates a company's site whose hosts are full, in several layouts and of any size. */
import { stringify } from "yaml";

const OPENSHIFT = { platform: "openshift", recovery: "fence-agent", rebalancing: "descheduler" };
const CEPH = { ceph: { apart: "room" } };

/** Arrays serve two rooms, and Ceph spans three. */
export const ESTATE_LAYOUTS = {
  "vsphere-arrays": { platform: "vsphere", rebalancing: "drs", storage: "array" },
  "openstack-ceph": { platform: "openstack", recovery: "masakari", storage: CEPH },
  "openshift-arrays": { ...OPENSHIFT, storage: "array" },
  "openshift-ceph": { ...OPENSHIFT, storage: CEPH },
} as const;

export type EstateLayout = keyof typeof ESTATE_LAYOUTS;

/** Returns a site with about six VMs per host, and ten services with prices. */
function estateOf(layout: EstateLayout, hosts: number): object {
  const hasArrays = ESTATE_LAYOUTS[layout].storage === "array";
  const vms = (count: number, cpu: number, gibibytes: number): object => ({
    count,
    cpu,
    memory: `${gibibytes}GiB`,
  });
  const priced = (objective: string, perHour: number): object => ({
    objective,
    downtime: `${perHour} kEUR/h`,
  });
  return {
    only: "infrastructure",
    people: { operations: { count: 3, response: "10m..1h" } },
    domains: {
      room: { count: hasArrays ? 2 : 3, failures: { outage: { mtbf: "12y", repair: "1h..10h" } } },
      rack: { count: 12, in: "room" },
      ...(hasArrays && { array: { per: "room" } }),
    },
    clusters: {
      prod: {
        ...ESTATE_LAYOUTS[layout],
        hosts: {
          host: { count: hosts, cpu: 64, memory: "384GiB", disk: "8TB", network: "25Gbps", in: "rack" },
        },
        instances: {
          master: {
            ...vms(3, 4, 16),
            per: "api",
            priority: "high",
            apart: "host",
            spread: { over: "room", pinned: true },
          },
          node: { ...vms(1.5 * hosts, 8, 32), spread: "room" },
          ledger: { ...vms(2, 16, 96), priority: "high", apart: "room" },
          mail: vms(1, 8, 64),
          office: { ...vms(4.5 * hosts, 4, 20), spread: "room" },
        },
      },
    },
    changes: { patching: { to: "prod", every: "120d" } },
    services: {
      api: { count: 6, quorum: { etcd: "master" }, ...priced("99.99%", 5) },
      pods: { needs: "40% of node", ...priced("99.99%", 80) },
      payments: { needs: "1 of ledger", ...priced("99.99%", 120) },
      email: { needs: "mail", ...priced("99.9%", 10) },
      desktops: { needs: "85% of office", ...priced("99.9%", 30) },
    },
  };
}

export function fullEstate(layout: EstateLayout, hosts = 96): string {
  return stringify(estateOf(layout, hosts), { aliasDuplicateObjects: false });
}

/** Returns a day in which the site loses a room for three hours, and nothing else fails. */
export function roomLoss(layout: EstateLayout, hosts: number): string {
  const script = [{ at: "1h", fail: "room-1", for: "3h" }];
  const day = { ...estateOf(layout, hosts), changes: undefined, horizon: "1d", only: "script", script };
  return stringify(day, { aliasDuplicateObjects: false });
}
