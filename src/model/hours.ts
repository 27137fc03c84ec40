/**
 * Weekly schedules, such as working hours and maintenance windows. Time 0 is a Monday at
 * 00:00, and there are no holidays or daylight saving time.
 */

/** The lengths of a day and of a week, in seconds. */
export const DAY = 86_400;
export const WEEK = 7 * DAY;

/**
 * A weekly schedule: one or more intervals [begin, end), in seconds from Monday 00:00. The intervals are
 * sorted, do not overlap, and lie within one week.
 */
export type WeeklySchedule = readonly (readonly [begin: number, end: number])[];

/** Returns the time of the last Monday at 00:00, also for a `time` before 0. */
function mondayBefore(time: number): number {
  return Math.floor(time / WEEK) * WEEK;
}

/**
 * Returns the earliest time at or after `time` that lies within `hours`, in seconds. If `hours` is undefined,
 * every time qualifies.
 */
export function nextTimeWithinHours(hours: WeeklySchedule | undefined, time: number): number {
  if (hours === undefined || time === Infinity) return time;
  const monday = mondayBefore(time);
  for (const [begin, end] of hours) if (time < monday + end) return Math.max(time, monday + begin);
  return monday + WEEK + hours[0][0];
}

/**
 * Returns the time at which `duration` has elapsed since `time`, counting only time within `hours`. All times
 * are in seconds.
 */
export function addWorkingTime(hours: WeeklySchedule, time: number, duration: number): number {
  if (time + duration === Infinity) return Infinity;
  const timeOfWeek = time - mondayBefore(time);
  let openPerWeek = 0;
  let sinceMonday = duration;
  for (const [begin, end] of hours) {
    openPerWeek += end - begin;
    sinceMonday += Math.max(0, Math.min(end, timeOfWeek) - begin);
  }
  let left = sinceMonday % openPerWeek;
  const monday = mondayBefore(time) + Math.round((sinceMonday - left) / openPerWeek) * WEEK;
  let span = 0;
  for (; left >= hours[span][1] - hours[span][0]; span++) left -= hours[span][1] - hours[span][0];
  return monday + hours[span][0] + left;
}

/** Returns the fraction of a week that `hours` cover, which is 1 if `hours` is undefined. */
export function shareOfWeek(hours: WeeklySchedule | undefined): number {
  return secondsWithinHours(hours, 0, WEEK) / WEEK;
}

/**
 * Returns the number of seconds between `from` and `to` that lie within `hours`. If `hours` is undefined, the
 * whole interval counts.
 */
export function secondsWithinHours(hours: WeeklySchedule | undefined, from: number, to: number): number {
  if (hours === undefined) return to - from;
  const monday = mondayBefore(from);
  const sinceMonday = (time: number): number => {
    const weeks = Math.floor((time - monday) / WEEK);
    const rest = time - monday - weeks * WEEK;
    return hours.reduce(
      (sum, [begin, end]) => sum + weeks * (end - begin) + Math.max(0, Math.min(end, rest) - begin),
      0,
    );
  };
  return sinceMonday(to) - sinceMonday(from);
}

/**
 * Returns the intervals between `from` and `to` that lie within `hours`, in order. All times are in seconds.
 */
export function intervalsWithinHours(
  hours: WeeklySchedule | undefined,
  from: number,
  to: number,
): [number, number][] {
  if (hours === undefined) return to > from ? [[from, to]] : [];
  const spans: [number, number][] = [];
  for (let monday = mondayBefore(from); monday < to; monday += WEEK)
    for (const [begin, end] of hours) {
      const span: [number, number] = [Math.max(from, monday + begin), Math.min(to, monday + end)];
      if (span[1] > span[0]) spans.push(span);
    }
  return spans;
}
