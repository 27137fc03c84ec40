/**
 * Builds the table that reconciles every host, VM and byte in the exports with a design. The `fate` of a row
 * says whether its amounts are carried over, left behind, adjusted or added.
 */

import type { InstanceGroup } from "../../model/instances.ts";
import { instanceGroupsOf } from "../../scenario/compile/groups.ts";
import { valueAt } from "../../scenario/paths.ts";
import type { ExportedVmTotal, ExportedVmTotalKind } from "../../scenario/schema/exported.ts";
import { ASSUMED_DISK_BYTES } from "../../scenario/schema/instances.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import {
  type ClusterToSize,
  clustersToSize,
  findClusterInModel,
  type HostCountDesign,
  isGrowthGroup,
} from "./design.ts";
import { countVmsWithUnknownDisk } from "./input-checks.ts";
import { witnessCounts } from "./machines.ts";
import { RECONCILED_AMOUNTS, RECONCILIATION_ROW_KINDS, type ReconciliationRow } from "./sizing.ts";
import { groupsOfVms, realVcpuCountFinder, UNSIMULATED_VM_KINDS, vmTotalsNeedingCapacity } from "./usage.ts";

type Amounts = Record<(typeof RECONCILED_AMOUNTS)[number], number>;
type Entry = readonly [
  fate: ReconciliationRow["fate"],
  item: string,
  reason: string,
  amounts: Partial<Amounts>,
];

/**
 * The categories of VMs in the exports. They do not overlap, and together they cover everything that was
 * exported.
 */
const LISTED: readonly ExportedVmTotalKind[] = [
  "running",
  "stopped",
  "templates",
  "unsized",
  "placeholders",
  "agents",
  "copies",
];

const DECIMALS: Amounts = { hosts: 3, vms: 3, vcpus: 3, memory_bytes: 0, data_bytes: 0 };

function sumOf(terms: readonly Partial<Amounts>[], factor = 1): Amounts {
  return Object.fromEntries(
    RECONCILED_AMOUNTS.map((key) => [key, factor * sumBy(terms, (term) => term[key])]),
  ) as Amounts;
}

function minus(amounts: Partial<Amounts>, ...others: Partial<Amounts>[]): Amounts {
  return sumOf([amounts, sumOf(others, -1)]);
}

function amountsOf({ count, cpu, memory, disk }: ExportedVmTotal = {}): Amounts {
  return sumOf([{ vms: count, vcpus: cpu, memory_bytes: memory, data_bytes: disk }]);
}

/**
 * Returns the rows of the table that reconciles today's site with the design. Each row has a `fate`, and the
 * sums of the rows with each fate satisfy:
 * today's total = `carried` + `left` + `adjusted`
 * the design's total = `carried` + `added`
 */
export function reconciliationRows(
  today: HostCountDesign,
  design: HostCountDesign,
  clusters: readonly ClusterToSize[],
): ReconciliationRow[] {
  const current = clustersToSize(today);
  const before = hostCountsOf(today, current);
  const after = hostCountsOf(design, clusters);
  const others = today.model.hosts.filter(
    ({ nestedIn, cluster }) => nestedIn === undefined && !before.has(today.model.clusters[cluster].name),
  );
  const entries: Entry[] = [
    ...current.flatMap((old) => [
      ...hostEntries(old, before.get(old.name) ?? 0, after.get(old.name) ?? 0),
      ...vmEntries(
        today,
        old,
        design,
        clusters.find(({ name }) => name === old.name),
      ),
    ]),
    ["today", "total", "", { hosts: others.length }],
    [
      "left",
      "other hosts",
      "They are no hypervisors, so they are neither sized nor priced.",
      { hosts: others.length },
    ],
  ];
  entries.push([
    "design",
    "total",
    "",
    sumOf(entries.flatMap(([fate, , , amounts]) => (fate === "carried" || fate === "added" ? amounts : []))),
  ]);
  // Matching entries from several clusters are summed into one row. A row that contains nothing but a
  // rounding error in its byte counts is dropped.
  return groupByKey(entries, ([fate, item, reason]) => fate + item + reason)
    .map(([, same]) => {
      const [[fate, item, reason]] = same;
      const sum = sumOf(same.map(([, , , amounts]) => amounts));
      for (const key of RECONCILED_AMOUNTS) sum[key] = Number(sum[key].toFixed(DECIMALS[key])) || 0;
      return { fate, item, reason, ...sum };
    })
    .filter(
      (row) =>
        row.hosts || row.vms || row.vcpus || Math.abs(row.memory_bytes) + Math.abs(row.data_bytes) > 2 ** 20,
    )
    .sort((a, b) => RECONCILIATION_ROW_KINDS.indexOf(a.fate) - RECONCILIATION_ROW_KINDS.indexOf(b.fate));
}

