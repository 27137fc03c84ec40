/** Derives the storage of a workload from its claims, their PersistentVolumes and their StorageClasses. */

import { type RawMap, valueAt } from "../../../scenario/paths.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { objectOrEmpty } from "../../../text/json/values.ts";
import {
  type CephPool,
  type InventoryVolume,
  LONGHORN_COPIES,
  type VolumeProtection,
} from "../../applications.ts";
import { maxOf } from "../../inventory.ts";
import type { KubernetesNode } from "../../node.ts";
import { addNote } from "../../notes/add.ts";
import type { StorageSource } from "../../storage-source.ts";
import { HOSTNAME_LABEL, matchesAnyNodeSelectorTerm } from "../kubernetes-selectors.ts";
import { labelsOfNode } from "./eligible-nodes.ts";
import type { Manifests } from "./manifests.ts";
import {
  createObjectFinder,
  displayNameOf,
  type NamedObject,
  namespacedKeyOf,
  namespaceOf,
  replicaCountOf,
  type WorkloadNoteRecorder,
} from "./objects.ts";
import { parametersOfVolume, rookPoolsOf } from "./rook-pools.ts";
import {
  type CephParameters,
  type ClaimManifest,
  DEFAULT_STORAGE_CLASS_ANNOTATION,
  PERSISTENT_VOLUME_SOURCE_KINDS,
  type StorageClassManifest,
  type VolumeManifest,
  type WorkloadManifest,
} from "./schemas.ts";
import { volumeSourceOf } from "./volume-sources.ts";

/** Matches the provisioners, and the usual class names, of volumes on a node's own disks. */
const LOCAL =
  /no-provisioner|local-path|^local-storage$|hostpath|topolvm|^openebs\.io\/local$|^(local|zfs)\.csi\.openebs\.io$/;
/** Matches the provisioners of cloud disks, which by default exist in one zone. */
const ZONAL =
  /^(ebs\.csi\.aws\.com|pd\.csi\.storage\.gke\.io|disk\.csi\.azure\.com|kubernetes\.io\/(aws-ebs|gce-pd|azure-disk))$/;
const CEPH = /\.csi\.ceph\.com$/;
/** Matches Rook's usual storage class names, and its CSI drivers, whose names begin with Rook's namespace. */
const ROOK = /.\.(rbd|cephfs)\.csi\.ceph\.com$|\brook\b|^ocs-storagecluster-ceph|^ceph-(block|filesystem)$/;
const ZONE_KEY = /zone$/i;
const NODE_KEY = /(hostname|node(name)?)$/i;

/** What a PersistentVolumeClaim, its volume and its storage class say about a pod's storage. */
export interface ClaimFacts {
  readonly volumeName?: string;
  /** The CSI driver of the claim's volume. */
  readonly csiDriver?: string;
  /** The driver of the claim's volume, or else the provisioner of its class. */
  readonly driver?: string;
  /**
   * True if the claim lists at least one access mode, and none of its modes lets several nodes use the
   * volume.
   */
  readonly isSingleNode?: boolean;
  readonly size: number;
  readonly isExclusive: boolean;
  readonly isOnCeph: boolean;
  readonly onNodes: VolumeProtection | undefined;
  /** True if neither a volume nor a class says what provides the claim. */
  readonly isUnresolved?: boolean;
  readonly source: StorageSource;
  readonly scope: InventoryVolume["scope"] | "unknown";
  /** The nodes that can attach the volume, if its PersistentVolume restricts them. */
  readonly nodes?: readonly KubernetesNode[];
  /**
   * Set if no node matches the volume's node affinity. It is "possibly" if the affinity uses a label key that
   * no node has.
   */
  readonly unreachable?: "certainly" | "possibly";
}

const MODELED: StorageSource = { kind: "modeled" };
const MANAGED: StorageSource = { kind: "managed" };

const HOST_PATH: ClaimFacts = {
  source: MODELED,
  size: 0,
  isExclusive: true,
  isOnCeph: false,
  onNodes: undefined,
  scope: "node",
};

export interface WorkloadStorage {
  readonly volume: InventoryVolume;
  readonly claims: readonly ClaimFacts[];
  /**
   * For each replica, the nodes that can attach all of the replica's volumes, or undefined if any node can.
   */
  readonly nodes: readonly (readonly KubernetesNode[] | undefined)[];
}

