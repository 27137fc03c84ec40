/** Reads the output of `kubectl get nodes -o json`, and divides the nodes into Kubernetes clusters. */

import { basename } from "node:path";
import { z } from "zod";
import { type RawMap, valueAt } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { UsageError } from "../../usage-error.ts";
import { type ObjectListing, parseMatchingItems } from "../files/listing.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import type { Inventory, InventoryKubernetesCluster } from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { addNote } from "../notes/add.ts";
import { clusterNameOfFile, clusterNameOfFolder, folderOf } from "./file-names.ts";
import type { ImportFormat } from "./format.ts";
import {
  IRRELEVANT_KUBERNETES_FIELDS,
  isKubevirtObject,
  KUBERNETES_METADATA,
  kubernetesKindPredicate,
  OPTIONAL_NONZERO_QUANTITY,
  optionalList,
} from "./kubernetes.ts";
import { nodeRoleFinder } from "./kubernetes-roles.ts";

const text = z.string().optional();

const RESOURCES = z
  .object({
    cpu: OPTIONAL_NONZERO_QUANTITY,
    memory: OPTIONAL_NONZERO_QUANTITY,
    pods: OPTIONAL_NONZERO_QUANTITY,
  })
  .catchall(OPTIONAL_NONZERO_QUANTITY.catch(undefined));

const NODE = z.object({
  metadata: KUBERNETES_METADATA,
  spec: z
    .object({
      providerID: text,
      podCIDR: text,
      unschedulable: z.boolean().optional(),
      taints: optionalList(z.object({ key: z.string(), value: z.coerce.string().nullish(), effect: text })),
    })
    .nullish(),
  status: z
    .object({
      capacity: RESOURCES.optional(),
      allocatable: RESOURCES.nullish(),
      nodeInfo: z.object({ systemUUID: text, kubeletVersion: text }).optional(),
      addresses: optionalList(z.object({ address: text })),
      conditions: optionalList(z.object({ type: text, status: text })),
    })
    .nullish(),
});

type Node = z.infer<typeof NODE>;

export interface ListedNode extends KubernetesNode {
  readonly uid?: string;
  /**
   * True if the node has a custom taint, meaning one that Kubernetes or its installer did not set for the
   * node's role or state.
   */
  readonly isTainted: boolean;
}

/** A Kubernetes cluster, with the folder and the files that its nodes were read from. */
export interface ListedCluster extends InventoryKubernetesCluster {
  readonly nodes: readonly ListedNode[];
  readonly folder: string;
  readonly files: readonly string[];
}

/** The files that list the nodes of one cluster. */
interface NodeFiles {
  readonly name: string;
  readonly listings: readonly ObjectListing[];
}

const isNode = kubernetesKindPredicate("Node");
const CLUSTER_NAME = "cluster.x-k8s.io/cluster-name";
const CLUSTER_NAMESPACE = "cluster.x-k8s.io/cluster-namespace";
/** The taints that Kubernetes and its installers set for a node's role or state. */
const BUILT_IN_TAINT =
  /^(node-role\.kubernetes\.io\/(master|control-?plane|etcd)$|node\.kubernetes\.io\/(not-ready|unreachable|unschedulable)$)/;

export const kubernetesNodes: ImportFormat = {
  title: "Kubernetes nodes",
  unusedNote: "not-used-kubernetes-nodes",
  knowsListing: (listing) =>
    listing.items.some((item) => isNode(item, listing)) &&
    !listing.items.some((item) => isKubevirtObject(item, listing)),
  irrelevant: IRRELEVANT_KUBERNETES_FIELDS,
  read({ listings }, inventory) {
    const read = withoutRepeats(listings);
    const nodesIn = (some: readonly ObjectListing[]) => some.flatMap((listing) => read.get(listing) ?? []);
    const [singles, lists] = [true, false].map((is) =>
      [...read.keys()].filter((one) => isSingle(one) === is),
    );
    const sources = [
      ...pagesJoined(lists),
      ...groupByKey(singles, folderOf).flatMap(([, same]) => singlesJoined(same, nodesIn, inventory)),
    ];
    const clusters = sources.flatMap(({ name, listings: files }) =>
      byAnnotation(nodesIn(files)).map((nodes): ListedCluster => {
        noteRepeatedNames(nodes, inventory);
        const annotated = nodes.map(({ metadata }) => metadata.annotations[CLUSTER_NAME]).find(Boolean);
        return {
          name: annotated ?? name,
          nodes: nodesOf(nodes),
          folder: folderOf(files[0]),
          files: files.map(({ file }) => file),
        };
      }),
    );
    noteFragments(clusters, inventory);
    for (const cluster of clusters) inventory.kubernetes.push(cluster);
  },
};

