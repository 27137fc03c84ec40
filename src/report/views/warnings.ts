/** The warnings of one or several runs, as every output lists them. */
import type { Result } from "../../metrics/estimates/result.ts";
import { engineNotice, type StoredProvenance } from "../../storage/provenance.ts";
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import { warningLine } from "../../warnings/warning.ts";
import { type Line, type Section, section, type Text, text, warn } from "../document/document.ts";

const NAMES_MAX = 3;

/** Lists each warning once. If the runs differ in their warnings, each line names the runs that have it. */
export function warningLines(runs: readonly Result[]): Line[] {
  const warnings = runs.flatMap(({ run }) =>
    run.diagnostics.map((warning) => ({ line: warningLine(warning), name: run.scenario.name })),
  );
  const groups = grouped(warnings, ({ line }) => line).map(([line, found]) => ({
    line,
    names: [...new Set(found.map(({ name }) => name))],
  }));
  if (groups.every(({ names }) => names.length === runs.length)) return groups.map(({ line }) => warn(line));
  return groups.map(({ line, names }) =>
    warn(`In ${names.length === runs.length ? "all" : nameList(names, NAMES_MAX)}: ${line}`),
  );
}

/** Above `WARNINGS_MAX` warnings, a summary shows only the first `WARNINGS_KEPT`. */
const WARNINGS_MAX = 8;
const WARNINGS_KEPT = 5;

/** Shortens a long list of warnings, and ends it with `where`, which says where the others are. */
export function firstWarnings(lines: readonly Line[], where: string): readonly Line[] {
  if (lines.length <= WARNINGS_MAX) return lines;
  return [
    ...lines.slice(0, WARNINGS_KEPT),
    warn(`There are ${lines.length - WARNINGS_KEPT} more warnings; ${where}.`),
  ];
}

export function warningsSection(runs: readonly Result[], prefix = ""): Section | undefined {
  const lines = warningLines(runs);
  const fold = lines.length > WARNINGS_MAX ? "screen" : undefined;
  return section({ id: `${prefix}warnings`, title: `Warnings (${lines.length})`, fold }, text(...lines));
}

/** Returns a warning if another engine version made any of the `runs`, and otherwise undefined. */
export function engineBanner(runs: readonly StoredProvenance[]): Text | undefined {
  const notices = [...new Set(runs.flatMap((run) => engineNotice(run) ?? []))];
  const stored = "This report shows the stored figures. Running it again may give different ones.";
  return text(notices.length > 0 && warn(`${notices.join(" ")} ${stored}`));
}