/**
 * A replica has one volume, which gets the software of the first claim and the weaknesses of all its claims.
 */
function combinedProtection(claims: readonly VolumeProtection[]): VolumeProtection | undefined {
  const same = claims.filter(({ software }) => software === claims[0].software);
  if (same[0]?.software !== "ceph")
    return same.sort((a, b) => (a.copies ?? LONGHORN_COPIES) - (b.copies ?? LONGHORN_COPIES))[0];
  return { software: "ceph", pools: [...new Set(same.flatMap(({ pools = [] }) => pools))] };
}

/** Returns the persistent volumes that a pod defines by itself, without a claim. */
function inlineVolumesOf({ spec }: WorkloadManifest): ClaimFacts[] {
  return spec.template.spec.volumes.flatMap((volume) => {
    const source = PERSISTENT_VOLUME_SOURCE_KINDS.some((kind) => volume[kind]) && volumeSourceOf(volume);
    // The data of an inline CSI volume ends with its pod, unless the volume names a server.
    if (!source || ((volume.csi ?? volume.flexVolume) && source.kind !== "server")) return [];
    return { size: 0, isExclusive: false, isOnCeph: false, onNodes: undefined, scope: "cluster", source };
  });
}

/** Returns the reach of a claim whose volume the exports lack. `name` is that of its driver or class. */
function scopeOfClass(
  storageClass: StorageClassManifest | undefined,
  name: string | undefined,
  mayBeLocal: boolean,
): ClaimFacts["scope"] {
  if (LOCAL.test(name ?? "")) return "node";
  const keys = storageClass?.allowedTopologies.flatMap((term) => term.matchLabelExpressions) ?? [];
  if (ZONAL.test(name ?? "") || keys.some(({ key }) => ZONE_KEY.test(key))) return "zone";
  return mayBeLocal ? "unknown" : "cluster";
}

export function distinctSourcesOf(claims: readonly ClaimFacts[]): StorageSource[] {
  return [...new Map(claims.map(({ source }) => [JSON.stringify(source), source])).values()];
}

export class WorkloadStorageResolver {
  readonly #manifests: Manifests;
  readonly #nodes: readonly KubernetesNode[];
  readonly #notes: WorkloadNoteRecorder;
  readonly #claims: (name: string, namespace?: string) => ClaimManifest[];
  readonly #volumes: (name: string | undefined) => VolumeManifest[];
  readonly #volumesByClaim: Map<string | undefined, VolumeManifest[]>;
  /**
   * The claims of the workloads processed so far, as "namespace/name". It is used to detect shared claims.
   */
  readonly #mounted = new Set<string>();
  /** The Ceph pools that each set of parameters selects. */
  readonly #pools = new Map<string, CephPool[]>();

  readonly #sources = new Map<VolumeManifest | StorageClassManifest | undefined, StorageSource>();

  constructor(manifests: Manifests, nodes: readonly KubernetesNode[], notes: WorkloadNoteRecorder) {
    this.#manifests = manifests;
    this.#nodes = nodes;
    this.#notes = notes;
    this.#claims = createObjectFinder(manifests.claims);
    this.#volumes = createObjectFinder(manifests.volumes);
    this.#volumesByClaim = new Map(groupByKey(manifests.volumes, ({ spec }) => spec.claimRef?.name));
  }

