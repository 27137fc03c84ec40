/** Reads the calls that Tempo, Istio or Jaeger has recorded, and tables of callers and callees. */

import { basename } from "node:path";
import { z } from "zod";
import { type RawMap, valueAt } from "../../scenario/paths.ts";
import { UsageError } from "../../usage-error.ts";
import type { CallEndpoint, ObservedCall } from "../applications.ts";
import { parseMatchingItems } from "../files/listing.ts";
import { findColumnIndex, type InputTable, rowReadersOf } from "../files/table.ts";
import { type Inventory, NESTED_LOCATION_LEVELS } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { ImportFormat } from "./format.ts";

/**
 * For each field of a call, the column headings and Prometheus labels that may hold it, in order of
 * preference.
 */
const FIELDS = {
  caller: ["caller", "client", "source_workload", "parent", "source", "from"],
  callee: [
    "callee",
    "server",
    "destination_service_name",
    "destination_service",
    "destination_workload",
    "child",
    "destination",
    "target",
    "to",
  ],
  callerNamespace: [
    "caller_namespace",
    "source_workload_namespace",
    "client_k8s_namespace_name",
    "client_namespace",
    "namespace",
  ],
  calleeNamespace: [
    "callee_namespace",
    "destination_service_namespace",
    "destination_workload_namespace",
    "server_k8s_namespace_name",
    "server_namespace",
    "namespace",
  ],
} as const;
type CallField = keyof typeof FIELDS;

const CALLS_MAX = 100_000;
/** The value of a label that Istio cannot determine. */
const UNKNOWN = "unknown";

const LABELS = z
  .record(z.string(), z.string())
  .refine(
    (labels) => [FIELDS.caller, FIELDS.callee].every((keys) => keys.some((key) => key in labels)),
    "the series names no caller and callee; sum by client and server, or by source_workload and destination_service_name",
  );
const QUERY_RESULT = z.object({
  status: z.literal("success", "the query failed; correct it and save its result again").optional(),
  data: z.object({ result: z.array(z.object({ metric: LABELS })) }),
});
const DEPENDENCY = z.object({ parent: z.string(), child: z.string() });

export const observedCalls: ImportFormat = {
  title: "observed calls",
  unusedNote: "not-used-observed-calls",
  // A table of host locations can also have the columns "client" and "server", so a table with a location
  // column is rejected.
  knowsTable: ({ header }) =>
    findColumnIndex(header, FIELDS.caller) >= 0 &&
    findColumnIndex(header, FIELDS.callee) >= 0 &&
    findColumnIndex(header, [...NESTED_LOCATION_LEVELS, "zone"]) < 0,
  knowsListing: ({ items }) => items.some((item) => isQueryResult(item) || isDependency(item)),
  irrelevant: [
    {
      reason: "A call counts however rarely it was seen.",
      fields: [/^(?!warnings)/],
      columns: [/count|calls|requests|value|time/i],
    },
  ],
  read({ tables, listings }, inventory) {
    const files = [
      ...tables.map((table) => ({ file: table.file, calls: callsInTable(table) })),
      ...listings.map((listing) => ({
        file: listing.file,
        calls: [
          ...parseMatchingItems([listing], isQueryResult, QUERY_RESULT).flatMap(({ data }) =>
            data.result.map(({ metric }) => metric),
          ),
          ...parseMatchingItems([listing], (item) => !isQueryResult(item), DEPENDENCY),
        ].flatMap(callsInSeries),
      })),
    ];
    const calls = files.flatMap((each) => each.calls);
    if (calls.length > CALLS_MAX)
      throw new UsageError(
        `${files[0].file}: the files list more than ${CALLS_MAX.toLocaleString("en-US")} calls; sum them by caller and callee`,
      );
    const distinct = new Map(calls.map((call) => [JSON.stringify(call), call]));
    inventory.observedCalls = [...distinct].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, call]) => call);
    const empty = files.flatMap((each) => (each.calls.length === 0 ? { name: basename(each.file) } : []));
    addNote(inventory, "empty-files", empty);
  },
};

/**
 * Adds a note that lists the callers and callees of observed calls that match no workload or Service in any
 * cluster.
 */
export function noteUnmatchedCalls({ observedCalls: calls = [], notes }: Inventory): void {
  const unmatched = calls
    .flatMap(({ caller, callee }) => [caller, callee])
    .filter(({ name, isMatched }) => !isMatched && name !== UNKNOWN);
  const labelOf = ({ name, namespace }: CallEndpoint): string => (namespace ? `${namespace}/${name}` : name);
  addNote(
    { notes },
    "unmatched-calls",
    [...new Set(unmatched.map(labelOf))].map((name) => ({ name })),
  );
}

function isQueryResult(item: RawMap): boolean {
  return typeof (valueAt(item, ["data", "resultType"]) ?? item.errorType) === "string";
}

function isDependency({ parent, child }: RawMap): boolean {
  return typeof parent === "string" && typeof child === "string";
}

function callsInSeries(labels: Readonly<Record<string, string>>): ObservedCall[] {
  // Tempo invents the client "user" for requests from outside.
  if (labels.client === "user" && labels.connection_type === "virtual_node") return [];
  // Ignore the label "namespace". Prometheus sets it to the scraped pod's namespace, which may be Tempo's
  // own.
  const valuesOf = (field: CallField): string[] =>
    FIELDS[field].flatMap((key) => (key === "namespace" ? [] : labels[key] || []));
  return [callOf((field) => valuesOf(field).find((value) => value !== UNKNOWN))];
}

function callsInTable(table: InputTable): ObservedCall[] {
  return rowReadersOf(table, FIELDS).flatMap((row) => {
    const lacking = (["caller", "callee"] as const).filter((field) => !row.text(field));
    if (lacking.length === 1) throw row.errorAt(lacking[0], "is empty; name both the caller and the callee");
    return lacking.length === 0 ? callOf((field) => row.text(field)) : [];
  });
}

function callOf(read: (field: CallField) => string | undefined): ObservedCall {
  return {
    caller: { name: read("caller") ?? UNKNOWN, namespace: read("callerNamespace") },
    callee: { name: read("callee") ?? UNKNOWN, namespace: read("calleeNamespace") },
  };
}
