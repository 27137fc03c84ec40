/** From an inventory to the text of estate.yaml, and what there is to say of it. */
import { grouped } from "../../text/format/grouped.ts";
import { joined } from "../../text/format/joined.ts";
import { nameList } from "../../text/format/name-list.ts";
import { asShown } from "../files/table.ts";
import { type Cluster, GIB, type Inventory, many, type Note, type Role, sum } from "../inventory.ts";
import { type WrittenCluster, writeCluster } from "./cluster.ts";
import { Domains } from "./domains.ts";
import { comment, entry } from "./lines.ts";
import { type Missing, missingIn } from "./missing.ts";
import { byName, Names } from "./names.ts";
import { proposedServices } from "./services.ts";

export const ESTATE_FILE = "estate.yaml";

/** Identifies a file that an import may overwrite. Earlier releases wrote it too, so it must not change. */
export const ESTATE_MARK = "# Written by quorate import";

export interface Estate {
  readonly text: string;
  /** "4 clusters, 34 hosts, 763 VMs" */
  readonly summary: string;
  /** "42 powered off, 3 templates"; empty if all VMs are in it. */
  readonly leftOut: string;
  /** Sentences on what does not fit together in the files, or is not in them. */
  readonly checks: readonly string[];
  readonly missing: Missing;
  /** In the order of the text. */
  readonly clusters: readonly Cluster[];
  readonly services: readonly string[];
}

const NAMES_MAX = 3;

/** `titles` are those of the formats that it is from. Every cluster has hosts, and everything a size. */
export function writeEstate(inventory: Inventory, titles: readonly string[], isAnonymous: boolean): Estate {
  const names = new Names(isAnonymous);
  const clusters = inOrder(inventory.clusters);
  for (const cluster of clusters) names.give(cluster, "cluster", cluster.name);
  const hosts = clusters.flatMap((cluster) => byName(cluster.hosts, ({ name }) => name));
  const isRepeated = new Map(
    grouped(hosts, ({ name }) => shortName(name)).map(([name, same]) => [name, same.length > 1]),
  );
  for (const host of hosts)
    names.give(host, "host", isRepeated.get(shortName(host.name)) ? host.name : shortName(host.name));
  const domains = new Domains(hosts, names);
  const prefixes = new Names(isAnonymous);
  for (const one of byName(inventory.kubernetes, ({ name }) => name))
    prefixes.give(one, "kubernetes", one.name);
  const prefixOf = ({ of }: Role) => (inventory.kubernetes.length > 1 ? `${prefixes.of(of)}-` : "");
  const notes = [...inventory.notes];
  const written: WrittenCluster[] = [];
  for (const cluster of clusters) {
    const isFirst = cluster.platform === "vsphere" && !written.some(({ hasVcenter }) => hasVcenter);
    written.push(writeCluster({ cluster, domains, names, own: names.inner(), prefixOf, notes }, isFirst));
  }
  const services = proposedServices(written, { names, prefixOf });
  const missing = missingIn(written, domains);
  const summary = summaryOf(clusters);
  const leftOut = leftOutOf(inventory);
  const sentences = (kind: Note["kind"]) => sentencesOf(notes, kind, isAnonymous);
  const lines = [
    `${ESTATE_MARK}. Every import overwrites this file, so make changes in the scenario that includes it.`,
    ...comment(0, `Sources: ${joined(titles)}. Contents: ${summary}.`),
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
    ...block(
      "domains",
      domains.written().flatMap(([kind, domain]) => entry(1, kind, domain)),
    ),
    ...block(
      "clusters",
      written.flatMap((cluster) => cluster.lines),
    ),
    ...block(
      "services",
      services.flatMap(([name, service]) => entry(1, name, service, "assumed")),
    ),
  ];
  return {
    text: `${lines.join("\n")}\n`,
    summary,
    leftOut,
    checks: sentences("check"),
    missing,
    clusters,
    services: services.map(([name]) => name),
  };
}

/** The first of vSphere gets vCenter; single hosts come last. */
function inOrder(clusters: readonly Cluster[]): Cluster[] {
  const rank = ({ vms, hosts }: Cluster) =>
    vms.some(({ isVcenter }) => isVcenter) ? 0 : hosts.length > 1 ? 1 : 2;
  return byName(
    clusters,
    (cluster) => `${rank(cluster)} ${cluster.name} ${byName(cluster.hosts, ({ name }) => name)[0].name}`,
  );
}

/** Without its domain; an address has none. */
function shortName(name: string): string {
  return (/^[\d.]+$/.test(name) ? name : name.split(".")[0]).toLowerCase();
}

function summaryOf(clusters: readonly Cluster[]): string {
  const hosts = clusters.flatMap((cluster) => cluster.hosts).filter(({ isAssumed }) => !isAssumed);
  const vms = clusters.flatMap((cluster) => cluster.vms);
  const nodes = [...hosts, ...vms].filter(({ node }) => node !== undefined).length;
  return [
    many(clusters.length, "cluster"),
    many(hosts.length, "host"),
    ...(vms.length > 0 ? [many(vms.length, "VM")] : []),
    ...(nodes > 0 ? [many(nodes, "Kubernetes node")] : []),
  ].join(", ");
}

function leftOutOf({ leftOut }: Inventory): string {
  const counted = byName(
    grouped(leftOut, ({ why }) => why),
    ([why]) => why,
  );
  return counted
    .map(([why, { length }]) =>
      /^(powered|without)/.test(why) ? `${length.toLocaleString("en-US")} ${why}` : many(length, why),
    )
    .join(", ");
}

/** How sizes were grouped, and what that comes to. */
function roundingOf(clusters: readonly Cluster[], written: readonly WrittenCluster[]): string {
  const [vms, groups] = [clusters.flatMap((one) => one.vms), written.flatMap((one) => one.instances)];
  const whole = (number: number) => Math.round(number).toLocaleString("en-US");
  const both = (kind: "cpu" | "memory", unit: number) =>
    [sum(groups, ({ size, vms }) => size[kind] * vms.length), sum(vms, (vm) => vm[kind])].map((all) =>
      whole(all / unit),
    );
  const [[cpu, realCpu], [memory, realMemory]] = [both("cpu", 1), both("memory", GIB)];
  const ofHosts = "Hosts of nearly the same size are grouped and given their mean size.";
  if (vms.length === 0) return ofHosts;
  return `${ofHosts} So are VMs: 2x8 means up to 2 vCPUs and 8 GiB. The VMs total ${cpu} vCPUs and ${memory} GiB in this file, and ${realCpu} vCPUs and ${realMemory} GiB in the exports.`;
}

/** What is noted of several clusters alike is one sentence. */
function sentencesOf(notes: readonly Note[], kind: Note["kind"], isAnonymous: boolean): string[] {
  const own = notes.filter((note) => note.kind === kind);
  return grouped(own, (note) => note.text("N")).map(([, same]) => {
    const [{ text, word }] = same;
    const names = byName(same.flatMap((note) => note.names ?? []).map(asShown), String);
    const told = isAnonymous || names.length === 0 ? "" : ` (${nameList(names, NAMES_MAX)})`;
    return text(word === undefined ? told : many(names.length, word) + told);
  });
}

function section(title: string, sentences: readonly string[]): string[] {
  return sentences.length === 0
    ? []
    : ["#", `# ${title}`, ...sentences.flatMap((one) => comment(0, `- ${one}`, "  "))];
}

function block(key: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ["", ...entry(0, key), ...lines];
}
