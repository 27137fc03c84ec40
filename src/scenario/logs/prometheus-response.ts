/** Validates a response of the Prometheus HTTP API, and extracts its series and its warnings. */
import { formatCount, formatCountWithNoun } from "../../text/format/format.ts";
import { arrayOrEmpty, type JsonFields, objectOrEmpty, trimmedTextOrEmpty } from "../../text/json/values.ts";
import { escapeAndTruncate } from "../../text/visible.ts";
import {
  type OutageLogPathOrigin,
  type OutageLogProblemCollector,
  quoteFirstNames,
  WHOLE_FILE_POSITION,
} from "./problems.ts";
import { EPOCH_SECONDS_MAX } from "./times.ts";

/** A series of a response, with its samples not yet validated. */
export interface PrometheusSeries {
  readonly labels: JsonFields;
  readonly values: readonly unknown[];
}

/** The samples of a series in chronological order. */
export interface SeriesSamples {
  /** The timestamps in whole milliseconds since the Unix epoch, which is the precision of Prometheus. */
  readonly times: Float64Array;
  /** The value at each timestamp: 0, 1 or NaN. */
  readonly values: Float64Array;
}

/**
 * The maximum number of rows in a response. A row is a run of consecutive equal samples in one series, so a
 * series that is always up is one row, however long it is.
 */
const ROWS_MAX = 1_000_000;
/** The maximum number of characters that are quoted from a message of the server. */
const MESSAGE_MAX = 200;
const MESSAGES_MAX = 3;

const RANGE_QUERY = "save a response of /api/v1/query_range";

/**
 * Returns whether `json` is a Prometheus API response, either whole or reduced to its `data` or `result`
 * field.
 */
export function isPrometheusResponse(json: unknown): boolean {
  return dataOf(json).resultType !== undefined || objectOrEmpty(json).errorType !== undefined;
}

function dataOf(json: unknown): JsonFields {
  if (!Array.isArray(json)) return objectOrEmpty(objectOrEmpty(json).data ?? json);
  const { metric, values, value } = objectOrEmpty(json[0]);
  if (typeof metric !== "object" || !Array.isArray(values ?? value)) return {};
  return { resultType: values === undefined ? "vector" : "matrix", result: json };
}

/**
 * Returns the non-empty series of a range query response, and notes on the server's warnings and on skipped
 * series. Throws an OutageLogError if the response is an error, is not from a range query, or has no samples.
 */
export function seriesInResponse(
  json: unknown,
  namedBy: OutageLogPathOrigin,
  problems: OutageLogProblemCollector,
): { series: PrometheusSeries[]; notes: string[] } {
  const { status, errorType, error, warnings, infos, isPartial } = objectOrEmpty(json);
  const { resultType, result } = dataOf(json);
  if (status === "error" || trimmedTextOrEmpty(errorType) !== "")
    throw problems.fatal(
      { text: "error" },
      `the Prometheus query failed${messagesText([error ?? errorType], namedBy)}; correct it and ${RANGE_QUERY}`,
    );
  if (resultType !== "matrix")
    throw problems.fatal(
      { text: "resultType" },
      `this is the result of a Prometheus instant query, which has no history; ${RANGE_QUERY}`,
    );
  if (arrayOrEmpty(result).length > ROWS_MAX) throw tooManyRows(problems);
  const all = arrayOrEmpty(result).map(objectOrEmpty);
  const series = all
    .map(({ metric, values }) => ({ labels: objectOrEmpty(metric), values: arrayOrEmpty(values) }))
    .filter(({ values }) => values.length > 0);
  const withHistograms = all.filter(({ histograms }) => arrayOrEmpty(histograms).length > 0).length;
  const empty = all.filter(
    ({ values, histograms }) => arrayOrEmpty(values).length + arrayOrEmpty(histograms).length === 0,
  );
  if (series.length === 0 && withHistograms > 0)
    throw problems.fatal(
      { text: "histograms" },
      'the response contains only histograms; query a 0/1 metric such as up{job="..."}',
    );
  const warned = messagesText(arrayOrEmpty(warnings), namedBy);
  if (series.length === 0)
    throw problems.fatal(
      WHOLE_FILE_POSITION,
      `the response contains no samples${warned && `, and Prometheus warned${warned}`}; check the query and its time range`,
    );
  const notes = [
    arrayOrEmpty(warnings).length > 0 &&
      `The response may be incomplete, because Prometheus warned${warned}.`,
    // VictoriaMetrics sets `isPartial` if some of its storage nodes did not answer.
    isPartial === true && "The server marked the response as partial, so outages may be missing.",
    arrayOrEmpty(infos).length > 0 &&
      `Prometheus commented on the query${messagesText(arrayOrEmpty(infos), namedBy)}.`,
    withHistograms > 0 && `Ignored the histogram samples of ${formatSeriesCount(withHistograms)}.`,
    empty.length > 0 && `Skipped ${formatSeriesCount(empty.length)} without samples.`,
  ];
  return { series, notes: notes.filter((note) => note !== false) };
}

