/**
 * Reads outage logs for `fit`, `backtest` and a scenario's `script`, detecting the format from the content.
 */
import { parseCsv } from "../csv.ts";
import type { Log, LogOptions } from "./log.ts";
import { FILE_START, LogProblems } from "./problems.ts";
import { isPrometheusResponse, readPrometheus } from "./prometheus.ts";
import { recordsIn } from "./records.ts";
import { isHeaderOfLog, readTickets, type TicketRows } from "./tickets.ts";

/** Parses `text` as a CSV or JSON outage log. Throws a LogError if it is invalid. */
export function readLog(text: string, options: LogOptions): Log {
  const problems = new LogProblems(text, options.namedBy);
  if (text.slice(0, 16).includes("\0"))
    throw problems.fatal(FILE_START, "this is a binary file; save the log as CSV or JSON");
  if (!/^\s*(\{|\[\s*[{\]])/.test(text))
    return readTickets(csvRows(text, options, problems), options, problems);
  const json = parseJson(text, problems);
  if (isPrometheusResponse(json)) return readPrometheus(json, options, problems);
  const rows = recordsIn(json);
  if (rows === undefined)
    throw problems.fatal(
      FILE_START,
      "this JSON is neither a list of incidents nor a Prometheus range query result",
    );
  if (rows.length === 0)
    throw problems.fatal(FILE_START, ["the log contains no outages", ...(rows.notes ?? [])].join(". "));
  return readTickets(rows, options, problems);
}

function csvRows(text: string, options: LogOptions, problems: LogProblems): TicketRows {
  const csv = parseCsv(text, (names) => isHeaderOfLog(names, options));
  if ("message" in csv) throw problems.fatal({ text: "", offset: csv.offset }, csv.message, true);
  return {
    names: csv.header.cells,
    length: csv.rows.length,
    cell: (row, column) => {
      const { cells, offsets } = csv.rows[row];
      return { text: cells[column]?.trim() ?? "", offset: offsets[column] ?? offsets[0] };
    },
  };
}

function parseJson(text: string, problems: LogProblems): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, " "));
  } catch (error) {
    // Use only the position from the parser's message, because the message itself quotes the file.
    const { message } = error as Error;
    const position = /JSON at position (\d+)/.exec(message)?.[1];
    const offset = Number(position ?? (/end of JSON/.test(message) ? text.length : 0));
    const what =
      offset >= text.trimEnd().length ? "the JSON ends unexpectedly" : "the file is not valid JSON";
    throw problems.fatal({ text: "", offset }, `${what}; save one complete response per file`);
  }
}
