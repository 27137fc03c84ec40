/**
 * Reads the cell values of an .xlsx workbook (ECMA-376 part 1, chapter 18). It reads only four kinds of
 * archive entries, and nothing outside the archive: the list of sheets, their paths, the shared strings and
 * the requested sheets. A formula gives the value that was saved with it. Time and memory are bounded by the
 * number of cells that exist, whatever coordinates they claim.
 */
import { posix } from "node:path";
import { buffer } from "node:stream/consumers";
import { Parser } from "saxen";
import { type Entry, fromBufferPromise, type ZipFile } from "yauzl";
import { UsageError } from "../../usage-error.ts";
import {
  type HeaderRowPredicate,
  type InputCell,
  type InputTable,
  normalizeCell,
  normalizeHeading,
  sanitizeForDisplay,
} from "./table.ts";

/** The limits on the bytes, values and rows read from a workbook: about five times what 10,000 VMs need. */
const BYTES_MAX = 300e6;
const VALUES_MAX = 8e6;
const ROWS_MAX = 200_000;
/**
 * The highest accepted compression ratio. Real sheets reach 10 to 20, and Apache POI also treats 100 as a zip
 * bomb. Entries of up to `SMALL_ENTRY_BYTES` are exempt.
 */
const COMPRESSION_MAX = 100;
const SMALL_ENTRY_BYTES = 1e6;

export interface SheetChoice {
  readonly name: string;
  /**
   * If set, only the columns with these headings are needed, and the sheet is optional. Optional sheets have
   * separate size limits, and one that exceeds them is left out.
   */
  readonly onlyColumns?: readonly string[];
}

/**
 * Returns the sheets that `choose` selects from the list of all sheet names. Throws a UsageError if the file
 * is not a valid workbook or is too large.
 */
export async function readWorkbook(
  file: string,
  bytes: Buffer,
  choose: (names: readonly string[]) => readonly SheetChoice[],
  isHeader: HeaderRowPredicate,
): Promise<InputTable[]> {
  try {
    const newReader = await openArchive(bytes);
    const readEntry = newReader();
    const { sheets, shared } = await contentsOf(readEntry);
    const budget = { values: VALUES_MAX, rows: ROWS_MAX };
    const texts = shared === undefined ? [] : sharedTexts(await readEntry(shared), budget);
    const tables: InputTable[] = [];
    const optional = { readEntry: newReader(), budget: { values: VALUES_MAX, rows: ROWS_MAX } };
    for (const { name, onlyColumns } of choose([...sheets.keys()])) {
      const path = sheets.get(name) ?? "";
      const rows = onlyColumns
        ? await unlessTooLarge(async () =>
            rowsIn(withOnly(onlyColumns, await optional.readEntry(path), texts), texts, optional.budget),
          )
        : rowsIn(await readEntry(path), texts, budget);
      if (rows !== undefined) tables.push(tableOf(file, sanitizeForDisplay(name), rows, isHeader));
    }
    return tables;
  } catch (error) {
    const why = error instanceof UsageError ? error.message : "the file is corrupt; save it again as .xlsx";
    throw new UsageError(`${file}: cannot read the workbook: ${why}`);
  }
}

async function unlessTooLarge<T>(read: () => Promise<T>): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

type ArchiveReader = (path: string) => Promise<string>;

/**
 * Opens the ZIP archive, and returns a factory for entry readers, each with its own limit on bytes. The size
 * check can trust the declared sizes, because yauzl aborts an entry that expands to more than it declares.
 */
async function openArchive(bytes: Buffer): Promise<() => ArchiveReader> {
  const zip = await fromBufferPromise(bytes);
  const entries = new Map<string, Entry>();
  for await (const entry of zip.eachEntry()) entries.set(entry.fileName.toLowerCase(), entry);
  if (!entries.has("xl/workbook.xml"))
    throw new UsageError(
      "the file is a ZIP archive but not an .xlsx workbook; extract it, or save it as .xlsx",
    );
  return () => readerOf(zip, entries);
}

/**
 * Returns a function that reads an archive entry as text. It throws once its reads exceed `BYTES_MAX` in
 * total, or if an entry looks like a zip bomb.
 */
