/**
 * Reads the table of `sweep --designs`: a CSV file with a scenario path in each heading and a design in each
 * row.
 */

import { SWEEP_DESIGNS_MAX } from "../../../runner/checkpoints/limits.ts";
import { asMap, formatKeyPath, parseKeyPath } from "../../../scenario/paths.ts";
import { AMBIGUOUS_POINT_ADVICE, cellWithAmbiguousPoint } from "../../../text/ambiguous-point.ts";
import { isBinaryText } from "../../../text/binary.ts";
import { type Csv, type CsvRow, lineAndColumnAt, parseCsv } from "../../../text/csv.ts";
import { formatCount } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { isSummaryLabel } from "../../../text/summary-row.ts";
import { UsageError } from "../../../usage-error.ts";
import type { DesignValues } from "../designs/design.ts";
import { withScenarioSpelling } from "./heading-paths.ts";
import { canonicalValueKey, type SweepParameter } from "./parameter.ts";
import { canonicalScenarioPath, parseSweepParameterValue } from "./parse-parameters.ts";

/**
 * Matches a number or range that contains a comma. Such a cell is rejected, because the comma in 1,500 could
 * be a decimal mark or a thousands separator.
 */
const DECIMAL_COMMA = /^[+-]?(\d[\w.%]*\.\.)?\d[\d.]*,\d/;

/** The headings of a column of labels. No scenario key has such a name. */
const LABEL_HEADING = /^(label|name|design)$/i;

export interface ParsedDesignsFile {
  readonly parameters: readonly SweepParameter[];
  readonly points: readonly DesignValues[];
  /** The label of each design, if the table has a column of labels. */
  readonly labels?: readonly string[];
  /** A warning that rows without values were skipped, in case the user meant such a row as the baseline. */
  readonly note?: string;
}

/**
 * Reads the table of `--designs`. An empty cell keeps the scenario's value from `raw`. Title lines and empty
 * rows and columns are skipped. Throws a UsageError with the position of the first problem.
 */
export function readDesigns(text: string, file: string, raw: unknown): ParsedDesignsFile {
  const refusal = (offset: number, message: string): Error => {
    const { line, column } = lineAndColumnAt(text, offset);
    return new UsageError(`${file}:${line}:${column} ${message}`);
  };
  if (isBinaryText(text)) throw refusal(0, "this is a binary file; save the table as CSV in UTF-8");
  const at = <T>(offset: number, parse: () => T): T => {
    try {
      return parse();
    } catch (error) {
      throw error instanceof UsageError ? refusal(offset, error.message.replace(/^--set:? /, "")) : error;
    }
  };
  const limit = {
    rows: SWEEP_DESIGNS_MAX,
    message: `the table has more than ${formatCount(SWEEP_DESIGNS_MAX)} designs; split it`,
  };
  const sections = Object.keys(asMap(raw)).map((key) => `${key.toLowerCase()}.`);
  const isPath = (cell: string): boolean =>
    sections.some((section) => cell.toLowerCase().startsWith(section));
  const belowTitle = parseCsv(text, (cells) => cells.some(isPath), limit);
  const csv =
    "rows" in belowTitle && belowTitle.rows.length === 0 ? parseCsv(text, undefined, limit) : belowTitle;
  if ("message" in csv) throw refusal(csv.offset, csv.message);
  const isLabel = (column: number): boolean => LABEL_HEADING.test(csv.header.cells[column]?.trim() ?? "");
  const isUsed = csv.header.cells.map((_, i) => csv.rows.some(({ cells }) => (cells[i] ?? "").trim() !== ""));
  const { header, rows } = withColumns(csv, (column) => isUsed[column] && !isLabel(column));
  if (rows.length === 0) throw refusal(0, "the table has no designs; add a row for each below the header");
  if (header.cells.length === 0)
    throw refusal(0, "the table has only labels; add a column with a scenario path");
  const labels = labelsOf(
    withColumns(csv, (column) => isUsed[column] && isLabel(column)),
    refusal,
  );
  const names = header.cells.map((cell, i) => {
    if (cell.trim() === "")
      throw refusal(header.offsets[i], "this column has no scenario path; with pandas, pass index=False");
    const path = at(header.offsets[i], () => canonicalScenarioPath(cell.trim()));
    return at(header.offsets[i], () =>
      canonicalScenarioPath(formatKeyPath(withScenarioSpelling(parseKeyPath(path), raw))),
    );
  });
  const repeated = names.findIndex((name, i) => names.indexOf(name) < i);
  if (repeated >= 0)
    throw refusal(header.offsets[repeated], "this path already has a column; remove one of them");
  const numbers = rows.flatMap(({ cells, offsets }) =>
    cells.map((text, i) => ({ text, offset: offsets[i] })),
  );
  const ambiguous = cellWithAmbiguousPoint(numbers, csv.isCommaSeparated);
  if (ambiguous !== undefined)
    throw refusal(
      ambiguous.offset,
      `${JSON.stringify(ambiguous.text.slice(0, 40))} ${AMBIGUOUS_POINT_ADVICE}`,
    );
  const lines = new Map<string, number>();
  const points = rows.map(({ cells, offsets, line }) => {
    if (cells.length < names.length)
      throw refusal(offsets[0] ?? 0, `this row has ${cells.length} of ${names.length} cells; complete it`);
    const withComma = cells.findIndex((cell) => DECIMAL_COMMA.test(cell.trim()));
    if (withComma >= 0)
      throw refusal(
        offsets[withComma],
        `${JSON.stringify(cells[withComma].trim().slice(0, 40))} has a decimal comma; write a decimal point, and no thousands separators`,
      );
    const point = names.map((name, i) =>
      cells[i].trim() === ""
        ? undefined
        : at(offsets[i], () => parseSweepParameterValue(name, 1, cells[i].trim())),
    );
    const key = canonicalValueKey(point.map((value) => value?.raw));
    if (lines.has(key)) throw refusal(offsets[0], `this design repeats line ${lines.get(key)}; remove it`);
    lines.set(key, line);
    return point;
  });
  const parameters = names.map((name, i) => {
    const values = groupByKey(
      points.flatMap((point) => point[i] ?? []),
      (value) => value.text,
    ).map(([, [first]]) => first);
    return { name, paths: [name], values };
  });
  return {
    parameters,
    points,
    labels,
    note: skippedRowsNote(text, file, header.line, rows[rows.length - 1].line),
  };
}

