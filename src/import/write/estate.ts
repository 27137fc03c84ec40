/** Generates the text of estate.yaml from an inventory, along with a summary for the user. */

import { MODEL_SIZE_LIMITS } from "../../scenario/compile/limits.ts";
import { IMPORTED_FILE_MARKER, type RealObjectsByCluster } from "../../scenario/real-names.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { joined } from "../../text/format/joined.ts";
import type { InventoryWorkload } from "../applications.ts";
import {
  GIB,
  type ImportNote,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type NodeRole,
  VM_EXCLUSION_REASON_PLURALS,
} from "../inventory.ts";
import { createNote } from "../notes/add.ts";
import type { NoteHeading } from "../notes/definition.ts";
import { noteSentencesOfKind } from "../notes/wording.ts";
import { type WrittenCluster, writeCluster } from "./cluster.ts";
import { EstateDomains } from "./domains.ts";
import { exportedTotalsYamlLines } from "./exported.ts";
import { externalCephServices } from "./external-ceph.ts";
import { importGapYamlLines } from "./gaps.ts";
import { yamlCommentLines, yamlEntryLines } from "./lines.ts";
import { type MissingDomains, missingDomainsIn, notesOnMissingDomains } from "./missing.ts";
import { EstateNameAllocator, impliedGroupNameOf, sortByName } from "./names.ts";
import type { WrittenService } from "./pod-services.ts";
import { realObjectsByEstateName } from "./real-names.ts";
import { machineReferences } from "./references.ts";
import { ServedArrays, type ServerReferences } from "./served-storage.ts";
import { serverReferences } from "./server-references.ts";
import { proposedServices } from "./services.ts";
import { StretchedStorageDomains } from "./sites.ts";
import { noteOmittedStretchedStorage } from "./stretched.ts";
import { vmYamlLines } from "./vms.ts";
import { type GeneratedKubernetesCluster, generateKubernetesCluster } from "./workloads.ts";

export const ESTATE_FILE = "estate.yaml";

export interface Estate {
  /**
   * The mapping from inventory objects to their components in the estate. It is present only for `whatif`.
   */
  readonly layout?: EstateLayout;
  readonly text: string;
  /** The real objects behind the names in `text`. An anonymous import has none. */
  readonly realNames?: RealObjectsByCluster;
  /** The size of the inventory in words, such as "4 clusters, 34 hosts, 763 VMs". */
  readonly summary: string;
  /** The excluded VMs in words, such as "42 powered off, 3 templates". It is empty if none was excluded. */
  readonly leftOut: string;
  /** Sentences about inconsistencies and gaps in the exports. */
  readonly checks: readonly string[];
  readonly missing: MissingDomains;
  /** The clusters, in the order in which `text` lists them. */
  readonly clusters: readonly InventoryCluster[];
  /** The names that `text` gives to the clusters that run VMs. */
  readonly hypervisors: readonly string[];
  readonly services: readonly string[];
  /** The services that were generated for Kubernetes workloads, with the calls between them. */
  readonly graph: readonly WrittenService[];
}

/** The mapping from the objects of an inventory to the components of its estate. */
export interface EstateLayout {
  readonly clusters: readonly WrittenCluster[];
  readonly withPods: readonly GeneratedKubernetesCluster[];
  readonly names: EstateNameAllocator;
  readonly domains: EstateDomains;
  readonly notes: readonly ImportNote[];
  /** The names of the services that are Kubernetes APIs. */
  readonly apis: readonly string[];
  readonly served: ServedArrays;
  readonly referencesTo: ServerReferences;
}

/**
 * The number of services that the import leaves for the user to define, out of the maximum that a scenario
 * allows.
 */
const SERVICES_FREE = 100;

/**
 * Generates estate.yaml. `titles` names the formats that were read. Every cluster must have hosts, and every
 * host and VM must have a size.
 */