  /** Returns the storage of `workload`, with all its claims combined into one volume per replica. */
  of(workload: WorkloadManifest, isOnHost: boolean): WorkloadStorage | undefined {
    const { template, volumeClaimTemplates, ordinals } = workload.spec;
    const mounted = template.spec.volumes.flatMap(
      ({ persistentVolumeClaim: claim }) => claim?.claimName ?? [],
    );
    const { claimsOfReplicas = [] } = workload;
    const inline = inlineVolumesOf(workload);
    if (
      !isOnHost &&
      inline.length + mounted.length + volumeClaimTemplates.length + claimsOfReplicas.flat().length === 0
    )
      return undefined;
    const common = mounted.map((name) => {
      const key = `${namespaceOf(workload.metadata)}/${name}`;
      if (replicaCountOf(workload) > 1 || this.#mounted.has(key)) this.#notes.unused("shared claim", name);
      this.#mounted.add(key);
      return this.factsOf(workload, name);
    });
    const replicas = Array.from({ length: replicaCountOf(workload) }, (_, i) => [
      ...common,
      ...inline,
      ...(isOnHost ? [HOST_PATH] : []),
      ...(claimsOfReplicas[i] ?? []).map((name) => this.factsOf(workload, name)),
      ...volumeClaimTemplates.map((claim) =>
        this.factsOf(
          workload,
          `${claim.metadata.name}-${workload.metadata.name}-${(ordinals?.start ?? 0) + i}`,
          claim,
        ),
      ),
    ]);
    const all = replicas.flat();
    const scope = (["node", "zone"] as const).find((each) => all.some((claim) => claim.scope === each));
    const { volumes, storageClasses } = this.#manifests;
    addNote(
      this.#notes,
      "volume-reach",
      scope === undefined && all.some((claim) => claim.scope === "unknown")
        ? [{ name: displayNameOf(workload) }]
        : [],
      { details: { hasVolumes: volumes.length > 0, hasClasses: storageClasses.length > 0 } },
    );
    return {
      claims: all,
      volume: {
        scope: scope ?? "cluster",
        isExclusive: all.some(({ isExclusive }) => isExclusive),
        isOnCeph: all.some(({ isOnCeph }) => isOnCeph),
        onNodes: combinedProtection(all.flatMap(({ onNodes }) => onNodes ?? [])),
        isUnresolved: all.some(({ isUnresolved }) => isUnresolved),
        sources: distinctSourcesOf(all),
        size: maxOf(replicas, (claims) => sumBy(claims, ({ size }) => size)),
      },
      nodes: replicas.map((claims) => {
        const [first, ...others] = claims.flatMap(({ nodes }) => (nodes?.length ? [nodes] : []));
        return first?.filter((node) => others.every((nodes) => nodes.includes(node)));
      }),
    };
  }

  /** Returns what the exports say about the claim `name` of a workload or VM. */
  factsOf(workload: NamedObject, name: string, template?: ClaimManifest): ClaimFacts {
    const [claim = template] = this.#claims(name, workload.metadata.namespace);
    const namespace = claim?.metadata.namespace ?? workload.metadata.namespace;
    const volume =
      this.#volumes(claim?.spec?.volumeName).at(0) ??
      this.#volumesByClaim
        .get(name)
        ?.find(({ spec }) => !namespace || (spec.claimRef?.namespace ?? namespace) === namespace);
    addNote(this.#notes, "missing-claims", claim || volume ? [] : [{ name: displayNameOf(workload) }]);
    const className = claim?.spec?.storageClassName ?? volume?.spec.storageClassName;
    const storageClass = this.#manifests.storageClasses.find(({ metadata }) =>
      className === undefined
        ? metadata.annotations?.[DEFAULT_STORAGE_CLASS_ANNOTATION] === "true"
        : metadata.name === className,
    );
    const driver = volume?.spec.csi?.driver ?? storageClass?.provisioner;
    // As in the attach controller, the access modes of the volume take precedence over those of the claim. An
    // NFS export is never attached, so it is never exclusive.
    const modes = volume?.spec.accessModes.length
      ? volume.spec.accessModes
      : (claim?.spec?.accessModes ?? []);
    const isExclusive =
      !modes.some((mode) => mode.endsWith("Many")) && !volume?.spec.nfs && !/nfs/.test(driver ?? "");
    const isOnCeph = driver === undefined ? /ceph/.test(className ?? "") : CEPH.test(driver);
    const software = /longhorn/.test(driver ?? className ?? "") ? "longhorn" : "ceph";
    const isOnNodes =
      software === "longhorn" || (ROOK.test(driver ?? className ?? "") && !/external/.test(className ?? ""));
    const parameters = storageClass?.parameters;
    const protectionOf = (): VolumeProtection =>
      software === "ceph"
        ? {
            software,
            pools: this.#poolsOf(parametersOfVolume(parameters, volume?.spec.csi?.volumeAttributes)),
          }
        : { software, copies: this.#longhornCopiesOf(volume) ?? parameters?.numberOfReplicas };
    const onNodes = isOnNodes ? protectionOf() : undefined;
    const facts = {
      size: claim?.spec?.resources?.requests?.storage ?? 0,
      isExclusive,
      isOnCeph,
      onNodes,
      isUnresolved:
        !isOnNodes &&
        driver === undefined &&
        !(volume?.spec.nfs ?? volume?.spec.local ?? volume?.spec.hostPath),
      volumeName: claim?.spec?.volumeName ?? volume?.metadata.name,
      csiDriver: volume?.spec.csi?.driver,
      driver,
      isSingleNode: modes.length > 0 && !modes.some((mode) => mode.endsWith("Many")),
    };
    const reach = volume
      ? this.#reachOf(volume)
      : { scope: scopeOfClass(storageClass, driver ?? className, isExclusive && !isOnNodes) };
    const source = isOnNodes || reach.scope === "node" ? MODELED : this.#sourceOf(volume, storageClass);
    const isZonal = reach.scope === "zone" && (source.kind === "array" || source.kind === "hypervisor");
    return { ...facts, ...reach, source: isZonal ? MANAGED : source };
  }

  #sourceOf(volume?: VolumeManifest, storageClass?: StorageClassManifest): StorageSource {
    return this.#sources.getOrInsertComputed(volume ?? storageClass, () => {
      const spec = volume && objectOrEmpty(this.#rawOf("PersistentVolume", volume)?.spec);
      return volumeSourceOf(spec, storageClass && this.#rawOf("StorageClass", storageClass)) ?? MANAGED;
    });
  }

  /** A volume keeps the copies with which it was created, even if its class has changed. */
  #longhornCopiesOf(volume: VolumeManifest | undefined): number | undefined {
    const path = ["spec", "csi", "volumeAttributes", "numberOfReplicas"];
    const copies = Number(volume && valueAt(this.#rawOf("PersistentVolume", volume), path));
    return Number.isInteger(copies) && copies >= 1 ? copies : undefined;
  }

  #rawOf(kind: string, { metadata }: NamedObject): RawMap | undefined {
    return this.#manifests.rawOf(kind).get(namespacedKeyOf(metadata));
  }

  #poolsOf(parameters: CephParameters): CephPool[] {
    const key = JSON.stringify(parameters);
    return this.#pools.getOrInsertComputed(key, () => rookPoolsOf(this.#manifests, parameters, this.#notes));
  }

