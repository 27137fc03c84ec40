/**
 * Kubermatic Virtualization: KubeVirt with the Kube-OVN network, as its manual lays out a highly available installation.
 * The network has databases of its own, each a Raft group on the three control-plane nodes. Without their majority VMs keep
 * their flows, but a new or migrated VM gets no network.
 */
import { fact } from "../fact.ts";
import { kubevirt } from "./kubevirt.ts";
import type { Platform } from "./platform.ts";

const MANUAL = "Kubermatic Virtualization, High-Availability Deployment:";

const STATE = "Kubernetes and Kube-OVN store their state on three hosts";

export const kubermatic: Platform = {
  ...kubevirt,
  name: "kubermatic",
  title: "Kubermatic Virtualization: KubeVirt with Kube-OVN",
  cluster: {
    ...kubevirt.cluster,
    eviction: fact("migrate", `${MANUAL} the storage and network requirements imply live migration`),
  },
  hosts: { ...kubevirt.hosts, network: fact("10Gbps", `${MANUAL} 10 Gb/s recommended, 1 Gb/s minimum`) },
  management: {
    controllers: "apart",
    quorum: { "platform-etcd": STATE, "ovn-northbound": STATE, "ovn-southbound": STATE },
  },
};
