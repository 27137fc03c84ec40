/**
 * Writes the estate's `exported` section, which holds the exact totals from the exports. The totals include
 * the VMs that are not simulated.
 */

import { vmwareAppliancePredicate } from "../../catalog/appliances.ts";
import { isMap, type RawMap } from "../../scenario/paths.ts";
import type { ExportedVmTotalKind } from "../../scenario/schema/exported.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import { type Inventory, MIB, type Vm, type VmExclusionReason } from "../inventory.ts";
import type { WrittenCluster } from "./cluster.ts";
import { roundToThreeDigits, yamlEntryLines } from "./lines.ts";
import { type EstateNameAllocator, sortByName } from "./names.ts";

const KINDS: Readonly<Record<VmExclusionReason, ExportedVmTotalKind>> = {
  "powered off": "stopped",
  template: "templates",
  placeholder: "placeholders",
  "vCLS agent": "agents",
  "vSAN witness": "agents",
  "without a size": "unsized",
  "without a cluster": "unsized",
};

/**
 * The fraction by which a group's total size may fall short of the exports and still count as rounded rather
 * than reduced.
 */
const ROUNDING = 0.01;

/**
 * Returns the YAML lines of the key `exported`, with the totals of each cluster. VMs without a known cluster
 * count toward the cluster with the most VMs.
 */
export function exportedTotalsYamlLines(
  clusters: readonly WrittenCluster[],
  { leftOut }: Inventory,
  names: EstateNameAllocator,
): string[] {
  const sources = clusters.map(({ source }) => source);
  const [largest] = sources.toSorted((a, b) => b.vms.length - a.vms.length);
  const known = new Set(sources);
  const isAppliance = vmwareAppliancePredicate(sources.flatMap(({ vms }) => vms));
  const idleIn = new Map(
    groupByKey(leftOut, ({ cluster }) => (cluster && known.has(cluster) ? cluster : largest)),
  );
  const diskByName = new Map(sources.flatMap(({ vms }) => vms.map(({ name, disk }) => [name, disk])));
  return clusters.flatMap((cluster) => {
    const { name, source, instances } = cluster;
    const idle = idleIn.get(source) ?? [];
    const replicas = idle.flatMap(({ vm, why }) =>
      why === "placeholder" ? { ...vm, disk: diskByName.get(vm.name) } : [],
    );
    const cut = (kind: "cpu" | "memory"): number =>
      sumBy(instances, ({ vms, size }) => {
        const whole = sumBy(vms, (vm) => vm[kind]);
        const lost = whole - size[kind] * vms.length;
        return lost > ROUNDING * whole ? lost : 0;
      });
    const totals: [ExportedVmTotalKind, RawMap][] = [
      ["running", { ...totalOf(source.vms, cluster), onArrays: undefined }],
      ...sortByName(
        groupByKey(idle, ({ why }) => KINDS[why]),
        ([kind]) => kind,
      ).map(([kind, same]): [ExportedVmTotalKind, RawMap] => [
        kind,
        totalOf(
          same.map(({ vm }) => vm),
          cluster,
        ),
      ]),
      ["replicas", dataOf(replicas, cluster)],
      ["copies", copiesOf([...source.vms, ...idle.map(({ vm }) => vm)])],
      ["reduced", { cpu: Math.round(cut("cpu")) || undefined, memory: inMib(cut("memory")) }],
      ...largestOf(
        source.vms.filter((vm) => !isAppliance(vm)),
        names,
      ),
      ["limited", limitedIn(cluster)],
    ];
    const lines = totals.flatMap(([kind, total]) =>
      Object.values(total).some(Boolean) ? yamlEntryLines(2, kind, total) : [],
    );
    return lines.length === 0 ? [] : [...yamlEntryLines(1, name), ...lines];
  });
}

function copiesOf(vms: readonly Vm[]): RawMap {
  const stored = vms.filter(({ copies }) => copies !== undefined);
  const copies = sumBy(stored, (vm) => vm.copies);
  const factor =
    copies > 0 ? roundToThreeDigits(1 + copies / sumBy(stored, ({ disk }) => disk), Math.ceil) : undefined;
  return { disk: inMib(copies), factor };
}

function largestOf(
  vms: readonly Vm[],
  { isAnonymous }: EstateNameAllocator,
): [ExportedVmTotalKind, RawMap][] {
  if (vms.length === 0) return [];
  const byName = sortByName(vms, ({ name }) => name);
  const [largest, widest] = (["memory", "cpu"] as const).map((kind) =>
    byName.reduce((best, vm) => ((vm[kind] ?? 0) > (best[kind] ?? 0) ? vm : best)),
  );
  const nameOf = ({ name }: Vm): string | undefined => (isAnonymous ? undefined : sanitizeForDisplay(name));
  return [
    ["largest", { name: nameOf(largest), memory: inMib(largest.memory ?? 0) }],
    ["widest", { name: nameOf(widest), cpu: widest.cpu }],
  ];
}

function limitedIn({ instances }: WrittenCluster): RawMap {
  const limited = instances.filter(({ isOnlyLimited }) => isOnlyLimited);
  if (limited.length === 0) return {};
  const groups = limited.map(({ name, written }) => [
    name,
    [written.in].flat().filter((place) => !isMap(place)),
  ]);
  return { count: sumBy(limited, ({ vms }) => vms.length), groups: Object.fromEntries(groups) };
}

function totalOf(vms: readonly Vm[], cluster: WrittenCluster): RawMap {
  const cpu = Number(sumBy(vms, (vm) => vm.cpu).toFixed(3));
  return { count: vms.length, cpu, memory: inMib(sumBy(vms, (vm) => vm.memory)), ...dataOf(vms, cluster) };
}

function dataOf(vms: readonly Vm[], { storage }: WrittenCluster): RawMap {
  return {
    disk: inMib(sumBy(vms, (vm) => vm.disk)),
    onArrays: inMib(sumBy(vms, (vm) => (storage.of(vm) === "shared" ? vm.disk : 0))),
    unknownDisks: vms.filter(({ disk }) => disk === undefined).length || undefined,
  };
}

function inMib(bytes: number): string | undefined {
  return bytes > 0 ? `${BigInt(Math.round(bytes / MIB))}MiB` : undefined;
}
