/**
 * The format-independent inventory. Every import format adds to it, and estate.yaml is generated from it.
 * Memory is in bytes.
 */

import type { HostLossLimit } from "../analysis/whatif/site.ts";
import type { PlatformCheckName } from "../catalog/checks/index.ts";
import type { HostRefusal } from "../catalog/checks/refusal.ts";
import type { HostSize } from "../model/host-size.ts";
import type { RawMap } from "../scenario/paths.ts";
import { UsageError } from "../usage-error.ts";
import type {
  CephDaemons,
  CephPool,
  CrushBuckets,
  InventoryApplications,
  InventoryService,
  InventoryVolume,
  ObservedCall,
  RookCluster,
} from "./applications.ts";
import type { KubernetesNode } from "./node.ts";
import type { NoteDefinition, NoteHeading } from "./notes/definition.ts";
import type { VerdictEffect } from "./notes/verdict-effects.ts";
import type { StorageSource } from "./storage-source.ts";
import type { VmFact } from "./vm-fact.ts";

export const MIB = 2 ** 20;
export const GIB = 2 ** 30;

export interface Inventory {
  /**
   * Whether the inventory is read for `whatif`, and so keeps Jobs and bare pods and lists every VM
   * individually.
   */
  readonly keepsLiveState?: boolean;
  readonly clusters: InventoryCluster[];
  readonly kubernetes: InventoryKubernetesCluster[];
  /** The Deployments and StatefulSets of each Kubernetes cluster that has any. */
  readonly workloads: Map<InventoryKubernetesCluster, InventoryApplications>;
  /**
   * The location (such as the rack) of each machine, as listed in the imported files. A machine's name may be
   * spelled differently from that of the matching host, and some machines are not hosts.
   */
  readonly places: { readonly host: string; readonly place: HostLocationAndSupplies }[];
  observedCalls?: readonly ObservedCall[];
  readonly stretchModes: CephStretchMode[];
  readonly osdTrees: OsdTree[];
  readonly monitorMaps: MonitorMap[];
  /** The Ceph clusters whose daemons run in VMs that are neither hypervisors nor nodes of Rook. */
  cephOnVms?: readonly CephLayout[];
  /**
   * What provides the disks of each VM and the volumes of each workload, where an export names a provider.
   */
  backings?: ReadonlyMap<Vm | InventoryVolume, Backing>;
  /** The error message of each file that was found in a folder, and skipped because it is damaged. */
  readonly damagedFiles: readonly string[];
  readonly leftOut: {
    readonly vm: Vm;
    readonly why: VmExclusionReason;
    readonly cluster?: InventoryCluster;
  }[];
  readonly notes: ImportNote[];
}

export interface InventoryCluster {
  readonly name: string;
  readonly platform: string;
  /**
   * The vCenter and the datacenter of a vSphere cluster. Names can recur in other vCenters and datacenters.
   */
  readonly scope?: VsphereScope;
  /**
   * The files that list the VMs of a KubeVirt cluster. Any Kubernetes workloads in these files also belong to
   * this cluster.
   */
  readonly files?: readonly string[];
  /** The Kubernetes nodes that are the hosts of a KubeVirt cluster. */
  readonly nodes?: readonly KubernetesNode[];
  /** True if the cluster stands for a single host that is in no cluster. */
  readonly isStandalone?: boolean;
  /** The witness of a stretched or two-node vSAN cluster. Several clusters can share one. */
  witness?: StorageWitness;
  stretched?: StretchedStorage;
  /** The Rook clusters on the nodes of a KubeVirt cluster. */
  rook?: readonly RookCluster[];
  ceph?: readonly CephLayout[];
  /** The cluster's settings in scenario syntax: `recovery`, `rebalancing` and `spare`. */
  settings: RawMap;
  readonly hosts: InventoryHost[];
  /** The running VMs of the cluster. */
  readonly vms: Vm[];
  rules: InventoryRule[];
  /**
   * The number of times that the cluster's overcommit and admission control limits were relaxed because some
   * of its VMs could not be placed.
   */
  relaxations: number;
  /**
   * Tells the user what to add to the export if the sizes of hosts or VMs are missing. Each text completes a
   * sentence that starts with "Add", such as `the columns "# Cores" and "# Memory" to the vHost sheet`.
   */
  readonly sizesIn?: { readonly hosts?: string; readonly vms?: string };
  readonly facts: ClusterFacts;
  /**
   * Why VMs are not migrated automatically when a host is drained, as a clause such as "DRS is off in prod".
   */
  whyManual?: string;
  /**
   * Why DRS does not work even if it is enabled. The text has the form "DRS does not work in CLUSTER while
   * CAUSE".
   */
  drsOutage?: string;
  /** Whether vSphere HA leaves a VM down rather than violate an anti-affinity rule, if that is known. */
  keepsApartOnRestart?: boolean;
  /** The number of host failures for which vSphere HA is known to reserve capacity. */
  failoverLevel?: number;
  /** The dedicated failover hosts of vSphere HA, if the exports name them. */
  failoverHosts?: readonly InventoryHost[];
}

