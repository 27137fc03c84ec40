/**
 * Reads the output of `kubectl get` and of `helm template`, and
 * assigns each file to the Kubernetes cluster whose nodes run its workloads.
 */

import { basename } from "node:path";
import { z } from "zod";
import { valueAt } from "../../../scenario/paths.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { UsageError } from "../../../usage-error.ts";
import type { ObjectListing } from "../../files/listing.ts";
import { sanitizeForDisplay } from "../../files/table.ts";
import type { ImportNote, Inventory, InventoryCluster, InventoryKubernetesCluster } from "../../inventory.ts";
import { addNote, createNote } from "../../notes/add.ts";
import { NOTE_CATALOG } from "../../notes/catalog.ts";
import { noteProblemAndRemedy } from "../../notes/wording.ts";
import { folderOf, nearestInFolderTree } from "../file-names.ts";
import type { IgnorableInput, ImportFormat } from "../format.ts";
import { isKubevirtObject } from "../kubernetes.ts";
import { isListedCluster, type ListedCluster } from "../kubernetes-nodes.ts";
import { narrowCandidates } from "../narrowed.ts";
import { restrictVmsByPodsAndVolumes } from "./beside-vms.ts";
import { applicationsOf } from "./convert.ts";
import { GITOPS_RELEASE_KINDS, isBoundPod, isReadWithWorkloads, isWorkload } from "./kinds.ts";
import { type Manifests, manifestsIn } from "./manifests.ts";
import { displayNameOf } from "./objects.ts";
import { METADATA } from "./schemas.ts";

const IRRELEVANT: readonly IgnorableInput[] = [
  {
    reason:
      "Secrets are never read. Access control, endpoints and monitoring rules do not affect where pods run.",
    kinds: [
      /^(Secret|Event|Lease|CustomResourceDefinition|ServiceAccount|(Cluster)?Role(Binding)?)$/,
      /^(Endpoints|EndpointSlice|NetworkPolicy|Certificate|(Cluster)?Issuer)$/,
      /^(ServiceMonitor|PodMonitor|PrometheusRule|SealedSecret|ExternalSecret|ControllerRevision|ReplicaSet)$/,
    ],
  },
  { reason: "Every node has one, and only whatif checks attach limits.", kinds: [/^CSINode$/] },
  {
    reason: "Metadata and status do not affect placement, and a live pod repeats its workload's template.",
    fields: [/(^|\.)(metadata\.|status\b)/, /^spec\.(?!template\.|minReadySeconds$|paused$)/, /^(?!spec\.)/],
  },
  {
    reason: "What a container runs, and how it is configured and connected, does not affect where it runs.",
    fields: [
      /\.(c|initC)ontainers\.(?!resources\.)/,
      /\.volumes\.(?!ephemeral$)/,
      /\.ephemeral-storage$/,
      /^spec\.template\.(?!spec\.)/,
      /\.spec\.(dns\w+|hostname|subdomain|setHostnameAsFQDN|host(Aliases|PID|IPC|Users)|enableServiceLinks|os)$/,
      /\.spec\.(serviceAccount(Name)?|automountServiceAccountToken|imagePullSecrets|securityContext)$/,
      /\.spec\.(restartPolicy|shareProcessNamespace)$/,
    ],
  },
  { reason: "All preferred anti-affinity terms have the same weight.", fields: [/Execution\.weight$/] },
];

export const kubernetesWorkloads: ImportFormat = {
  title: "Kubernetes workloads",
  unusedNote: "not-used-kubernetes-workloads",
  knowsListing: (listing) => listing.items.some((item) => isWorkload(item, listing)),
  isCompanion: isReadWithWorkloads,
  accompanies: (listing) => listing.items.some((item) => isKubevirtObject(item, listing)),
  irrelevant: IRRELEVANT,
  read({ listings, unused }, inventory) {
    const notes = { notes: inventory.notes, unused, keepsLiveState: inventory.keepsLiveState };
    for (const [owner, files] of filesByCluster(listings, inventory)) {
      const manifests = manifestsIn(files, notes);
      const releases = releasesIn(manifests);
      inventory.notes.push(...releases);
      if (owner !== undefined && "platform" in owner) restrictVmsByPodsAndVolumes(owner, manifests, notes);
      const cluster = owner && simulatedCluster(owner, inventory);
      if (cluster !== undefined) {
        const found = applicationsOf(manifests, cluster.nodes, inventory.observedCalls ?? [], notes);
        if (found.workloads.length === 0) continue;
        inventory.workloads.set(cluster, found);
        if (cluster.hypervisors) inventory.kubernetes.push(cluster);
        continue;
      }
      if (inventory.clusters.length + inventory.kubernetes.length === 0)
        throw new UsageError(`${files[0].file}: ${noNodesProblem(releases)}`);
      addNote(
        inventory,
        "excluded-workloads",
        [...manifests.workloads, ...manifests.operated].map((workload) => ({
          name: displayNameOf(workload),
        })),
      );
    }
  },
};

