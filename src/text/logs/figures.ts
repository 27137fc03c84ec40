/**
 * The figures by which a log and a simulated history are compared. Both go through the same functions, so that whatever
 * these round or leave out, they do of both. Times in s from the beginning of the period.
 */
import type { Period } from "./log.ts";

/** Of each subject: how often it failed, for how long in the middle and in all, how often several at a time, and the most at once. */
export const MEASURES = ["count", "median", "total", "together", "most"] as const;
export type Measure = (typeof MEASURES)[number];

/** Outages that begin within so long of each other are one failure, s: tickets of one power cut are not opened at once. */
export const TOGETHER = 600;

/** What a log could have seen. */
export interface View {
  /** Things that are counted together, such as the hosts of a cluster; how many there are. */
  readonly subjects: number;
  /** By part: its subject, and when its outages count by their starts. */
  readonly parts: ReadonlyMap<number, Period & { readonly subject: number }>;
  /** What lasts beyond is cut off there. */
  readonly until: number;
  /** Shorter outages do not count. */
  readonly shortest: number;
  /** The log's clock shows `origin` and what is so many times `resolution` from it. */
  readonly origin: number;
  readonly resolution: number;
}

export interface Span<Cause> {
  readonly part: number;
  readonly start: number;
  readonly end: number;
  readonly cause: Cause;
}

/** By subject: the outages that count, as the log's clock shows them, in the order of their starts. */
export function seen<Cause>(spans: readonly Span<Cause>[], view: View): Span<Cause>[][] {
  const { parts, until, shortest, origin, resolution } = view;
  const onClock = (time: number) => origin + resolution * Math.floor((time - origin) / resolution + 1e-6);
  const bySubject = Array.from({ length: view.subjects }, (): Span<Cause>[] => []);
  for (const span of spans) {
    const own = parts.get(span.part);
    const [start, end] = [onClock(span.start), Math.min(onClock(span.end), until)];
    if (own === undefined || start < own.from || start >= own.until) continue;
    if (end - start >= shortest || end === until) bySubject[own.subject].push({ ...span, start, end });
  }
  return bySubject.map((own) => own.sort((a, b) => a.start - b.start));
}

/** Outages in the order of their starts, those that begin together in one list. */
export function failuresAmong<Cause>(spans: readonly Span<Cause>[]): Span<Cause>[][] {
  const failures: Span<Cause>[][] = [];
  for (const span of spans) {
    const last = failures.at(-1);
    if (last !== undefined && span.start - last[0].start < TOGETHER) last.push(span);
    else failures.push([span]);
  }
  return failures;
}

/** The `MEASURES` of one subject's outages, which are in the order of their starts; no median of none. */
export function figuresOf(spans: readonly Span<unknown>[]): number[] {
  const failures = failuresAmong(spans);
  const durations = Float64Array.from(spans, ({ start, end }) => end - start).sort();
  const middle = (durations.length - 1) / 2;
  const figures: Record<Measure, number> = {
    count: failures.length,
    median: (durations[Math.floor(middle)] + durations[Math.ceil(middle)]) / 2,
    total: durations.reduce((sum, duration) => sum + duration, 0),
    together: failures.filter((all) => all.some(({ part }) => part !== all[0].part)).length,
    most: mostAtOnce(spans),
  };
  return MEASURES.map((measure) => figures[measure]);
}

function mostAtOnce(spans: readonly Span<unknown>[]): number {
  const ends = Float64Array.from(spans, ({ end }) => end).sort();
  let [most, ended] = [0, 0];
  for (const [before, { start }] of spans.entries()) {
    while (ended < before && ends[ended] <= start) ended++;
    most = Math.max(most, before + 1 - ended);
  }
  return most;
}
