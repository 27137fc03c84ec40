/**
 * The tables of a design's bill of materials, its resource utilization and its reconciliation with today's
 * estate.
 */
import { gibText, threeDigitNumberText } from "../../../analysis/size/amounts.ts";
import type {
  BillOfMaterialsHostLine,
  ClusterUtilization,
  ReconciliationRow,
  SizedDesign,
  Sizing,
} from "../../../analysis/size/sizing.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { formatCount, formatCountWithNoun, formatWholePercent } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatRoughValue } from "../../../text/format/rough.ts";
import { formatTerabytes } from "../../../warnings/wording/overload-catalog.ts";
import {
  type Blocks,
  groupedTable,
  list,
  numericColumn,
  section,
  type TableColumn,
  table,
  text,
} from "../../document/document.ts";
import { moneyScaleOf } from "../advise/phrases.ts";

const SIZE_COLUMNS: readonly TableColumn<BillOfMaterialsHostLine>[] = [
  [numericColumn("cores"), ({ cores }) => cores !== null && threeDigitNumberText(cores)],
  [numericColumn("memory"), ({ memory_bytes: bytes }) => bytes !== null && gibText(bytes)],
  [numericColumn("disk"), ({ disk_bytes: bytes }) => bytes > 0 && formatTerabytes(bytes)],
];

/**
 * Lists the hosts to buy for all designs. Each host type shows the highest vCPU ratio among the clusters that
 * use it.
 */
export function hostsToBuyTable({ designs }: Sizing): Blocks {
  const rows = designs.flatMap(({ platform, clusters }) =>
    groupByKey(
      clusters.flatMap(({ materials = [], use }) => materials.map((line) => ({ ...line, use }))),
      (line) => String([line.role, ...SIZE_COLUMNS.map(([, cellOf]) => cellOf(line))]),
    ).map(([, same], i) => ({
      ...same.toSorted(
        (a, b) => Number(b.use?.vcpus_per_thread.after) - Number(a.use?.vcpus_per_thread.after),
      )[0],
      count: sumBy(same, ({ count }) => count),
      platform: i === 0 ? platform : "",
    })),
  );
  return table("The hosts to buy, and their vCPUs after the worst failure", rows, [
    ["platform", ({ platform }) => platform],
    ["hosts to buy", ({ count, role }) => `${formatCount(count)} × ${role}`],
    ...SIZE_COLUMNS,
    [
      numericColumn("vCPUs/thread (core)"),
      ({ role, use }) =>
        role !== "controller" &&
        role !== "witness" &&
        Boolean(use?.vcpus_per_thread.after) &&
        `${use?.vcpus_per_thread.after?.toFixed(1)} (${use?.vcpus_per_core.after?.toFixed(1)})`,
    ],
  ]);
}

export function billOfMaterialsSection({ clusters, licenses = [] }: SizedDesign, sizing: Sizing): Blocks {
  const costOf = ({ cost_per_year: cost }: Pick<BillOfMaterialsHostLine, "cost_per_year">): string | false =>
    cost !== null && formatRoughValue(cost, moneyScaleOf(sizing), 3);
  const use = (
    title: string,
    key: Exclude<keyof ClusterUtilization, "worst_failure">,
    format: (share: number) => string,
  ): TableColumn<SizedDesign["clusters"][number]> => [
    numericColumn(title),
    (cluster) =>
      Object.values(cluster.use?.[key] ?? {})
        .flatMap((share) => (share === null ? [] : format(share)))
        .join(" → ")
        .replace(/\s% →/, " →"),
  ];
  const units = licenses.map(
    (line) =>
      `${line.per === "TiB" ? `${formatCount(line.units)} TiB` : formatCountWithNoun(line.units, line.per)}${costOf(line) ? ` (${costOf(line)})` : ""}`,
  );
  return section(
    { title: "Bill of materials" },
    groupedTable(
      "The hosts of each cluster",
      clusters.map(({ name, materials = [] }) => ({ title: name, rows: materials })),
      [
        ["role", ({ role }) => role],
        [numericColumn("hosts"), ({ count }) => formatCount(count)],
        [numericColumn("sockets"), ({ sockets }) => sockets?.toString()],
        [numericColumn("threads"), ({ threads }) => threads?.toString()],
        ...SIZE_COLUMNS,
        [numericColumn("cost"), costOf],
      ],
    ),
    table("The use before and after the worst failure", clusters, [
      ["cluster", ({ name }) => name],
      use("CPU", "cpu", formatWholePercent),
      use("memory", "memory", formatWholePercent),
      use("disk", "disk", formatWholePercent),
      use("vCPUs/thread", "vcpus_per_thread", (ratio) => ratio.toFixed(1)),
      use("vCPUs/core", "vcpus_per_core", (ratio) => ratio.toFixed(1)),
    ]),
    text(
      clusters.some((cluster) => cluster.use) &&
        "The use is that before and after the failure that is worst for each resource. CPU and memory exclude what the platform takes, and the disk is raw capacity.",
      units.length > 0 && `The license units are ${joined(units)}.`,
    ),
  );
}

const FATE_TITLES: Readonly<Record<ReconciliationRow["fate"], string>> = {
  today: "Today",
  carried: "Carried over",
  left: "Left behind",
  adjusted: "Adjusted",
  added: "Added",
  design: "Design",
};

/**
 * Builds the section that reconciles today's estate with a design: what is carried over, left behind,
 * adjusted and added.
 */
export function reconciliationSection({ accounts = [] }: SizedDesign): Blocks {
  return section(
    { title: "From today to the design" },
    groupedTable(
      "What is carried over, left behind and added",
      groupByKey(accounts, ({ fate }) => fate).map(([fate, rows]) => ({ title: FATE_TITLES[fate], rows })),
      [
        ["item", ({ item }) => item],
        [numericColumn("hosts"), ({ hosts }) => hosts !== 0 && formatCount(hosts)],
        [numericColumn("VMs"), ({ vms }) => vms !== 0 && threeDigitNumberText(vms)],
        [numericColumn("vCPUs"), ({ vcpus }) => vcpus !== 0 && threeDigitNumberText(vcpus)],
        [numericColumn("memory"), ({ memory_bytes: bytes }) => bytes !== 0 && gibText(bytes)],
        [numericColumn("data"), ({ data_bytes: bytes }) => Math.abs(bytes) >= 1e9 && formatTerabytes(bytes)],
      ],
    ),
    list(
      accounts.flatMap(({ fate, item, reason }) =>
        reason ? `${FATE_TITLES[fate]}, ${item}: ${reason}` : [],
      ),
    ),
  );
}
