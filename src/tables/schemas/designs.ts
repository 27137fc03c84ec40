/**
 * Defines the columns that every designs.arrow has. Each study adds a column for each input that it varies.
 */
import { defineTable } from "../table.ts";
import { VARIANT_COLUMN } from "./columns.ts";

export const DESIGNS_TABLE = defineTable({
  name: "designs",
  file: "designs.arrow",
  description: "One design of a batch, comparison or sweep, with the inputs that differ between the designs.",
  columns: [VARIANT_COLUMN],
});
