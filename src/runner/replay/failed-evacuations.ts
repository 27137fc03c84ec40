/** Finds the events with which a platform leaves instances to responders. */
import { TIMELINE_EVENTS, type TimelineEvent } from "../../engine/timeline/table.ts";

/** The reason for each such event, as a clause. */
export const FAILED_EVACUATIONS: Partial<Record<TimelineEvent, string>> = {
  "evacuation failed by storage": "the storage was down during the evacuation",
  "evacuation failed by host return": "the host returned during its evacuation",
  "evacuation failed by race": "members of an anti-affinity group were evacuated to one host",
  "evacuation failed by reserved host": "the reserved host could not take every instance",
  "withheld for reserve": "no reserved host was left",
};

/** Takes an event's code in a timeline's column "event". */
export function isFailedEvacuation(event: number): boolean {
  return TIMELINE_EVENTS[event] in FAILED_EVACUATIONS;
}