/** What the readers have found about a whole cluster, for `whatif` to report. */
interface ClusterFacts {
  readonly missingInputs: Set<PlatformCheckName>;
  /** The processes of the platform's control plane. `host` is set if their machine is also a hypervisor. */
  processes?: readonly {
    readonly program: string;
    readonly machine: string;
    readonly host?: InventoryHost;
    readonly isUp: boolean;
  }[];
  /**
   * The open questions ("doubts") that the exports cannot answer. A doubt without `hosts` concerns all hosts
   * of the cluster.
   */
  readonly doubts: {
    readonly check: PlatformCheckName;
    readonly text: string;
    readonly hosts?: readonly InventoryHost[];
    /** True if the doubt is listed beside the verdict but does not change it. */
    readonly isRemark?: boolean;
    /** Set if the doubt concerns only a drain. */
    readonly step?: "drain";
  }[];
  readonly reserves: HostLossLimit<InventoryHost, Vm>[];
  readonly datastores: InventoryDatastore[];
  /**
   * True if the exports say which hosts hold the copies of the data. `reserves` then limits how many of those
   * hosts may be down.
   */
  areCopiesLocated?: boolean;
  /** True if the exports of vSphere or Proxmox VE measure the memory use of all hosts or of all VMs. */
  isMemoryUseKnown?: boolean;
  /** True if no export gives the cluster's settings, so that HA is only assumed to be off. */
  isHaUnknown?: boolean;
  /** True if stopped OpenStack servers still hold resources on the cluster's hosts. */
  hasStoppedServers?: boolean;
  /**
   * Caches the host exclusions that each `HostRequirement` produces, because thousands of VMs can share one
   * requirement.
   */
  readonly limits: Map<string, readonly HostExclusion[]>;
}

/** A machine or a set of pods that can provide storage. */
export type StorageServer = { readonly name: string } & (
  | { readonly host: InventoryHost }
  | { readonly vm: Vm }
  | { readonly of: InventoryKubernetesCluster; readonly node: KubernetesNode }
  | { readonly of: InventoryKubernetesCluster; readonly workloads: readonly number[] }
);

/** Storage that machines or pods of the site provide. */
export interface ServedStorage {
  /** The name of the server, or of the driver or address if the server is unknown. */
  readonly name: string;
  /** The server or, if `doubt` is set, all candidates, with the likeliest first. */
  readonly servers: readonly StorageServer[];
  /** The number of lost servers at which the storage can be lost. */
  readonly copies: number;
  /** The condition under which the loss of a candidate does no harm, worded to follow "unless". */
  readonly doubt?: string;
  /** True if the storage may instead be an array of unknown location. */
  readonly mayBeArray?: boolean;
}

/** The providers of all volumes of a workload, or of all disks of a VM. */
export interface Backing {
  /** The storage that the scenario key `storage` names, if the site serves it. */
  readonly main?: ServedStorage;
  /** The served storage that this key cannot express, because it names other storage. */
  readonly others: readonly ServedStorage[];
  /** True if some of the data is on an array of unknown location. */
  readonly isOnArray: boolean;
}

