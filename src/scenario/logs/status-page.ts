/** Converts the incidents of a status page's incidents.json to flat records. */
import { formatCountWithNoun } from "../../text/format/format.ts";
import { arrayOrEmpty, type JsonFields, objectOrEmpty, trimmedTextOrEmpty } from "../../text/json/values.ts";

const DOWN = ["partial_outage", "major_outage"];

/**
 * The maximum number of incidents that Statuspage's public API returns. The response has no paging fields to
 * show that more exist.
 */
const RECENT_INCIDENTS = 50;

/** Returns a record for each incident that was an outage, and notes about the others. */
export function statusPageOutages(incidents: readonly JsonFields[]): {
  records: JsonFields[];
  notes: string[];
} {
  const records = incidents.flatMap(outageOf);
  const others = incidents.length - records.length;
  const notes =
    others > 0 ? [`Skipped ${formatCountWithNoun(others, "incident")} in which no component was down.`] : [];
  if (incidents.length === RECENT_INCIDENTS)
    notes.push(
      `A status page lists only its ${RECENT_INCIDENTS} latest incidents, so older ones may be missing.`,
    );
  return { records, notes };
}

/**
 * Converts an incident to one record that lists the components that were down, not merely degraded, according
 * to its updates. If no update names components, all components of the incident count. Returns an empty list
 * if none was down, as for maintenance and notices.
 */
function outageOf(incident: JsonFields): JsonFields[] {
  const { impact, components, incident_updates, started_at, created_at, resolved_at } = incident;
  const affected = arrayOrEmpty(incident_updates)
    .flatMap((update) => arrayOrEmpty(objectOrEmpty(update).affected_components).map(objectOrEmpty))
    .filter(({ new_status }) => new_status !== "operational");
  const down = affected.filter(({ new_status }) => DOWN.includes(trimmedTextOrEmpty(new_status)));
  const isOutage = affected.length > 0 ? down.length > 0 : impact !== "none" && impact !== "maintenance";
  if (!isOutage) return [];
  // An update prefixes a component's name with its group, whereas the incident's `components` list does not.
  // Keep the prefixed name as `full_name`, to distinguish components that share a plain name.
  const byId = new Map(
    arrayOrEmpty(components).map((component) => [objectOrEmpty(component).id ?? component, component]),
  );
  const parts =
    affected.length > 0
      ? down.map(({ code, name }) => ({ id: code, name, ...objectOrEmpty(byId.get(code)), full_name: name }))
      : [...byId.values()];
  return [
    { started_at: started_at ?? created_at, resolved_at, ...(parts.length > 0 && { components: parts }) },
  ];
}
