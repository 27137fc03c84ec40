/**
 * Represents the faults that a user injects into a live simulation, and converts them to scenario script
 * entries.
 */
import { parseNumberWithUnit } from "../../text/units.ts";

/** An action that the user can apply to a component: failing it, or starting maintenance on it. */
export interface UserAction {
  readonly verb: "fail" | "maintain";
  /** The full name of a host, instance or domain. */
  readonly part: string;
  /** The duration of the failure, in whole milliseconds. By default, it lasts until the user repairs it. */
  readonly lasts?: number;
}

/** A user action that has been applied at a specific simulated time. */
export interface InjectedFault extends UserAction {
  /** The simulated time of the action, in whole milliseconds. */
  readonly at: number;
  /** The time from the failure until the user repaired it, in whole milliseconds. */
  readonly repairedAfter?: number;
}

/**
 * One failure, maintenance or repair that the user applies to a simulated component. `time` and `duration`
 * are in seconds.
 */
export interface Intervention {
  readonly time: number;
  readonly verb: UserAction["verb"] | "repair";
  readonly part: string;
  readonly duration: number;
}

const UNITS = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["m", 60_000],
] as const;

/** Formats a number of milliseconds as a scenario duration, such as `30d4h5m3.001s`. */
function scriptDuration(milliseconds: number): string {
  let text = "";
  let left = milliseconds;
  for (const [unit, size] of UNITS) {
    if (left >= size) text += `${Math.floor(left / size)}${unit}`;
    left %= size;
  }
  return left > 0 || text === "" ? `${text}${left / 1000}s` : text;
}

/**
 * Converts whole milliseconds to seconds with the same rounding as the script parser. Returns Infinity if
 * `milliseconds` is undefined.
 */
export function scriptSecondsFromMilliseconds(milliseconds: number | undefined): number {
  if (milliseconds === undefined) return Infinity;
  const parsed = parseNumberWithUnit(scriptDuration(milliseconds), "duration");
  if ("problem" in parsed) throw new RangeError(parsed.problem);
  return parsed.value;
}

/** Returns whether `fault` happens at all. An edit can shorten the `horizon`, which is in seconds. */
export function isWithinHorizon({ at }: InjectedFault, horizon: number): boolean {
  return scriptSecondsFromMilliseconds(at) < horizon;
}

/** Returns the time at which an injected failure ends, in seconds. */
export function endOfFault({ at, lasts, repairedAfter }: InjectedFault): number {
  return scriptSecondsFromMilliseconds(at) + scriptSecondsFromMilliseconds(repairedAfter ?? lasts);
}

/**
 * Returns the time, in milliseconds, for a new user action just after `time` (in seconds). The result avoids
 * ties with other events, which could run in a different order when the session is exported and replayed. It
 * skips multiples of 100 ms, where periodic timers fire. It also skips the millisecond offsets, such as .001,
 * that other actions and repairs use.
 */
export function nextUnusedActionTimeMs(time: number, faults: readonly InjectedFault[]): number {
  const taken = new Set(
    faults.flatMap(({ at, repairedAfter = 0 }) => [at % 1000, (at + repairedAfter) % 1000]),
  );
  const first = Math.round(time * 1000) + 1;
  let instant = first;
  while ((instant % 100 === 0 || taken.has(instant % 1000)) && instant < first + 1000) instant++;
  return instant;
}

/**
 * Returns a copy of `faults` with the user action `fault` added. If `fault` fails a component, it replaces
 * the existing actions on that component that start during this failure or less than 1 s before it.
 */
export function withInjectedFault(faults: readonly InjectedFault[], fault: InjectedFault): InjectedFault[] {
  const isReplaced = ({ part, at }: InjectedFault) =>
    fault.verb === "fail" &&
    part === fault.part &&
    at > fault.at - 1000 &&
    scriptSecondsFromMilliseconds(at) <= endOfFault(fault);
  return [...faults.filter((existing) => !isReplaced(existing)), fault];
}

/**
 * Converts the injected `faults` into timed commands for the simulator, in chronological order: one to start
 * each fault, and one for its repair if it has one.
 */
export function interventionsOf(faults: readonly InjectedFault[]): Intervention[] {
  return faults
    .flatMap((fault): Intervention[] => {
      const step = {
        time: scriptSecondsFromMilliseconds(fault.at),
        verb: fault.verb,
        part: fault.part,
        duration: scriptSecondsFromMilliseconds(fault.lasts),
      };
      return fault.repairedAfter === undefined
        ? [step]
        : [step, { ...step, verb: "repair", time: endOfFault(fault) }];
    })
    .sort((a, b) => a.time - b.time);
}

/**
 * Returns the time in seconds up to which two lists of faults produce the same timeline, or Infinity if they
 * never diverge.
 */
export function faultsDivergeAt(first: readonly InjectedFault[], second: readonly InjectedFault[]): number {
  const [a, b] = [interventionsOf(first), interventionsOf(second)];
  let i = 0;
  while (i < a.length && JSON.stringify(a[i]) === JSON.stringify(b[i])) i++;
  return Math.min(a[i]?.time ?? Infinity, b[i]?.time ?? Infinity) - 0.0005;
}

/**
 * Converts `faults` to script entries. A failure that is never repaired gets `horizon`, in seconds, as its
 * duration (the key `for`). Without a duration, a failed instance would restart instead of staying down.
 */
export function scriptEntriesOf(faults: readonly InjectedFault[], horizon: number): Record<string, string>[] {
  return faults
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, verb, part, lasts, repairedAfter }) => ({
      at: scriptDuration(at),
      [verb]: part,
      ...(verb === "fail" && { for: scriptDuration(repairedAfter ?? lasts ?? Math.ceil(horizon * 1000)) }),
    }));
}
