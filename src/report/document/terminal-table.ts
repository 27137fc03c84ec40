/**
 * Lays out a table for a terminal. If the table is too wide, these steps apply in order until it fits: wrap
 * the headings, drop the bars and the optional columns, group the rows by a column, wrap the cells, continue
 * the remaining columns in a second table, and break words. No digit is ever cut off.
 */
import { groupByKey } from "../../text/format/grouped.ts";
import { joinEstimateAndInterval } from "../../text/format/rough.ts";
import { wrapText } from "../../text/wrap.ts";
import type { Colors, TerminalAppearance } from "../terminal/standard.ts";
import {
  type Cell,
  type ColumnHead,
  columnsBySharedHeading,
  type TableBlock,
  type Tone,
  withNoBreakSpaces,
} from "./document.ts";

/** The gap between columns, in characters. */
const GAP = 2;
const BAR_WIDTH = 7;
const PROSE_WIDTH_MIN = 16;
const ROWS_PER_GROUP_MIN = 2;

/** A column with its cells, and the width that it needs in each layout, from unwrapped to narrowest. */
interface Measured extends ColumnHead {
  readonly cells: readonly Cell[];
  readonly widths: Readonly<Record<LayoutStage, number>>;
}

type LayoutStage = "natural" | "wrappedHeadings" | "wrappedCells";

/** Returns a function that colors terminal text according to `tone`. */
export function colorizerFor(tone: Tone | undefined, colors: Colors): (text: string) => string {
  const byTone = { good: colors.green, bad: colors.red, warn: colors.yellow, quiet: colors.dim };
  return tone === undefined ? (text) => text : byTone[tone];
}

/** Returns whether all columns of `table` fit `width` with each cell on one line. */
export function fitsWithoutWrapping(table: TableBlock, width: number): boolean {
  return total(measuredColumns(table), "wrappedHeadings") <= width;
}

export function terminalTableLines(table: TableBlock, style: TerminalAppearance): string[] {
  const allColumns = measuredColumns(table);
  const isFitting = total(allColumns, "wrappedHeadings") <= style.width;
  const columns = isFitting ? allColumns : allColumns.filter(({ isOptional }) => !isOptional);
  const regrouped = total(columns, "wrappedHeadings") > style.width && groupedByColumn(table);
  if (regrouped) return terminalTableLines(regrouped, style);
  return split(columns, style.width).flatMap((part, i) => [
    ...(i === 0 ? [] : [""]),
    ...partLines(part, table, style),
  ]);
}

/**
 * Groups the rows by the widest column that has `mayGroup` set, so that its values become group headings.
 * Returns undefined if the table already has group headings, or if no such column has enough rows per value.
 */
function groupedByColumn(table: TableBlock): TableBlock | undefined {
  const { columns, groups } = table;
  if (groups.some(({ title }) => title !== "")) return undefined;
  const rows = groups.flatMap((group) => group.rows);
  const valuesOf = (column: number): string[] => [...new Set(rows.map((row) => row[column].estimate))];
  const widthOf = (column: number): number => Math.max(...valuesOf(column).map(({ length }) => length));
  const [chosen] = [...columns.keys()]
    .filter(
      (column) => columns[column].mayGroup && ROWS_PER_GROUP_MIN * valuesOf(column).length <= rows.length,
    )
    .sort((a, b) => widthOf(b) - widthOf(a));
  if (chosen === undefined) return undefined;
  return {
    ...table,
    columns: columns.toSpliced(chosen, 1),
    groups: groupByKey(rows, (row) => row[chosen].estimate).map(([value, same]) => ({
      title: `${columns[chosen].title}=${value}`,
      rows: same.map((row) => row.toSpliced(chosen, 1)),
    })),
  };
}

/**
 * Measures each column, indenting rows in titled groups. A column with bar values gets an optional bar chart
 * column.
 */
function measuredColumns({ columns, groups }: TableBlock): Measured[] {
  const indent = groups.some(({ title }) => title !== "") ? GAP : 0;
  return columns.flatMap((column, i) => {
    const cells = groups.flatMap(({ rows }) => rows.map((row) => row[i]));
    const opensSpan = column.span !== columns[i - 1]?.span;
    const values = measured(column, cells, i === 0 ? indent : 0, opensSpan ? column.span : "");
    if (cells.every(({ bar }) => bar === undefined)) return values;
    const bars = cells.map(({ bar = 0 }) => ({
      estimate: "█".repeat(Math.round(BAR_WIDTH * Math.max(0, Math.min(1, bar)))) + (bar > 1 ? "+" : ""),
      interval: "",
    }));
    return [values, measured({ title: "", span: column.span, isOptional: true }, bars, 0)];
  });
}

/**
 * Measures three widths of a column: unwrapped, with its heading wrapped, and with heading and cells wrapped.
 * `span` is a heading over several columns, and its longest word must also fit.
 */
function measured(column: ColumnHead, cells: readonly Cell[], indent: number, span = ""): Measured {
  const longest = (texts: readonly string[]): number =>
    texts.reduce((most, { length }) => Math.max(most, length), 1);
  const words = (text: string): string[] => withNoBreakSpaces(text).split(" ");
  const heading = longest([...column.title.split(/(?<=\.)/).flatMap(words), ...words(span)]);
  const whole = longest(cells.map(joinEstimateAndInterval));
  const pieces = longest(cells.flatMap(cellParts).flatMap(words));
  const values = longest(cells.map(({ estimate }) => estimate));
  const widths = {
    natural: Math.max(column.title.length, heading, indent + whole),
    wrappedHeadings: Math.max(heading, indent + whole),
    wrappedCells: Math.max(heading, indent + pieces, indent + Math.min(values, PROSE_WIDTH_MIN)),
  };
  return { ...column, cells, widths };
}

