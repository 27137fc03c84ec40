/**
 * Set operations on periods of time. A period includes its start and excludes its end. Unless stated
 * otherwise, lists of periods are sorted, and their periods neither overlap nor touch.
 */
import type { Period } from "./log.ts";

/** Merges `periods`, which may be unsorted, overlapping or empty, into a sorted list of separate periods. */
export function unionOfPeriods(periods: readonly Period[]): Period[] {
  const merged: { from: number; until: number }[] = [];
  for (const { from, until } of periods.filter((p) => p.from < p.until).sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last !== undefined && from <= last.until) last.until = Math.max(last.until, until);
    else merged.push({ from, until });
  }
  return merged;
}

/** Returns the parts of `periods` that are outside `removed`. */
export function subtractPeriods(periods: readonly Period[], removed: readonly Period[]): Period[] {
  const left: Period[] = [];
  let next = 0;
  for (let { from, until } of periods) {
    while (removed[next]?.until <= from) next++;
    for (let i = next; removed[i]?.from < until; i++) {
      if (removed[i].from > from) left.push({ from, until: removed[i].from });
      from = removed[i].until;
    }
    if (from < until) left.push({ from, until });
  }
  return left;
}

/** Returns the parts of `periods` that are inside `bounds`. */
export function clipPeriods(periods: readonly Period[], bounds: Period): Period[] {
  return periods
    .map(({ from, until }) => ({ from: Math.max(from, bounds.from), until: Math.min(until, bounds.until) }))
    .filter(({ from, until }) => from < until);
}

/** Returns the period that contains `time`, if there is one. */
export function periodAt(periods: readonly Period[], time: number): Period | undefined {
  let [low, high] = [0, periods.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (periods[middle].until <= time) low = middle + 1;
    else high = middle;
  }
  return periods[low]?.from <= time ? periods[low] : undefined;
}

export function totalPeriodDuration(periods: readonly Period[]): number {
  return periods.reduce((sum, { from, until }) => sum + (until - from), 0);
}
