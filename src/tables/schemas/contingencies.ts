/**
 * Defines contingencies.arrow, which has one row for each set of failures and each service that the set
 * affects. `quorate contingency` writes it.
 */
import { defineTable } from "../table.ts";
import { SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";

export const CONTINGENCIES_TABLE = defineTable({
  name: "contingencies",
  file: "contingencies.arrow",
  description:
    "The effect on one service of a set of components that fail in an otherwise healthy system, in the worst placement tested. Sets without an effect have no row.",
  columns: [
    VARIANT_COLUMN,
    { name: "size", type: "uint32", description: "Number of failed components." },
    {
      name: "parts",
      type: "name",
      dictionary: "sets",
      description: "Failed hosts, domains and instances, in order if they fail sequentially.",
    },
    SERVICE_COLUMN,
    {
      name: "effect",
      type: "name",
      dictionary: "effects",
      description:
        "State at the end of the analysis window: `lost` (still down) or `interrupted` (recovered automatically).",
    },
    {
      name: "down_s",
      type: "float64",
      unit: "s",
      description: "Downtime from the first failure to the end of the analysis window.",
    },
  ],
});
