/**
 * Formats YAML in a handwritten style: one entry per line, with a trailing comment, wrapped at 120 columns.
 */
import { Document } from "yaml";
import { isMap, type RawMap } from "../../scenario/paths.ts";
import { GIB } from "../inventory.ts";

const WIDTH = 120;

/** The maximum length of a string value in a scenario, in characters. */
const TEXT_MAX = 500;

/**
 * Formats `key: value` at the indentation level `depth`, with `remark` as a comment. Without a value, the
 * line opens a nested YAML block. Undefined values in a map are omitted.
 */
export function yamlEntryLines(depth: number, key: string, value?: unknown, remark?: string): string[] {
  const indent = "  ".repeat(depth);
  const text = `${indent}${flowYaml(key)}:${value === undefined ? "" : ` ${flowYaml(value)}`}`;
  const lines = wrapPieces(text.split(/(?<=[,+]) /), `${indent}    `);
  if (remark === undefined) return lines;
  const behind = `${text}   # ${remark}`;
  return behind.length <= WIDTH ? [behind] : [...yamlCommentLines(depth, remark), ...lines];
}

/**
 * Formats `text` as wrapped comment lines. `hanging` is the extra indentation of every line after the first.
 */
export function yamlCommentLines(depth: number, text: string, hanging = "", mark = "#"): string[] {
  const start = `${"  ".repeat(depth)}${mark}`;
  return wrapPieces([start, ...text.split(" ")], `${start} ${hanging}`).map((line) => line.trimEnd());
}

/** Formats the YAML entry `key: ["a", "b"]`, with each of `texts` quoted, as wrapped lines. */
export function yamlQuotedListLines(depth: number, key: string, texts: readonly string[]): string[] {
  const indent = "  ".repeat(depth);
  const items = texts.map(
    (text, i) => `${i === 0 ? "[" : ""}${JSON.stringify(text)}${i < texts.length - 1 ? "," : "]"}`,
  );
  return wrapPieces([`${indent}${key}:`, ...items], `${indent}    `);
}

/**
 * Formats the YAML entry `key: "text"` as wrapped lines. YAML reads each line break from wrapping as one
 * space.
 */
export function yamlQuotedEntryLines(depth: number, key: string, text: string): string[] {
  const indent = "  ".repeat(depth);
  return wrapPieces([`${indent}${key}:`, ...JSON.stringify(text).split(/(?<=\S) (?=\S)/)], `${indent}    `);
}

function wrapPieces([first, ...others]: readonly string[], indent: string): string[] {
  const lines = [first];
  for (const piece of others) {
    if (lines[lines.length - 1].length + 1 + piece.length <= WIDTH) lines[lines.length - 1] += ` ${piece}`;
    else lines.push(`${indent}${piece}`);
  }
  return lines;
}

/** Formats a value in YAML flow style, on one line. */
export function flowYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowYaml).join(", ")}]`;
  // The YAML library does not quote these characters in a standalone string, but they would end the value
  // inside a flow list or map.
  if (typeof value === "string" && /[,[\]{}\n]/.test(value)) return JSON.stringify(value);
  if (!isMap(value)) return new Document(value).toString({ lineWidth: 0 }).trimEnd();
  const defined = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return `{${defined.map(([key, inner]) => `${flowYaml(key)}: ${flowYaml(inner)}`).join(", ")}}`;
}

/** Rounds a number to three significant digits, but keeps all digits before the decimal point. */
export function roundToThreeDigits(number: number, round = Math.round): number {
  const scale = 10 ** Math.max(0, 2 - Math.floor(Math.log10(number || 1)));
  return round(Number((number * scale).toFixed(6))) / scale;
}

export function formatGib(bytes: number, round = Math.round): string {
  return `${Math.max(0.001, roundToThreeDigits(bytes / GIB, round))}GiB`;
}

/**
 * Formats a k-of-n requirement in scenario syntax, as `80% of a + b`, or as `{80% of: [a, b]}` if that string
 * would be too long.
 */
export function kOfNText(amount: string, names: readonly string[]): string | RawMap {
  const text = `${amount} of ${names.join(" + ")}`;
  return text.length <= TEXT_MAX ? text : { [`${amount} of`]: names };
}

/**
 * Returns the element of a single-element list, undefined for an empty list, and otherwise the list itself.
 */
export function scalarOrList<T>(items: readonly T[]): T | readonly T[] | undefined {
  return items.length > 1 ? items : items[0];
}
