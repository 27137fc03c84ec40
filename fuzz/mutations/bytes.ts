/** Mutates files at the byte level, without regard to their format. */
import type { Random } from "../random.ts";
import { CONTROL_SEQUENCES, oddText } from "./odd-values.ts";

const SIGNS = [
  ": ",
  "\n",
  "\r",
  "  ",
  "\t",
  "- ",
  "? ",
  "{",
  "}",
  "[",
  "]",
  ",",
  ";",
  '"',
  "'",
  "#",
  "|",
  "\ufeff",
  "---\n",
];
const OF_YAML = [
  "&a ",
  "*a",
  "<<: ",
  "!!binary ",
  "!!set ",
  "!!omap ",
  "!!timestamp ",
  "!x ",
  "%YAML 1.1\n---\n",
];

/**
 * A YAML "billion laughs" payload, in which each line expands to nine times the values of the previous line.
 */
const BOMB = Array.from({ length: 12 }, (_, i) => `\nb${i + 1}: &b${i + 1} {<<: [${`*b${i}, `.repeat(9)}]}`);

type Damage = (bytes: Buffer, at: number, random: Random) => Buffer;

function spliced(bytes: Buffer, at: number, count: number, put: Buffer | string): Buffer {
  return Buffer.concat([bytes.subarray(0, at), Buffer.from(put), bytes.subarray(at + count)]);
}

const DAMAGES: readonly (readonly [number, Damage])[] = [
  [6, (bytes, at, random) => spliced(bytes, at, 1, Buffer.of(bytes[at] ^ (1 << random.below(8))))],
  [2, (bytes, at) => bytes.subarray(0, at)],
  [2, (bytes, at, random) => spliced(bytes, at, random.below(40), "")],
  [
    2,
    (bytes, at, random) =>
      spliced(bytes, at & ~3, 4, Buffer.from(random.pick(["ffffff7f", "ffffffff", "00000000"]), "hex")),
  ],
  [
    2,
    (bytes, at, random) => spliced(bytes, at, 0, bytes.subarray(random.below(bytes.length)).subarray(0, 80)),
  ],
  [
    4,
    (bytes, at, random) =>
      spliced(bytes, at, random.below(3), random.pick([...SIGNS, ...OF_YAML, ...CONTROL_SEQUENCES])),
  ],
  [2, (bytes, at, random) => spliced(bytes, at, 0, oddText(random))],
  [
    0.3,
    (bytes, at, random) =>
      spliced(bytes, at, 0, random.pick(["[", "{a: ", "- ", "? ", '"', "\n"]).repeat(10_000)),
  ],
  [0.2, (bytes) => spliced(bytes, bytes.length, 0, `\nb0: &b0 {a: 1}${BOMB.join("")}`)],
  [0.2, (bytes) => Buffer.from(`\ufeff${bytes}`, "utf16le")],
];

export function damaged(bytes: Buffer | string, random: Random): Buffer {
  let now: Buffer = Buffer.from(bytes);
  random.repeat(() => {
    now = random.weighted(DAMAGES)(now, random.below(now.length), random);
  });
  return now;
}
