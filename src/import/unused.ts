/**
 * Reports the parts of the input files that a format did not read: sheets, columns, rows, objects, fields and
 * pages. Reads are tracked automatically, so a format needs no code for this, but it can shorten the notes by
 * declaring parts irrelevant.
 */

import { basename } from "node:path";
import { isMap } from "../scenario/paths.ts";
import { formatCountWithNoun } from "../text/format/format.ts";
import { joined } from "../text/format/joined.ts";
import { formatAbridgedNameList } from "../text/format/name-list.ts";
import { isPagingKey } from "../text/json/paging.ts";
import { escapeAndTruncate } from "../text/visible.ts";
import { kindOfItem, type ObjectListing, schemasUsedToParse } from "./files/listing.ts";
import { incompleteLists, type ListingPage } from "./files/pages.ts";
import { normalizeHeading } from "./files/table.ts";
import type { ReadTrackingTable } from "./files/tracked-table.ts";
import { recordReadAndUnreadFields } from "./files/unread-fields.ts";
import type { IgnorableInput, ImportFormat } from "./formats/format.ts";
import type { ImportNote } from "./inventory.ts";
import { createNote } from "./notes/add.ts";
import type { UnusedInputCode } from "./notes/unused.ts";
import { noteProblemSentence } from "./notes/wording.ts";

/** The input of one format, after the format has read it. */
export interface FormatInput {
  readonly tables: readonly ReadTrackingTable[];
  readonly listings: readonly ObjectListing[];
  /** The sheets that are in the same workbooks as this format's tables, but were not given to any format. */
  readonly otherSheets: readonly string[];
  /** The list responses that have no items, collected from all input files. */
  readonly emptyPages: readonly ListingPage[];
  /**
   * The names of the things that the format read but cannot model, keyed by a singular noun such as "shared
   * claim".
   */
  readonly unmodeled: ReadonlyMap<string, ReadonlySet<string>>;
}

/**
 * The names of the unused items of one kind in an input file. `noun` is the singular name of that kind, such
 * as "column".
 */
export type UnusedInputNames = readonly [noun: string, names: readonly string[]];

/**
 * The maximum number of names of each kind that the terminal shows (`SHOWN_MAX`) and that estate.yaml lists
 * (`LISTED_MAX`).
 */
const SHOWN_MAX = 4;
const LISTED_MAX = 300;
const NAME_MAX = 120;
/**
 * The maximum length, in characters, of a note that is printed in full. It is about three lines in the
 * terminal.
 */
const NOTE_MAX = 230;

/** Matches the fields that only declare an object's type, which formats use to recognize their items. */
const TYPE_FIELD = /(^|\.)(\$objectType|_typeName)$|^(kind|apiVersion)$/;

/** Returns the notes on what `format` did not read, and on pages that its files lack. */
export function notesOnUnusedInput(
  format: ImportFormat,
  input: FormatInput,
  isAnonymous: boolean,
): ImportNote[] {
  const matters = (
    part: Exclude<keyof IgnorableInput, "reason">,
    isNamed: (name: string) => boolean,
    text: string,
  ) =>
    !format.irrelevant?.some((parts) =>
      parts[part]?.some((name) => (typeof name === "string" ? isNamed(name) : name.test(text))),
    );
  const sheetMatters = (sheet: string) => {
    const bare = sheet.replace(/\.\w+$/, "");
    return matters("sheets", (name) => normalizeHeading(bare).endsWith(normalizeHeading(name)), bare);
  };
  const columnMatters = (heading: string) =>
    matters("columns", (name) => normalizeHeading(name) === normalizeHeading(heading), heading);
  const fieldMatters = (path: string) =>
    !TYPE_FIELD.test(path) && matters("fields", (name) => `${path}.`.startsWith(`${name}.`), path);
  const kindMatters = (kind: string) => matters("kinds", (name) => name === kind, kind);

  const unread = input.tables.filter(({ isRead }) => !isRead).map(({ table }) => table);
  const { kinds, usages } = usageInListings(input.listings);
  const parts: UnusedInputNames[] = [
    ["file", unread.flatMap(({ file, sheet }) => (sheet ? [] : basename(file))).filter(sheetMatters)],
    ["sheet", [...unread.flatMap(({ sheet }) => sheet ?? []), ...input.otherSheets].filter(sheetMatters)],
    ["column", unreadNames(input.tables.map(usageOf), columnMatters)],
    ["row", input.tables.flatMap(unreadRowsOf)],
    ["object type", kinds.filter(kindMatters)],
    ...[...input.unmodeled.keys()]
      .sort()
      .map((noun): UnusedInputNames => [noun, [...(input.unmodeled.get(noun) ?? [])]]),
    ["field", unreadNames(usages, fieldMatters).sort()],
  ];
  return [
    ...incompleteLists(
      input.listings.flatMap(({ pages }) => pages),
      input.emptyPages,
    ).map(({ file, count, total }): ImportNote => {
      const details = { format: format.title, ...(total !== undefined && { count, total }) };
      return { ...createNote("missing-pages", { details }), names: [basename(file)] };
    }),
    ...createUnusedInputNotes(format.unusedNote, parts, isAnonymous),
  ];
}