function readerOf(zip: ZipFile, entries: ReadonlyMap<string, Entry>): ArchiveReader {
  let left = BYTES_MAX;
  return async (path) => {
    const entry = entries.get(path.toLowerCase());
    if (entry === undefined) throw new Error("a part is missing");
    const { uncompressedSize: size, compressedSize: packed } = entry;
    left -= size;
    if (left < 0 || size > Math.max(SMALL_ENTRY_BYTES, COMPRESSION_MAX * packed))
      throw new UsageError(
        `it expands to ${Math.round((BYTES_MAX - left) / 1e6)} MB, and the limit is ${BYTES_MAX / 1e6} MB or ${COMPRESSION_MAX} times the compressed size; export it as CSV files`,
      );
    return new TextDecoder().decode(await buffer(await zip.openReadStreamPromise(entry)));
  };
}

/** Returns the archive path of each sheet, keyed by sheet name, and the path of the shared strings. */
async function contentsOf(
  readEntry: ArchiveReader,
): Promise<{ sheets: Map<string, string>; shared?: string }> {
  const paths = new Map<string, string>();
  let shared: string | undefined;
  walk(await readEntry("xl/_rels/workbook.xml.rels"), {
    open(tag, attribute) {
      if (tag !== "Relationship" || attribute("TargetMode") === "External") return;
      const path = posix.resolve("/xl", attribute("Target") ?? "").slice(1);
      if (attribute("Type")?.endsWith("/worksheet")) paths.set(attribute("Id") ?? "", path);
      if (attribute("Type")?.endsWith("/sharedStrings")) shared = path;
    },
  });
  const sheets = new Map<string, string>();
  walk(await readEntry("xl/workbook.xml"), {
    open(tag, attribute) {
      const path = tag === "sheet" ? paths.get(attribute("id") ?? "") : undefined;
      if (path !== undefined) sheets.set(attribute("name") ?? "", path);
    },
  });
  return { sheets, shared };
}

interface Budget {
  values: number;
  rows: number;
}

function spend(budget: Budget, kind: keyof Budget): void {
  if (--budget[kind] < 0) throw new UsageError(`it has too many ${kind}; export one vCenter at a time`);
}

function sharedTexts(xml: string, budget: Budget): string[] {
  const texts: string[] = [];
  walk(xml, {
    close(tag, text) {
      if (tag !== "si") return;
      spend(budget, "values");
      texts.push(text());
    },
  });
  return texts;
}

interface SheetRow {
  /** The row number, counted from 1. */
  readonly number: number;
  /** The row's values, keyed by zero-based column index. */
  readonly cells: Map<number, InputCell>;
}

/**
 * Removes the cells that are not under one of `headings` from the XML of a sheet. Removing these cells is
 * several times faster than parsing them. The function keeps the top rows, which may hold the header, and any
 * cell whose XML has an unusual form.
 */