export function writeEstate(inventory: Inventory, titles: readonly string[], isAnonymous: boolean): Estate {
  const { keepsLiveState } = inventory;
  const names = new EstateNameAllocator(isAnonymous);
  const clusters = inOrder(inventory.clusters);
  for (const cluster of clusters) names.assign(cluster, "cluster", cluster.name);
  const hosts = clusters.flatMap((cluster) => sortByName(cluster.hosts, ({ name }) => name));
  const runsPods = ({ node }: Pick<InventoryHost, "node">): boolean =>
    node !== undefined && inventory.workloads.has(node.of);
  const nodeStems = nameMachines(names, clusters, hosts, runsPods);
  const domains = new EstateDomains(hosts, names);
  const sites = new StretchedStorageDomains(clusters, domains, names);
  const prefixOf = kubernetesPrefixes(inventory, isAnonymous);
  const referenceTo = machineReferences(clusters, names);
  const served = new ServedArrays(inventory, names);
  const notes = [...inventory.notes];
  const written: WrittenCluster[] = [];
  for (const cluster of clusters) {
    const isFirst = cluster.platform === "vsphere" && !written.some(({ hasVcenter }) => hasVcenter);
    written.push(
      writeCluster(
        {
          cluster,
          domains,
          sites,
          served,
          names,
          groupNames: names.inner(),
          prefixOf,
          nodeStems,
          referenceTo,
          notes,
          keepsLiveState,
        },
        isFirst,
      ),
    );
  }
  const basic = proposedServices(written, { names, prefixOf }, runsPods);
  const externalCeph = externalCephServices(inventory, { names, sites, referenceTo });
  const unfinished = sortByName([...inventory.workloads], ([{ name }]) => name).flatMap(
    ([kubernetes, applications]) => {
      const prefix = prefixOf({ of: kubernetes });
      const context = {
        kubernetes,
        ...applications,
        prefix,
        domains,
        sites,
        served,
        names,
        notes,
        externalCeph,
      };
      return (
        generateKubernetesCluster(context, written, basic.find(([, , apiOf]) => apiOf === kubernetes)?.[0]) ??
        []
      );
    },
  );
  noteOmittedStretchedStorage({ domains, sites, notes }, clusters);
  // The workloads may define as many services as remain within the scenario's limit. One service is set aside
  // for each cluster, because the cluster's platform may add a service.
  let room =
    MODEL_SIZE_LIMITS.services -
    clusters.length -
    SERVICES_FREE -
    basic.length -
    served.all.length -
    externalCeph.services.length;
  const withPods = unfinished.map((finish) => {
    const cluster = finish(room);
    room -= cluster.services.length;
    return cluster;
  });
  const graph = [...withPods, externalCeph].flatMap(({ services }) => services);
  const services = [
    ...basic.map(([name, keys]) => ({ role: keys.role, lines: yamlEntryLines(1, name, keys, "assumed") })),
    ...graph,
    ...served.services().map(([name, keys]) => ({ role: keys.role, lines: yamlEntryLines(1, name, keys) })),
  ];
  const referencesTo = serverReferences(referenceTo, withPods);
  const arrays = served.lines(referencesTo, notes);
  const missing = missingDomainsIn(written, domains, sites.missingLinks(clusters));
  // A Kubernetes cluster with workloads replaces the entry of the same name that lists only its bare-metal
  // nodes.
  const entries = new Map([...written, ...withPods].map(({ name, lines }) => [name, lines]));
  const summary = summaryOf(
    entries.size,
    clusters,
    withPods.flatMap(({ workloads }) => workloads),
  );
  const vms = isAnonymous || keepsLiveState ? [] : vmYamlLines(written, names, notes);
  if (sites.linkNames.length > 0)
    notes.unshift(
      createNote("single-links", { settings: sites.linkNames.map((name) => `domains.${name}.count`) }),
    );
  const leftOut = leftOutOf(inventory);
  const gaps = [...notes, ...notesOnMissingDomains(missing)];
  const sentences = (kind: NoteHeading) => noteSentencesOfKind(notes, kind, isAnonymous);
  const lines = [
    ...headerLines({ summary, leftOut, missing, clusters }, titles, written, sentences),
    ...block("domains", [
      ...domains.written().flatMap(([kind, domain]) => yamlEntryLines(1, kind, domain)),
      ...sites.lines,
      ...arrays,
    ]),
    ...block("clusters", [...entries.values()].flat()),
    ...block(
      "services",
      ["entry", undefined, "internal"].flatMap((wanted) =>
        services.flatMap(({ role, lines }) => (role === wanted ? lines : [])),
      ),
    ),
    ...block("exported", exportedTotalsYamlLines(written, inventory, names)),
    ...block("gaps", keepsLiveState ? [] : importGapYamlLines(gaps, written, withPods, isAnonymous)),
    ...block("vms", vms),
  ];
  const apis = basic.flatMap(([name, , apiOf]) => (apiOf ? name : []));
  return {
    text: `${lines.join("\n")}\n`,
    realNames: isAnonymous ? undefined : realObjectsByEstateName(written, withPods, names),
    summary,
    leftOut,
    checks: sentences("check"),
    missing,
    clusters,
    hypervisors: written.flatMap(({ name, source }) => (source.vms.length > 0 ? name : [])),
    services: [...basic.map(([name]) => name), ...graph.map(({ name }) => name)],
    graph,
    ...(keepsLiveState && {
      layout: { clusters: written, withPods, names, domains, notes: gaps, apis, served, referencesTo },
    }),
  };
}