export interface InventoryDatastore {
  readonly name: string;
  /**
   * For a local datastore, the one host that mounts it. The name alone is ambiguous, because several hosts
   * can have local datastores of the same name.
   */
  readonly localTo?: string;
  /** The VMs that have files on the datastore, or undefined if the exports do not say. */
  readonly vms: Vm[] | undefined;
}

/**
 * A set of hosts that cannot run certain VMs, all for the same reason. The affected VMs share one such
 * object.
 */
export interface HostExclusion {
  readonly check: PlatformCheckName;
  readonly refusal: HostRefusal;
  readonly excluded: ReadonlySet<InventoryHost>;
  /**
   * Set if the exports are ambiguous, so that the exclusion is a conservative assumption. The text is the
   * condition that would lift the exclusion, worded to follow "unless". The estate omits such exclusions.
   */
  readonly unless?: string;
  /**
   * Set if the exclusion applies only to live migrations. The estate omits such exclusions, because the
   * allowed hosts in an estate also restrict restarts.
   */
  readonly only?: "migration";
}

/** The vCenter and the datacenter that a vSphere cluster belongs to. */
interface VsphereScope {
  /** The address of the vCenter, if the export has it. */
  readonly vcenter?: string;
  readonly datacenter?: string;
  /** The workbook or folder that lists the cluster. It identifies a vCenter whose address is unknown. */
  readonly source: string;
}

export interface StorageWitness {
  readonly name: string;
  /**
   * The hosts whose locations show where the witness is: the witness host itself, and the physical host that
   * runs it as an appliance.
   */
  readonly hosts: readonly InventoryHost[];
  /** The VM of the exports that the witness is. */
  readonly appliance?: Vm;
}

/** A Ceph cluster that keeps the data of a cluster at two sites. */
export interface StretchedStorage {
  /** The kind of location that each half of the cluster occupies, such as a site or a room. */
  readonly level: LocationLevel;
  /** The hosts at each of the two sites. */
  readonly halves: readonly (readonly InventoryHost[])[];
  /** The tiebreaker, which may be a host of the cluster. */
  readonly witness: StorageWitness | InventoryHost;
}

/** The kinds of location that can be the two halves of a stretched cluster, in order of preference. */
export const STRETCH_LEVELS: readonly LocationLevel[] = ["site", "zone", "room", "row", "rack"];

/**
 * A Ceph cluster in stretch mode, as read from Ceph's monitor map or from Rook. The monitor map names the
 * monitors, whereas Rook names only the sites.
 */
export interface CephStretchMode {
  /** The name of the file that describes the Ceph cluster. */
  readonly name: string;
  readonly monitors: readonly string[];
  readonly tiebreaker?: string;
  readonly dataSites: readonly string[];
  readonly arbiterSite?: string;
  /** The node label that names each node's site, and the kind of location that it stands for. */
  readonly siteLabel?: { readonly key: string; readonly level: LocationLevel };
}

/**
 * The result of looking up one export's reference in another: a match, or a doubt. The doubt is a note, so it
 * has a reason and a remedy. The estate stores it as a gap, and `whatif` reports it as an unknown.
 */
export type Join<Match> =
  | { readonly match: Match; readonly doubt?: undefined }
  | { readonly match?: undefined; readonly doubt: ImportNote };

/** A machine of the site. A name can stand for a Kubernetes node, a host or a VM. */
export interface Machine {
  readonly name: string;
  readonly host?: InventoryHost;
  readonly vm?: Vm;
}

/** The hosts of an OSD tree, each with its OSDs that are in Ceph's `in` state. There may be none. */
export interface OsdTree {
  readonly file: string;
  readonly hosts: readonly CephDaemons[];
}

export interface MonitorMap {
  readonly file: string;
  /** A monitor outside the quorum is not up. */
  readonly monitors: readonly CephDaemons[];
  /** False if the map does not say which monitors are in the quorum. */
  readonly hasQuorum: boolean;
  /** The monitor outside both data sites, if Ceph is in stretch mode. */
  readonly tiebreaker?: string;
}