/** Returns the number of hosts of each cluster by name, including its witnesses. */
function hostCountsOf({ model }: HostCountDesign, clusters: readonly ClusterToSize[]): Map<string, number> {
  const witnesses = witnessCounts(model, clusters);
  return new Map(
    clusters.map((sized, i) => [sized.name, witnesses[i] + findClusterInModel(model, sized).hosts.length]),
  );
}

function hostEntries({ standby }: ClusterToSize, before: number, after: number): Entry[] {
  const hosts = Math.min(before, after);
  return [
    ["today", "total", "", { hosts: before }],
    standby
      ? ["carried", "standby hosts", "Their cluster runs no VMs, and keeps its capacity.", { hosts }]
      : ["carried", "hosts", "", { hosts }],
    [
      "left",
      "hosts",
      after > 0 ? "The design passes its checks without them." : "Their cluster runs only appliances.",
      { hosts: before - hosts },
    ],
    ["added", "hosts", "The checks or the control plane need them.", { hosts: after - hosts }],
  ];
}

/**
 * Totals the VMs of a cluster. `listed` has the totals of each group that the scenario defines, and `builtIn`
 * has the total of the management VMs that the platform adds.
 */
function vmsIn(
  { resolved: { scenario, written }, model }: HostCountDesign,
  sized: ClusterToSize,
): { listed: Map<string, Amounts>; builtIn: Amounts } {
  const vcpusOf = realVcpuCountFinder(model, sized);
  const keys = instanceGroupsOf(scenario, sized.name).filter(
    ({ key }) => valueAt(written, ["clusters", sized.name, "instances", key]) === undefined,
  );
  const isBuiltIn = (group: InstanceGroup): boolean =>
    keys.some(({ name }) => group.name === `${sized.name}/${name}`);
  const amountsOfOneEach = (groups: readonly InstanceGroup[]): Amounts =>
    sumOf(groups.map((group) => amountsOf({ ...group, count: 1, cpu: vcpusOf(group) })));
  const vms = groupsOfVms(model, findClusterInModel(model, sized).instances).filter(
    (group) => !isGrowthGroup(sized, group),
  );
  return {
    listed: new Map(
      groupByKey(
        vms.filter((group) => !isBuiltIn(group)),
        ({ name }) => name,
      ).map(([name, same]) => [name, amountsOfOneEach(same)]),
    ),
    builtIn: amountsOfOneEach(vms.filter(isBuiltIn)),
  };
}

/**
 * Accounts for the VMs of the cluster `old`. `sized` is the same cluster in the design, or undefined if the
 * design no longer has it.
 */
