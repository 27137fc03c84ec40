/** Reads the import's input files into one inventory, detecting the format of each from its content. */
import { basename } from "node:path";
import { readInputFile } from "../scenario/input-files.ts";
import { decodeText } from "../text/decode.ts";
import { UsageError } from "../usage-error.ts";
import { csvTable } from "./files/csv-table.ts";
import { type Listing, listingOf } from "./files/listing.ts";
import type { InputTable } from "./files/table.ts";
import { readWorkbook } from "./files/workbook.ts";
import type { Format } from "./formats/format.ts";
import { FORMATS } from "./formats/index.ts";
import { neededSheets } from "./formats/rvtools-sheets.ts";
import { addNote, type Inventory } from "./inventory.ts";

/** The maximum size of an input file in bytes, just below the longest string that Node can hold. */
const BYTES_MAX = 500e6;
/**
 * The number of leading sheets that are searched for a table of host locations in a workbook that is not from
 * RVTools.
 */
const SHEETS_MAX = 5;

/**
 * Returns the inventory that `files` describe, regardless of their order, and the names of the formats found.
 * Throws a UsageError if a file is invalid or has an unsupported format.
 */
export async function readFiles(
  files: readonly string[],
): Promise<{ inventory: Inventory; titles: string[] }> {
  const inventory: Inventory = { clusters: [], kubernetes: [], places: [], leftOut: [], notes: [] };
  const known: { format: Format; content: InputTable | Listing }[] = [];
  const empty: { name: string }[] = [];
  const seen: Buffer[] = [];
  for (const file of files.toSorted()) {
    const bytes = readInputFile(file, BYTES_MAX);
    if (seen.some((other) => other.equals(bytes))) continue;
    seen.push(bytes);
    const contents = await contentsOf(file, bytes);
    const recognized = contents.flatMap((content) => {
      const format = formatOf(content);
      return format === undefined ? [] : [{ format, content }];
    });
    if (contents.some((content) => "items" in content && content.items.length === 0))
      empty.push({ name: basename(file) });
    else if (recognized.length === 0)
      throw new UsageError(
        `${file}: ${describeUnsupported(contents)}; see quorate import --help for the supported formats`,
      );
    else known.push(...recognized);
  }
  addNote(inventory, "check", [empty, "file"], (files) => `Found no entries in ${files}.`);
  const formats = FORMATS.filter((format) => known.some((input) => input.format === format));
  for (const format of formats) {
    const contents = known.filter((input) => input.format === format).map(({ content }) => content);
    format.read(
      {
        tables: contents.filter((content) => "header" in content),
        listings: contents.filter((content) => "items" in content),
      },
      inventory,
    );
  }
  return { inventory, titles: formats.map(({ title }) => title) };
}

function formatOf(content: Parameters<NonNullable<Format["knowsTable"]>>[0] | Listing): Format | undefined {
  return FORMATS.find((format) =>
    "items" in content ? format.knowsListing?.(content) : format.knowsTable?.(content),
  );
}

async function contentsOf(file: string, bytes: Buffer): Promise<(InputTable | Listing)[]> {
  const isHeader = (header: readonly string[]) => formatOf({ file: "", header }) !== undefined;
  const start = bytes.toString("hex", 0, 4);
  if (start === "d0cf11e0")
    throw new UsageError(
      `${file}: this is a legacy .xls file or a password-protected workbook; save it as .xlsx without a password`,
    );
  if (start === "504b0304")
    return readWorkbook(file, bytes, (names) => neededSheets(names) ?? names.slice(0, SHEETS_MAX), isHeader);
  const text = decodeText(bytes).replace(/^\uFEFF/, "");
  if (text.trim() === "") throw new UsageError(`${file}: the file is empty`);
  if (/^\s*[[{]/.test(text)) return [listingOf(file, text)];
  if (/^apiVersion: /.test(text))
    throw new UsageError(`${file}: YAML is not supported; run kubectl with -o json`);
  return [csvTable(file, text, isHeader)];
}

function describeUnsupported([first]: readonly (InputTable | Listing)[]): string {
  if (first !== undefined && "items" in first)
    return "the JSON lists no hosts, VMs, nodes or racks in a supported format";
  return 'the file is neither an RVTools export nor a location table (with columns such as "host" and "rack")';
}