/** The monitors on one machine. */
export interface LocatedMonitors extends CephDaemons {
  /** The match is null for a tiebreaker outside the site. */
  readonly machine: Join<Machine | null>;
}

/**
 * One Ceph cluster that holds volumes of a cluster, as both `whatif` and the estate use it. A machine of the
 * cluster has the cluster's spelling of its name.
 */
export interface CephLayout {
  /** The namespace of its Rook cluster. */
  readonly namespace?: string;
  readonly pools: readonly CephPool[];
  /** The machines that may hold data, if the exports say. */
  readonly osdHosts?: readonly CephDaemons[];
  /** Set if some of those match no machine of the cluster. */
  readonly unlistedOsdHosts?: ImportNote;
  /** The names of those that only the OSD tree or only Rook's pods list. */
  readonly disputed: readonly string[];
  /** The CRUSH buckets around each machine, by their types. They need not be locations. */
  readonly buckets: ReadonlyMap<string, CrushBuckets>;
  /** The monitors according to each export. */
  readonly quorums: readonly (readonly LocatedMonitors[])[];
  /** The checks of `whatif` that lack their input. */
  readonly missingInputs: readonly PlatformCheckName[];
}

/** An amount of CPU, in cores or vCPUs, and of memory. */
export interface CpuAndMemory {
  readonly cpu?: number;
  readonly memory?: number;
}

export interface InventoryHost {
  readonly name: string;
  /** The ID by which other exports refer to the host. */
  readonly id?: string;
  cores?: number;
  readonly sockets?: number;
  readonly threadsPerCore?: number;
  memory?: number;
  /**
   * The lower and upper bounds of the host's threads and memory according to the exports. An amount that the
   * exports omit is Infinity.
   */
  size?: { readonly least: HostSize; readonly most: HostSize };
  /** The speed of the host's fastest network link, in Gb/s. */
  network?: number;
  /**
   * `busy` is the host's CPU usage at export time, in cores. `vcpus` counts the vCPUs of all VMs on the host,
   * including VMs that the export omits.
   */
  readonly busy?: number;
  readonly vcpus?: number;
  /** The memory that the host and its VMs used at export time. */
  usedMemory?: number;
  /** What a KubeVirt node offers to pods and VMs, or an OpenStack host offers before overcommitment. */
  allocatable?: CpuAndMemory;
  /** The factors by which Nova may overcommit the host. */
  allocationRatios?: Required<CpuAndMemory>;
  /** The sizes of the stopped OpenStack servers that still hold resources on the host. */
  stopped?: readonly CpuAndMemory[];
  /**
   * The CPU and memory in use on an OpenStack host that neither its listed servers nor the platform's default
   * reserve account for.
   */
  unlisted?: CpuAndMemory;
  /** The total requests of the pods on a KubeVirt node, excluding the pods that run VMs. */
  podRequests?: CpuAndMemory;
  /** True if the host runs the control plane of the virtualization platform. */
  readonly isController?: boolean;
  /** True if the import added this host although no export lists it. */
  readonly isAssumed?: boolean;
  /** Set if the host takes no VMs at present. */
  state?: "in maintenance" | "disabled" | "disconnected" | "offline";
  /** The name of the host's vSAN fault domain. */
  faultDomain?: string;
  /** The host's hypervisor release, as in "VMware ESXi 8.0.2 build-22380479". */
  readonly version?: string;
  /** True if the host is itself a VM, as a vSAN witness appliance is. */
  readonly isVirtual?: boolean;
  /** The VM of the exports that the host is. */
  backedBy?: Vm;
  /** The host's Kubernetes role, if it is a bare-metal node. */
  readonly node?: NodeRole;
  place: HostLocationAndSupplies;
}

/**
 * The kinds of location, from the outermost to the innermost. Availability zones are not listed, because a
 * user-defined zone can be larger or smaller than a room.
 */
