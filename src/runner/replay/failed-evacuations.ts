/**
 * Finds the timeline events in which a platform gives up on restarting an instance, and leaves it to
 * responders.
 */
import { TIMELINE_EVENTS, type TimelineEvent } from "../../engine/timeline/table.ts";

/** Maps each event in which a platform gives up on an instance to a clause that gives the reason. */
export const FAILED_EVACUATION_REASONS: Partial<Record<TimelineEvent, string>> = {
  "evacuation failed by storage": "the storage was down during the evacuation",
  "evacuation failed by host return": "the host returned during its evacuation",
  "evacuation failed by race": "members of an anti-affinity group were evacuated to one host",
  "evacuation failed by reserved host": "the reserved host could not take every instance",
  "withheld for reserve": "no reserved host was left",
};

/**
 * Returns whether `event`, a code from the timeline's "event" column, means that a platform gave up on
 * restarting an instance.
 */
export function isFailedEvacuation(event: number): boolean {
  return TIMELINE_EVENTS[event] in FAILED_EVACUATION_REASONS;
}
