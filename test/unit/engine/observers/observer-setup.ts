/** Builds the incident and attribution observers for tests, wired together as `Observers` does it. */

import { OutageAttribution } from "../../../../src/engine/attribution/outage-attribution.ts";
import { ComponentFailedTimes } from "../../../../src/engine/attribution/part-times.ts";
import { DownReasonRecords } from "../../../../src/engine/attribution/reasons.ts";
import type { Context } from "../../../../src/engine/mechanisms/context.ts";
import { Incidents } from "../../../../src/engine/observers/incidents.ts";

export function incidentsOf(context: Context) {
  const partTimes = new ComponentFailedTimes(context);
  return { partTimes, incidents: new Incidents(context, partTimes) };
}

export function attributionOf(context: Context) {
  const { partTimes, incidents } = incidentsOf(context);
  const reasons = new DownReasonRecords(context, { dataSetOf: () => -1, visitHolders: () => undefined });
  return { incidents, blame: new OutageAttribution(context, reasons, incidents, partTimes) };
}
