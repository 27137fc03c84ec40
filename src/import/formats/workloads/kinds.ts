/** Recognizes workloads and the Kubernetes objects that accompany them, with or without a `kind`. */
import { isMap, type RawMap, valueAt } from "../../../scenario/paths.ts";
import type { Listing } from "../../files/listing.ts";
import { isCephCluster } from "../ceph.ts";
import { isKubevirtObject, isOfKind } from "../kubernetes.ts";

/** The API groups of the kinds that are read. Operators reuse some of these kinds in their own groups. */
const API_GROUPS = {
  Deployment: /^(apps|extensions)\//,
  StatefulSet: /^apps\//,
  Pod: /^v1$/,
  PodDisruptionBudget: /^policy\//,
  PersistentVolumeClaim: /^v1$/,
  PersistentVolume: /^v1$/,
  StorageClass: /^storage\.k8s\.io\//,
  PriorityClass: /^scheduling\.k8s\.io\//,
};

export type ManifestKind = keyof typeof API_GROUPS;

const isNode = isOfKind("Node");

/** Returns the kind of `item` if it is one that the import reads with workloads. */
export function manifestKindOf(item: RawMap, { envelope }: Listing): ManifestKind | undefined {
  const kind = String(item.kind || (/^(.+)List$/.exec(String(envelope.kind))?.[1] ?? kindFromFields(item)));
  if (!Object.hasOwn(API_GROUPS, kind)) return undefined;
  const version =
    item.apiVersion || (item.kind ? undefined : envelope.kind !== "List" && envelope.apiVersion);
  return !version || API_GROUPS[kind as ManifestKind].test(String(version))
    ? (kind as ManifestKind)
    : undefined;
}

function kindFromFields(item: RawMap): ManifestKind | undefined {
  const at = (path: string): unknown => valueAt(item, path.split(".")) ?? undefined;
  const has = (...paths: string[]): boolean => paths.some((path) => at(path) !== undefined);
  if (!has("metadata.name")) return undefined;
  if (has("spec.template.spec.containers")) {
    if (has("spec.serviceName", "spec.volumeClaimTemplates", "spec.podManagementPolicy"))
      return "StatefulSet";
    if (has("spec.strategy", "spec.progressDeadlineSeconds")) return "Deployment";
    // A ReplicaSet has an owner, and DaemonSets and Jobs have no replicas.
    return has("spec.replicas") && !has("metadata.ownerReferences") ? "Deployment" : undefined;
  }
  if (has("spec.containers", "spec.nodeName")) return "Pod";
  if (has("spec.minAvailable", "spec.maxUnavailable")) return "PodDisruptionBudget";
  if (has("spec.capacity.storage")) return "PersistentVolume";
  if (has("spec.accessModes")) return "PersistentVolumeClaim";
  if (has("provisioner")) return "StorageClass";
  return typeof item.value === "number" ? "PriorityClass" : undefined;
}

/** Returns a predicate for the objects of one `kind`. */
export function isManifest(kind: ManifestKind): (item: RawMap, listing: Listing) => boolean {
  return (item, listing) => manifestKindOf(item, listing) === kind;
}

export function isWorkload(item: RawMap, listing: Listing): boolean {
  const kind = manifestKindOf(item, listing);
  return kind === "Deployment" || kind === "StatefulSet";
}

/** Returns true for every Kubernetes object except those that other formats read, such as nodes. */
export function isBesideWorkloads(item: RawMap, listing: Listing): boolean {
  if (isNode(item, listing) || isKubevirtObject(item, listing) || isCephCluster(item, listing)) return false;
  const hasKind = typeof (item.kind ?? listing.envelope.kind) === "string";
  return manifestKindOf(item, listing) !== undefined || (hasKind && isMap(item.metadata));
}
