/** The warnings of one or several runs, as every output lists them. */

import { studyWarnings } from "../../analysis/study/warnings.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import { isManagementPlaneName } from "../../scenario/schema/management.ts";
import { engineMismatchNotice, type StoredProvenance } from "../../storage/provenance.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { WarningCode } from "../../warnings/catalog.ts";
import { formatWarningLine, isCaveat, type Warning } from "../../warnings/warning.ts";
import {
  type Blocks,
  quietLine,
  section,
  type TextBlock,
  type TextLine,
  text,
  warningToneLine,
} from "../document/document.ts";
import { withCopiesMerged } from "./copies.ts";
import { importGapsSection, isImportGapWarning } from "./import-gaps.ts";
import { groupSimilarWarnings, mergedWarning, type WarningOccurrence } from "./merged-warnings.ts";
import { isPrecisionWarning, precisionShortfallLines } from "./shortfall.ts";

/**
 * Lists each warning once, except those about import gaps or precision (see `precisionShortfallLines`). If
 * the runs differ in their warnings, each line names the runs to which it applies. `style` is one of:
 * - `merged`: warnings that differ only in names or figures share a line.
 * - `varied`: like `merged`, but ordered so that one line of each kind of warning comes first.
 * - `separate`: only identical warnings share a line.
 */
export function warningLines(
  runs: readonly Result[],
  style: "merged" | "varied" | "separate" = "merged",
): TextLine[] {
  const scenarios = runs.map(({ run: { scenario, diagnostics } }) => ({
    ...scenario,
    diagnostics: withCopiesMerged(
      diagnostics.filter((warning) => !isPrecisionWarning(warning) && !isImportGapWarning(warning)),
    ),
  }));
  const groups = groupSimilarWarnings(scenarios).flatMap((similar) =>
    style === "separate"
      ? groupByKey(similar, ({ warning }) => formatWarningLine(warning)).map(([, same]) => same)
      : [similar],
  );
  // Single points of failure that a placement rule would prevent count as a separate kind of warning.
  const kinds = groupByKey(
    groups,
    ([{ warning }]) =>
      `${warning.code} ${warning.figures.advice !== undefined && warning.figures.fix === "rule"}`,
  );
  const ranks = new Map(kinds.flatMap(([, alike]) => alike.map((group, rank) => [group, rank] as const)));
  const order = (group: WarningOccurrence[]): number => 3 * ranks.get(group)! + urgencyOf(group[0].warning);
  const lines = (style === "varied" ? groups.toSorted((a, b) => order(a) - order(b)) : groups).map((group) =>
    mergedWarning(group, scenarios),
  );
  const areCommon = runs.length <= SIDE_BY_SIDE_SCENARIOS_MAX && lines.every(({ scope }) => scope === "all");
  const texts = lines.map(({ scope, text }) => (areCommon ? text : `In ${scope}: ${text}`));
  return [...new Set(texts)].map(warningToneLine);
}

/**
 * Lists the warnings that concern `runs` as a group rather than a single run. A summary never omits these
 * warnings.
 */
export function multiRunWarningLines(runs: readonly Result[]): TextLine[] {
  return studyWarnings(runs).map(({ message }) => warningToneLine(message));
}

export function isAssumedRecoveryWarning({ code }: Warning): boolean {
  return code === "assumed-recovery";
}

/**
 * Returns at most two warning lines, one for restores and one for restarts. Each says that the downtime of
 * services in `shown` depends on an assumed recovery. A management plane is included only if it has an SLO.
 */
export function assumedRecoveryLines(runs: readonly Result[], shown?: readonly string[]): TextLine[] {
  const withSlo = new Set(runs.flatMap(({ run }) => run.objectives.map(({ service }) => service)));
  const matters = (name: string): boolean =>
    (shown?.includes(name) ?? true) && (withSlo.has(name) || !isManagementPlaneName(name));
  return ["restore", "restart"].flatMap((kind) => {
    const isKept = (warning: Warning): boolean =>
      isAssumedRecoveryWarning(warning) && warning.figures.kind === kind && warning.parts.some(matters);
    const [first, ...others] = warningLines(runs.map((result) => withFilteredWarnings(result, isKept)));
    if (first === undefined) return [];
    const more = others.length === 0 ? "" : ` (${others.length} more: --full)`.replace(/(?<=.) /g, "\u00a0");
    return { text: first.text + more };
  });
}

export function warningsOfRuns(runs: readonly Result[]): Warning[] {
  return runs.flatMap(({ run }) => run.diagnostics);
}

export function isSinglePointWarning({ code }: Warning): boolean {
  return ["single-point-of-failure", "single-storage-array", "more-single-points"].includes(code);
}

const URGENT: readonly WarningCode[] = [
  "unplaced-instances",
  "start-cycle",
  "never-repaired",
  "no-services",
  "mistyped-variant-path",
  "mistyped-override",
  "assumed-component",
  "unseen-failure",
  "rebalancer-downtime",
  "assumed-pause",
  "translation-lacks-price",
  "translation-drops-gap",
];