/**
 * Returns a colon followed by the server's quoted messages. If the file's contents must not be quoted,
 * returns a remark that refers the user to the file.
 */
function messagesText(messages: readonly unknown[], namedBy: OutageLogPathOrigin): string {
  if (messages.length === 0) return "";
  if (namedBy !== "command") return " (see the file for its message)";
  const shown = messages
    .slice(0, MESSAGES_MAX)
    .map((text) => `"${escapeAndTruncate(trimmedTextOrEmpty(text), MESSAGE_MAX)}"`);
  const more = messages.length - shown.length;
  return `: ${shown.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}

/** Lists the distinct `names` in parentheses, unless the file's contents must not be quoted. */
export function formatNamesInParentheses(names: Iterable<string>, namedBy: OutageLogPathOrigin): string {
  const distinct = [...new Set(names)].filter((name) => name !== "");
  return namedBy === "command" && distinct.length > 0 ? ` (${quoteFirstNames(distinct)})` : "";
}

/** Formats a number of series for a message, such as "3 series". */
export function formatSeriesCount(count: number): string {
  return formatCountWithNoun(count, "series", "series");
}

/** Returns the samples of a series. Throws an OutageLogError if one is malformed or is not 0, 1 or NaN. */
export function parseSeriesSamples(
  series: PrometheusSeries,
  problems: OutageLogProblemCollector,
): SeriesSamples {
  const times = new Float64Array(series.values.length);
  const values = new Float64Array(times.length);
  let isSorted = true;
  for (let i = 0; i < times.length; i++) {
    const [time, value] = arrayOrEmpty(series.values[i]);
    if (typeof time !== "number" || !(time >= 0 && time < EPOCH_SECONDS_MAX))
      throw problems.fatal(
        { text: "values" },
        'a sample has an invalid timestamp; expected Unix seconds and a value, such as [1772374500, "1"]',
      );
    times[i] = Math.round(time * 1000);
    values[i] = value === "1" ? 1 : sampleValue(trimmedTextOrEmpty(value), problems);
    if (times[i] < times[i - 1]) isSorted = false;
  }
  if (isSorted) return { times, values };
  const order = Float64Array.from(times.keys()).sort((a, b) => times[a] - times[b]);
  return { times: order.map((i) => times[i]), values: order.map((i) => values[i]) };
}

function sampleValue(text: string, problems: OutageLogProblemCollector): number {
  const value = text === "" ? Number.NaN : Number(text);
  if (value === 0 || value === 1 || text === "NaN") return value;
  throw problems.fatal(
    { text: text || "values" },
    `${problems.describe({ text })} is neither 0 nor 1; query a 0/1 metric such as up{job="..."}, or append "> bool 0" to the query`,
  );
}

/**
 * Returns a function to call once for each run of equal samples in a response. It throws an OutageLogError
 * once there are more than `ROWS_MAX` runs.
 */
export function sampleRunLimiter(problems: OutageLogProblemCollector): () => void {
  let rows = 0;
  return () => {
    if (++rows > ROWS_MAX) throw tooManyRows(problems);
  };
}

function tooManyRows(problems: OutageLogProblemCollector): Error {
  return problems.fatal(
    WHOLE_FILE_POSITION,
    `the response has more than ${formatCount(ROWS_MAX)} rows, where a row is a run of equal samples in one series; query fewer series or a shorter period`,
  );
}
