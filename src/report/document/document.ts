/**
 * The document model. A view describes its output as a `Document`, and one of three renderers prints it:
 * terminal.ts, markdown.ts or html.tsx. Every string in a document is plain text, which the renderers escape.
 */
import type { FormattedEstimate } from "../../text/format/format.ts";

export interface Document {
  readonly title: string;
  readonly blocks: Blocks;
}

/** Blocks in reading order. Lists may be nested, and `false` and `undefined` are skipped. */
export type Blocks = Block | false | undefined | readonly Blocks[];

export type Block = Section | TextBlock | ListBlock | TableBlock | Figure | CodeBlock;

/** Whether a statement is good news, bad news, a warning or a secondary remark. */
export type Tone = "good" | "bad" | "warn" | "quiet";

export interface Section {
  readonly kind: "section";
  readonly title: string;
  readonly blocks: Blocks;
  /** The anchor of the section in HTML. Top-level sections with an id appear in the navigation. */
  readonly id?: string;
  /** A shorter title for the navigation. */
  readonly label?: string;
  /** A line after the title. If the section is collapsible, the line is a preview that only HTML shows. */
  readonly summary?: string;
  /** Collapses the section in HTML: `screen` collapses it only on screen, and `always` also in print. */
  readonly fold?: "screen" | "always";
  /** Whether the terminal omits the section, which it cannot collapse. */
  readonly isPageOnly?: boolean;
}

/** Statements that each start on a new line. Lines with the tone `bad` or `warn` get a warning mark. */
export interface TextBlock {
  readonly kind: "text";
  readonly lines: readonly TextLine[];
  /**
   * Set if the text is a note on the preceding block. The terminal then prints no empty line between the two.
   */
  readonly isNote?: boolean;
}

export interface TextLine {
  readonly text: string;
  readonly tone?: Tone;
}

export interface ListBlock {
  readonly kind: "list";
  readonly items: readonly string[];
}

export interface TableBlock {
  readonly kind: "table";
  /** The table's caption. Screen readers always announce it, but it is visible only with `hasTitle`. */
  readonly caption: string;
  readonly columns: readonly ColumnHead[];
  /** The rows, in groups. The first cell of each row is its heading. */
  readonly groups: readonly RowGroup[];
  readonly hasTitle?: boolean;
}

export interface ColumnHead {
  readonly title: string;
  /** A heading above this column and its neighbors with the same `span`. */
  readonly span?: string;
  /** HTML aligns numeric columns to the right. */
  readonly isNumeric?: boolean;
  /** The terminal drops an optional column if the table would not fit otherwise. */
  readonly isOptional?: boolean;
  /**
   * Set if the terminal may remove this column and show its values as row group headings, to keep the cells
   * from wrapping.
   */
  readonly mayGroup?: boolean;
  /** Set if this column starts a new table when the terminal has to split a table that is too wide. */
  readonly startsPart?: boolean;
}

export interface RowGroup<Row = readonly Cell[]> {
  /** A heading above the rows; empty for none. */
  readonly title: string;
  readonly rows: readonly Row[];
}

/** A formatted value. Its field `interval` holds a confidence interval or other short qualifier. */
export interface Cell extends FormattedEstimate {
  readonly tone?: Tone;
  /** The length of a bar beside the value, where 1 is full. A larger value is marked as an overrun. */
  readonly bar?: number;
  /** The relative address of a page that the value links to. Only HTML shows the link. */
  readonly href?: string;
  /** The same cell at full precision, if this cell shows only a bound such as `< 1 s`. */
  readonly exact?: Cell;
}

/** A drawing. The terminal and Markdown show only its `data`; HTML collapses the data below the drawing. */
export interface Figure {
  readonly kind: "figure";
  readonly title: string;
  /** Returns markup in which all text is already escaped, or undefined if there is nothing to draw. */
  readonly draw: () => string | undefined;
  readonly data?: Blocks;
}

/** Text whose spacing matters, such as a command or a YAML file. The terminal never wraps it. */
export interface CodeBlock {
  readonly kind: "code";
  readonly text: string;
}

/** Flattens nested blocks and drops the absent ones. */
export function flattenBlocks(blocks: Blocks): Block[] {
  if (blocks === undefined || blocks === false) return [];
  return "kind" in blocks ? [blocks] : blocks.flatMap(flattenBlocks);
}

/** Replaces each cell that shows only a bound, such as `< 1 s`, with its full-precision form. */
export function withExactCells(blocks: Blocks): Block[] {
  return flattenBlocks(blocks).map((block) => {
    if (block.kind === "section") return { ...block, blocks: withExactCells(block.blocks) };
    if (block.kind === "figure") return { ...block, data: block.data && withExactCells(block.data) };
    if (block.kind !== "table") return block;
    const groups = block.groups.map(({ title, rows }) => ({
      title,
      rows: rows.map((row) => row.map((cell) => cell.exact ?? cell)),
    }));
    return { ...block, groups };
  });
}

