/**
 * Checks that a slowed rollout still ends before the next one. Otherwise it would save downtime only by
 * releasing less often.
 */
import { mean } from "../../../kernel/distributions.ts";
import type { PlannedChange } from "../../../model/changes.ts";
import { shareOfWeek } from "../../../model/hours.ts";
import { HOUR } from "../../../text/units.ts";

/**
 * The assumed overhead of a rollout for each target, in seconds. `host` is the time to drain and boot a host,
 * and `other` is the time to restart any other target.
 */
const OVERHEAD = { host: HOUR, other: 300 };

/**
 * Returns whether one rollout takes at most half of the working hours available between two consecutive
 * rollouts.
 */
export function rolloutEndsInTime({ stages, takes, atOnce, pause, every, hours }: PlannedChange): boolean {
  const work = stages.reduce((sum, { kind, subjects }) => {
    const each = (takes === undefined ? 0 : mean(takes)) + OVERHEAD[kind === "host" ? "host" : "other"];
    return sum + each * Math.ceil(subjects.length / atOnce);
  }, 0);
  return work + pause * (stages.length - 1) <= (every * shareOfWeek(hours)) / 2;
}
