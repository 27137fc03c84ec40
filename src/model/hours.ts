/**
 * Weekly schedules, such as working hours and maintenance windows. Every replication starts on a Monday at
 * 00:00, and there are no holidays or daylight saving time.
 */

/** The length of a week, in seconds. */
export const WEEK = 7 * 86_400;

/**
 * A weekly schedule: one or more intervals [begin, end), in seconds from Monday 00:00. The intervals are
 * sorted, do not overlap, and lie within one week.
 */
export type Hours = readonly (readonly [begin: number, end: number])[];

/**
 * Returns the earliest time at or after `time` that lies within `hours`, in seconds. If `hours` is undefined,
 * every time qualifies.
 */
export function nextOpen(hours: Hours | undefined, time: number): number {
  if (hours === undefined || time === Infinity) return time;
  const monday = time - (time % WEEK);
  for (const [begin, end] of hours) if (time < monday + end) return Math.max(time, monday + begin);
  return monday + WEEK + hours[0][0];
}

/**
 * Returns the time at which `duration` has elapsed since `time`, counting only time within `hours`. All times
 * are in seconds.
 */
export function addWorkingTime(hours: Hours, time: number, duration: number): number {
  if (time + duration === Infinity) return Infinity;
  const timeOfWeek = time % WEEK;
  let openPerWeek = 0;
  let sinceMonday = duration;
  for (const [begin, end] of hours) {
    openPerWeek += end - begin;
    sinceMonday += Math.max(0, Math.min(end, timeOfWeek) - begin);
  }
  let left = sinceMonday % openPerWeek;
  const monday = time - timeOfWeek + Math.round((sinceMonday - left) / openPerWeek) * WEEK;
  let span = 0;
  for (; left >= hours[span][1] - hours[span][0]; span++) left -= hours[span][1] - hours[span][0];
  return monday + hours[span][0] + left;
}
