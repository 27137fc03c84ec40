/** The answer on one screen of a terminal. */
import { inBrackets } from "../../format/rough.ts";
import type { Brief, Cell, Sentence, Table } from "../brief/brief.ts";
import type { Appearance } from "./appearance.ts";
import { wrap } from "./wrap.ts";

const COLORS = { good: "green", bad: "red", warn: "yellow" } as const;
const GAP = 2;

export function briefText(title: string, brief: Brief, look: Appearance): string {
  return `${wrap(title, look.width).map(look.colors.bold).join("\n")}\n${blocksText(brief, look)}\n`;
}

/** With an empty line between them. */
export function blocksText(brief: Brief, look: Appearance): string {
  const blocks = brief.map((block) =>
    "rows" in block ? tableLines(block, look) : block.sentences.flatMap((one) => sentenceLines(one, look)),
  );
  return blocks.map((lines) => lines.join("\n").replaceAll("\u00a0", " ")).join("\n\n");
}

function sentenceLines({ text, tone }: Sentence, { colors, width }: Appearance): string[] {
  // A number stays with its unit, an interval together.
  const whole = text
    .replace(/(\d) (?=(%|s|min|h|d|[kM]?[A-Z]{3})(?![\w-]))/g, "$1\u00a0")
    .replaceAll(" … ", "\u00a0…\u00a0");
  if (tone === undefined && whole.length <= width) return [whole];
  const mark = tone === undefined ? "" : `${colors[COLORS[tone]]("!")} `;
  return wrap(whole, width - 2).map((line, i) => `${i === 0 ? mark : "  "}${line}`);
}

function tableLines(table: Table, { colors, width }: Appearance): string[] {
  const widths = widthsOf(table, width);
  const beside = (cells: readonly string[][], paint: (text: string, column: number) => string) =>
    Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      cells
        .map(
          ({ [line]: text = "" }, i) =>
            `${text && paint(text, i)}${" ".repeat(widths[i] + GAP - text.length)}`,
        )
        .join("")
        .trimEnd(),
    );
  // Heads end on the same line.
  const heads = beside(
    table.heads.map((head, i) => wrap(head, widths[i]).reverse()),
    colors.dim,
  ).reverse();
  const rows = table.rows.flatMap((row) =>
    beside(
      row.map((cell, i) => cellLines(cell, widths[i])),
      (text, i) => {
        const { tone } = row[i];
        return tone === undefined ? text : colors[COLORS[tone]](text);
      },
    ),
  );
  return [...heads, ...rows];
}

/** An interval that does not fit stands below its estimate. */
function cellLines(cell: Cell, width: number): string[] {
  const isOne = cell.interval === "" || inBrackets(cell).length <= width;
  return (isOne ? [inBrackets(cell)] : [cell.estimate, `(${cell.interval})`]).flatMap((text) =>
    wrap(text, width),
  );
}

/** Heads are broken first; then the cells of the widest column, at their intervals and blanks; at last its words. */
function widthsOf({ heads, rows }: Table, width: number): number[] {
  const longest = (ofHead: (head: string) => string[], ofCell: (cell: Cell) => string[]) =>
    heads.map((head, i) =>
      Math.max(...[...ofHead(head), ...rows.flatMap((row) => ofCell(row[i]))].map(({ length }) => length)),
    );
  const words = (text: string) => text.split(" ");
  const widths = longest(
    (head) => [head],
    (cell) => [inBrackets(cell)],
  );
  const floors = [
    longest(words, (cell) => [inBrackets(cell)]),
    longest(words, ({ estimate, interval }) =>
      interval === "" ? words(estimate) : [estimate, `(${interval})`],
    ),
    heads.map(() => 1),
  ];
  for (const floor of floors) {
    while (widths.reduce((sum, own) => sum + own + GAP, -GAP) > width) {
      const spare = widths.map((own, i) => own - floor[i]);
      if (Math.max(...spare) <= 0) break;
      widths[spare.indexOf(Math.max(...spare))]--;
    }
  }
  return widths;
}
