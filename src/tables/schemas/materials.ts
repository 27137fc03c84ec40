/** Defines materials.arrow, the bill of materials of `quorate size`. */
import { type ColumnDefinition, defineTable } from "../table.ts";
import { nullableFloatColumn, textColumn } from "./columns.ts";

function useColumns(name: string, description: string): ColumnDefinition[] {
  return [
    nullableFloatColumn(`${name}_before`, `${description}, in normal operation.`),
    nullableFloatColumn(`${name}_after`, "The same after the worst failure."),
  ];
}

export const BILL_OF_MATERIALS_TABLE = defineTable({
  name: "materials",
  file: "materials.arrow",
  description:
    "The bill of materials of each design of `quorate size`. Columns that do not apply to an item are null.",
  columns: [
    textColumn("platform", "The platform, or `today` for the scenario as it is."),
    { ...textColumn("cluster", "The cluster; null for licenses."), nullable: true },
    textColumn(
      "item",
      "The role of hosts (hypervisor, compact, standby, controller or witness), license, or array for the data on arrays.",
    ),
    { name: "quantity", type: "float64", description: "Number of units." },
    textColumn("unit", "One of host, socket, core, TiB and TB."),
    nullableFloatColumn("sockets_per_host", "CPU sockets of each host."),
    nullableFloatColumn("cores_per_host", "Cores of each host."),
    nullableFloatColumn("threads_per_host", "Hardware threads of each host."),
    { ...nullableFloatColumn("memory_bytes", "Memory of each host."), unit: "bytes" },
    { ...nullableFloatColumn("disk_bytes", "Raw capacity of the data disks of each host."), unit: "bytes" },
    nullableFloatColumn("cost_per_year", "Cost of all units per year; null without a price."),
    ...useColumns("cpu", "Peak demand in the cluster, as a share of the cores left for VMs"),
    ...useColumns("memory", "Memory of the cluster's VMs, as a share of that left for them"),
    ...useColumns("disk", "Data with its copies, as a share of the cluster's raw capacity"),
    ...useColumns("vcpus_per_thread", "Number of vCPUs per thread left for VMs"),
    ...useColumns("vcpus_per_core", "Number of vCPUs per core left for VMs"),
  ],
});
