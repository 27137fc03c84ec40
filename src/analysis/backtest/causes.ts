/**
 * For a backtest, counts the failures in each group of components by root cause, both in the outage log and
 * in the simulation.
 */

import { groupOutagesIntoFailures, SAME_FAILURE_WINDOW } from "../../scenario/logs/statistics.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { HOUR } from "../../text/units.ts";
import type { MappedOutageLog } from "./observation.ts";

export interface CauseCount {
  readonly cause: string;
  readonly count: number;
}

/** Counts the occurrences of each cause, ignoring case. The most frequent cause comes first. */
export function tallyCauses(causes: readonly string[]): CauseCount[] {
  const counts = groupByKey(causes, (cause) => cause.toLowerCase());
  return counts
    .map(([, occurrences]) => ({ cause: occurrences[0], count: occurrences.length }))
    .sort((a, b) => b.count - a.count);
}

/** A failure that starts within this many seconds after a change is attributed to the change. */
const AFTER_CHANGE = HOUR;

/** The kinds of components in dependency order: a failure of one kind can take down the kinds after it. */
const LEVELS = ["domain", "host", "instance", "service"];

/**
 * Counts the logged failures of a group of components by cause. If the log states no cause, the failure is
 * attributed to a change (such as a deployment) at that time, or to a simultaneous failure of a dependency,
 * such as a host's failure domain.
 */
export function countLoggedFailuresByCause(
  { subjects, outages, changes }: MappedOutageLog,
  subject: number,
): CauseCount[] {
  const level = (i: number) => LEVELS.indexOf(subjects[i].kind);
  const below = subjects.flatMap(({ name }, i) =>
    (level(i) < level(subject) ? outages[i] : []).map(({ start }) => ({
      name: `failure of ${name}`,
      from: start - SAME_FAILURE_WINDOW,
      until: start + SAME_FAILURE_WINDOW,
    })),
  );
  const suspects = [
    ...changes.map((change) => ({ ...change, until: change.until + AFTER_CHANGE })),
    ...below,
  ];
  suspects.sort((a, b) => a.from - b.from);
  let next = 0;
  let longest: (typeof suspects)[number] | undefined;
  const causes = groupOutagesIntoFailures(outages[subject]).flatMap(([{ start, cause }]) => {
    for (; suspects[next]?.from <= start; next++)
      if (suspects[next].until > (longest?.until ?? -Infinity)) longest = suspects[next];
    return cause || (longest !== undefined && start <= longest.until ? longest.name : []);
  });
  return tallyCauses(causes);
}
