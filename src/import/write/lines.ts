/** YAML as people write it: a thing on a line, with a comment behind it, and lines of 120 characters at most. */
import { Document } from "yaml";
import { isMap, type RawMap } from "../../scenario/paths.ts";
import { GIB } from "../inventory.ts";

const WIDTH = 120;

/** The longest text that a scenario may hold. */
const TEXT_MAX = 500;

/** `key: value` at a depth; without a value the head of a block. What is undefined in a map is left out. */
export function entry(depth: number, key: string, value?: unknown, remark?: string): string[] {
  const indent = "  ".repeat(depth);
  const text = `${indent}${inFlow(key)}:${value === undefined ? "" : ` ${inFlow(value)}`}`;
  const lines = broken(text.split(/(?<=[,+]) /), `${indent}    `);
  if (remark === undefined) return lines;
  const behind = `${text}   # ${remark}`;
  return behind.length <= WIDTH ? [behind] : [...comment(depth, remark), ...lines];
}

/** `hanging` stands before the text of all lines but the first. */
export function comment(depth: number, text: string, hanging = "", mark = "#"): string[] {
  const start = `${"  ".repeat(depth)}${mark}`;
  return broken([start, ...text.split(" ")], `${start} ${hanging}`).map((line) => line.trimEnd());
}

function broken([first, ...others]: readonly string[], indent: string): string[] {
  const lines = [first];
  for (const piece of others) {
    if (lines[lines.length - 1].length + 1 + piece.length <= WIDTH) lines[lines.length - 1] += ` ${piece}`;
    else lines.push(`${indent}${piece}`);
  }
  return lines;
}

/** A value on one line. */
export function inFlow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inFlow).join(", ")}]`;
  if (!isMap(value)) return new Document(value).toString({ lineWidth: 0 }).trimEnd();
  const said = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return `{${said.map(([key, inner]) => `${inFlow(key)}: ${inFlow(inner)}`).join(", ")}}`;
}

/** Three digits, and all before the point. */
export function short(number: number, round = Math.round): number {
  const scale = 10 ** Math.max(0, 2 - Math.floor(Math.log10(number || 1)));
  return round(Number((number * scale).toFixed(6))) / scale;
}

export function inGib(bytes: number, round = Math.round): string {
  return `${Math.max(0.001, short(bytes / GIB, round))}GiB`;
}

/** How many of some things are needed: `80% of a + b`, or `{80% of: [a, b]}` if that text would be too long. */
export function amountOf(amount: string, names: readonly string[]): string | RawMap {
  const text = `${amount} of ${names.join(" + ")}`;
  return text.length <= TEXT_MAX ? text : { [`${amount} of`]: names };
}

/** A list of one is that one. */
export function oneOrAll<T>(things: readonly T[]): T | readonly T[] | undefined {
  return things.length > 1 ? things : things[0];
}