export const NESTED_LOCATION_LEVELS = ["site", "room", "row", "rack"] as const;

export type LocationLevel = (typeof NESTED_LOCATION_LEVELS)[number] | "zone";
/** What a host needs besides its location: a network switch and a power feed. */
export const HOST_SUPPLY_KINDS = ["switch", "feed"] as const;
export type HostSupplyKind = (typeof HOST_SUPPLY_KINDS)[number];

/**
 * The location of a host, and its switches and power feeds. The host needs at least one of the switches and
 * one of the feeds to work.
 */
export type HostLocationAndSupplies = { readonly [L in LocationLevel]?: string } & {
  readonly [S in HostSupplyKind]?: readonly string[];
};

export interface Vm {
  readonly name: string;
  /** The namespace of a KubeVirt VM. */
  readonly namespace?: string;
  /** The vSphere folder or the Proxmox VE pool. */
  readonly folder?: string;
  readonly tags?: readonly string[];
  /** The ID of a guest in Proxmox VE, such as vm:100 or ct:101. */
  readonly resource?: string;
  /** The IDs by which rules and Kubernetes nodes refer to the VM. */
  readonly ids: readonly string[];
  readonly host?: InventoryHost;
  cpu?: number;
  memory?: number;
  /**
   * The minimum size of a host that can run this VM, based on the VM's exported size. It is set only on
   * platforms that enforce such a minimum.
   */
  minimumHost?: HostSize;
  /** The number of cores that the VM keeps busy. */
  readonly busy?: number;
  /** The bytes of its memory that the VM has touched. */
  usedMemory?: number;
  /** The cores and the memory that are reserved for the VM. */
  readonly reserved?: { readonly cpu: number; readonly memory: number };
  /**
   * `disk` is the size of the VM's data. `copies` is the space that its datastore uses for further copies of
   * that data.
   */
  disk?: number;
  copies?: number;
  /**
   * The VM's datastore, with its size in bytes and the hosts that mount it, as far as the export lists them.
   */
  readonly datastore?: {
    readonly name: string;
    readonly mountedBy: readonly string[];
    readonly capacity?: number;
  };
  /**
   * The VM's settings, such as its restart priority, as the keys and values of an instance group in a
   * scenario file.
   */
  readonly settings: { [K in (typeof VM_SETTINGS)[number]]?: string };
  /** The IP addresses and DNS names of the guest. */
  addresses?: readonly string[];
  /** The providers of the VM's datastores or claims, if the exports may name a server for one of them. */
  sources?: readonly StorageSource[];
  /**
   * Set if the VM's disk is only assumed to be local. The text is the condition under which it is not, worded
   * to follow "unless".
   */
  localUnless?: string;
  /** The fewest copies that a Longhorn class states for one of its claims. */
  longhornCopies?: number;
  /** The VM's availability zone. The VM must stay in it unless `isPinnedToZone` is false. */
  zone?: string;
  node?: NodeRole;
  readonly isVcenter?: boolean;
  /** True if the estate must name this VM, because it is a host, a witness or a server of storage. */
  needsOwnGroup?: boolean;
  /**
   * Whether the platform restricts the VM to `zone`. If the value is absent, the VM is conservatively assumed
   * to be restricted.
   */
  isPinnedToZone?: boolean;
  /** What the pod of a KubeVirt VM requests. `hasOverhead` is true if that includes KubeVirt's own needs. */
  requests?: CpuAndMemory & { readonly hasOverhead?: boolean };
  /** The labels of a KubeVirt VM's pod. */
  readonly podLabels?: Readonly<Record<string, string>>;
  /** The priority class of a KubeVirt VM. `value` is absent if the exports do not give it. */
  priorityClass?: { readonly name?: string; readonly value?: number; readonly preempts?: boolean };
  /** The names of a KubeVirt VM's persistent volume claims. */
  readonly claims?: readonly string[];
  /** The pools of those claims that Rook provides. */
  cephPools?: readonly CephPool[];
  /** True if the exports do not say what provides one of those claims. */
  hasUnresolvedClaim?: boolean;
  /** True if KubeVirt reports that the VM can be live-migrated. */
  readonly isKnownMigratable?: boolean;
  /** True if the VM serves only its own host, and so is powered off with it. */
  readonly isAgent?: boolean;
  /**
   * Why a drain does not migrate this VM automatically, although it migrates others. See
   * `InventoryCluster.whyManual`.
   */
  whyManual?: string;
  limits?: readonly HostExclusion[];
  facts?: readonly VmFact[];
}

