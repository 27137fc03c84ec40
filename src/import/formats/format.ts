import type { Listing } from "../files/listing.ts";
import type { InputTable } from "../files/table.ts";
import type { Inventory } from "../inventory.ts";

/** The input files that a format recognized, sorted by file name. */
export interface Files {
  readonly tables: readonly InputTable[];
  readonly listings: readonly Listing[];
}

/** An inventory export format that the import can read. Each format recognizes its files by their content. */
export interface Format {
  /** The name of the format in messages, such as "RVTools". */
  readonly title: string;
  readonly knowsTable?: (table: Pick<InputTable, "file" | "sheet" | "header">) => boolean;
  readonly knowsListing?: (listing: Listing) => boolean;
  /**
   * Adds the content of `files` to what earlier formats put in `inventory`. Throws a UsageError for invalid
   * files.
   */
  readonly read: (files: Files, inventory: Inventory) => void;
}
