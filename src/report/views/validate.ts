/** The output of `quorate validate` for a valid scenario: its size, capacity, defaults and warnings. */

import { type DefaultFailureRate, isSoftwareSetting } from "../../scenario/load/default-rates.ts";
import { parseKeyPath } from "../../scenario/paths.ts";
import { formatCount, formatCountWithNoun } from "../../text/format/format.ts";
import type { ClusterCapacityAndDemand, HostLossImpact } from "../../warnings/capacity.ts";
import { formatWarningLine, isCaveat, type Warning } from "../../warnings/warning.ts";
import {
  code,
  type Document,
  numericColumn,
  section,
  type TableBlock,
  table,
  text,
  warningToneLine,
} from "../document/document.ts";
import { withCopiesMerged } from "./copies.ts";
import { isImportGapWarning, withCaveatsAndGaps } from "./import-gaps.ts";
import { groupSimilarWarnings, mergedWarning } from "./merged-warnings.ts";

/** The capacity of a cluster. `without` describes the effect of losing its largest host. */
type ClusterCapacity = ClusterCapacityAndDemand & { readonly without?: HostLossImpact };

type ShownCluster = ClusterCapacity & { readonly copies: number };

export interface ValidScenarioSummary {
  readonly file: string;
  readonly domains: number;
  readonly hosts: number;
  /** How many of the `hosts` are VMs. */
  readonly nested_hosts?: number;
  readonly instances: number;
  readonly services: number;
  readonly variants: readonly string[];
  /** The lines of the topology tree. */
  readonly topology: readonly string[];
  readonly clusters: readonly ClusterCapacity[];
  /** The failure rates that the scenario does not set. */
  readonly defaults: readonly DefaultFailureRate[];
  /** Notes for the user on defaults, other than failure rates, that affect the results. */
  readonly notes: readonly string[];
  readonly diagnostics: readonly Warning[];
}

/** Builds the output for several files. Warnings that files share are printed once, after the last file. */
export function validationOutput(valid: readonly ValidScenarioSummary[]): Document[] {
  const scenarios = valid.map(({ file, diagnostics }) => ({
    name: file,
    diagnostics: withCopiesMerged(
      diagnostics.filter((warning) => !isImportGapWarning(warning) && !isCaveat(warning)),
    ),
  }));
  const shared = groupSimilarWarnings(scenarios).filter((group) =>
    group.some(({ scenario }) => scenario !== group[0].scenario),
  );
  const moved = new Set(shared.flat().map(({ warning }) => warning));
  const views = valid.map((scenario, i) =>
    withCaveatsAndGaps(
      validateView(
        { ...scenario, diagnostics: scenarios[i].diagnostics.filter((warning) => !moved.has(warning)) },
        shortClusters(scenario),
      ),
      scenario.diagnostics,
    ),
  );
  const lines = shared
    .map((group) => mergedWarning(group, scenarios))
    .map(({ scope, text }) => warningToneLine(`In ${scope}: ${text}`));
  return lines.length === 0
    ? views
    : [...views, { title: "Warnings in several files", blocks: text(...lines) }];
}

/**
 * Returns the names of the clusters that, according to a warning, are too small to lose a host under the real
 * load. The warning counts even if a fresh placement would fit on the remaining hosts.
 */
function shortClusters({ diagnostics }: ValidScenarioSummary): string[] {
  return diagnostics.flatMap(({ code, parts, figures }) => {
    const isOneHost = figures.basis !== "domain" && Number(figures.lost_hosts) <= 1;
    const isShort =
      code === "platform-overhead" ||
      (code === "datastore-too-small" && figures.capacity_bytes !== undefined) ||
      (code === "overloaded-after-failure" &&
        (["host", "none"].includes(String(figures.basis)) || isOneHost));
    return isShort && figures.variant === undefined ? parts[0] : [];
  });
}

