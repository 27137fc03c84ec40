/**
 * Converts incidents in JSON to rows. It supports a status page's incidents.json and the lists that the
 * PagerDuty and ServiceNow APIs return.
 */

import { pluralize } from "../format/format.ts";
import { fieldsOf, itemsOf, type JsonFields, textOf } from "./json-values.ts";
import type { TicketRows } from "./tickets.ts";

/** The number of leading records whose keys determine the column names. */
const HEADER_RECORDS = 100;

/** Returns the incidents in `json` as rows, or undefined if it has no list in any of the expected places. */
export function recordsIn(json: unknown): TicketRows | undefined {
  const { incidents, result, data } = fieldsOf(json);
  const list = [json, incidents, result, data].find(Array.isArray)?.map(fieldsOf);
  if (list === undefined) return undefined;
  if (!list.some((record) => "incident_updates" in record)) return rowsOf(list);
  const outages = list.flatMap(outageOfStatusPage);
  const others = pluralize(list.length - outages.length, "incident");
  const notes = outages.length < list.length ? [`Skipped ${others} in which no component was down.`] : [];
  return { ...rowsOf(outages), notes };
}

function rowsOf(records: readonly JsonFields[]): TicketRows {
  const names = [...new Set(records.slice(0, HEADER_RECORDS).flatMap(Object.keys))];
  return {
    names,
    length: records.length,
    cell: (row, column) => ({ text: [records[row][names[column]]].flat().map(nameOf).join("\n") }),
  };
}

/**
 * Returns a field's value as text. If the value refers to another object, returns that object's display name.
 */
function nameOf(value: unknown): string {
  const { name, summary, display_value } = fieldsOf(value);
  return textOf(name ?? summary ?? display_value ?? value);
}

const DOWN = ["partial_outage", "major_outage"];

/**
 * Converts a status page incident to a row with the components that its updates report as down, not merely
 * degraded. If no update names components, all components of the incident count. Maintenance and notices give
 * no row.
 */
function outageOfStatusPage(incident: JsonFields): JsonFields[] {
  const { impact, components, incident_updates, started_at, created_at, resolved_at } = incident;
  const affected = itemsOf(incident_updates)
    .flatMap((update) => itemsOf(fieldsOf(update).affected_components).map(fieldsOf))
    .filter(({ new_status }) => new_status !== "operational");
  const down = affected.filter(({ new_status }) => DOWN.includes(textOf(new_status)));
  const isOutage = affected.length > 0 ? down.length > 0 : impact !== "none" && impact !== "maintenance";
  if (!isOutage) return [];
  // Look up each component by ID in the incident's `components` list, which has plain names. The names in
  // `incident_updates` are only a fallback, because they carry an unwanted prefix: the name of the
  // component's group.
  const componentsById = new Map(
    itemsOf(components).map((component) => [fieldsOf(component).id ?? component, component]),
  );
  const parts =
    affected.length > 0
      ? down.map((component) => componentsById.get(component.code ?? component) ?? component)
      : [...componentsById.values()];
  return [
    { started_at: started_at ?? created_at, resolved_at, ...(parts.length > 0 && { components: parts }) },
  ];
}