function cellParts({ estimate, interval }: Cell): string[] {
  return interval === "" ? [estimate] : [estimate, `(${interval})`];
}

function total(columns: readonly Measured[], stage: LayoutStage): number {
  return widthOfAll(columns.map(({ widths }) => widths[stage]));
}

function widthOfAll(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + width + GAP, -GAP);
}

/** Splits the columns into tables that fit, each of which repeats the first column. */
function split([first, ...others]: readonly Measured[], width: number): Measured[][] {
  const parts = [[first]];
  const isTooWide = total([first, ...others], "wrappedCells") > width;
  for (const column of others) {
    const last = parts[parts.length - 1];
    const fits = !(isTooWide && column.startsPart) && total([...last, column], "wrappedCells") <= width;
    if (last.length === 1 || fits) last.push(column);
    else parts.push([first, column]);
  }
  return parts;
}

/**
 * Returns the width of each column. Columns start at their narrowest. They are widened first to unwrap their
 * cells and then to unwrap their headings. In each step, the column that needs the least extra width goes
 * first. Columns that still wrap share any width left.
 */
function fittedWidths(columns: readonly Measured[], width: number): number[] {
  const widths = columns.map((column) => column.widths.wrappedCells);
  const spare = (): number => width - widthOfAll(widths);
  while (spare() < 0 && Math.max(...widths) > GAP + 1) widths[widths.indexOf(Math.max(...widths))]--;
  for (const stage of ["wrappedHeadings", "natural"] as const) {
    const missing = (i: number): number => columns[i].widths[stage] - widths[i];
    for (const i of [...widths.keys()].sort((a, b) => missing(a) - missing(b)))
      if (missing(i) <= spare()) widths[i] += Math.max(0, missing(i));
  }
  for (const span of columnsBySharedHeading(columns)) {
    const missing = (columns[span[0]].span?.length ?? 0) - widthOfAll(span.map((i) => widths[i]));
    widths[span[span.length - 1]] += Math.max(0, Math.min(missing, spare()));
  }
  while (spare() > 0) {
    const missing = columns.map((column, i) => column.widths.natural - widths[i]);
    if (Math.max(...missing) <= 0) break;
    widths[missing.indexOf(Math.max(...missing))]++;
  }
  return widths;
}

function partLines(
  columns: readonly Measured[],
  { groups }: TableBlock,
  { colors, width }: TerminalAppearance,
): string[] {
  const widths = fittedWidths(columns, width);
  let next = 0;
  const body = groups.flatMap(({ title, rows }) => {
    const indent = " ".repeat(title === "" ? 0 : GAP);
    const rowWidths = widths.with(0, widths[0] - indent.length);
    const lines = rows.flatMap(() => {
      const cells = columns.map((column) => column.cells[next]);
      next++;
      const stacks = cells.map((cell, i) => cellLines(cell, rowWidths[i]));
      return sideBySide(stacks, rowWidths, (text, i) => colorizerFor(cells[i].tone, colors)(text));
    });
    return [
      ...(title === "" ? [] : wrapText(title, width).map(colors.bold)),
      ...lines.map((line) => indent + line),
    ];
  });
  return [...headingLines(columns, widths).map(colors.dim), ...body];
}

/** Lays out a cell. A confidence interval that does not fit beside its estimate goes below. */
function cellLines(cell: Cell, width: number): string[] {
  const whole = joinEstimateAndInterval(cell);
  if (whole.length <= width) return [whole];
  return cellParts(cell).flatMap((part) => {
    const isUnbreakable = withNoBreakSpaces(part)
      .split(" ")
      .every(({ length }) => length <= width);
    return wrapText(isUnbreakable ? withNoBreakSpaces(part) : part, width);
  });
}

/** Lays out the column headings, aligned at the bottom, with each shared heading above its columns. */
function headingLines(columns: readonly Measured[], widths: readonly number[]): string[] {
  const fromBottom = (stacks: readonly string[][], stackWidths: readonly number[]): string[] =>
    sideBySide(
      stacks.map((lines) => lines.toReversed()),
      stackWidths,
    ).reverse();
  const spans = columnsBySharedHeading(columns).map((span) => {
    const inner = span.map((i) => widths[i]);
    const title = columns[span[0]].span;
    const titles = fromBottom(
      span.map((i) => titleLines(columns[i].title, widths[i])),
      inner,
    );
    const width = widthOfAll(inner);
    return { width, lines: [...(title === undefined ? [] : titleLines(title, width)), ...titles] };
  });
  return fromBottom(
    spans.map(({ lines }) => lines),
    spans.map(({ width }) => width),
  ).filter((line) => line !== "");
}

/** Wraps a heading at spaces, and after dots because a heading may be a scenario path. */
function titleLines(title: string, width: number): string[] {
  const lines: string[] = [];
  for (const piece of withNoBreakSpaces(title).split(/(?<=\.)(?=\D)|(?= )/)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + piece.length <= width) lines[lines.length - 1] += piece;
    else lines.push(...wrapText(piece.trim(), width));
  }
  return lines;
}

function sideBySide(
  stacks: readonly (readonly string[])[],
  widths: readonly number[],
  paint: (text: string, column: number) => string = (text) => text,
): string[] {
  return Array.from({ length: Math.max(...stacks.map(({ length }) => length)) }, (_, line) =>
    stacks
      .map(({ [line]: text = "" }, i) => (text && paint(text, i)) + " ".repeat(widths[i] + GAP - text.length))
      .join("")
      .trimEnd(),
  );
}
