/** Provides hostile and extreme values for fuzzing. */
import type { Random } from "../random.ts";

/**
 * A canary file next to each fuzz case's folder. Its content, `words`, must never appear in a command's
 * output.
 */
export const SECRET = { file: "secret.csv", words: "hunter2" };

/**
 * Terminal control sequences that clear the screen, set the title, change the color, overwrite text or
 * reverse its direction.
 */
export const CONTROL_SEQUENCES = [
  "\u001b[2J",
  "\u001b]0;x\u0007",
  "\u001b[31m",
  "\r\u001b[2K",
  "\u009b2J",
  "\u202e",
  "\u2067",
  "\0",
  "\b",
];

const NUMBERS = [0, 0, 1, 1, 2, 3, 7, 40, -1, 0.5, 1e-9, 1e-300, 1e9, 2 ** 31, 2 ** 53, 1e308];

const ODD_TEXTS = [
  ...[
    "",
    " ",
    "none",
    "never",
    "all",
    "rest",
    "unlimited",
    "NaN",
    "constructor",
    "__proto__",
    "toString",
    "length",
  ],
  ...[
    "a/b",
    "a|b",
    "a.b",
    "a\nb",
    '"',
    "\ud800",
    "💥",
    "<script>",
    "0s",
    "1ms",
    "1e9y",
    "0%",
    "100%",
    "0s..0s",
    "1s..1e9y",
  ],
  ...[
    "0 of host",
    "1 of host + host",
    "a1..a99999",
    "a0..a999999999",
    "9999-12-31T23:59Z",
    "0000-00-00",
    "1970-01-01T00:00Z",
  ],
  ...[`../${SECRET.file}`, "/dev/zero", "/dev/stdin", ".", ...CONTROL_SEQUENCES],
];

const ODD_VALUES = [
  null,
  true,
  false,
  Number.NaN,
  Number.POSITIVE_INFINITY,
  [],
  {},
  [[]],
  [{}],
  [null],
  { x: 1 },
];

/** Fragments that can cause catastrophic backtracking in regular expressions when they are repeated. */
const REPEATED = [
  "1",
  " ",
  "1 ",
  "1h",
  "a",
  "a1",
  "1..",
  ".",
  "-1",
  "1 of ",
  " for ",
  "a + ",
  '"',
  "\\",
  ",",
  "€",
  "\u202e",
];

export function oddText(random: Random): string {
  if (random.chance(0.8)) return random.pick(ODD_TEXTS);
  const fragment = random.pick(REPEATED);
  return `${fragment.repeat(random.pick([190, 490, 990, 50_000]) / fragment.length)}${random.pick(["", "!", "h", "..x"])}`;
}

export function oddValue(random: Random): unknown {
  if (random.chance(0.5)) return oddText(random);
  return structuredClone(random.pick([...ODD_VALUES, ...NUMBERS]));
}

const DURATION = /[\d.]+ ?(ms|s|min|m|h|d|w|y)\b/;
const DURATIONS = ["0s", "0s", "1e-300s", "1us", "1ms", "1s", "1m", "1h", "3d", "1y", "1e9y", "1e300y"];

/**
 * Returns an extreme value with the same type and kind of unit as `value`, so that it often passes
 * validation.
 */
export function extremeOf(value: unknown, random: Random): unknown {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return random.pick(NUMBERS);
  if (typeof value !== "string") return oddValue(random);
  if (random.chance(0.05)) return { unknown: `${extremeOf(value, random)}..${value}` };
  if (DURATION.test(value)) return value.replace(DURATION, random.pick(DURATIONS));
  if (value.includes("%"))
    return value.replace(/[\d.]+/, random.pick(["0", "1e-300", "1", "50", "99.9999999999999", "100"]));
  return /\d/.test(value)
    ? value.replace(/[\d.]+/, String(random.pick(NUMBERS)))
    : value + random.pick(CONTROL_SEQUENCES);
}
