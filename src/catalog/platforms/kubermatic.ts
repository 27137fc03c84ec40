/**
 * Kubermatic Virtualization: KubeVirt with the Kube-OVN network, following the manual's high-availability
 * deployment. Kube-OVN has two databases, each a Raft group on the three control-plane nodes. If they lose
 * quorum, running VMs keep their network flows, but new or migrated VMs get no network.
 */
import { sourced } from "../sourced-default.ts";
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
    eviction: sourced("migrate", `${MANUAL} the storage and network requirements imply live migration`),
  },
  hosts: { ...kubevirt.hosts, network: sourced("10Gbps", `${MANUAL} 10 Gb/s recommended, 1 Gb/s minimum`) },
  management: {
    controllers: "apart",
    quorum: { "platform-etcd": STATE, "ovn-northbound": STATE, "ovn-southbound": STATE },
  },
};
