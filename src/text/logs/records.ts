/** Incidents in JSON as rows: a status page's incidents.json, and the lists that PagerDuty's and ServiceNow's interfaces answer with. */
import { type Fields, fieldsOf, itemsOf, textOf } from "./json-values.ts";
import { counted } from "./log.ts";
import type { Rows } from "./tickets.ts";

/** Records whose keys name the columns. */
const NAMING = 100;

/** Undefined if there is no list where these have theirs. */
export function recordsIn(json: unknown): Rows | undefined {
  const { incidents, result, data } = fieldsOf(json);
  const list = [json, incidents, result, data].find(Array.isArray)?.map(fieldsOf);
  if (list === undefined) return undefined;
  if (!list.some((record) => "incident_updates" in record)) return rowsOf(list);
  const outages = list.flatMap(outageOfStatusPage);
  const others = counted(list.length - outages.length, "incident");
  const notes = outages.length < list.length ? [`Skipped ${others} in which no component was down.`] : [];
  return { ...rowsOf(outages), notes };
}

function rowsOf(records: readonly Fields[]): Rows {
  const names = [...new Set(records.slice(0, NAMING).flatMap(Object.keys))];
  return {
    names,
    length: records.length,
    cell: (row, column) => ({ text: [records[row][names[column]]].flat().map(nameOf).join("\n") }),
  };
}

/** What a reference to something else is called. */
function nameOf(value: unknown): string {
  const { name, summary, display_value } = fieldsOf(value);
  return textOf(name ?? summary ?? display_value ?? value);
}

const DOWN = ["partial_outage", "major_outage"];

/**
 * The components that an update says were out, not merely slow; where no update says, all of the incident. None for maintenance
 * and for notices.
 */
function outageOfStatusPage(incident: Fields): Fields[] {
  const { impact, components, incident_updates, started_at, created_at, resolved_at } = incident;
  const told = itemsOf(incident_updates)
    .flatMap((update) => itemsOf(fieldsOf(update).affected_components).map(fieldsOf))
    .filter(({ new_status }) => new_status !== "operational");
  const down = told.filter(({ new_status }) => DOWN.includes(textOf(new_status)));
  const isOutage = told.length > 0 ? down.length > 0 : impact !== "none" && impact !== "maintenance";
  if (!isOutage) return [];
  // Updates put the name of a component's group before its own.
  const own = new Map(itemsOf(components).map((one) => [fieldsOf(one).id ?? one, one]));
  const parts = told.length > 0 ? down.map((one) => own.get(one.code ?? one) ?? one) : [...own.values()];
  return [
    { started_at: started_at ?? created_at, resolved_at, ...(parts.length > 0 && { components: parts }) },
  ];
}
