/**
 * Kubernetes on bare metal, provisioned by Talos or MAAS: no hypervisor, a host is a node. Give each role as instances
 * as large as their hosts, one per host. What is on a node's disks stays there: a node that comes up on a spare host
 * begins empty, and an etcd member there must join anew. Spare hosts are `spare: {dedicated: 1}`; to bring one up takes as
 * long as it takes to provision it.
 */
import { assumed, fact } from "../fact.ts";
import { ROOK } from "./ceph.ts";
import { CONTROLLERS, GRACE_PERIOD, healthCheck } from "./kubevirt.ts";
import type { Platform } from "./platform.ts";
import { DEMAND, GUEST, NO_BALANCING, NONE, PAGED, PATCHING, PEOPLE, SERVER } from "./server.ts";

const MACHINE_HEALTH_CHECK = "Cluster API book, MachineHealthCheck";
const NODES = fact("management", "the Kubernetes control plane detects failures through node leases in etcd");
const PROVISIONING = assumed(
  "10m..30m",
  "provisioning a spare host takes two power-on self-tests, imaging and a first boot; no published measurements found",
);

export const bareMetal: Platform = {
  name: "bare-metal",
  title: "Kubernetes on bare metal (Talos, MAAS)",
  cluster: {
    demand: DEMAND,
    storage: fact("empty", "nodes use local disks, so a replacement node starts empty"),
    overcommit: { cpu: fact(1, "one node per host"), memory: fact(1, "one node per host") },
  },
  hosts: SERVER,
  // A node fails to start with its host.
  instances: { start: GUEST.start, dirtyRate: fact("0B/s", "bare-metal nodes do not migrate"), failures: {} },
  policies: {
    recovery: {
      ...CONTROLLERS,
      concurrencyPerHost: fact(1, "one node per host"),
      concurrencyPerLostHost: fact(1, "one node per host"),
      ...PAGED,
    },
    maintenance: {
      work: PATCHING.work,
      whenBlocked: fact("power-off", "a node cannot migrate, so it is drained and rebooted with its host"),
      retryAfter: PATCHING.retryAfter,
      pauseWhenDegraded: PATCHING.pauseWhenDegraded,
    },
  },
  recovery: {
    none: { ...NONE, does: "A node stays down until its host is rebooted or repaired." },
    people: {
      does: "Responders are paged and provision a spare host (MAAS deploy, talosctl apply-config).",
      recovery: { ...PEOPLE.recovery, detection: NODES, handling: PROVISIONING },
    },
    "health-check": {
      does: "A Cluster API health check replaces a failed host by provisioning a spare host.",
      recovery: {
        detection: NODES,
        handling: PROVISIONING,
        by: fact("automatic", MACHINE_HEALTH_CHECK),
        fencing: assumed("10s..60s", "duration of an IPMI power-off"),
        whenSilent: fact("fence", `${MACHINE_HEALTH_CHECK}: the machine is deleted and powered off`),
      },
      settings: healthCheck(
        "replaced",
        fact("300s", `${MACHINE_HEALTH_CHECK}: the Ready condition is Unknown for 300 s in the example`),
        fact("60%", `${MACHINE_HEALTH_CHECK}: maxUnhealthy is 40 % in the example`),
      ),
    },
  },
  rebalancing: NO_BALANCING,
  storage: { ceph: ROOK },
  options: { "node-monitor-grace-period": GRACE_PERIOD },
};
