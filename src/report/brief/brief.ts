/** An answer on one screen, as plain data: the terminal, Markdown and the page show the same. */
import type { Verdict } from "../../experiment/metrics/service/objective.ts";
import type { Formatted } from "../../format/format.ts";

export type Brief = readonly Block[];

export type Block = Table | Sentences;

export interface Table {
  /** For those who cannot see it. */
  readonly caption: string;
  readonly heads: readonly string[];
  /** The first cell names its row. */
  readonly rows: readonly (readonly Cell[])[];
}

export interface Sentences {
  readonly sentences: readonly Sentence[];
}

export interface Sentence {
  readonly text: string;
  /** It is something to look into. */
  readonly tone?: "bad" | "warn";
}

export interface Cell extends Formatted {
  readonly tone?: "good" | "bad" | "warn";
}

export const VERDICTS = {
  met: { estimate: "met", interval: "", tone: "good" },
  missed: { estimate: "not met", interval: "", tone: "bad" },
  undecided: { estimate: "undecided", interval: "", tone: "warn" },
} as const satisfies Record<Verdict, Cell>;

export type Column<Thing> = readonly [head: string, cellOf: (thing: Thing) => Cell | string | undefined];

/** A row for each thing, without the columns that have nothing; no table where nothing but names would be left. */
export function tableOf<Thing>(
  caption: string,
  things: readonly Thing[],
  columns: readonly Column<Thing>[],
): Table[] {
  const used = columns.filter(([, cellOf]) => things.some((thing) => cellOf(thing) !== undefined));
  const cell = (value: Cell | string = "") =>
    typeof value === "string" ? { estimate: value, interval: "" } : value;
  const rows = things.map((thing) => used.map(([, cellOf]) => cell(cellOf(thing))));
  return used.length < 2 ? [] : [{ caption, heads: used.map(([head]) => head), rows }];
}

/** None of none. */
export function paragraphOf(sentences: readonly Sentence[]): Sentences[] {
  return sentences.length === 0 ? [] : [{ sentences }];
}