/** The unparsed object of each node. */
const RAW = new WeakMap<Node, RawMap>();

/** Returns the Kubernetes nodes in a listing that may also contain other kinds of objects. */
export function nodesInListing(listing: ObjectListing): ListedNode[] {
  return nodesOf(parsedNodes(listing));
}

function parsedNodes(listing: ObjectListing): Node[] {
  const raw = listing.items.filter((item) => isNode(item, listing));
  const nodes = parseMatchingItems([listing], isNode, NODE);
  for (const [i, node] of nodes.entries()) RAW.set(node, raw[i]);
  return nodes;
}

export function isListedCluster(cluster: InventoryKubernetesCluster): cluster is ListedCluster {
  return "folder" in cluster;
}

/**
 * Adds a note that lists the nodes that were cordoned or NotReady at export time, because that state is not
 * modeled.
 */
export function noteUnavailableNodes(nodes: readonly ListedNode[], inventory: Inventory): void {
  addNote(
    inventory,
    "cordoned-nodes",
    nodes.filter(({ isCordoned, isNotReady }) => isCordoned || isNotReady),
  );
}

/** Returns true if the file holds one object that is not wrapped in a list. */
function isSingle({ items, envelope }: ObjectListing): boolean {
  return items.length === 1 && Object.keys(envelope).length === 0;
}

/**
 * Returns the nodes of each listing, skipping a single-node file that exactly repeats a node of another file,
 * as in support bundles. Throws a UsageError for any other node whose name and UID appear in two files.
 */
function withoutRepeats(listings: readonly ObjectListing[]): Map<ObjectListing, Node[]> {
  const read = new Map<ObjectListing, Node[]>();
  const seen = new Map<string, { file: string; node: Node }>();
  for (const listing of listings.toSorted((a, b) => Number(isSingle(a)) - Number(isSingle(b)))) {
    const { file } = listing;
    const nodes = parsedNodes(listing).filter((node) => {
      const { uid, name } = node.metadata;
      // A bundle that was anonymized can have one UID for all nodes.
      const key = `${uid || folderOf(listing)}/${name}`;
      const other = seen.getOrInsertComputed(key, () => ({ file, node }));
      if (other.file === file) return true;
      if (isSingle(listing) && JSON.stringify(other.node) === JSON.stringify(node)) return false;
      if (!uid) return true;
      throw new UsageError(
        `${other.file} and ${file} both list the node ${sanitizeForDisplay(name)}; import only the newer file`,
      );
    });
    if (nodes.length > 0) read.set(listing, nodes);
  }
  return read;
}

/**
 * Joins the pages of each list. All pages of a list have the same `resourceVersion`, and all but the last
 * have a `continue` token. Without a version, pages are recognized by file names that differ only in numbers.
 */
function pagesJoined(lists: readonly ObjectListing[]): NodeFiles[] {
  const at = ({ envelope }: ObjectListing, key: string) => valueAt(envelope, ["metadata", key]);
  const keyOf = (list: ObjectListing) =>
    String(at(list, "resourceVersion") || `${folderOf(list)}/${basename(list.file).replace(/\d+/g, "")}`);
  return groupByKey(lists, keyOf).flatMap(([, same]) =>
    same.length > 1 && same.some((list) => at(list, "continue"))
      ? [
          {
            name: clusterNameOfFile(same[0].file).replace(/(?:(?<![a-z])p|page)?[-_ ]?\d+[-_. ]*$/i, ""),
            listings: same,
          },
        ]
      : same.map((list) => ({ name: clusterNameOfFile(list.file), listings: [list] })),
  );
}

/**
 * Joins the single-node files of one folder into one cluster, unless node names repeat. Adds a note that the
 * nodes are assumed to form one cluster. The note is a warning if they do not look like one.
 */
function singlesJoined(
  singles: readonly ObjectListing[],
  nodesIn: (listings: readonly ObjectListing[]) => Node[],
  inventory: Inventory,
): NodeFiles[] {
  const separate = singles.map((single) => ({ name: clusterNameOfFile(single.file), listings: [single] }));
  if (singles.length === 1) return separate;
  const clusters = byAnnotation(nodesIn(singles));
  const files = singles.map(({ file }) => ({ name: basename(file) }));
  const repeats = (values: readonly (string | undefined)[]) =>
    new Set(values.filter(Boolean)).size < values.filter(Boolean).length;
  if (clusters.some((nodes) => repeats(nodes.map(({ metadata }) => metadata.name)))) {
    addNote(inventory, "repeated-node-names", files);
    return separate;
  }
  for (const nodes of clusters) {
    if (nodes.length === 1 || nodes.every(({ metadata }) => metadata.annotations[CLUSTER_NAME])) continue;
    const voters = nodesOf(nodes).filter(({ role }) => role === "control-plane" || role === "etcd-member");
    // The nodes may not form exactly one cluster if a pod CIDR repeats, because the nodes of one cluster have
    // distinct pod CIDRs. A cluster also normally has workers and an odd number of etcd members.
    const isDoubtful =
      repeats(nodes.map(({ spec }) => spec?.podCIDR)) ||
      voters.length === nodes.length ||
      ![0, 1, 3, 5].includes(voters.length);
    addNote(
      inventory,
      "one-cluster-per-folder",
      nodes.map(({ metadata }) => metadata),
      { isWarning: isDoubtful },
    );
  }
  return [{ name: clusterNameOfFolder(folderOf(singles[0])), listings: singles }];
}

