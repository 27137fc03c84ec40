import type { Listing } from "../files/listing.ts";
import type { Table } from "../files/table.ts";
import type { Inventory } from "../inventory.ts";

/** The files that a format knew as its own, in the order of their names. */
export interface Files {
  readonly tables: readonly Table[];
  readonly listings: readonly Listing[];
}

/** A kind of file that people have. It is known by what is in it. */
export interface Format {
  /** As people know it. */
  readonly title: string;
  readonly knowsTable?: (table: Pick<Table, "file" | "sheet" | "header">) => boolean;
  readonly knowsListing?: (listing: Listing) => boolean;
  /** Adds to what the formats before it have found. UsageError for what is wrong with the files. */
  readonly read: (files: Files, inventory: Inventory) => void;
}
