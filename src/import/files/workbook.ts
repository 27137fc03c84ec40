/**
 * The values in the sheets of an .xlsx file (ECMA-376 part 1, chapter 18). Four kinds of parts of the archive are read, and nothing
 * outside it: the list of sheets, where these are, the shared texts, and the sheets that are wanted. Of a formula there is the value
 * that was saved with it. Time and memory are bounded by the cells there are, wherever they claim to be.
 */
import { posix } from "node:path";
import { buffer } from "node:stream/consumers";
import { Parser } from "saxen";
import { type Entry, fromBufferPromise } from "yauzl";
import { UsageError } from "../../usage-error.ts";
import { asCell, asShown, type Cell, type IsHeader, type Table } from "./table.ts";

/** Of all that is read of a workbook: some five times what 10,000 VMs take. */
const BYTES_MAX = 300e6;
const VALUES_MAX = 8e6;
const ROWS_MAX = 200_000;
/** Sheets shrink to a tenth or twentieth; Apache POI takes a hundredth for a bomb, too. Small parts may do as they like. */
const PACKING_MAX = 100;
const SMALL = 1e6;

/** The sheets that `choose` takes, given the names of all. UsageError when it is no workbook, or too large. */
export async function readWorkbook(
  file: string,
  bytes: Buffer,
  choose: (names: readonly string[]) => readonly string[],
  isHeader: IsHeader,
): Promise<Table[]> {
  try {
    const part = await partsOf(bytes);
    const { sheets, shared } = await contentsOf(part);
    const budget = { values: VALUES_MAX, rows: ROWS_MAX };
    const texts = shared === undefined ? [] : sharedTexts(await part(shared), budget);
    const tables: Table[] = [];
    for (const sheet of choose([...sheets.keys()])) {
      const rows = rowsIn(await part(sheets.get(sheet) ?? ""), texts, budget);
      tables.push(tableOf(file, asShown(sheet), rows, isHeader));
    }
    return tables;
  } catch (error) {
    const why = error instanceof UsageError ? error.message : "the file is corrupt; save it again as .xlsx";
    throw new UsageError(`${file}: cannot read the workbook: ${why}`);
  }
}

type Part = (path: string) => Promise<string>;

/** yauzl ends a part that unpacks to more than the archive says of it. */
async function partsOf(bytes: Buffer): Promise<Part> {
  const zip = await fromBufferPromise(bytes);
  const entries = new Map<string, Entry>();
  for await (const entry of zip.eachEntry()) entries.set(entry.fileName.toLowerCase(), entry);
  if (!entries.has("xl/workbook.xml"))
    throw new UsageError(
      "the file is a ZIP archive but not an .xlsx workbook; extract it, or save it as .xlsx",
    );
  let left = BYTES_MAX;
  return async (path) => {
    const entry = entries.get(path.toLowerCase());
    if (entry === undefined) throw new Error("a part is missing");
    const { uncompressedSize: size, compressedSize: packed } = entry;
    left -= size;
    if (left < 0 || size > Math.max(SMALL, PACKING_MAX * packed))
      throw new UsageError(
        `it expands to ${Math.round((BYTES_MAX - left) / 1e6)} MB, and the limit is ${BYTES_MAX / 1e6} MB or ${PACKING_MAX} times the compressed size; export it as CSV files`,
      );
    return new TextDecoder().decode(await buffer(await zip.openReadStreamPromise(entry)));
  };
}

/** Paths of the sheets by their names, and of the shared texts. */
async function contentsOf(part: Part): Promise<{ sheets: Map<string, string>; shared?: string }> {
  const paths = new Map<string, string>();
  let shared: string | undefined;
  walk(await part("xl/_rels/workbook.xml.rels"), {
    open(tag, attribute) {
      if (tag !== "Relationship" || attribute("TargetMode") === "External") return;
      const path = posix.resolve("/xl", attribute("Target") ?? "").slice(1);
      if (attribute("Type")?.endsWith("/worksheet")) paths.set(attribute("Id") ?? "", path);
      if (attribute("Type")?.endsWith("/sharedStrings")) shared = path;
    },
  });
  const sheets = new Map<string, string>();
  walk(await part("xl/workbook.xml"), {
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
  /** From 1. */
  readonly number: number;
  /** By column, from 0. */
  readonly cells: Map<number, Cell>;
}

/** Those that have any value. */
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

/** Empty for an error such as #REF!. */
function cellOf(type: string | undefined, text: string, texts: readonly string[]): Cell {
  if (text === "" || type === "e") return "";
  if (type === "s") return texts[Number(text)] ?? "";
  if (type === "b") return text === "1" ? "True" : "False";
  return (type ?? "n") === "n" ? Number(text) : text;
}

/** Of `AB12`. */
function columnIn(reference = ""): number | undefined {
  let number = 0;
  for (let i = 0; i < 3 && reference.charCodeAt(i) > 64; i++)
    number = 26 * number + reference.charCodeAt(i) - 64;
  return number === 0 ? undefined : number - 1;
}

function lettersOf(column: number): string {
  return column < 0 ? "" : lettersOf(Math.floor(column / 26) - 1) + String.fromCharCode(65 + (column % 26));
}

/** The header is among so many first rows. */
const TITLES_MAX = 20;
/** Excel's last column, XFD. */
const COLUMNS_MAX = 16_384;

function tableOf(file: string, sheet: string, rows: readonly SheetRow[], isHeader: IsHeader): Table {
  const headers = rows.slice(0, TITLES_MAX).map(({ cells }) => {
    const length = [...cells.keys()].reduce((last, column) => Math.max(last, column + 1), 0);
    return Array.from({ length: Math.min(length, COLUMNS_MAX) }, (_, column) =>
      String(cells.get(column) ?? ""),
    );
  });
  const titles = Math.max(0, headers.findIndex(isHeader));
  const body = rows.slice(titles + 1).map(({ number, cells }) => ({
    cell: (column: number) => cells.get(column),
    where: (column: number) => `${file}:${sheet}!${lettersOf(column)}${number}`,
  }));
  return { file, sheet, header: headers[titles] ?? [], rows: () => body };
}

interface Visitor {
  readonly open?: (tag: string, attribute: (name: string) => string | undefined) => void;
  /** `text` takes what stood in values and texts since it was last asked. */
  readonly close?: (tag: string, text: () => string) => void;
}

/** Names are without their prefixes. saxen knows no document types, so no entity is ever looked up or expanded. */
function walk(xml: string, { open, close }: Visitor): void {
  const parser = new Parser();
  const bare = (name: string) => name.slice(name.indexOf(":") + 1);
  let [text, isValue, isReading] = ["", false, false];
  const take = () => {
    const taken = asCell(text);
    text = "";
    return taken;
  };
  parser.on("openTag", (name, attributes, decode) => {
    const tag = bare(name);
    // How Japanese is read out stands beside it.
    if (tag === "rPh") isReading = true;
    isValue = (tag === "v" || tag === "t") && !isReading;
    open?.(tag, (wanted) => {
      const all = attributes() || {};
      const value = all[wanted] ?? all[Object.keys(all).find((key) => bare(key) === wanted) ?? ""];
      return value && decode(value);
    });
  });
  parser.on("closeTag", (name) => {
    const tag = bare(name);
    if (tag === "rPh") isReading = false;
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
