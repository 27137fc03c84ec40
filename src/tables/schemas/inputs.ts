/** Defines inputs.arrow, which has one row for each sampled value of each uncertain parameter. */
import { defineTable } from "../table.ts";
import { VARIANT_COLUMN } from "./columns.ts";

export const PARAMETER_SAMPLES_TABLE = defineTable({
  name: "inputs",
  file: "inputs.arrow",
  description:
    "The value of one uncertain parameter in one parameter sample. Written only if the scenario has uncertain parameters.",
  columns: [
    VARIANT_COLUMN,
    {
      name: "world",
      type: "uint32",
      description: "Number of the parameter sample. Replication r uses sample (r // 2) % 100.",
    },
    {
      name: "input",
      type: "name",
      dictionary: "inputs",
      description: "Path of the uncertain parameter in the scenario.",
    },
    { name: "value", type: "float64", description: "Sampled value." },
    {
      name: "unit",
      type: "name",
      dictionary: "units",
      description: "Unit of the value, as written in the scenario.",
    },
  ],
});