/** Returns the cells of the only column of a table of labels, or undefined if it has no column. */
function labelsOf(
  { header, rows }: Pick<Csv, "header" | "rows">,
  refusal: (offset: number, message: string) => Error,
): string[] | undefined {
  if (header.cells.length === 0) return undefined;
  if (header.cells.length > 1)
    throw refusal(header.offsets[1], "the table already has a column of labels; remove one of them");
  const lines = new Map<string, number>();
  return rows.map(({ cells: [cell = ""], offsets: [offset = header.offsets[0]], line }, i) => {
    const label = cell.trim().replace(/\s+/g, " ");
    if (i === rows.length - 1 && i > 0 && isSummaryLabel(label))
      throw refusal(
        offset,
        "this row looks like a summary of the table; remove it, or give the design another label",
      );
    if (label === "") throw refusal(offset, `the design in line ${line} has no label; give every design one`);
    if (lines.has(label)) throw refusal(offset, `this label repeats line ${lines.get(label)}; change it`);
    lines.set(label, line);
    return label;
  });
}

function withColumns(
  { header, rows }: Csv,
  isKept: (column: number) => boolean,
): Pick<Csv, "header" | "rows"> {
  const trimmed = ({ cells, offsets, line }: CsvRow): CsvRow => ({
    cells: cells.filter((_, i) => isKept(i)),
    offsets: offsets.filter((_, i) => isKept(i)),
    line,
  });
  return { header: trimmed(header), rows: rows.map(trimmed) };
}

/**
 * Returns a warning about the first row that has no values, searching from the line after `first`. Below the
 * line `last`, such a row counts only if it contains separators.
 */
function skippedRowsNote(text: string, file: string, first: number, last: number): string | undefined {
  const skipped = text
    .split(/\r\n?|\n/)
    .findIndex((row, i) => i >= first && /^[\s,;|"]*$/.test(row) && (i < last || /[^ ]/.test(row)));
  if (skipped < 0) return undefined;
  return `Warning: ${file}:${skipped + 1}:1 rows without values are skipped, and get no design number. To simulate the baseline, fill in one of its values.`;
}
