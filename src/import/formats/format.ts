/** Declares what the reader of an export format must provide. */
import type { RawMap } from "../../scenario/paths.ts";
import type { ObjectListing } from "../files/listing.ts";
import type { InputTable } from "../files/table.ts";
import type { Inventory } from "../inventory.ts";
import type { UnusedInputCode } from "../notes/unused.ts";

/** The input files that a format recognized, sorted by file name. */
export interface RecognizedFiles {
  readonly tables: readonly InputTable[];
  readonly listings: readonly ObjectListing[];
  /**
   * The names of the files that hold an empty list. Only the file name can show which kind of object such a
   * file would list.
   */
  readonly emptyFiles: readonly string[];
  /** Reports something that the format read but cannot model. `noun` is singular, such as "shared claim". */
  readonly unused: (noun: string, name: string) => void;
}

/** An inventory export format that the import can read. Each format recognizes its files by their content. */
export interface ImportFormat {
  /** The name of the format in messages, such as "RVTools". */
  readonly title: string;
  /** The code of the note that lists the parts of the files that `read` skips. */
  readonly unusedNote: UnusedInputCode;
  readonly knowsTable?: (table: Pick<InputTable, "file" | "sheet" | "header">) => boolean;
  readonly knowsListing?: (listing: ObjectListing) => boolean;
  /**
   * Returns true if only the file name, and not the content, identifies the object that `listing` describes.
   * Two such files are not duplicates even if their content is equal.
   */
  readonly isNamedByFile?: (listing: ObjectListing) => boolean;
  /**
   * Returns true for a companion item, which is useful only together with this format's main objects. For
   * example, pods are companions of their workloads. The format takes companions from any file, but only if
   * it recognizes at least one listing among the imported files.
   */
  readonly isCompanion?: (item: RawMap, listing: ObjectListing) => boolean;
  /**
   * Returns true if the presence of `listing` lets this format read its companion items (see `isCompanion`),
   * even though another format reads that listing.
   */
  readonly accompanies?: (listing: ObjectListing) => boolean;
  /**
   * Adds the content of `files` to what earlier formats put in `inventory`. Throws a UsageError for invalid
   * files.
   */
  readonly read: (files: RecognizedFiles, inventory: Inventory) => void;
  /** The parts of the files that cannot change the result. Any other part that `read` skips is reported. */
  readonly irrelevant?: readonly IgnorableInput[];
}

/** Parts of a format's files that need no note when they are not read. */
export interface IgnorableInput {
  /** Explains why these parts cannot change the result of a simulation. */
  readonly reason: string;
  /**
   * The sheets or files to ignore. A string matches the end of a sheet name, or of a file name without its
   * extension.
   */
  readonly sheets?: readonly (string | RegExp)[];
  /** The columns to ignore. A string matches a heading regardless of case and punctuation. */
  readonly columns?: readonly (string | RegExp)[];
  /** The object types to ignore, matched against an object's `kind`, `$objectType` or `type` field. */
  readonly kinds?: readonly (string | RegExp)[];
  /**
   * The fields to ignore. Each is a path within an item, written without list indexes. A string such as
   * `status.images` also covers nested fields.
   */
  readonly fields?: readonly (string | RegExp)[];
}
