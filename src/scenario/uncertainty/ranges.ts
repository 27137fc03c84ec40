/**
 * Finds what a scenario does not know, `{unknown: 5y..20y}`, and puts numbers in its place before it is read: so any number can be a
 * range, and no type of the language has to know. A share that is a key is written `unknown 5%..20%: rack`.
 */

import { placed, type Source } from "../load/problems.ts";
import { isMap, type Path, pathText, type RawMap } from "../paths.ts";
import { type Finding, Wrong } from "../schema/given.ts";
import { type Range, rangeOf } from "./range.ts";

export interface WrittenRange extends Range {
  readonly path: Path;
  readonly text: string;
  /** Name of the input; ranges of one input move together. */
  readonly input: string;
}

/** By the name of an input: the chance that it is less than it is taken to be. */
export type LevelOf = (input: string) => number;

const AS_KEY = /^unknown\s+(.*\.\..*)$/;

/** Below these a thing may be called "unknown". */
const BY_NAME = ["failures", "domains", "hosts", "instances", "people", "services", "quorum", "in", "cost"];

/** What is written, with a number for each range; the ranges; and what is wrong with them. */
export function withNumbers(written: RawMap, source: Source, levelOf: LevelOf) {
  const ranges: WrittenRange[] = [];
  const findings: Finding[] = [];
  const inputs = new Map<string, string>();
  const numberFor = (text: unknown, path: Path, name: Path, place: Path) => {
    try {
      if (isChosen(path))
        throw new Wrong(
          "this setting cannot be uncertain; specify one value, or try several with quorate sweep",
        );
      // What an alias repeats stands in one place, and is one input.
      const { file, line, column } = placed(source, { path: place, message: "" });
      const spot = `${file}:${line}:${column} ${text}`;
      const input = inputs.get(spot) ?? pathText(name);
      inputs.set(spot, input);
      const range = { ...rangeOf(text, path), path, text: String(text), input };
      ranges.push(range);
      return valueIn(range, levelOf(input));
    } catch (error) {
      if (!(error instanceof Wrong)) throw error;
      findings.push({ path, message: error.message });
      return text;
    }
  };
  const filled = (value: unknown, path: Path): unknown => {
    if (Array.isArray(value)) return value.map((one, i) => filled(one, [...path, i]));
    if (!isMap(value)) return value;
    if (isRange(value, path)) return numberFor(value.unknown, path, inputAt(path), [...path, "unknown"]);
    const entries = Object.entries(value).map(([key, inner], i) => {
      const [, text] = AS_KEY.exec(key) ?? [];
      const own = [...path, key];
      return [
        text === undefined ? key : numberFor(text, own, i === 0 ? path : [...path, i], own),
        filled(inner, own),
      ];
    });
    return Object.fromEntries(entries);
  };
  return { numbers: filled(written, []) as RawMap, ranges, findings };
}

/** As a scenario writes it, in so many digits. */
export function valueIn({ at, unit }: Range, level: number, digits = 6): string | number {
  const number = Number(at(level).toPrecision(digits));
  return unit === "" ? number : `${number}${unit}`;
}

function isRange(value: RawMap, path: Path): boolean {
  const { unknown, ...others } = value;
  if (unknown === undefined || isMap(unknown) || Object.keys(others).length > 0 || path.length === 0)
    return false;
  return /^\s*\d.*\.\./.test(String(unknown)) || !BY_NAME.includes(String(path.at(-1)));
}

function isChosen([top, , key]: Path): boolean {
  return ["horizon", "warmUp", "title"].includes(String(top)) || (top === "services" && key === "objective");
}

/** The median and the percentile of a time are one input: repairs are all longer, or all shorter. */
function inputAt(path: Path): Path {
  return /^(median|mean|p90|p95|exponential)$/.test(String(path.at(-1))) ? path.slice(0, -1) : path;
}