function validateView(
  scenario: ValidScenarioSummary,
  overruled: readonly string[] = shortClusters(scenario),
): Document {
  const { file, variants, clusters, defaults, notes, diagnostics, nested_hosts: nested = 0 } = scenario;
  const shown = withoutEqualCopies(clusters, overruled);
  const counts = [
    formatCountWithNoun(scenario.domains, "failure domain"),
    formatCountWithNoun(scenario.hosts - nested, "host"),
    ...(nested > 0 ? [formatCountWithNoun(nested, "virtual node")] : []),
    formatCountWithNoun(scenario.instances, "instance"),
    formatCountWithNoun(scenario.services, "service"),
    ...(variants.length > 0 ? [formatCountWithNoun(variants.length, "variant")] : []),
  ];
  return {
    title: `${file} is valid.`,
    blocks: [
      text(`It has ${counts.join(", ")}.`),
      section({ title: "Topology, with one initial placement" }, code(scenario.topology.join("\n"))),
      capacityTable(shown),
      text(
        ...shown.map((cluster) => hostLossSentence(cluster, overruled)),
        ...defaultRateLines(defaults),
        ...notes,
      ),
      text(...diagnostics.map(formatWarningLine).map(warningToneLine)),
    ],
  };
}

/** Keeps only the first of the copies of a cluster that have the same capacity, and counts them. */
function withoutEqualCopies(
  clusters: readonly ClusterCapacity[],
  overruled: readonly string[],
): ShownCluster[] {
  const equal = Map.groupBy(clusters, ({ name, ...capacity }) =>
    JSON.stringify([name.replace(/-\d+$/, "-#"), overruled.includes(name), capacity]),
  );
  return [...equal.values()].map(([first, ...others]) => ({ ...first, copies: others.length + 1 }));
}

/** Lists the default rates of the infrastructure, and names the software that has assumed rates. */
function defaultRateLines(defaults: readonly DefaultFailureRate[]): (string | false)[] {
  const software = defaults.filter(({ paths }) => isSoftwareSetting(paths[0]));
  const rates = defaults
    .filter((rate) => !software.includes(rate))
    .map(({ cause, rate }) => `${cause} ${rate}`);
  const owners = new Set(software.flatMap(({ paths }) => paths.map((path) => parseKeyPath(path).at(-4))));
  return [
    rates.length > 0 && `Default failure rates: ${rates.join(", ")}.`,
    owners.size > 0 &&
      `Assumed software failure rates, which often cause most of the downtime, apply to: ${[...owners].join(", ")}.`,
  ];
}

function capacityTable(clusters: readonly ShownCluster[]): TableBlock | undefined {
  const [available, requested] = ["available to instances", "requested"];
  return table("Capacity", clusters, [
    [
      "cluster (platform)",
      ({ name, platform, copies }) => `${name} (${platform})${copies > 1 ? `, like ${copies - 1} more` : ""}`,
    ],
    [numericColumn("hosts", available), ({ hosts }) => formatCount(hosts)],
    [numericColumn("cores", available), ({ cores }) => rounded(cores)],
    [
      numericColumn("memory", available),
      ({ memory_bytes: bytes }) => ({
        estimate: gigabytes(bytes),
        interval: `${rounded(bytes / 2 ** 30)} GiB`,
      }),
    ],
    [numericColumn("vCPUs", requested), ({ asked_vcpus: vcpus }) => vcpus > 0 && rounded(vcpus)],
    [numericColumn("memory", requested), ({ asked_memory_bytes: bytes }) => bytes > 0 && gigabytes(bytes)],
  ]);
}

function hostLossSentence(
  { name, platform, memory_bytes, asked_memory_bytes, without }: ClusterCapacity,
  overruled: readonly string[],
): string | undefined {
  if (without === undefined) return undefined;
  if (without.homeless === 0 && overruled.includes(name))
    return `N-1: ${name} lacks the capacity to lose a host, as a warning explains.`;
  if (platform === "kubernetes") {
    const outcome =
      without.homeless > 0
        ? `${formatCountWithNoun(without.homeless, "pod")} cannot be scheduled`
        : "all pods still fit";
    return `N-1: if ${name} loses its largest node (${without.host}), ${outcome}.`;
  }
  const start = `N-1: if ${name} loses its largest host (${without.host}),`;
  if (without.homeless > 0)
    return `${start} there is no capacity for ${formatCountWithNoun(without.homeless, "instance")}.`;
  // Every instance finds a host after the loss, but on some platforms only by overcommitting memory, which
  // the text then mentions.
  const isOvercommitted = asked_memory_bytes > memory_bytes - without.memory_bytes;
  return `${start} ${isOvercommitted ? "memory is overcommitted" : "all instances still fit"}.`;
}

function gigabytes(bytes: number): string {
  return `${rounded(bytes / 1e9)} GB`;
}

function rounded(value: number): string {
  return Number(value.toPrecision(4)).toLocaleString("en-US");
}