/** The scenario keys that the import can set for a single VM. */
export const VM_SETTINGS = [
  "priority",
  "storage",
  "recovery",
  "eviction",
  "migration",
  "runStrategy",
  "preemptionPolicy",
] as const;

/** The reasons why a VM is excluded, phrased to follow a count as in "1 template", with their plurals. */
export const VM_EXCLUSION_REASON_PLURALS = {
  "powered off": "powered off",
  template: "templates",
  placeholder: "placeholders",
  "vCLS agent": "vCLS agents",
  "vSAN witness": "vSAN witnesses",
  "without a size": "without a size",
  "without a cluster": "without a cluster",
} as const;

export type VmExclusionReason = keyof typeof VM_EXCLUSION_REASON_PLURALS;

/** A placement rule: anti-affinity (`apart`), VM-VM affinity (`together`) or VM-host affinity (`on`). */
export interface InventoryRule {
  readonly name: string;
  readonly kind: "apart" | "together" | "on";
  readonly must: boolean;
  readonly vms: readonly Vm[];
  readonly hosts?: readonly InventoryHost[];
  /**
   * The priority of each of `hosts` in Proxmox VE, or the sum of its weights in a preferred node affinity.
   */
  readonly priorities?: readonly number[];
  /** The guests that Proxmox VE does not move back to a node of a higher priority. */
  readonly withoutFailback?: readonly Vm[];
  /** True if the VMs are to be in different zones, not only on different hosts. */
  readonly byZone?: boolean;
  /**
   * Maps each node's name to its topology domain. It is set only if the rule's domains are neither hosts nor
   * zones.
   */
  readonly domainOf?: ReadonlyMap<string, string>;
  /** For KubeVirt's pod affinity, true if the rule forces all `vms` onto the same host. */
  readonly bindsToOneHost?: boolean;
  /**
   * For KubeVirt, whether the selector of a required anti-affinity term also matches the labels of the VM
   * that declares it.
   */
  readonly selectsOwnPod?: boolean;
  /** For a KubeVirt rule, see `PlacementRule.countsSource`. */
  readonly countsSource?: "always" | "unless-drained";
  /**
   * The number of VMs that may share a host under a mandatory rule. The imported scenario cannot express
   * this, and treats such a rule as soft.
   */
  readonly mostPerHost?: number;
  /**
   * True if some of the VMs already share a host, so that the real limit may be higher than `mostPerHost`,
   * which holds the platform's default.
   */
  readonly isLimitUnknown?: boolean;
}

/** A Kubernetes cluster in the inventory. */
export interface InventoryKubernetesCluster {
  readonly name: string;
  readonly nodes: readonly KubernetesNode[];
  /**
   * The KubeVirt cluster that has the same nodes as this cluster. If there is one, only `whatif` simulates
   * this cluster's pods.
   */
  readonly hypervisors?: InventoryCluster;
  /** True if an export that could name the server of a volume is absent. */
  hasUnresolvedStorage?: boolean;
  ceph?: readonly CephLayout[];
}

/**
 * The role of a node in its Kubernetes cluster. A control plane node both serves the API and is an etcd
 * member. Some clusters have separate nodes for the two jobs.
 */
export interface NodeRole {
  readonly of: InventoryKubernetesCluster;
  readonly object: KubernetesNode;
  readonly role: KubernetesNode["role"];
}

/**
 * Something that the import could not read or had to assume. `notes/` defines the kinds, and `addNote`
 * creates one.
 */