  #reachOf({ metadata, spec }: VolumeManifest): Pick<ClaimFacts, "scope" | "nodes" | "unreachable"> {
    const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
    const requirements = terms.flatMap((term) => [...term.matchExpressions, ...term.matchFields]);
    const valuesOf = (isKey: (key: string) => boolean): Set<string> =>
      new Set(
        requirements.flatMap(({ key, operator, values }) => (operator === "In" && isKey(key) ? values : [])),
      );
    // Older volumes have a zone label instead of a node affinity, with "__" between several zones.
    const labeled = Object.entries(metadata.labels).flatMap(([key, value]) =>
      /kubernetes\.io\/zone$/.test(key) ? value.split("__") : [],
    );
    const zones = new Set([...valuesOf((key) => ZONE_KEY.test(key)), ...labeled]);
    const matching = this.#nodes.filter((node) =>
      matchesAnyNodeSelectorTerm(terms, node.name, labelsOfNode(node)),
    );
    const nodes = matching.length > 0 ? matching : this.#nodes.filter(({ zone = "" }) => zones.has(zone));
    const hosts = valuesOf((key) => key === HOSTNAME_LABEL || key === "metadata.name" || NODE_KEY.test(key));
    const isLabel = (key: string): boolean =>
      key === "metadata.name" || this.#nodes.some((node) => key in labelsOfNode(node));
    const isUnmet = nodes.length === 0 && requirements.length > 0 && this.#nodes.length > 0;
    return {
      nodes,
      ...(isUnmet && {
        unreachable: requirements.every(({ key }) => isLabel(key)) ? "certainly" : "possibly",
      }),
      scope: spec.local || spec.hostPath || hosts.size === 1 ? "node" : zones.size === 1 ? "zone" : "cluster",
    };
  }
}
