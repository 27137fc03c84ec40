/** The schema of responder teams and of the time that their work takes. */

import { sourced } from "../../catalog/sourced-default.ts";
import { isMap, type RawMap } from "../paths.ts";
import type { ConfigNode } from "./config-node.ts";
import { weeklyHoursType } from "./hours.ts";
import { map } from "./maps.ts";
import { moneyTypeFor } from "./money.ts";
import { nameAtPathType } from "./reference.ts";
import { durationDistribution } from "./time.ts";
import { count, either, number, optional, setting, text } from "./type.ts";

/** Returns whether `written` is a map with any of `keys`, as opposed to a duration or a distribution. */
function hasAnyKey(written: unknown, ...keys: string[]): written is RawMap {
  return isMap(written) && keys.some((key) => Object.hasOwn(written, key));
}

const reported = either(
  durationDistribution,
  map({
    after: optional(durationDistribution, "time until a user reports the outage, counting only `hours`"),
    hours: optional(weeklyHoursType, "hours in which there are users; by default always"),
  }),
  (written) => !hasAnyKey(written, "after", "hours"),
);

/** The schema type of one responder team under the scenario key `people`. */
export const responderTeamType = map({
  count: setting(
    number(1, 100_000),
    "team size: the number of concurrent repairs, quorum rebuilds and tasks on guests",
    sourced(1, "one repair at a time"),
  ),
  hours: optional(
    weeklyHoursType,
    "working hours, such as `hours: Mon..Fri 08:00..18:00`; by default always",
  ),
  response: optional(
    durationDistribution,
    "time from an alert until a responder starts work (MTTA); by default repair times include it, and manual restarts use the platform's assumed delay",
  ),
  onCall: optional(
    durationDistribution,
    "on-call response time outside `hours`; by default work waits for working hours",
  ),
  alarms: optional(
    text,
    "alerting service; while it is down, the team learns of failures from users; `none` means no monitoring",
  ),
  reported: optional(
    reported,
    "time until users report an outage that `alarms` misses: `reported: 2h` or `reported: {after: 20m, hours: Mon..Fri 08:00..18:00}`; by default a median of 40 min at any hour",
  ),
  cost: optional(moneyTypeFor(), "cost per team member"),
  per: optional(nameAtPathType, "creates one such team in each location; `by` then means the nearest"),
});

/**
 * The schema type of a cluster's `reset` key: the time for one responder to reset or start a batch of guests,
 * and optionally the batch size.
 */
export const manualGuestResetType = either(
  durationDistribution,
  map({
    takes: optional(durationDistribution, "time for one responder to reset or start one batch"),
    atOnce: optional(count(), "maximum number of guests in a batch"),
  }),
  (written) => !hasAnyKey(written, "takes", "atOnce"),
);

/** Returns the recovery policies that a cluster's `reset` key sets. An invalid value sets none. */
export function recoveryPoliciesFromReset(node: ConfigNode): RawMap {
  const { written } = node;
  if (written === undefined || !node.accepts(manualGuestResetType, written)) return {};
  if (!hasAnyKey(written, "takes", "atOnce")) return { reset: written };
  const { takes, atOnce } = written;
  return { ...(takes !== undefined && { reset: takes }), ...(atOnce !== undefined && { batchSize: atOnce }) };
}
