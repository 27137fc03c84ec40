/** From the files that were named to one inventory: each is known by what is in it. */
import { basename } from "node:path";
import { givenFile } from "../scenario/readable.ts";
import { decoded } from "../text/decoded.ts";
import { UsageError } from "../usage-error.ts";
import { csvTable } from "./files/csv-table.ts";
import { type Listing, listingOf } from "./files/listing.ts";
import type { Table } from "./files/table.ts";
import { readWorkbook } from "./files/workbook.ts";
import type { Format } from "./formats/format.ts";
import { FORMATS } from "./formats/index.ts";
import { neededSheets } from "./formats/rvtools-sheets.ts";
import { type Inventory, noteOn } from "./inventory.ts";

/** Node holds no longer text. */
const BYTES_MAX = 500e6;
/** Of a workbook that is not RVTools', so many first sheets may be a list of places. */
const SHEETS_MAX = 5;

/** What the files hold, whatever their order, and the titles of their formats. UsageError for one that is of none, or wrong. */
export async function readFiles(
  files: readonly string[],
): Promise<{ inventory: Inventory; titles: string[] }> {
  const inventory: Inventory = { clusters: [], kubernetes: [], places: [], leftOut: [], notes: [] };
  const known: { format: Format; content: Table | Listing }[] = [];
  const empty: { name: string }[] = [];
  const seen: Buffer[] = [];
  for (const file of files.toSorted()) {
    const bytes = givenFile(file, BYTES_MAX);
    if (seen.some((other) => other.equals(bytes))) continue;
    seen.push(bytes);
    const contents = await contentsOf(file, bytes);
    const own = contents.flatMap((content) => {
      const format = formatOf(content);
      return format === undefined ? [] : [{ format, content }];
    });
    if (contents.some((one) => "items" in one && one.items.length === 0))
      empty.push({ name: basename(file) });
    else if (own.length === 0)
      throw new UsageError(
        `${file}: ${unknown(contents)}; see quorate import --help for the supported formats`,
      );
    else known.push(...own);
  }
  noteOn(inventory, "check", [empty, "file"], (files) => `Found no entries in ${files}.`);
  const formats = FORMATS.filter((format) => known.some((one) => one.format === format));
  for (const format of formats) {
    const own = known.filter((one) => one.format === format).map(({ content }) => content);
    format.read(
      { tables: own.filter((one) => "header" in one), listings: own.filter((one) => "items" in one) },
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

async function contentsOf(file: string, bytes: Buffer): Promise<(Table | Listing)[]> {
  const isHeader = (header: readonly string[]) => formatOf({ file: "", header }) !== undefined;
  const start = bytes.toString("hex", 0, 4);
  if (start === "d0cf11e0")
    throw new UsageError(
      `${file}: this is a legacy .xls file or a password-protected workbook; save it as .xlsx without a password`,
    );
  if (start === "504b0304")
    return readWorkbook(file, bytes, (names) => neededSheets(names) ?? names.slice(0, SHEETS_MAX), isHeader);
  const text = decoded(bytes).replace(/^\uFEFF/, "");
  if (text.trim() === "") throw new UsageError(`${file}: the file is empty`);
  if (/^\s*[[{]/.test(text)) return [listingOf(file, text)];
  if (/^apiVersion: /.test(text))
    throw new UsageError(`${file}: YAML is not supported; run kubectl with -o json`);
  return [csvTable(file, text, isHeader)];
}

function unknown([first]: readonly (Table | Listing)[]): string {
  if (first !== undefined && "items" in first)
    return "the JSON lists no hosts, VMs, nodes or racks in a supported format";
  return 'the file is neither an RVTools export nor a location table (with columns such as "host" and "rack")';
}
