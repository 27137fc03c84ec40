/**
 * Finds the timeline events in which a platform gives up on restarting an instance, and leaves it to
 * responders.
 */
import { TIMELINE_EVENTS, type TimelineEvent } from "../../engine/timeline/table.ts";

/** For each event in which a platform gives up on an instance, the reason as a clause. */
export const FAILED_EVACUATIONS: Partial<Record<TimelineEvent, string>> = {
  "evacuation failed by storage": "the storage was down during the evacuation",
  "evacuation failed by host return": "the host returned during its evacuation",
  "evacuation failed by race": "members of an anti-affinity group were evacuated to one host",
  "evacuation failed by reserved host": "the reserved host could not take every instance",
  "withheld for reserve": "no reserved host was left",
};

/**
 * Returns whether an event is one with which a platform gives up on an instance. It takes the event's code
 * from a timeline's column "event".
 */
export function isFailedEvacuation(event: number): boolean {
  return TIMELINE_EVENTS[event] in FAILED_EVACUATIONS;
}