function vmEntries(
  today: HostCountDesign,
  old: ClusterToSize,
  design: HostCountDesign,
  sized: ClusterToSize | undefined,
): Entry[] {
  const exported = today.resolved.scenario.exported?.[old.name];
  const { listed: before } = vmsIn(today, old);
  const { listed: after, builtIn } = sized
    ? vmsIn(design, sized)
    : { listed: new Map<string, Amounts>(), builtIn: {} };
  const kept = (...kinds: ExportedVmTotalKind[]): ExportedVmTotal[] =>
    sized ? vmTotalsNeedingCapacity(design, sized, kinds) : [];
  const [assumedBefore, assumed] = [
    countVmsWithUnknownDisk(today, old),
    sized ? countVmsWithUnknownDisk(design, sized) : 0,
  ].map((count) => ({ data_bytes: count * ASSUMED_DISK_BYTES }));
  const source = exported
    ? sumOf(LISTED.map((kind) => amountsOf(exported[kind])))
    : minus(sumOf([...before.values()]), assumedBefore);
  // Any VM that the design lacks must be an appliance of the old platform, such as vCenter, because a design
  // removes no other VMs.
  const appliances = sumOf(
    [...before].map(([name, amounts]) => minus(amounts, after.get(name) ?? {})).filter(({ vms }) => vms > 0),
  );
  appliances.data_bytes = Math.max(0, appliances.data_bytes - assumedBefore.data_bytes + assumed.data_bytes);
  const entries: Entry[] = [
    [
      "carried",
      "running VMs",
      "",
      minus(sumOf([...after.values(), ...kept("reduced").map(amountsOf)]), assumed),
    ],
    ...idleEntries(exported, (kind) => kept(kind).length > 0),
    ["left", "appliances", "They serve only VMware.", appliances],
    [
      "left",
      "agents",
      "They are vCLS agents or witnesses, which the platform provides.",
      amountsOf(exported?.agents),
    ],
    ["left", "vSAN's copies", "The design's storage makes its own copies.", amountsOf(exported?.copies)],
  ];
  entries.push(
    [
      "adjusted",
      "group sizes",
      "The scenario rounds or overrides the sizes in the exports.",
      minus(source, ...entries.map(([, , , amounts]) => amounts)),
    ],
    ["added", "management VMs", "The platform needs them, but the scenario does not list them.", builtIn],
    [
      "added",
      "replicas",
      "Each placeholder needs a copy of the VM with its name.",
      sumOf(kept("replicas").map(amountsOf)),
    ],
    [
      "added",
      "unknown disks",
      `Each counts as ${ASSUMED_DISK_BYTES / 1e9} GB.`,
      {
        data_bytes:
          assumed.data_bytes +
          ASSUMED_DISK_BYTES * sumBy(kept(...UNSIMULATED_VM_KINDS.data), ({ unknownDisks }) => unknownDisks),
      },
    ],
  );
  const growing = entries.flatMap(([fate, , , amounts]) =>
    fate === "carried" || fate === "added" ? amounts : [],
  );
  return [
    ["today", "total", "", source],
    ...entries,
    ["added", "growth", "", sumOf(growing, sized?.terms?.growth ?? 0)],
  ];
}

/**
 * Returns the reconciliation entries for exported VMs that are not simulated, such as stopped VMs and
 * templates.
 */
function idleEntries(
  exported: Partial<Record<ExportedVmTotalKind, ExportedVmTotal>> | undefined,
  isKept: (kind: ExportedVmTotalKind) => boolean,
): Entry[] {
  const idle = (
    kind: ExportedVmTotalKind,
    item: string,
    carried: readonly (keyof Amounts)[],
    reason: string,
    rest = "",
  ): Entry[] => {
    const all = amountsOf(exported?.[kind]);
    if (!isKept(kind)) return [["left", item, "The scenario does not keep them.", all]];
    const part = Object.fromEntries(carried.map((key) => [key, all[key]]));
    return [
      ["carried", item, reason, part],
      ["left", `rest of ${item}`, rest, minus(all, part)],
    ];
  };
  return [
    ...idle(
      "stopped",
      "stopped VMs",
      ["vms", "data_bytes"],
      "Their data needs space.",
      "They get no CPU or memory.",
    ),
    ...idle(
      "templates",
      "templates",
      ["vms", "data_bytes"],
      "Their data needs space.",
      "They get no CPU or memory.",
    ),
    ...idle(
      "placeholders",
      "placeholders",
      ["vms", "vcpus", "memory_bytes"],
      "A disaster would start these VMs.",
      "Their files hold no data.",
    ),
    ...idle(
      "unsized",
      "other VMs",
      RECONCILED_AMOUNTS,
      "They lack a size or a cluster, and count only in the totals.",
    ),
  ];
}
