/** Reads the CSV files that a 0.1.0 scenario refers to: empirical durations and outage traces. */

import { type KeyPath, mapValues } from "../../scenario/paths.ts";
import type { Diagnostic } from "../../scenario/schema/config-node.ts";
import { lineAndColumnAt, parseCsv } from "../../text/csv.ts";
import { parseIsoTime } from "../../text/iso-time.ts";
import { parseNumberWithUnit } from "../../text/units.ts";
import type { OldOutageTrace } from "./grammar/scenario.ts";
import { isMap, type OldYamlMap } from "./old.ts";

/** Returns the content of the file `name`, which the scenario refers to at `path`. */
export type ReferencedFileReader = (name: string, path: KeyPath) => string;

/**
 * The outages of a trace (an outage log), sorted by start time, and the `length` of the period that it
 * covers. Times are in seconds from the beginning of that period.
 */
export interface OutageLogContents {
  readonly length: number;
  readonly outages: readonly TraceOutage[];
}

interface TraceOutage {
  readonly line: number;
  readonly component: string;
  readonly start: number;
  readonly duration: number;
}

/**
 * Returns the 0.1.0 scenario `old` with each empirical distribution's `values` read from the CSV file that
 * the distribution names.
 */
export function withEmpiricalValuesFromCsv(
  old: OldYamlMap,
  textAt: ReferencedFileReader,
  errors: Diagnostic[],
): OldYamlMap {
  function visit(value: unknown, path: KeyPath): unknown {
    if (Array.isArray(value)) return value.map((item, i) => visit(item, [...path, i]));
    if (!isMap(value)) return value;
    const { file, column, unit } = value;
    if (path.at(-1) !== "empirical" || typeof file !== "string" || value.values !== undefined)
      return mapValues(value, (child, key) => visit(child, [...path, key]));
    if (typeof column !== "string" || typeof unit !== "string") {
      errors.push({ path: [...path, "file"], message: '"file" also requires "column" and "unit"' });
      return value;
    }
    const rows = rowsOf(file, { column }, path, textAt, errors);
    const invalid = rows.find(({ cells }) => !NUMBER.test(cells.column));
    if (invalid !== undefined)
      errors.push({ path: [...path, "file"], message: `${file}:${invalid.line}: the value is not a number` });
    return { ...value, values: rows.map(({ cells }) => `${cells.column}${unit}`) };
  }
  return visit(old, []) as OldYamlMap;
}

/**
 * Reads the outage log that a 0.1.0 scenario describes in `trace`. Problems are added to `errors`, and the
 * result is then meaningless.
 */
export function readOldOutageLog(
  trace: OldOutageTrace,
  path: KeyPath,
  textAt: ReferencedFileReader,
  errors: Diagnostic[],
): OutageLogContents {
  const { file, component, start, end, duration, unit } = trace;
  const before = errors.length;
  const columns = { component, start, ...(end === undefined ? { duration: String(duration) } : { end }) };
  const rows = rowsOf(file, columns, path, textAt, errors).map(({ line, cells }): TraceOutage => {
    const began = momentOf(cells.start, unit);
    const lasted = end === undefined ? durationOf(cells.duration, unit) : momentOf(cells.end, unit) - began;
    return { line, component: cells.component, start: began, duration: lasted };
  });
  for (const outage of rows) {
    const problem = problemOf(outage);
    if (problem !== undefined && errors.length < before + MOST_ERRORS)
      errors.push({ path: [...path, "file"], message: `${file}:${outage.line}: ${problem}` });
  }
  const bound = (key: "from" | "until", byDefault: number): number => {
    if (trace[key] === undefined) return byDefault;
    const time = momentOf(String(trace[key]), unit);
    if (Number.isNaN(time)) errors.push({ path: [...path, key], message: NO_TIME });
    return time;
  };
  const from = bound(
    "from",
    rows.reduce((first, outage) => Math.min(first, outage.start), Infinity),
  );
  const until = bound(
    "until",
    rows.reduce((last, outage) => Math.max(last, outage.start + outage.duration), -Infinity),
  );
  const outages = rows
    .filter((outage) => outage.start >= from && outage.start < until)
    .map((outage) => ({ ...outage, start: outage.start - from }))
    .sort((a, b) => a.start - b.start || a.line - b.line);
  if (outages.length === 0 && errors.length === before)
    errors.push({ path: [...path, "file"], message: `${file} has no outage between "from" and "until"` });
  return { length: until - from, outages };
}

const MOST_ERRORS = 10;
const NUMBER = /^[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?$/;
const NO_TIME = 'use a timestamp such as 2026-03-01T12:00:00Z, or a number together with the "unit" key';

function problemOf({ component, start, duration }: TraceOutage): string | undefined {
  if (component === "") return "the component is missing";
  if (Number.isNaN(start + duration)) return `a time is not valid; ${NO_TIME}`;
  return duration < 0 ? "the outage ends before it starts" : undefined;
}

/**
 * Converts a timestamp (UTC by default), or a plain number in the time unit `unit`, to seconds. Returns NaN
 * if the text is invalid.
 */
function momentOf(text: string, unit = ""): number {
  return NUMBER.test(text) ? durationOf(text, unit) : (parseIsoTime(text)?.seconds ?? Number.NaN);
}

function durationOf(text: string, unit = ""): number {
  const parsed = parseNumberWithUnit(NUMBER.test(text) ? `${text}${unit}` : text, "duration");
  return "value" in parsed ? parsed.value : Number.NaN;
}

/**
 * Reads a CSV file. `columns` maps scenario keys to column names, and the cells of each returned row are
 * indexed by those scenario keys.
 */
function rowsOf(
  file: string,
  columns: Readonly<Record<string, string>>,
  path: KeyPath,
  textAt: ReferencedFileReader,
  errors: Diagnostic[],
): { line: number; cells: Record<string, string> }[] {
  const text = textAt(file, [...path, "file"]);
  const csv = parseCsv(text);
  if ("message" in csv) {
    const message = `${file}:${lineAndColumnAt(text, csv.offset).line}: ${csv.message}`;
    errors.push({ path: [...path, "file"], message });
    return [];
  }
  const positions = mapValues(columns, (column) => csv.header.cells.indexOf(column));
  const missing = Object.keys(columns).filter((key) => positions[key] < 0);
  for (const key of missing)
    errors.push({ path: [...path, key], message: `the header of ${file} has no column "${columns[key]}"` });
  if (missing.length > 0) return [];
  return csv.rows.map(({ line, cells }) => ({ line, cells: mapValues(positions, (at) => cells[at] ?? "") }));
}