/** The workload format for `whatif`, which also treats a bare pod or the pod of a Job as a workload. */
export const liveKubernetesWorkloads: ImportFormat = {
  ...kubernetesWorkloads,
  knowsListing: (listing) =>
    listing.items.some((item) => isWorkload(item, listing) || isBoundPod(item, listing)),
};

/**
 * Returns the Kubernetes cluster in which the workloads of `owner` are simulated. For a KubeVirt cluster, the
 * result is undefined except in `whatif`, which alone simulates workloads that run beside VMs.
 */
function simulatedCluster(
  owner: ListedCluster | InventoryCluster,
  { keepsLiveState }: Inventory,
): InventoryKubernetesCluster | undefined {
  if (!("platform" in owner)) return owner;
  return keepsLiveState && owner.nodes?.length
    ? { name: owner.name, nodes: owner.nodes, hypervisors: owner }
    : undefined;
}

/**
 * Returns a note that lists the Flux and Argo CD releases whose manifests were not rendered. No note is
 * needed if the files contain pods from a running cluster.
 */
function releasesIn({ read, pods }: Manifests): ImportNote[] {
  const releases = Object.keys(GITOPS_RELEASE_KINDS).flatMap((kind) =>
    read(kind, z.object({ metadata: METADATA })),
  );
  if (releases.length === 0 || pods.some(({ spec }) => spec?.nodeName)) return [];
  return [{ ...createNote("unrendered-releases"), names: releases.map(displayNameOf) }];
}

/** Explains why files without any node cannot be imported. */
function noNodesProblem([releases]: readonly ImportNote[]): string {
  if (releases === undefined)
    return 'the files list workloads but no nodes; add the output of "kubectl get nodes -o json"';
  const names = formatAbridgedNameList(
    releases.names.map(sanitizeForDisplay),
    NOTE_CATALOG["unrendered-releases"].namesMax,
  );
  return noteProblemAndRemedy(releases, `these releases (${names})`);
}

/**
 * Groups `listings` by their Kubernetes or KubeVirt cluster. Those that fit no cluster have the key
 * undefined.
 */
function filesByCluster(
  listings: readonly ObjectListing[],
  inventory: Inventory,
): [ListedCluster | InventoryCluster | undefined, ObjectListing[]][] {
  const clusters = inventory.kubernetes.filter(isListedCluster);
  const hypervisors = new Set(inventory.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
  const kubevirtFolders = inventory.clusters.flatMap((cluster) =>
    (cluster.files ?? []).map((file) => ({ cluster, folder: folderOf({ file }) })),
  );
  const guessed: { name: string }[] = [];
  const clusterOf = (listing: ObjectListing): ListedCluster | InventoryCluster | undefined => {
    const withSameFile = inventory.clusters.find(({ files }) => files?.includes(listing.file));
    if (withSameFile !== undefined) return withSameFile;
    const nodeNames = new Set(
      listing.items.flatMap((item) => valueAt(item, ["spec", "nodeName"]) || []).map(String),
    );
    const runsPods = ({ nodes }: ListedCluster): boolean => nodes.some(({ name }) => nodeNames.has(name));
    const nearestKubevirt = (among: typeof kubevirtFolders): InventoryCluster | undefined =>
      nearestInFolderTree(folderOf(listing), among).at(0)?.cluster;
    if (!clusters.some(runsPods) && [...nodeNames].some((name) => hypervisors.has(name)))
      return nearestKubevirt(
        kubevirtFolders.filter(({ cluster }) => cluster.hosts.some(({ name }) => nodeNames.has(name))),
      );
    const likely = narrowCandidates(clusters, [({ files }) => files.includes(listing.file), runsPods]);
    const words = (text: string): string =>
      `-${text
        .toLowerCase()
        .split(/[^a-z0-9]+/)
        .filter(Boolean)
        .join("-")}-`;
    const best = narrowCandidates(nearestInFolderTree(folderOf(listing), likely), [
      ({ name }) => words(basename(listing.file)).includes(words(name)),
    ]);
    // A file without scheduled pods is assigned to a KubeVirt cluster if that cluster's files are nearer to
    // it in the folder tree than the files of any candidate Kubernetes cluster.
    const isSure = best.some((cluster) => cluster.files.includes(listing.file) || runsPods(cluster));
    const nearest = nearestInFolderTree(folderOf(listing), [...best, ...kubevirtFolders]);
    if (!isSure && !best.some((cluster) => nearest.includes(cluster)))
      return nodeNames.size === 0 ? nearestKubevirt(kubevirtFolders) : undefined;
    if (best.length > 1) guessed.push({ name: basename(listing.file) });
    return best[0];
  };
  const groups = groupByKey(listings, clusterOf);
  addNote(inventory, "ambiguous-workload-files", guessed);
  return groups;
}
