/** Builds the incident and attribution observers for tests, wired together as `Observers` does it. */

import { OutageAttribution } from "../../../../src/engine/attribution/outage-attribution.ts";
import { ComponentFailedTimeTracker } from "../../../../src/engine/attribution/part-times.ts";
import { DownReasonRecords } from "../../../../src/engine/attribution/reasons.ts";
import type { MechanismContext } from "../../../../src/engine/mechanisms/context.ts";
import { IncidentObserver } from "../../../../src/engine/observers/incidents.ts";

export function incidentsOf(context: MechanismContext) {
  const partTimes = new ComponentFailedTimeTracker(context);
  return { partTimes, incidents: new IncidentObserver(context, partTimes) };
}

export function attributionOf(context: MechanismContext) {
  const { partTimes, incidents } = incidentsOf(context);
  const reasons = new DownReasonRecords(context, {
    dataSetOf: () => -1,
    canCatchUp: () => true,
    toleranceOf: () => 0,
    visitMissingReplicas: () => undefined,
  });
  return { incidents, blame: new OutageAttribution(context, reasons, incidents, partTimes) };
}
