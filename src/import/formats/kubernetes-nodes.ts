/** Reads the output of `kubectl get nodes -o json`, with one file per Kubernetes cluster. */
import { basename } from "node:path";
import { z } from "zod";
import { UsageError } from "../../usage-error.ts";
import { itemsOf } from "../files/listing.ts";
import { forDisplay } from "../files/table.ts";
import type { KubernetesNode } from "../inventory.ts";
import type { Format } from "./format.ts";
import { isOfKind, METADATA, QUANTITY } from "./kubernetes.ts";

const NODE = z.object({
  metadata: METADATA,
  spec: z.object({ providerID: z.string().optional() }).optional(),
  status: z
    .object({
      capacity: z.object({ cpu: QUANTITY, memory: QUANTITY }).optional(),
      nodeInfo: z.object({ systemUUID: z.string().optional() }).optional(),
    })
    .optional(),
});

type Node = z.infer<typeof NODE>;

const isNode = isOfKind("Node");

export const kubernetesNodes: Format = {
  title: "Kubernetes nodes",
  knowsListing: (listing) =>
    listing.items.some((item) => isNode(item, listing)) &&
    !listing.items.some(({ kind }) => /^VirtualMachine/.test(String(kind))),
  read({ listings }, { kubernetes }) {
    const fileOf = new Map<string, string>();
    for (const listing of listings) {
      const { file } = listing;
      const items = itemsOf([listing], isNode, NODE);
      for (const { metadata } of items) {
        const other = fileOf.get(metadata.uid ?? "");
        if (other !== undefined && other !== file)
          throw new UsageError(
            `${other} and ${file} both list the node ${forDisplay(metadata.name)}; import only the newer file`,
          );
        if (metadata.uid) fileOf.set(metadata.uid, file);
      }
      const annotatedName = items
        .map(({ metadata }) => metadata.annotations["cluster.x-k8s.io/cluster-name"])
        .find(Boolean);
      kubernetes.push({ name: annotatedName ?? nameOfFile(file), nodes: nodesOf(items) });
    }
  },
};

/** Returns the Kubernetes nodes in listings that may also contain other kinds of objects. */
export function nodesIn(listings: Parameters<typeof itemsOf>[0]): KubernetesNode[] {
  return nodesOf(itemsOf(listings, isNode, NODE));
}

/**
 * Derives a cluster name from a file name, such as `prod` from prod-nodes-2026-01-31.json. The date is
 * removed so that the name is the same in every nightly import.
 */
export function nameOfFile(file: string): string {
  return basename(file).replace(/\.\w+$|\d{4}-?\d\d-?\d\d|nodes|resources/gi, "");
}

function nodesOf(nodes: readonly Node[]): KubernetesNode[] {
  const items = [...new Map(nodes.map((node) => [node.metadata.name, node])).values()];
  const has = ({ metadata: { labels } }: Node, ...roles: string[]) =>
    roles.some(
      (role) =>
        (labels[`node-role.kubernetes.io/${role}`] ?? "false") !== "false" ||
        labels["kubernetes.io/role"] === role,
    );
  // If no node has the etcd role, etcd runs on the control plane nodes.
  const hasEtcdRole = items.some((node) => has(node, "etcd"));
  return items.map((node) => {
    const { metadata, spec, status } = node;
    const serves = has(node, "control-plane", "controlplane", "master");
    const votes = hasEtcdRole ? has(node, "etcd") : serves;
    return {
      name: metadata.name,
      // A provider ID ends in the VM's ID: vsphere://UUID, openstack:///ID, proxmox://region/100,
      // harvester://UID.
      ids: [spec?.providerID?.split("/").at(-1), status?.nodeInfo?.systemUUID].flatMap((id) => id || []),
      isVm: /^(vsphere|openstack|nutanix|proxmox|kubevirt|harvester):/.test(spec?.providerID ?? ""),
      labels: metadata.labels,
      cores: status?.capacity?.cpu,
      memory: status?.capacity?.memory,
      zone:
        metadata.labels["topology.kubernetes.io/zone"] ??
        metadata.labels["failure-domain.beta.kubernetes.io/zone"],
      role: votes ? (serves ? "control-plane" : "etcd-member") : serves ? "api-server" : "worker",
    };
  });
}