/**
 * Returns a short warning that names the unused input in `parts`. If the warning cannot name everything, it
 * also returns a full list for estate.yaml. An anonymized import gives only counts, because headings and keys
 * can contain the user's names.
 */
export function createUnusedInputNotes(
  code: UnusedInputCode,
  parts: readonly UnusedInputNames[],
  isAnonymous: boolean,
): ImportNote[] {
  const distinct = parts
    .map(([noun, names]) => [noun, [...new Set(names)]] as const)
    .filter(([, names]) => names.length > 0);
  if (distinct.length === 0) return [];
  const describe = (limit: number): string => {
    const phrases = distinct.map(([noun, names]) => {
      const count = formatCountWithNoun(names.length, noun);
      return isAnonymous
        ? count
        : `${count} (${formatAbridgedNameList(
            names.map((name) => escapeAndTruncate(name, NAME_MAX)),
            limit,
          )})`;
    });
    return joined(phrases);
  };
  const [short, full] = [describe(SHOWN_MAX), describe(LISTED_MAX)];
  const complete = createNote(code, { details: { parts: full } });
  if (short === full || noteProblemSentence(complete, "").length <= NOTE_MAX) return [complete];
  return [
    createNote(code, { details: { parts: short, isShortened: true } }),
    // The note with the full list reports the same problem as the short note, so only the short note becomes
    // a gap.
    { ...complete, kind: "left out", definition: { ...complete.definition, affects: [] } },
  ];
}

function unreadRowsOf(tracked: ReadTrackingTable): string[] {
  const { file, sheet } = tracked.table;
  return tracked.unreadRows().map(({ line }) => `${sheet ?? basename(file)}:${line}`);
}

/** The columns of a table, or the fields of one type of object, that were and were not read. */
interface Usage {
  readonly owner: string;
  readonly read: Set<string>;
  readonly unread: Set<string>;
}

function usageOf(tracked: ReadTrackingTable): Usage {
  const { file, sheet } = tracked.table;
  return {
    owner: sheet ?? basename(file),
    read: new Set(tracked.readColumns()),
    unread: new Set(tracked.unreadColumns()),
  };
}

/**
 * Returns the unread column or field names for which `matters` is true. A name that was read in another sheet
 * or object type is qualified with its owner, as in "Host of vCPU".
 */
function unreadNames(usages: readonly Usage[], matters: (name: string) => boolean): string[] {
  const read = new Set(usages.flatMap((usage) => [...usage.read]));
  return usages.flatMap(({ owner, unread }) =>
    [...unread].filter(matters).map((name) => (read.has(name) && owner ? `${name} of ${owner}` : name)),
  );
}

/**
 * Returns the types of the items that no schema parsed (`kinds`), and the read and unread fields of the other
 * items (`usages`).
 */
function usageInListings(listings: readonly ObjectListing[]): { kinds: string[]; usages: Usage[] } {
  const usages = new Map<string, Usage>();
  const usageFor = (owner = "") => {
    return usages.getOrInsertComputed(owner, () => ({ owner, read: new Set(), unread: new Set() }));
  };
  const kinds = new Set<string>();
  for (const { file, envelope, items, key } of listings.flatMap(({ pages }) => pages)) {
    for (const item of items) {
      const [schemas, kind] = [schemasUsedToParse(item), kindOfItem(item, envelope)];
      if (schemas.length === 0) kinds.add(kind ?? `unrecognized entries in ${basename(file)}`);
      else recordReadAndUnreadFields(item, schemas, usageFor(kind));
      if (kind !== undefined && kind === item.type) usageFor(kind).unread.delete("type");
    }
    // Any other list of objects in the same response is reported as unread.
    for (const [other, value] of Object.entries(envelope))
      if (other !== key && !isPagingKey(other) && Array.isArray(value) && value.some(isMap))
        usageFor().unread.add(other);
  }
  return { kinds: [...kinds].sort(), usages: [...usages.values()] };
}
