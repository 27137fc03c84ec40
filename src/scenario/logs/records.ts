/** Converts JSON to rows: a list of records, JSON Lines, or the pages that a ticket system's API returns. */
import { formatCountWithNoun } from "../../text/format/format.ts";
import { type JsonFields, objectOrEmpty } from "../../text/json/values.ts";
import { cellTextOf } from "./cell-values.ts";
import { columnIndicesNamed, detectColumnsByRole, type OutageLogColumnRole } from "./columns.ts";
import { type ApiResponsePage, missingPageNotes, possiblyTruncatedExportNotes } from "./paging.ts";
import { statusPageOutages } from "./status-page.ts";
import type { OutageLogRows } from "./table.ts";

/** The keys under which APIs return their records, the most likely first. */
const LIST_KEYS =
  "incidents result data issues value values results records items tickets problems alerts events log_entries outages".split(
    " ",
  );

/** The keys of nested objects whose fields count as fields of the record, such as Jira's `fields`. */
const WRAPPERS = ["fields", "attributes", "properties", "labels", "_source"];

interface RecordList {
  readonly records: readonly unknown[];
  /** The number of objects that are skipped because they are in other lists of the same response. */
  readonly others: number;
}

/**
 * Returns the records in `documents` as rows, or undefined if they contain no list of records. `start` is the
 * name of the start column, if the user specified it.
 */
export function rowsFromJsonDocuments(
  documents: readonly unknown[],
  start: string | undefined,
): OutageLogRows | undefined {
  const isRecord = recordTest(start);
  const pages: ApiResponsePage[] = [];
  const list: JsonFields[] = [];
  let others = 0;
  for (const item of documents.flat()) {
    const envelope = objectOrEmpty(item);
    const found = Array.isArray(item) ? { records: item, others: 0 } : listIn(envelope, isRecord, 1);
    if (found === undefined) {
      if (documents.length === 1 && item === documents[0] && !isRecord(envelope)) return undefined;
      list.push(envelope);
      continue;
    }
    for (const record of found.records) list.push(objectOrEmpty(record));
    pages.push({ envelope, count: found.records.length });
    others += found.others;
  }
  const isStatusPage = list.some((record) => "incident_updates" in record);
  const { records, notes } = isStatusPage ? statusPageOutages(list) : { records: list.map(flat), notes: [] };
  const keys = new Set<string>();
  for (const record of records) for (const key in record) keys.add(key);
  const names = [...keys];
  const paging = pages.length > 0 ? missingPageNotes(pages) : [];
  return {
    names,
    length: records.length,
    cell: (row, column) => {
      const value = records[row][names[column]] ?? null;
      return { text: cellTextOf(value), value };
    },
    notes: [
      ...(paging.length > 0 ? paging : possiblyTruncatedExportNotes(names, list.length)),
      ...notes,
      ...(others > 0
        ? [`Skipped ${formatCountWithNoun(others, "record")} in other lists of the response.`]
        : []),
    ],
  };
}

/** Returns the list of records in a response, or undefined if `envelope` is not a response. */
function listIn(
  envelope: JsonFields,
  isRecord: (fields: JsonFields) => boolean,
  depth: number,
): RecordList | undefined {
  // An object that is itself a ticket is not a response, even if it contains a list, such as its alerts.
  if (isRecord(envelope) && !Array.isArray(envelope.incidents)) return undefined;
  const lists = Object.keys(envelope).filter((key) => Array.isArray(envelope[key]));
  const objectsIn = (key: string) =>
    (envelope[key] as unknown[]).filter((item) => item === objectOrEmpty(item));
  const key =
    LIST_KEYS.find((usual) => lists.includes(usual) && objectsIn(usual).length > 0) ??
    LIST_KEYS.find((usual) => lists.includes(usual) && (envelope[usual] as unknown[]).length === 0) ??
    lists.find((name) => isRecord(objectOrEmpty((envelope[name] as unknown[])[0])));
  if (key === undefined) {
    const inner = envelope.d ?? envelope.data ?? envelope.result;
    return depth > 0 && inner !== undefined ? listIn(objectOrEmpty(inner), isRecord, depth - 1) : undefined;
  }
  const records = envelope[key] as unknown[];
  const others = lists.filter((name) => name !== key && name !== "links");
  return { records, others: others.reduce((sum, name) => sum + objectsIn(name).length, 0) };
}

/**
 * Returns a predicate that distinguishes a record from the API response that wraps it. A record has a start
 * and an end, a start and a component, or an event time and a component. Results are cached, because most
 * records have the same keys.
 */
function recordTest(start: string | undefined): (fields: JsonFields) => boolean {
  const results = new Map<string, boolean>();
  return (fields) => {
    const names = Object.keys(flat(fields));
    const key = names.join("\0");
    const has = (role: OutageLogColumnRole) => detectColumnsByRole(names, role).length > 0;
    const hasStart = () =>
      start === undefined
        ? has("start") && (has("end") || has("part"))
        : columnIndicesNamed(names, start).length > 0;
    if (!results.has(key)) results.set(key, hasStart() || (has("time") && has("part")));
    return results.get(key) as boolean;
  };
}

function flat(record: JsonFields): JsonFields {
  let fields = record;
  for (const key of WRAPPERS) {
    if (record[key] === undefined || record[key] !== objectOrEmpty(record[key])) continue;
    const { [key]: nested, ...outer } = fields;
    fields = { ...objectOrEmpty(nested), ...outer };
  }
  return fields;
}
