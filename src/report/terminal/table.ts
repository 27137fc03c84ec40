/** Labels, estimates and intervals of a report as aligned columns that fit a terminal. */
import Table from "cli-table3";
import type { Formatted } from "../../format/format.ts";
import type { Appearance } from "./appearance.ts";
import { wrap } from "./wrap.ts";

/** What a row of the result shows; `bar` is drawn after the interval where there is room, 0..1. */
export interface Row extends Formatted {
  readonly label: string;
  readonly bar?: number;
}

const BAR_WIDTH = 7;

const NO_LINES = {
  top: "",
  "top-mid": "",
  "top-left": "",
  "top-right": "",
  bottom: "",
  "bottom-mid": "",
  "bottom-left": "",
  "bottom-right": "",
  left: "",
  "left-mid": "",
  mid: "",
  "mid-mid": "",
  right: "",
  "right-mid": "",
  middle: " ",
};

/** Columns of the same width in every section, so that the numbers of a page line up. */
const LABEL_WIDTH = 26;
const ESTIMATE_WIDTH = 15;
const INTERVAL_WIDTH = 27;

/** A label on as many lines as it takes, each indented as the first one is. */
function wrapped(label: string, width: number): string {
  const text = label.trimStart();
  const indent = label.slice(0, label.length - text.length);
  return wrap(text, width - indent.length)
    .map((line) => `${indent}${line}`)
    .join("\n");
}

/** An interval that is too long is broken between its bounds. */
export function intervalLines(interval: string, width: number): string[] {
  return interval.length > width ? interval.split(/(?<=…) /) : [interval];
}

/** Rows as aligned columns, indented by two. No digit is cut off, however many nines there are. */
export function table(rows: readonly Row[], { colors, width }: Appearance): string {
  const estimateWidth = Math.max(ESTIMATE_WIDTH, ...rows.map(({ estimate }) => estimate.length));
  const numbersWidth = 2 + estimateWidth + 1 + INTERVAL_WIDTH;
  const labelWidth = Math.max(12, Math.min(LABEL_WIDTH, width - numbersWidth - 1));
  const hasBars = width >= labelWidth + 1 + numbersWidth + 1 + BAR_WIDTH;
  const lines = new Table({
    chars: NO_LINES,
    style: { "padding-left": 0, "padding-right": 0, head: [], border: [], compact: true },
    colWidths: [labelWidth, estimateWidth, INTERVAL_WIDTH, null],
  });
  for (const { label, estimate, interval, bar } of rows) {
    const drawn = hasBars && bar !== undefined ? colors.cyan("█".repeat(Math.round(bar * BAR_WIDTH))) : "";
    const bounds = intervalLines(interval, INTERVAL_WIDTH).flatMap((line) => wrap(line, INTERVAL_WIDTH));
    lines.push([
      wrapped(label, labelWidth),
      estimate,
      bounds.map((line) => colors.dim(line)).join("\n"),
      drawn,
    ]);
  }
  return lines
    .toString()
    .split("\n")
    .map((line) => `  ${line}`.trimEnd())
    .join("\n");
}
