/**
 * Shows the gaps of an import alongside a command's results, either as a one-line summary or as a full
 * section.
 */
import { escapeAndTruncate } from "../../text/visible.ts";
import { type Warning, warningCategoryOf } from "../../warnings/warning.ts";
import {
  type Document,
  list,
  quietLine,
  type Section,
  section,
  type TextLine,
  text,
  warningToneLine,
} from "../document/document.ts";
import { caveatLines } from "./caveats.ts";

/** The longest line that fits an 80-column terminal after the warning mark, in characters. */
const LINE_MAX = 76;
const HOW_TO_CLOSE =
  "Follow the remedy of each gap. If the gap remains or does not matter, accept it with gaps: {NAME: accepted}.";

export function isImportGapWarning(warning: Warning): boolean {
  return warningCategoryOf(warning) === "import";
}

/**
 * Returns the import gaps that concern any of `services` or no particular service. Returns all gaps if
 * `services` is omitted.
 */
function gapsAmong(warnings: readonly Warning[], services?: readonly string[]): Warning[] {
  const wanted = services && new Set(services);
  return warnings.filter(
    ({ code, parts }) =>
      code === "import-gap" && (!wanted || parts.length === 0 || parts.some((name) => wanted.has(name))),
  );
}

/**
 * Returns the short label of an import gap. For data stores that the results leave out, the label also names
 * those stores.
 */
function labelOf({ figures: { gap, objects } }: Warning): string {
  return gap === "unreached-stores" ? `${gap} (${escapeAndTruncate(String(objects), 18)})` : String(gap);
}

/**
 * Returns a warning that names as many import gaps as fit on one line. `where` tells the reader where to find
 * the full list.
 */
export function importGapsLine(
  warnings: readonly Warning[] = [],
  where = "quorate explain",
  services?: readonly string[],
): TextLine | undefined {
  const names = [...new Set(gapsAmong(warnings, services).map(labelOf))];
  if (names.length === 0) return undefined;
  const lineWith = (count: number): string =>
    `Import gaps: ${names.slice(0, count).join(", ")}${count < names.length ? ` and ${names.length - count} more` : ""} (see ${where}).`;
  return warningToneLine([3, 2].map(lineWith).find(({ length }) => length <= LINE_MAX) ?? lineWith(1));
}

/** Returns `document` with the caveats and the one-line summary of import gaps above its other blocks. */
export function withCaveatsAndGaps(
  { title, blocks }: Document,
  warnings: readonly Warning[] | undefined,
): Document {
  return { title, blocks: [text(...caveatLines(warnings), importGapsLine(warnings)), blocks] };
}

export function importGapsSection(
  warnings: readonly Warning[] = [],
  prefix = "",
  services?: readonly string[],
): Section | undefined {
  const messages = [...new Set(gapsAmong(warnings, services).map(({ message }) => message))];
  if (messages.length === 0) return undefined;
  return section(
    { id: `${prefix}import-gaps`, title: "Import gaps" },
    list(messages),
    text(quietLine(HOW_TO_CLOSE)),
  );
}

/**
 * Returns, as one line, the warnings about how much of the downtime of `service` comes from inferred or
 * assumed calls between services.
 */
export function inferredCallsWarningLine(
  warnings: readonly Warning[] = [],
  service?: string,
): string | undefined {
  const own = warnings.filter(
    ({ code, parts }) => ["assumed-downtime", "costliest-call"].includes(code) && parts[0] === service,
  );
  return own.map(({ message }) => message).join(" ") || undefined;
}