/** Splits `nodes` by their Cluster API annotations if these name more than one cluster. */
function byAnnotation(nodes: Node[]): Node[][] {
  const groups = groupByKey(
    nodes,
    ({ metadata: { annotations } }) =>
      annotations[CLUSTER_NAME] && `${annotations[CLUSTER_NAMESPACE] ?? ""}/${annotations[CLUSTER_NAME]}`,
  );
  return groups.filter(([key]) => key).length > 1 ? groups.map(([, same]) => same) : [nodes];
}

function noteRepeatedNames(nodes: readonly Node[], inventory: Inventory): void {
  const repeated = groupByKey(nodes, ({ metadata }) => metadata.name)
    .filter(([, same]) => same.some(({ metadata }) => metadata.uid !== same[0].metadata.uid))
    .map(([name]) => ({ name }));
  addNote(inventory, "conflicting-nodes", repeated);
}

/**
 * Adds a note about clusters that have only workers, and so may be fragments of another cluster. A managed
 * cluster also lists only workers, so a cluster is noted only if it has a single node, or if another cluster
 * has no workers.
 */
function noteFragments(clusters: readonly ListedCluster[], inventory: Inventory): void {
  const hasOnlyControlPlane = clusters.some(({ nodes }) => nodes.every(({ role }) => role !== "worker"));
  const fragments = clusters.filter(
    ({ nodes }) =>
      nodes.every(({ role }) => role === "worker") && (nodes.length === 1 || hasOnlyControlPlane),
  );
  addNote(inventory, "separate-clusters", clusters.length > 1 ? fragments.flatMap(({ nodes }) => nodes) : []);
}

function nodesOf(nodes: readonly Node[]): ListedNode[] {
  const items = [...new Map(nodes.map((node) => [node.metadata.name, node])).values()];
  const roleOf = nodeRoleFinder(items);
  return items.map((node) => {
    const { metadata, spec, status } = node;
    return {
      name: metadata.name,
      uid: metadata.uid,
      // A provider ID ends in the VM's ID: vsphere://UUID, openstack:///ID, proxmox://region/100,
      // harvester://UID.
      ids: [spec?.providerID?.split("/").at(-1), status?.nodeInfo?.systemUUID].flatMap((id) => id || []),
      isVm: /^(vsphere|openstack|nutanix|proxmox|kubevirt|harvester):/.test(spec?.providerID ?? ""),
      isVmOnNode: /^(kubevirt|harvester):/.test(spec?.providerID ?? ""),
      addresses: status?.addresses.flatMap(({ address }) => address ?? []) ?? [],
      labels: metadata.labels,
      cores: status?.capacity?.cpu,
      memory: status?.capacity?.memory,
      allocatable: {
        ...(status?.allocatable ?? status?.capacity),
        cpu: status?.allocatable?.cpu ?? status?.capacity?.cpu,
        memory: status?.allocatable?.memory ?? status?.capacity?.memory,
        pods: status?.allocatable?.pods ?? status?.capacity?.pods,
      },
      taints:
        spec?.taints.map(({ key, value, effect = "" }) => ({ key, value: value ?? undefined, effect })) ?? [],
      zone:
        metadata.labels["topology.kubernetes.io/zone"] ??
        metadata.labels["failure-domain.beta.kubernetes.io/zone"],
      ...roleOf(node),
      raw: RAW.get(node),
      isCordoned: spec?.unschedulable,
      isNotReady: status?.conditions.some((it) => it.type === "Ready" && it.status !== "True"),
      isInMaintenance: "harvesterhci.io/maintain-status" in metadata.annotations,
      handlerHeartbeat: Date.parse(metadata.annotations["kubevirt.io/heartbeat"] ?? "") || undefined,
      isTainted: Boolean(spec?.taints.some(({ key }) => !BUILT_IN_TAINT.test(key))),
    };
  });
}