/** Creates a section, or returns undefined if it would be empty. */
export function section(heading: Omit<Section, "kind" | "blocks">, ...blocks: Blocks[]): Section | undefined {
  return flattenBlocks(blocks).length === 0 ? undefined : { kind: "section", ...heading, blocks };
}

/** Creates a text block from the lines that are present, or returns undefined if there are none. */
export function text(...lines: (TextLine | string | false | undefined)[]): TextBlock | undefined {
  const present = lines.flatMap((line) => (typeof line === "string" ? { text: line } : line || []));
  return present.length === 0 ? undefined : { kind: "text", lines: present };
}

export function withNote(blocks: Blocks, note: TextLine | false): Blocks {
  return [blocks, note && { kind: "text", lines: [note], isNote: true }];
}

export function quietLine(text: string): TextLine {
  return { text, tone: "quiet" };
}

export function warningToneLine(text: string): TextLine {
  return { text, tone: "warn" };
}

/** Creates a list, or returns undefined if `items` is empty. */
export function list(items: readonly string[]): ListBlock | undefined {
  return items.length === 0 ? undefined : { kind: "list", items };
}

export function code(text: string): CodeBlock {
  return { kind: "code", text };
}

export function figure(title: string, draw: Figure["draw"], data?: Blocks): Figure {
  return { kind: "figure", title, draw, data };
}

/** A table column: its title or `ColumnHead`, and a function that returns its cell for an item. */
export type TableColumn<Item> = readonly [
  column: ColumnHead | string,
  cellOf: (item: Item) => Cell | string | false | undefined,
];

type TableOptions = Pick<TableBlock, "hasTitle">;

/** Returns a numeric column, optionally under the heading `span` that it shares with its neighbors. */
export function numericColumn(title: string, span?: string): ColumnHead {
  return { title, span, isNumeric: true };
}

/**
 * Creates a table with a row per item, dropping empty columns. Returns undefined if fewer than two columns
 * remain.
 */
export function table<Item>(
  caption: string,
  items: readonly Item[],
  columns: readonly TableColumn<Item>[],
  options: TableOptions = {},
): TableBlock | undefined {
  return groupedTable(caption, [{ title: "", rows: items }], columns, options);
}

/** Creates a table whose rows are under group headings. Empty groups and columns are dropped. */
export function groupedTable<Item>(
  caption: string,
  groups: readonly RowGroup<Item>[],
  columns: readonly TableColumn<Item>[],
  options: TableOptions = {},
): TableBlock | undefined {
  const filled = groups
    .filter(({ rows }) => rows.length > 0)
    .map(({ title, rows }) => ({
      title,
      rows: rows.map((item) => columns.map(([, cellOf]) => toCell(cellOf(item)))),
    }));
  const isUsed = (_: unknown, i: number): boolean =>
    i === 0 || filled.some(({ rows }) => rows.some((row) => row[i].estimate !== ""));
  const used = columns.map(([head]) => (typeof head === "string" ? { title: head } : head)).filter(isUsed);
  if (used.length < 2) return undefined;
  const kept = filled.map(({ title, rows }) => ({ title, rows: rows.map((row) => row.filter(isUsed)) }));
  return { kind: "table", caption, columns: used, groups: kept, ...options };
}

function toCell(value: Cell | string | false | undefined): Cell {
  return typeof value === "object" ? value : { estimate: value || "", interval: "" };
}

/** Groups the indexes of adjacent columns under one shared heading (`span`). Other columns stand alone. */
export function columnsBySharedHeading(columns: readonly ColumnHead[]): number[][] {
  const spans: number[][] = [];
  for (const [i, { span }] of columns.entries()) {
    if (span !== undefined && span === columns[i - 1]?.span) spans[spans.length - 1].push(i);
    else spans.push([i]);
  }
  return spans;
}

/** Returns a column's title prefixed with its group heading (`span`), for layouts with one heading row. */
export function columnTitleWithGroup({ title, span }: ColumnHead): string {
  return span === undefined ? title : `${span}: ${title}`;
}

/** Joins numbers to their units, and the bounds of an interval to each other, with no-break spaces. */
export function withNoBreakSpaces(text: string): string {
  return text
    .replace(/(\d) (?=(?:%|ms|s|min|h|d|y|[kM]?[A-Z]{3})(?![\w-]))/g, "$1\u00a0")
    .replaceAll(" … ", "\u00a0…\u00a0");
}