export interface ImportNote extends NoteScope {
  readonly code: string;
  readonly definition: NoteDefinition;
  /** The values other than object names that appear in the note's text. */
  readonly details?: unknown;
  readonly kind: NoteHeading;
  readonly verdict: VerdictEffect;
  /** The singular noun for the objects in `names`, if the note's text states how many there are. */
  readonly noun?: string;
  /** The names of the objects that the note is about. An anonymized import does not print them. */
  readonly names: readonly string[];
}

/**
 * The machines, settings and services that a note affects. If the scope lists no services, the note affects
 * the objects that the note names.
 */
export interface NoteScope {
  /**
   * The machines whose data is missing. The user supplies that data by setting the keys in
   * `NoteDefinition.groupKeys` on each machine's group.
   */
  readonly machines?: readonly (Vm | InventoryHost)[];
  /** The dotted scenario paths that supply the missing data once the user has set all of them. */
  readonly settings?: readonly string[];
  /** The services that the note names. */
  readonly services?: readonly InventoryService[];
  /** The services whose results are affected, if they differ from the objects that the note names. */
  readonly concerns?: readonly InventoryService[];
  /** The services that the note names because a call to them may be missing. */
  readonly callees?: readonly InventoryService[];
}

/**
 * The maximum number of clusters, and of hosts that `findOrAddHost` adds to one cluster. Each addition
 * searches all earlier ones, so a crafted file could otherwise take hours to import.
 */
const NAMED_MAX = 5000;

function checkLimit(items: readonly unknown[], what: string): void {
  if (items.length >= NAMED_MAX)
    throw new UsageError(
      `the files list more than ${NAMED_MAX} ${what}; split the inventory and import each part separately`,
    );
}

/** Adds an empty cluster to the inventory and returns it. */
export function addCluster(
  inventory: Inventory,
  identity: Pick<
    InventoryCluster,
    "name" | "platform" | "files" | "nodes" | "sizesIn" | "scope" | "isStandalone"
  >,
): InventoryCluster {
  checkLimit(inventory.clusters, "clusters");
  const cluster: InventoryCluster = {
    ...identity,
    settings: {},
    hosts: [],
    vms: [],
    rules: [],
    relaxations: 0,
    facts: { missingInputs: new Set(), doubts: [], reserves: [], datastores: [], limits: new Map() },
  };
  inventory.clusters.push(cluster);
  return cluster;
}

/**
 * Adds `vm` to `cluster`, or to the excluded VMs if it has no cluster or `why` gives a reason to exclude it.
 */
export function addVm(
  inventory: Inventory,
  cluster: InventoryCluster | undefined,
  vm: Vm,
  why?: VmExclusionReason,
): void {
  if (why === undefined && cluster !== undefined) cluster.vms.push(vm);
  else inventory.leftOut.push({ vm, why: why ?? "without a cluster", cluster });
}

/**
 * Returns the cluster's host with this name. If there is none, it adds a host of unknown size and location.
 */
export function findOrAddHost({ hosts }: InventoryCluster, name: string): InventoryHost {
  const known = hosts.find((host) => host.name === name);
  if (known !== undefined) return known;
  checkLimit(hosts, "hosts in one cluster");
  return hosts[hosts.push({ name, place: {} }) - 1];
}

/**
 * Returns a key that identifies the vCenter of a cluster: its address or, if that is unknown, the export that
 * lists the cluster.
 */
export function vcenterKey({ scope }: InventoryCluster): string | undefined {
  return scope?.vcenter?.toLowerCase() ?? scope?.source;
}

/** Returns a key that identifies the vSphere datacenter of a cluster, even across vCenters. */
export function datacenterKey(cluster: InventoryCluster): string {
  return JSON.stringify([vcenterKey(cluster), cluster.scope?.datacenter?.toLowerCase()]);
}

/** Returns the largest `amount` among `items`, or 0 if none is positive. */
export function maxOf<T>(items: readonly T[], amount: (item: T) => number | undefined): number {
  return items.reduce((largest, item) => Math.max(largest, amount(item) ?? 0), 0);
}
