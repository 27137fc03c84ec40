/**
 * Defines sizes.arrow, the table of `quorate size`. It has a row for the unchanged scenario and one for the
 * design found for each platform.
 */

import { defineTable } from "../table.ts";
import { intervalBoundColumns, nullableFloatColumn, textColumn } from "./columns.ts";

export const SIZED_DESIGNS_TABLE = defineTable({
  name: "sizes",
  file: "sizes.arrow",
  description: "The scenario as it is, and the design that `quorate size` found for each platform.",
  columns: [
    textColumn("platform", "The platform, or `today` for the scenario as it is."),
    {
      name: "hosts",
      type: "uint32",
      description: "Physical hosts of the sized clusters, with their controllers.",
    },
    {
      name: "controllers",
      type: "uint32",
      description: "Hosts that run no VMs, such as controllers and witnesses.",
    },
    {
      ...textColumn("limited_by", "The checks that fail with one host fewer; null for `today`."),
      nullable: true,
    },
    {
      name: "downtime_s_per_year",
      type: "float64",
      unit: "s/year",
      description: "Downtime per year, summed over the compared services.",
    },
    ...intervalBoundColumns("downtime_", "the downtime"),
    {
      ...nullableFloatColumn("change_s_per_year", "Downtime minus today's; null for `today`."),
      unit: "s/year",
    },
    ...intervalBoundColumns("change_", "the change"),
    { ...textColumn("verdict", "The worst verdict on any SLO; null without SLOs."), nullable: true },
    nullableFloatColumn("cost_per_year", "Cost of hosts and licenses per year; null without a price sheet."),
    { name: "replications", type: "uint32", description: "Number of replications." },
  ],
});
