/**
 * Reads outage logs for `fit`, `backtest` and a scenario's `script`, detecting the format from the content.
 */

import { jsonDocuments } from "../../text/json/documents.ts";
import { csvRows } from "./csv-rows.ts";
import { headerTests } from "./layout.ts";
import type { Log } from "./log.ts";
import { FILE_START, LogProblems } from "./problems.ts";
import { isPrometheusResponse, readPrometheus } from "./prometheus.ts";
import { recordsIn } from "./records.ts";
import { LOG_ROWS_MAX, type LogRows, type LogTableOptions, TOO_MANY_ROWS } from "./table.ts";
import { emptyLog, readTickets } from "./tickets.ts";

const JSON_ADVICE = "save complete responses, or one record per line";
const JSON_FAULTS = {
  invalid: `the file is not valid JSON; ${JSON_ADVICE}`,
  truncated: `the JSON ends unexpectedly; ${JSON_ADVICE}`,
  "too many": TOO_MANY_ROWS,
};

export function isJsonText(text: string): boolean {
  return /^\s*(\{|\[\s*[{\]])/.test(text);
}

/** Parses `text` as an outage log in CSV, JSON or JSON Lines. Throws a LogError if it is invalid. */
export function readLog(text: string, options: LogTableOptions): Log {
  const problems = new LogProblems(text, options.namedBy);
  const refuse = (keys: readonly (keyof LogTableOptions)[], why: string) => {
    const key = keys.find((name) => options[name] !== undefined);
    if (key !== undefined)
      throw problems.fatal(FILE_START, `${why}; remove ${problems.option(key, "").trim()}`);
  };
  const fromRows = (rows: LogRows) => {
    refuse(["step"], "only a Prometheus response has a step");
    return readTickets(rows, options, problems);
  };
  if (text.slice(0, 16).includes("\0"))
    throw problems.fatal(FILE_START, "this is a binary file; save the log as CSV or JSON");
  if (/^\s*(```|\/\/|\/\*|#|HTTP\/)/.test(text) && /^(\{|\[\s*\{)\s*"/m.test(text.slice(0, 4000)))
    throw problems.fatal(FILE_START, "there is other text before the JSON; remove it");
  if (!isJsonText(text)) return fromRows(csvRows(text, headerTests(options), problems));
  const documents = jsonDocuments(
    text,
    (offset, fault) => problems.fatal({ text: "", offset }, JSON_FAULTS[fault]),
    LOG_ROWS_MAX,
  ).map(({ value }) => value);
  if (documents.some(isPrometheusResponse)) {
    refuse(["duration", "unit"], "a Prometheus response has no durations");
    if (documents.length === 1) return readPrometheus(documents[0], options, problems);
    throw problems.fatal(
      FILE_START,
      "a Prometheus response cannot be combined with others; use one response",
    );
  }
  const rows = recordsIn(documents, options.start);
  if (rows === undefined)
    throw problems.fatal(
      FILE_START,
      "this JSON is neither a list of incidents nor a Prometheus range query result",
    );
  if (rows.length > LOG_ROWS_MAX) throw problems.fatal(FILE_START, TOO_MANY_ROWS);
  if (rows.length === 0) return emptyLog(rows.notes ?? [], options, problems);
  return fromRows(rows);
}
