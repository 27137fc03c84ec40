/** The settings with which Kubernetes distributions run etcd, as defaults for the keys of a service. */
import { type DefaultTree, sourced } from "../sourced-default.ts";

const K3S = "k3s pkg/etcd/etcd.go, which RKE2 and Harvester use";

/** The etcd election timeout and heartbeat interval of k3s, RKE2 and Harvester. */
export const RKE2_ETCD_TIMEOUTS: DefaultTree = {
  "election-timeout": sourced("5s", `${K3S}: ElectionTimeout 5000`),
  "heartbeat-interval": sourced("500ms", `${K3S}: HeartbeatInterval 500`),
};

/**
 * The default that enables the stacked etcd topology, in which each API server uses its local etcd member.
 */
export const STACKED_ETCD: DefaultTree = {
  stacked: sourced(
    true,
    "Kubernetes, Options for Highly Available Topology: each API server uses its local etcd member",
  ),
};
