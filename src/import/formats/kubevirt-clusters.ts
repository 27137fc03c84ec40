/** Assigns each file of KubeVirt VMs to the Kubernetes cluster whose nodes host them. */

import { basename } from "node:path";
import { valueAt } from "../../scenario/paths.ts";
import type { ObjectListing } from "../files/listing.ts";
import type { Inventory } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { clusterNameOfFile, clusterNameOfFolder, folderOf, nearestInFolderTree } from "./file-names.ts";
import { isListedCluster, type ListedNode, nodesInListing } from "./kubernetes-nodes.ts";

/** A Kubernetes cluster that may host VMs, with the files that list these VMs. */
export interface HostingCluster {
  readonly name: string;
  readonly folder: string;
  /** The nodes, keyed by name. The map is empty if no file lists the nodes. */
  readonly nodes: Map<string, ListedNode>;
  readonly listings: ObjectListing[];
  /** The names of the nodes, including those that only the VMs mention. */
  readonly hostNames: Set<string>;
  /** The namespace and name of each object in `listings`. */
  readonly objects: Set<string>;
}

/**
 * Returns the clusters that host the VMs in `listings`. Also removes these clusters from
 * `inventory.kubernetes`, because they are virtualization platforms and not guests.
 */
export function extractKubevirtClusters(
  listings: readonly ObjectListing[],
  inventory: Inventory,
): HostingCluster[] {
  const sources = inventory.kubernetes.filter(isListedCluster);
  const clusters = sources.map(({ name, folder, nodes }) => withNodes(emptyCluster(name, folder), nodes));
  const add = (name: string, folder: string) => clusters[clusters.push(emptyCluster(name, folder)) - 1];
  const files = listings.map((listing) => ({
    listing,
    folder: folderOf(listing),
    nodes: nodesInListing(listing),
    hostNames: listing.items.flatMap((item) => valueAt(item, ["status", "nodeName"]) || []).map(String),
    objects: listing.items.map((item) =>
      ["namespace", "name"].map((key) => valueAt(item, ["metadata", key])).join("/"),
    ),
  }));
  const guessed: { name: string }[] = [];
  // Process files that list nodes first, then files whose VMs name a host. These files establish the clusters
  // to which the remaining files are matched.
  const rank = (file: (typeof files)[number]) =>
    file.nodes.length > 0 ? 0 : file.hostNames.length > 0 ? 1 : 2;
  for (const file of files.toSorted((a, b) => rank(a) - rank(b))) {
    const { listing, folder, nodes, hostNames, objects } = file;
    const candidates = nodes.length > 0 ? withSameNodes(clusters, nodes, folder) : hostsFor(clusters, file);
    const nearest = nearestInFolderTree(folder, candidates);
    if (nearest.length > 1) guessed.push({ name: basename(listing.file) });
    const cluster =
      nearest[0] ??
      add((nodes.length > 0 && clusterNameOfFile(listing.file)) || clusterNameOfFolder(folder), folder);
    withNodes(cluster, nodes).listings.push(listing);
    for (const name of hostNames) cluster.hostNames.add(name);
    for (const object of objects) cluster.objects.add(object);
  }
  addNote(inventory, "ambiguous-vm-files", guessed);
  const taken = new Set<unknown>(sources.filter((_, i) => clusters[i].listings.length > 0));
  const guests = inventory.kubernetes.filter((cluster) => !taken.has(cluster));
  inventory.kubernetes.splice(0, inventory.kubernetes.length, ...guests);
  const hosting = clusters.filter((cluster) => cluster.listings.length > 0);
  addNote(
    inventory,
    "separate-kubevirt-clusters",
    hosting.length > 1 ? hosting.filter(({ nodes }) => nodes.size === 0) : [],
  );
  return hosting;
}

function emptyCluster(name: string, folder: string): HostingCluster {
  return { name, folder, nodes: new Map(), listings: [], hostNames: new Set(), objects: new Set() };
}

function withNodes(cluster: HostingCluster, nodes: readonly ListedNode[]): HostingCluster {
  for (const node of nodes) {
    cluster.nodes.set(node.name, node);
    cluster.hostNames.add(node.name);
  }
  return cluster;
}

/**
 * Returns the clusters that already contain one of `nodes`. Nodes match by name and UID or, if neither has a
 * UID, by name and folder.
 */
function withSameNodes(
  clusters: readonly HostingCluster[],
  nodes: readonly ListedNode[],
  folder: string,
): HostingCluster[] {
  return clusters.filter((cluster) =>
    nodes.some(({ name, uid }) => {
      const other = cluster.nodes.get(name);
      return other !== undefined && other.uid === uid && (Boolean(uid) || cluster.folder === folder);
    }),
  );
}

/**
 * Returns the candidate clusters for a file that lists VMs but no nodes. The tests run from strongest to
 * weakest evidence, and the first test that matches any cluster decides.
 */
function hostsFor(
  clusters: readonly HostingCluster[],
  {
    folder,
    hostNames,
    objects,
  }: { folder: string; hostNames: readonly string[]; objects: readonly string[] },
): HostingCluster[] {
  const nodesOf = ({ nodes }: HostingCluster) => [...nodes.values()];
  const isUnplaced = hostNames.length === 0;
  const tests: ((cluster: HostingCluster) => boolean)[] = [
    (cluster) => hostNames.some((name) => cluster.hostNames.has(name)),
    (cluster) => cluster.folder === folder && cluster.listings.length > 0 && isUnplaced && hasObject(cluster),
    (cluster) => cluster.folder === folder && runsKubevirt(cluster),
    (cluster) => isUnplaced && hasObject(cluster),
    (cluster) => runsKubevirt(cluster) && (isUnplaced || cluster.nodes.size > 0),
    (cluster) => isUnplaced && clusters.length === 1 && !nodesOf(cluster).some(({ isVm }) => isVm),
  ];
  const hasObject = (cluster: HostingCluster) => objects.some((object) => cluster.objects.has(object));
  const runsKubevirt = (cluster: HostingCluster) =>
    cluster.listings.length > 0 || nodesOf(cluster).some(({ labels }) => "kubevirt.io/schedulable" in labels);
  const test = tests.find((candidate) => clusters.some(candidate));
  return test === undefined ? [] : clusters.filter(test);
}
