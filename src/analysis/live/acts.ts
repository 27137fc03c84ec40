/** What a person does to a history that is being watched, and the lines of a script that do the same. */
import { parseUnit } from "../../text/units.ts";

export interface Deed {
  readonly verb: "fail" | "maintain";
  /** Full name of a host, an instance or a domain. */
  readonly part: string;
  /** How long it stays failed, whole ms; until it is mended unless given. */
  readonly lasts?: number;
}

export interface Act extends Deed {
  /** Whole ms. */
  readonly at: number;
  /** It was mended so long after, whole ms. */
  readonly mendedAfter?: number;
}

/** One touch of the simulation; `time` and `duration` in s. */
export interface Step {
  readonly time: number;
  readonly verb: Deed["verb"] | "mend";
  readonly part: string;
  readonly duration: number;
}

const UNITS = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["m", 60_000],
] as const;

/** `30d4h5m3.001s` of so many ms. */
function written(milliseconds: number): string {
  let text = "";
  let left = milliseconds;
  for (const [unit, size] of UNITS) {
    if (left >= size) text += `${Math.floor(left / size)}${unit}`;
    left %= size;
  }
  return left > 0 || text === "" ? `${text}${left / 1000}s` : text;
}

/** Whole ms in s, rounded as they are when a script is read; Infinity of none. */
export function secondsOf(milliseconds: number | undefined): number {
  if (milliseconds === undefined) return Infinity;
  const parsed = parseUnit(written(milliseconds), "duration");
  if ("problem" in parsed) throw new RangeError(parsed.problem);
  return parsed.value;
}

/** When a failure is over, s. */
export function endOfAct({ at, lasts, mendedAfter }: Act): number {
  return secondsOf(at) + secondsOf(mendedAfter ?? lasts);
}

/**
 * When to do something next after a time, s; in ms. Each step gets a thousandth of the second of its own, so that it never meets a
 * fixed clock: of two events at one instant a script would have the other one first.
 */
export function instantAfter(time: number, acts: readonly Act[]): number {
  const taken = new Set(acts.flatMap(({ at, mendedAfter = 0 }) => [at % 1000, (at + mendedAfter) % 1000]));
  const first = Math.round(time * 1000) + 1;
  let instant = first;
  while ((instant % 100 === 0 || taken.has(instant % 1000)) && instant < first + 1000) instant++;
  return instant;
}

/** A failure replaces what was to be done to its part while it lasts, from the second before it on. */
export function withAct(acts: readonly Act[], act: Act): Act[] {
  const isReplaced = ({ part, at }: Act) =>
    act.verb === "fail" && part === act.part && at > act.at - 1000 && secondsOf(at) <= endOfAct(act);
  return [...acts.filter((one) => !isReplaced(one)), act];
}

/** In the order of their times. */
export function stepsOf(acts: readonly Act[]): Step[] {
  return acts
    .flatMap((act): Step[] => {
      const step = {
        time: secondsOf(act.at),
        verb: act.verb,
        part: act.part,
        duration: secondsOf(act.lasts),
      };
      return act.mendedAfter === undefined ? [step] : [step, { ...step, verb: "mend", time: endOfAct(act) }];
    })
    .sort((a, b) => a.time - b.time);
}

/** Until when two histories with these acts are the same, s; Infinity if they are throughout. */
export function sameUntil(one: readonly Act[], other: readonly Act[]): number {
  const [a, b] = [stepsOf(one), stepsOf(other)];
  let i = 0;
  while (i < a.length && JSON.stringify(a[i]) === JSON.stringify(b[i])) i++;
  return Math.min(a[i]?.time ?? Infinity, b[i]?.time ?? Infinity) - 0.0005;
}

/** What is never mended lasts as long as the whole history, `horizon` s: without `for` an instance would only crash. */
export function scriptOf(acts: readonly Act[], horizon: number): Record<string, string>[] {
  return acts
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, verb, part, lasts, mendedAfter }) => ({
      at: written(at),
      [verb]: part,
      ...(verb === "fail" && { for: written(mendedAfter ?? lasts ?? Math.ceil(horizon * 1000)) }),
    }));
}
