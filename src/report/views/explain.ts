/**
 * The output of `quorate explain`. The cited sources of values are long and repeat often, so they become
 * numbered notes.
 */
import { plausibleRangeText } from "../../catalog/sourced-default.ts";
import type { ValueWithUnsettableFlag } from "../../scenario/load/fixed-values.ts";
import { type Blocks, section, table, text } from "../document/document.ts";

const LEGEND =
  "Each note gives the source of a default or the meaning of a value that you set. A note is printed once, below the first table that refers to it.";

export function explainView(values: readonly ValueWithUnsettableFlag[]): Blocks {
  const sections = new Map<string, ValueWithUnsettableFlag[]>();
  for (const row of values) {
    const rows = sections.get(row.section);
    if (rows === undefined) sections.set(row.section, [row]);
    else rows.push(row);
  }
  const noteNumbers = new Map<string, string>();
  return [text(LEGEND), [...sections].map(([path, rows]) => valuesSection(path, rows, noteNumbers))];
}

/**
 * Builds the table of values under `path`. Footnotes that no earlier table used are numbered and added to
 * `noteNumbers`.
 */
function valuesSection(
  path: string,
  rows: readonly ValueWithUnsettableFlag[],
  noteNumbers: Map<string, string>,
): Blocks {
  const isInternal = /\.policies(\.\w+)?$/.test(path);
  const newNotes: string[] = [];
  const noteNumberOf = (row: ValueWithUnsettableFlag): string | undefined => {
    const note = noteOf(row, isInternal);
    if (note !== "" && !noteNumbers.has(note)) {
      noteNumbers.set(note, `[${noteNumbers.size + 1}]`);
      newNotes.push(`${noteNumbers.get(note)} ${note}`);
    }
    return noteNumbers.get(note);
  };
  const title = path || "scenario";
  const values = table(title, rows, [
    [isInternal ? "parameter" : "key", (row) => (path === "" ? row.path : row.path.slice(path.length + 1))],
    ["value", ({ value }) => value],
    [
      "origin",
      ({ origin }) => ({
        estimate: origin,
        interval: "",
        tone: origin === "assumption" ? "warn" : undefined,
      }),
    ],
    ["path", ({ fixed }) => fixed && !isInternal && "fixed"],
    ["note", noteNumberOf],
  ]);
  const heading = isInternal ? `${title} (fixed internal parameters, not scenario keys)` : title;
  return section({ title: heading }, values, text(...newNotes));
}

/**
 * Returns a value's footnote: its source, or its meaning if it has no source. An internal parameter gets
 * both, because the user cannot look up its meaning in the docs.
 */
function noteOf(
  { origin, source, range, meaning, standsFor, setWith }: ValueWithUnsettableFlag,
  isInternal: boolean,
): string {
  const label = origin === "assumption" ? "Assumption" : "Source";
  const description = isInternal && source && meaning ? `${meaning}. ${label}: ${source}` : source || meaning;
  return [
    description,
    range && plausibleRangeText(range),
    standsFor && `Resolves to ${standsFor}`,
    setWith && `Set it with ${setWith}`,
  ]
    .filter(Boolean)
    .join(". ");
}
