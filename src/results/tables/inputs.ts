/** One row per world and range of a scenario. */
import { defineTable } from "../table.ts";
import { VARIANT } from "./columns.ts";

export const INPUTS = defineTable({
  name: "inputs",
  file: "inputs.arrow",
  description: "The value that an input has in one world; only where a scenario has ranges.",
  columns: [
    VARIANT,
    { name: "world", type: "uint32", description: "Replication r is played in world (r // 2) % 100." },
    { name: "input", type: "name", dictionary: "inputs", description: "Path of the range in the scenario." },
    { name: "value", type: "float64", description: "Its value in this world." },
    {
      name: "unit",
      type: "name",
      dictionary: "units",
      description: "Unit of the value, as the scenario writes it.",
    },
  ],
});