/**
 * Assigns names to all hosts, and to the VMs that are Kubernetes nodes with workloads. Returns the names of
 * the nodes with workloads, both hosts and VMs, without their trailing numbers.
 */
function nameMachines(
  names: EstateNameAllocator,
  clusters: readonly InventoryCluster[],
  hosts: readonly InventoryHost[],
  runsPods: (machine: Pick<InventoryHost, "node">) => boolean,
): Set<string> {
  const isRepeated = new Map(
    groupByKey(hosts, ({ name }) => shortName(name)).map(([name, same]) => [name, same.length > 1]),
  );
  for (const host of hosts) {
    if (runsPods(host)) names.keep(host, "host", host.name);
    else names.assign(host, "host", isRepeated.get(shortName(host.name)) ? host.name : shortName(host.name));
  }
  const nodeVms = clusters.flatMap(({ vms }) => sortByName(vms.filter(runsPods), ({ name }) => name));
  for (const vm of nodeVms) names.keep(vm, "node", vm.node?.object.name ?? vm.name);
  return new Set(
    [...hosts.filter(runsPods), ...nodeVms].flatMap((node) => impliedGroupNameOf(names.of(node)) ?? []),
  );
}

/**
 * Returns a function that gives the prefix for the generated names of a Kubernetes cluster. The prefix is
 * empty if the inventory has only one such cluster.
 */
function kubernetesPrefixes(
  inventory: Inventory,
  isAnonymous: boolean,
): (node: Pick<NodeRole, "of">) => string {
  const prefixes = new EstateNameAllocator(isAnonymous);
  for (const kubernetes of sortByName(inventory.kubernetes, ({ name }) => name))
    prefixes.assign(kubernetes, "kubernetes", kubernetes.name);
  return ({ of }) => (inventory.kubernetes.length > 1 ? `${prefixes.of(of)}-` : "");
}

/** Returns the comment at the top of the estate. */
function headerLines(
  { summary, leftOut, missing, clusters }: Pick<Estate, "summary" | "leftOut" | "missing" | "clusters">,
  titles: readonly string[],
  written: readonly WrittenCluster[],
  sentences: (kind: NoteHeading) => string[],
): string[] {
  return [
    `${IMPORTED_FILE_MARKER}. Every import overwrites this file, so make changes in the scenario that includes it.`,
    ...yamlCommentLines(0, `Sources: ${joined(titles)}. Contents: ${summary}.`),
    ...section("Warnings", sentences("check")),
    ...section("Excluded", [...(leftOut === "" ? [] : [`VMs: ${leftOut}.`]), ...sentences("left out")]),
    ...section("Approximations", [roundingOf(clusters, written), ...sentences("rounded")]),
    ...section("Assumptions", [
      "Failure rates and repair times are defaults. Run quorate explain to list them.",
      ...sentences("assumed"),
    ]),
    ...section(
      "Missing from the exports",
      missing.kinds.length === 0
        ? []
        : [`Failures of ${joined(missing.kinds)} are not modeled until you add them to the scenario.`],
    ),
  ];
}

