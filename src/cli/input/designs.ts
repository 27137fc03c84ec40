/**
 * Reads the table of `sweep --designs`: a CSV file with a scenario path in each heading and a design in each
 * row.
 */

import type { DesignPoint } from "../../analysis/sweep/design.ts";
import type { Parameter } from "../../analysis/sweep/parameter.ts";
import { POINTS_MAX } from "../../runner/checkpoints/limits.ts";
import { parseCsv, positionIn } from "../../text/csv.ts";
import { formatCount } from "../../text/format/format.ts";
import { grouped } from "../../text/format/grouped.ts";
import { UsageError } from "../../usage-error.ts";
import { parsePathText, parseValue } from "../options/parameters.ts";
import { printNote } from "../running/print-error.ts";

/** An empty cell keeps the scenario's value. Throws a UsageError with the position of the first problem. */
export function readDesigns(text: string, file: string): { parameters: Parameter[]; points: DesignPoint[] } {
  const refusal = (offset: number, message: string): Error => {
    const { line, column } = positionIn(text, offset);
    return new UsageError(`${file}:${line}:${column} ${message}`);
  };
  const at = <T>(offset: number, parse: () => T): T => {
    try {
      return parse();
    } catch (error) {
      throw error instanceof UsageError ? refusal(offset, error.message.replace(/^--set:? /, "")) : error;
    }
  };
  const csv = parseCsv(text, undefined, {
    rows: POINTS_MAX,
    message: `the table has more than ${formatCount(POINTS_MAX)} designs; split it`,
  });
  if ("message" in csv) throw refusal(csv.offset, csv.message);
  const { header, rows } = csv;
  if (rows.length === 0) throw refusal(0, "the table has no designs; add a row for each below the header");
  const names = header.cells.map((cell, i) => {
    if (cell.trim() === "")
      throw refusal(header.offsets[i], "this column has no scenario path; with pandas, pass index=False");
    return at(header.offsets[i], () => parsePathText(cell.trim()));
  });
  const repeated = names.findIndex((name, i) => names.indexOf(name) < i);
  if (repeated >= 0)
    throw refusal(header.offsets[repeated], "this path already has a column; remove one of them");
  const lines = new Map<string, number>();
  // The number of a design is that of its row, so no row may be skipped or merged with another.
  const points = rows.map(({ cells, offsets, line }, row) => {
    if (line > (rows[row - 1] ?? header).line + 1)
      throw refusal(
        offsets[0],
        "the row before this one has no values; remove it, or fill in the baseline's",
      );
    if (cells.length < names.length)
      throw refusal(offsets[0], `this row has ${cells.length} of ${names.length} cells; complete it`);
    const point = names.map((name, i) =>
      cells[i].trim() === "" ? undefined : at(offsets[i], () => parseValue(name, 1, cells[i].trim())),
    );
    const key = JSON.stringify(point.map((value) => value?.raw));
    if (lines.has(key)) throw refusal(offsets[0], `this design repeats line ${lines.get(key)}; remove it`);
    lines.set(key, line);
    return point;
  });
  const last = rows[rows.length - 1].line;
  const skipped = text
    .split(/\r\n?|\n/)
    .findIndex((row, i) => i >= last && /^[\s,;|"]*$/.test(row) && /[^ ]/.test(row));
  if (skipped >= 0)
    printNote(
      `Warning: ${file}:${skipped + 1}:1 the rows from here on have no values, and are skipped. To simulate the baseline, fill in one of its values.`,
    );
  const parameters = names.map((name, i) => {
    const values = grouped(
      points.flatMap((point) => point[i] ?? []),
      (value) => value.text,
    ).map(([, [first]]) => first);
    if (values.length === 0) throw refusal(header.offsets[i], "this column has no values; remove it");
    return { name, paths: [name], values };
  });
  return { parameters, points };
}