/**
 * Ranks a warning, most urgent first: -1 for an interruption, 0 if it casts doubt on the whole result, 0.5
 * for abandoned drains, 1 for a single point of failure, 3 for a note, and 2 otherwise. An interruption comes
 * first because nothing else shows that a summary is partial.
 */
export function urgencyOf(warning: Warning): number {
  if (warning.code === "interrupted") return -1;
  if (URGENT.includes(warning.code) || isCaveat(warning)) return 0;
  if (warning.code === "broken-rule" && warning.figures.kind === "shared") return 0;
  if (warning.code === "translation-leaves-vms" && warning.figures.services !== "") return 0;
  if (warning.code === "drains-blocked" && Number(warning.figures.abandoned_share) > 0) return 0.5;
  if (warning.code === "translation-prices-hosts") return 1;
  if (warning.code === "translated" || warning.figures.topic !== undefined) return 3;
  return isSinglePointWarning(warning) ? 1 : 2;
}

/** Returns a copy of `result` that has only the warnings for which `isKept` returns true. */
export function withFilteredWarnings(result: Result, isKept: (warning: Warning) => boolean): Result {
  return { ...result, run: { ...result.run, diagnostics: result.run.diagnostics.filter(isKept) } };
}

/** The maximum number of scenarios that are shown side by side. More are summarized as a batch. */
export const SIDE_BY_SIDE_SCENARIOS_MAX = 6;

/** A report collapses its warnings section if it has more warnings than this. */
const WARNINGS_MAX = 8;
export const WARNINGS_ON_SCREEN = 3;

/**
 * Keeps as many warning lines as fit one screen, leaving room for `following` later warnings. The last line
 * kept states how many were omitted.
 */
export function warningLinesForOneScreen(lines: readonly TextLine[], following = 0): readonly TextLine[] {
  const kept = Math.max(1, WARNINGS_ON_SCREEN - following);
  if (lines.length <= kept) return lines;
  const rest = `(${formatCountWithNoun(lines.length - kept, "more warning")}: --full)`.replaceAll(
    " ",
    "\u00a0",
  );
  return [...lines.slice(0, kept - 1), warningToneLine(`${lines[kept - 1].text} ${rest}`)];
}

/** Returns the number of warnings that `--full` and the report list, apart from import gaps. */
export function warningCountOf(runs: readonly Result[]): number {
  const lines = [
    multiRunWarningLines(runs),
    warningLines(runs),
    precisionShortfallLines(runs, undefined, false),
  ];
  return lines.flat().length;
}

/**
 * Builds a report's sections on warnings and import gaps. `resumed` says how `quorate resume` would continue
 * `runs`: together, as a batch, or not at all if no single results folder holds them. `elsewhere` is the
 * number of single points of failure that have a section of their own.
 */
export function warningsSection(
  runs: readonly Result[],
  prefix = "",
  resumed: "together" | "batch" | "none" = "together",
  elsewhere = 0,
): Blocks {
  const target = resumed === "none" ? undefined : { folder: ".", isBatch: resumed === "batch" };
  const lines = [
    ...multiRunWarningLines(runs),
    ...warningLines(runs),
    ...precisionShortfallLines(runs, target, false),
  ];
  const { length } = lines.filter(({ tone }) => tone === "warn");
  const fold = length > WARNINGS_MAX ? "screen" : undefined;
  return [
    section(
      { id: `${prefix}warnings`, title: `Warnings (${length + elsewhere})`, fold },
      text(
        ...lines,
        length > 0 && elsewhere > 0 && quietLine(`"Single points of failure" lists ${elsewhere} of them.`),
      ),
    ),
    importGapsSection(warningsOfRuns(runs), prefix),
  ];
}

/**
 * Returns a warning if any of `runs` was simulated by a different engine version, and otherwise undefined.
 */
export function engineVersionMismatchWarning(runs: readonly StoredProvenance[]): TextBlock | undefined {
  const notices = [...new Set(runs.flatMap((run) => engineMismatchNotice(run) ?? []))];
  const stored = "This report shows the stored figures. Running it again may give different ones.";
  return text(notices.length > 0 && warningToneLine(`${notices.join(" ")} ${stored}`));
}

/** Drops the warning of an interruption from the finished `runs`, if another run shows where it came. */
export function withInterruptionOfUnfinished(
  runs: readonly Result[],
  notRun: readonly string[],
): readonly Result[] {
  const isFinished = ({ run: { replications } }: Result): boolean =>
    replications.finished >= replications.asked;
  if (notRun.length === 0 && runs.every(isFinished)) return runs;
  return runs.map((result) =>
    isFinished(result) ? withFilteredWarnings(result, ({ code }) => code !== "interrupted") : result,
  );
}