/**
 * Sorts the clusters. The one that runs vCenter comes first, because a scenario places vCenter in its first
 * vSphere cluster. Single-host clusters come last.
 */
function inOrder(clusters: readonly InventoryCluster[]): InventoryCluster[] {
  const rank = ({ vms, hosts }: InventoryCluster) =>
    vms.some(({ isVcenter }) => isVcenter) ? 0 : hosts.length > 1 ? 1 : 2;
  return sortByName(
    clusters,
    (cluster) => `${rank(cluster)} ${cluster.name} ${sortByName(cluster.hosts, ({ name }) => name)[0].name}`,
  );
}

/** Returns a host name in lowercase without its DNS domain. An IP address is kept whole. */
function shortName(name: string): string {
  return (/^[\d.]+$/.test(name) ? name : name.split(".")[0]).toLowerCase();
}

function summaryOf(
  clusterCount: number,
  clusters: readonly InventoryCluster[],
  workloads: readonly InventoryWorkload[],
): string {
  const hosts = clusters.flatMap((cluster) => cluster.hosts).filter(({ isAssumed }) => !isAssumed);
  const vms = clusters.flatMap((cluster) => cluster.vms);
  const daemons = workloads.filter(({ kind }) => kind === "DaemonSet").length;
  const nodes = [...hosts, ...vms].filter(({ node }) => node !== undefined).length;
  return [
    formatCountWithNoun(clusterCount, "cluster"),
    formatCountWithNoun(hosts.length, "host"),
    ...(vms.length > 0 ? [formatCountWithNoun(vms.length, "VM")] : []),
    ...(nodes > 0 ? [formatCountWithNoun(nodes, "Kubernetes node")] : []),
    ...(workloads.length > daemons ? [formatCountWithNoun(workloads.length - daemons, "workload")] : []),
    ...(daemons > 0 ? [formatCountWithNoun(daemons, "DaemonSet")] : []),
  ].join(", ");
}

function leftOutOf({ leftOut }: Inventory): string {
  const counted = sortByName(
    groupByKey(leftOut, ({ why }) => why),
    ([why]) => why,
  );
  return counted
    .map(([why, { length }]) => formatCountWithNoun(length, why, VM_EXCLUSION_REASON_PLURALS[why]))
    .join(", ");
}

/** Describes how host and VM sizes were averaged, and compares the resulting totals with the exports. */
function roundingOf(clusters: readonly InventoryCluster[], written: readonly WrittenCluster[]): string {
  const [vms, groups] = [
    clusters.flatMap((cluster) => cluster.vms),
    written.flatMap((cluster) => cluster.instances),
  ];
  const whole = (number: number) => Math.round(number).toLocaleString("en-US");
  const both = (kind: "cpu" | "memory", unit: number) =>
    [sumBy(groups, ({ size, vms }) => size[kind] * vms.length), sumBy(vms, (vm) => vm[kind])].map((total) =>
      whole(total / unit),
    );
  const [[cpu, realCpu], [memory, realMemory]] = [both("cpu", 1), both("memory", GIB)];
  const hostSentence = "Hosts of nearly the same size are grouped and given their mean size.";
  if (vms.length === 0) return hostSentence;
  return `${hostSentence} So are VMs: 2x8 means up to 2 vCPUs and 8 GiB. The VMs total ${cpu} vCPUs and ${memory} GiB in this file, and ${realCpu} vCPUs and ${realMemory} GiB in the exports.`;
}

function section(title: string, sentences: readonly string[]): string[] {
  return sentences.length === 0
    ? []
    : ["#", `# ${title}`, ...sentences.flatMap((sentence) => yamlCommentLines(0, `- ${sentence}`, "  "))];
}

function block(key: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ["", ...yamlEntryLines(0, key), ...lines];
}
