/** What there is, in plain words: every format adds to one of these, and the estate is written from it. Memory is in bytes. */
import type { RawMap } from "../scenario/paths.ts";
import { UsageError } from "../usage-error.ts";

export const MIB = 2 ** 20;
export const GIB = 2 ** 30;

export interface Inventory {
  readonly clusters: Cluster[];
  readonly kubernetes: Kubernetes[];
  /** Where machines stand, by any spelling of their names; not all of them are hosts. */
  readonly places: { readonly host: string; readonly place: Place }[];
  readonly leftOut: { readonly vm: Vm; readonly why: Absence }[];
  readonly notes: Note[];
}

export interface Cluster {
  readonly name: string;
  readonly platform: string;
  /** Keys of a cluster in the words of the language: recovery, rebalancing, spare. */
  settings: RawMap;
  readonly hosts: Host[];
  /** Those that run. */
  readonly vms: Vm[];
  rules: Rule[];
  /** How often its limits were eased, as not all its VMs found room. */
  eased: number;
  /** Where people get the sizes that are missing. */
  readonly sizesIn?: { readonly hosts?: string; readonly vms?: string };
}

export interface Host {
  readonly name: string;
  /** By which other files refer to it. */
  readonly id?: string;
  cores?: number;
  memory?: number;
  /** Of its fastest link, Gb/s. */
  network?: number;
  /** Cores that are busy, and the vCPUs of all that runs on it, be that in the files or not. */
  readonly busy?: number;
  readonly vcpus?: number;
  /** It carries the platform's own control plane. */
  readonly isController?: boolean;
  /** No file has it. */
  readonly isAssumed?: boolean;
  /** Of vSAN. */
  readonly faultDomain?: string;
  /** It is itself a node of Kubernetes. */
  readonly node?: Role;
  place: Place;
}

/** Places from the outside in, but for zones: these are names that people give, and may be larger or smaller than a room. */
export const LEVELS = ["site", "room", "row", "rack"] as const;

export type Level = (typeof LEVELS)[number] | "zone";
export const SUPPLIES = ["switch", "feed"] as const;
export type Supply = (typeof SUPPLIES)[number];

/** Of its switches, and of its feeds, a host needs one. */
export type Place = { readonly [L in Level]?: string } & { readonly [S in Supply]?: readonly string[] };

export interface Vm {
  readonly name: string;
  /** By which rules and nodes refer to it. */
  readonly ids: readonly string[];
  readonly host?: Host;
  cpu?: number;
  memory?: number;
  /** Cores that it keeps busy. */
  readonly busy?: number;
  /** Cores and memory that are guaranteed to it. */
  readonly reserved?: { readonly cpu: number; readonly memory: number };
  readonly disk?: number;
  /** Keys of a group in the words of the language. */
  readonly settings: { [K in (typeof VM_SETTINGS)[number]]?: string };
  /** It stays in this one. */
  zone?: string;
  node?: Role;
  readonly isVcenter?: boolean;
}

export const VM_SETTINGS = ["priority", "storage", "recovery", "eviction", "migration"] as const;

/** Why a VM is not in the estate, as it stands after a number. */
export type Absence =
  | "powered off"
  | "template"
  | "placeholder"
  | "vCLS agent"
  | "without a size"
  | "without a cluster";

/** VMs are to be `apart` or `together`, or `on` some hosts. */
export interface Rule {
  readonly name: string;
  readonly kind: "apart" | "together" | "on";
  readonly must: boolean;
  readonly vms: readonly Vm[];
  readonly hosts?: readonly Host[];
  /** Apart by zone, not only by host. */
  readonly byZone?: boolean;
}

export interface Kubernetes {
  readonly name: string;
  readonly nodes: readonly KubernetesNode[];
}

export interface KubernetesNode {
  readonly name: string;
  /** What its VM may be known by. */
  readonly ids: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly cores?: number;
  readonly memory?: number;
  readonly zone?: string;
  /** Its provider is a hypervisor. */
  readonly isVm: boolean;
  readonly role: Role["role"];
}

/** A control plane serves the API and votes in etcd; some clusters have nodes for either. */
export interface Role {
  readonly of: Kubernetes;
  readonly role: "control-plane" | "etcd-member" | "api-server" | "worker";
}

/** What people are told. `check`: the files do not fit together, or lack something. */
export interface Note {
  readonly kind: "check" | "left out" | "rounded" | "assumed";
  /**
   * Returns complete sentences that contain no name from the files. `subject` is the count and, unless the
   * import is anonymous, the names: "2 hosts (esx1, esx2)". Without `word`, it is only " (esx1, esx2)".
   */
  readonly text: (subject: string) => string;
  /** What one of them is. */
  readonly word?: string;
  /** What it is about; not told when names are to be anonymous. */
  readonly names?: readonly string[];
}

/** Clusters, or hosts of one, that are only named. Each is looked for among all before it, so that a file made for it could take hours. */
const NAMED_MAX = 5000;

function checkRoom(things: readonly unknown[], what: string): void {
  if (things.length >= NAMED_MAX)
    throw new UsageError(
      `the files list more than ${NAMED_MAX} ${what}; split the inventory and import each part separately`,
    );
}

/** Adds a cluster that has nothing yet. */
export function addCluster(
  inventory: Inventory,
  given: Pick<Cluster, "name" | "platform" | "sizesIn">,
): Cluster {
  checkRoom(inventory.clusters, "clusters");
  const cluster = { ...given, settings: {}, hosts: [], vms: [], rules: [], eased: 0 };
  inventory.clusters.push(cluster);
  return cluster;
}

/** Adds a VM to its cluster, or to those that are left out. */
export function addVm(inventory: Inventory, cluster: Cluster | undefined, vm: Vm, why?: Absence): void {
  if (why === undefined && cluster !== undefined) cluster.vms.push(vm);
  else inventory.leftOut.push({ vm, why: why ?? "without a cluster" });
}

/** The host of this name; one of which nothing else is known is added if there is none. */
export function hostCalled({ hosts }: Cluster, name: string): Host {
  const known = hosts.find((host) => host.name === name);
  if (known !== undefined) return known;
  checkRoom(hosts, "hosts in one cluster");
  return hosts[hosts.push({ name, place: {} }) - 1];
}

/** Adds a note on some things, if there are any. */
export function noteOn(
  { notes }: Pick<Inventory, "notes">,
  kind: Note["kind"],
  [things, word]: readonly [things: readonly { readonly name: string }[], word: string],
  text: Note["text"],
): void {
  if (things.length > 0) notes.push({ kind, text, word, names: things.map(({ name }) => name) });
}

/** "1 host", "1,200 hosts" */
export function many(count: number, word: string): string {
  return `${count.toLocaleString("en-US")} ${word}${count === 1 ? "" : "s"}`;
}

export function sum<T>(things: readonly T[], amount: (thing: T) => number | undefined): number {
  return things.reduce((all, thing) => all + (amount(thing) ?? 0), 0);
}

export function most<T>(things: readonly T[], amount: (thing: T) => number | undefined): number {
  return things.reduce((all, thing) => Math.max(all, amount(thing) ?? 0), 0);
}
