/**
 * Kubernetes on bare metal, provisioned by Talos or MAAS. There is no hypervisor, so each node is modeled as
 * an instance as large as its host. Disks are local: a node that is recreated on a spare host starts empty,
 * and an etcd member on it must join again. Spare hosts are written `spare: {dedicated: 1}`, and activating
 * one takes the provisioning time.
 */
import { assumed, sourced } from "../sourced-default.ts";
import { ROOK_DATASTORE } from "./ceph.ts";
import { GUEST_DISK_TIMEOUT } from "./disk-timeout.ts";
import { NODE_CONTROLLER_DEFAULTS, NODE_GRACE_PERIOD_OPTION, nodeHealthCheckOptions } from "./kubevirt.ts";
import type { Platform } from "./platform.ts";
import {
  DEFAULT_CPU_DEMAND,
  HOST_GROUP_DEFAULTS,
  HOST_PATCHING_DEFAULTS,
  INSTANCE_GROUP_DEFAULTS,
  NO_BALANCING,
  RECOVERY_BY_RESPONDERS,
  RESPONDER_TIMES,
  WAIT_FOR_HOST_RECOVERY,
} from "./server.ts";

const MACHINE_HEALTH_CHECK = "Cluster API book, MachineHealthCheck";
const NODES = sourced(
  "management",
  "the Kubernetes control plane detects failures through node leases in etcd",
);
const PROVISIONING = assumed(
  "10m..30m",
  "provisioning a spare host takes two power-on self-tests, imaging and a first boot; no published measurements found",
);

export const bareMetal: Platform = {
  name: "bare-metal",
  title: "Kubernetes on bare metal (Talos, MAAS)",
  cluster: {
    demand: DEFAULT_CPU_DEMAND,
    storage: sourced("empty", "nodes use local disks, so a replacement node starts empty"),
    overcommit: { cpu: sourced(1, "one node per host"), memory: sourced(1, "one node per host") },
  },
  hosts: HOST_GROUP_DEFAULTS,
  // On bare metal, an instance stands for the node that runs directly on a host. The node's failures are
  // modeled as failures of the host, so the instance has no failure modes.
  instances: {
    start: INSTANCE_GROUP_DEFAULTS.start,
    dirtyRate: sourced("0B/s", "bare-metal nodes do not migrate"),
    failures: {},
  },
  policies: {
    recovery: {
      ...NODE_CONTROLLER_DEFAULTS,
      diskTimeout: GUEST_DISK_TIMEOUT,
      concurrencyPerHost: sourced(1, "one node per host"),
      concurrencyPerLostHost: sourced(1, "one node per host"),
      ...RESPONDER_TIMES,
    },
    maintenance: {
      work: HOST_PATCHING_DEFAULTS.work,
      whenBlocked: sourced("power-off", "a node cannot migrate, so it is drained and rebooted with its host"),
      retryAfter: HOST_PATCHING_DEFAULTS.retryAfter,
      pauseWhenDegraded: HOST_PATCHING_DEFAULTS.pauseWhenDegraded,
    },
  },
  recovery: {
    none: { ...WAIT_FOR_HOST_RECOVERY, does: "A node stays down until its host is rebooted or repaired." },
    people: {
      does: "Responders are paged and provision a spare host (MAAS deploy, talosctl apply-config).",
      recovery: { ...RECOVERY_BY_RESPONDERS.recovery, detection: NODES, handling: PROVISIONING },
    },
    "health-check": {
      does: "A Cluster API health check replaces a failed host by provisioning a spare host.",
      recovery: {
        detection: NODES,
        handling: PROVISIONING,
        by: sourced("automatic", MACHINE_HEALTH_CHECK),
        fencing: assumed("10s..60s", "duration of an IPMI power-off"),
        whenSilent: sourced("fence", `${MACHINE_HEALTH_CHECK}: the machine is deleted and powered off`),
      },
      settings: nodeHealthCheckOptions(
        "replaced",
        sourced("300s", `${MACHINE_HEALTH_CHECK}: the Ready condition is Unknown for 300 s in the example`),
        sourced("60%", `${MACHINE_HEALTH_CHECK}: maxUnhealthy is 40 % in the example`),
      ),
    },
  },
  rebalancing: NO_BALANCING,
  storage: { ceph: ROOK_DATASTORE },
  options: { "node-monitor-grace-period": NODE_GRACE_PERIOD_OPTION },
};
