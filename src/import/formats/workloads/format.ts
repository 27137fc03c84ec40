/**
 * Reads the output of `kubectl get deploy,sts,pdb,pvc,priorityclass,pods -A` and of `helm template`, and
 * assigns each file to the Kubernetes cluster whose nodes run its workloads.
 */
import { basename } from "node:path";
import { valueAt } from "../../../scenario/paths.ts";
import { grouped } from "../../../text/format/grouped.ts";
import { UsageError } from "../../../usage-error.ts";
import type { Listing } from "../../files/listing.ts";
import { addNote, type Inventory } from "../../inventory.ts";
import { folderOf, nearestTo } from "../file-names.ts";
import type { Format, IrrelevantParts } from "../format.ts";
import { isListedCluster, type ListedCluster } from "../kubernetes-nodes.ts";
import { narrowed } from "../narrowed.ts";
import { workloadsOf } from "./convert.ts";
import { isBesideWorkloads, isWorkload } from "./kinds.ts";
import { labelOf, manifestsIn } from "./manifests.ts";

const IRRELEVANT: readonly IrrelevantParts[] = [
  {
    reason: "Configuration, networking, access control and monitoring do not affect where pods run.",
    kinds: [
      /^(Secret|ConfigMap|Namespace|Event|Lease|CustomResourceDefinition|ServiceAccount|(Cluster)?Role(Binding)?)$/,
      /^(Service|Endpoints|EndpointSlice|Ingress(Class)?|NetworkPolicy|(HTTP)?Route|Gateway|Certificate|(Cluster)?Issuer)$/,
      /^(ServiceMonitor|PodMonitor|PrometheusRule|SealedSecret|ExternalSecret|ControllerRevision|ReplicaSet)$/,
    ],
  },
  {
    reason: "Metadata and status do not affect placement, and a live pod repeats its workload's template.",
    fields: [/(^|\.)(metadata\.|status\b)/, /^spec\.(?!template\.|minReadySeconds$|paused$)/, /^(?!spec\.)/],
  },
  {
    reason: "What a container runs, and how it is configured and connected, does not affect where it runs.",
    fields: [
      /\.(c|initC)ontainers\.(?!resources\.)/,
      /\.volumes\.(?!ephemeral$)/,
      /\.spec\.(dns\w+|hostname|subdomain|setHostnameAsFQDN|host(Aliases|PID|IPC|Users)|enableServiceLinks|os)$/,
      /\.spec\.(serviceAccount(Name)?|automountServiceAccountToken|imagePullSecrets|securityContext)$/,
      /\.spec\.(restartPolicy|shareProcessNamespace)$/,
    ],
  },
  { reason: "All preferred anti-affinity terms have the same weight.", fields: [/Execution\.weight$/] },
];

export const kubernetesWorkloads: Format = {
  title: "Kubernetes workloads",
  knowsListing: (listing) => listing.items.some((item) => isWorkload(item, listing)),
  isCompanion: isBesideWorkloads,
  irrelevant: IRRELEVANT,
  read({ listings, unused }, inventory) {
    const notes = { notes: inventory.notes, unused };
    for (const [cluster, files] of filesByCluster(listings, inventory)) {
      const manifests = manifestsIn(files, notes);
      if (cluster !== undefined) {
        const workloads = workloadsOf(manifests, cluster.nodes, notes);
        if (workloads.length > 0) inventory.workloads.set(cluster, workloads);
        continue;
      }
      if (inventory.clusters.length + inventory.kubernetes.length === 0)
        throw new UsageError(
          `${files[0].file}: the files list workloads but no nodes; add the output of "kubectl get nodes -o json"`,
        );
      addNote(
        inventory,
        "check",
        [manifests.workloads.map((workload) => ({ name: labelOf(workload) })), "workload"],
        (workloads) => `Excluded ${workloads} whose nodes are not listed or also host KubeVirt VMs.`,
      );
    }
  },
};

/** Groups `listings` by their cluster. Those that fit no cluster have the key undefined. */
function filesByCluster(
  listings: readonly Listing[],
  inventory: Inventory,
): [ListedCluster | undefined, Listing[]][] {
  const clusters = inventory.kubernetes.filter(isListedCluster);
  const hypervisors = new Set(inventory.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
  const kubevirtFolders = inventory.clusters.flatMap(({ files = [] }) =>
    files.map((file) => ({ folder: folderOf({ file }) })),
  );
  const guessed: { name: string }[] = [];
  const clusterOf = (listing: Listing): ListedCluster | undefined => {
    if (inventory.clusters.some(({ files }) => files?.includes(listing.file))) return undefined;
    const nodeNames = new Set(
      listing.items.flatMap((item) => valueAt(item, ["spec", "nodeName"]) || []).map(String),
    );
    const runsPods = ({ nodes }: ListedCluster): boolean => nodes.some(({ name }) => nodeNames.has(name));
    if (!clusters.some(runsPods) && [...nodeNames].some((name) => hypervisors.has(name))) return undefined;
    const likely = narrowed(clusters, [({ files }) => files.includes(listing.file), runsPods]);
    const words = (text: string): string =>
      `-${text
        .toLowerCase()
        .split(/[^a-z0-9]+/)
        .filter(Boolean)
        .join("-")}-`;
    const best = narrowed(nearestTo(folderOf(listing), likely), [
      ({ name }) => words(basename(listing.file)).includes(words(name)),
    ]);
    // A file without pods belongs to a KubeVirt cluster if it is nearer to that cluster's files.
    const isSure = best.some((cluster) => cluster.files.includes(listing.file) || runsPods(cluster));
    const nearest = nearestTo(folderOf(listing), [...best, ...kubevirtFolders]);
    if (!isSure && !best.some((cluster) => nearest.includes(cluster))) return undefined;
    if (best.length > 1) guessed.push({ name: basename(listing.file) });
    return best[0];
  };
  const groups = grouped(listings, clusterOf);
  addNote(
    inventory,
    "check",
    [guessed, "file"],
    (subject) =>
      `The objects in ${subject} fit several clusters and were assigned to the first. Put each cluster's files in a folder of its own.`,
  );
  return groups;
}