function withOnly(headings: readonly string[], xml: string, texts: readonly string[]): string {
  let end = 0;
  for (let row = 0; row < TITLES_MAX && end >= 0; row++) end = xml.indexOf("</row>", end + 1);
  // The column of a cell without a reference (`r`) follows from the cells before it, so no cells can be
  // removed from such a sheet.
  if (end < 0 || /<c(?! r=")[\s/>]/.test(xml)) return xml;
  const top = xml.slice(0, end);
  const wanted = new Set(headings.map(normalizeHeading));
  const rows = rowsIn(`${top}</row></sheetData></worksheet>`, texts, { values: VALUES_MAX, rows: ROWS_MAX });
  const columns = rows.flatMap(({ cells }) =>
    [...cells].flatMap(([column, cell]) => (wanted.has(normalizeHeading(String(cell))) ? column : [])),
  );
  const kept = [...new Set(columns)].map(lettersOf).join("|");
  const content = "<v>[^<]*</v>|<is><t>[^<]*</t></is>";
  const other = new RegExp(`<c r="(?!(?:${kept})\\d)[^<>/]*(?:/>|>(?:${content})</c>)`, "g");
  return top + xml.slice(end).replace(other, "");
}

/** Parses the XML of a sheet and returns the rows that have at least one value. */
function rowsIn(xml: string, texts: readonly string[], budget: Budget): SheetRow[] {
  const rows: SheetRow[] = [];
  let row: SheetRow = { number: 0, cells: new Map() };
  let column = -1;
  let type: string | undefined;
  walk(xml, {
    open(tag, attribute) {
      if (tag === "row") {
        row = { number: Number(attribute("r") ?? row.number + 1), cells: new Map() };
        column = -1;
      } else if (tag === "c") {
        column = columnIn(attribute("r")) ?? column + 1;
        type = attribute("t");
      }
    },
    close(tag, text) {
      const cell = tag === "c" ? cellOf(type, text(), texts) : "";
      if (cell === "") return;
      spend(budget, "values");
      if (row.cells.size === 0) {
        spend(budget, "rows");
        rows.push(row);
      }
      row.cells.set(column, cell);
    },
  });
  return rows;
}

/**
 * Returns the value of a cell of the given xlsx `type`. An error value such as #REF! gives an empty string.
 */
function cellOf(type: string | undefined, text: string, texts: readonly string[]): InputCell {
  if (text === "" || type === "e") return "";
  if (type === "s") return texts[Number(text)] ?? "";
  if (type === "b") return text === "1" ? "True" : "False";
  return (type ?? "n") === "n" ? Number(text) : text;
}

/** Returns the zero-based column index of a cell reference such as `AB12`. */
function columnIn(reference = ""): number | undefined {
  let number = 0;
  for (let i = 0; i < 3 && reference.charCodeAt(i) > 64; i++)
    number = 26 * number + reference.charCodeAt(i) - 64;
  return number === 0 ? undefined : number - 1;
}

function lettersOf(column: number): string {
  return column < 0 ? "" : lettersOf(Math.floor(column / 26) - 1) + String.fromCharCode(65 + (column % 26));
}

/** The number of rows at the top of a sheet that are searched for the header. */
const TITLES_MAX = 20;
/** The number of columns that Excel supports, up to column XFD. */
const COLUMNS_MAX = 16_384;

function tableOf(
  file: string,
  sheet: string,
  rows: readonly SheetRow[],
  isHeader: HeaderRowPredicate,
): InputTable {
  const headers = rows.slice(0, TITLES_MAX).map(({ cells }) => {
    const length = [...cells.keys()].reduce((last, column) => Math.max(last, column + 1), 0);
    return Array.from({ length: Math.min(length, COLUMNS_MAX) }, (_, column) =>
      String(cells.get(column) ?? ""),
    );
  });
  const titles = Math.max(0, headers.findIndex(isHeader));
  const body = rows.slice(titles + 1).map(({ number, cells }) => ({
    line: number,
    cell: (column: number) => cells.get(column),
    where: (column: number) => `${file}:${sheet}!${lettersOf(column)}${number}`,
  }));
  return { file, sheet, header: headers[titles] ?? [], rows: () => body };
}

interface Visitor {
  readonly open?: (tag: string, attribute: (name: string) => string | undefined) => void;
  /**
   * Handles a closing tag. `text()` returns the content of the spreadsheet's `<v>` (value) and `<t>` (text)
   * elements read since `text()` was last called.
   */
  readonly close?: (tag: string, text: () => string) => void;
}

/**
 * Parses `xml` and calls the visitor for each tag, with namespace prefixes removed. saxen does not support
 * DTDs, so it never resolves or expands a custom entity.
 */
function walk(xml: string, { open, close }: Visitor): void {
  const parser = new Parser();
  const bare = (name: string) => name.slice(name.indexOf(":") + 1);
  let [text, isValue, isPhonetic] = ["", false, false];
  const take = () => {
    const taken = normalizeCell(text);
    text = "";
    return taken;
  };
  parser.on("openTag", (name, attributes, decode) => {
    const tag = bare(name);
    // Skip `rPh` elements, which hold the pronunciation of Japanese text rather than the text itself.
    if (tag === "rPh") isPhonetic = true;
    isValue = (tag === "v" || tag === "t") && !isPhonetic;
    open?.(tag, (wanted) => {
      const values = attributes() || {};
      const value = values[wanted] ?? values[Object.keys(values).find((key) => bare(key) === wanted) ?? ""];
      return value && decode(value);
    });
  });
  parser.on("closeTag", (name) => {
    const tag = bare(name);
    if (tag === "rPh") isPhonetic = false;
    isValue = false;
    close?.(tag, take);
  });
  parser.on("text", (more, decode) => {
    if (isValue) text += decode(more);
  });
  parser.on("cdata", (more) => {
    if (isValue) text += more;
  });
  parser.on("error", (error) => {
    throw error;
  });
  parser.parse(xml);
}
