/** The output of `quorate import`: what was written and, after an earlier import, what changed. */
import type { Difference } from "../../analysis/study/differences/difference.ts";
import type { Estate } from "../../import/write/estate.ts";
import { formatDurationChange } from "../../text/format/format.ts";
import { joined } from "../../text/format/joined.ts";
import { DURATION_UNIT_SCALE, formatRoughValue, joinEstimateAndInterval } from "../../text/format/rough.ts";
import { type Blocks, code, list, section, text, warningToneLine } from "../document/document.ts";
import { callGraphSection } from "./call-graph.ts";

export interface ImportResult {
  readonly estate: Estate;
  readonly estateFile: string;
  /** The copy of an earlier estate with edits, and the file in which such edits last. */
  readonly edits?: { readonly copy: string; readonly scenarioFile: string };
  /** Remarks to print about the scenario file and about the comparison with the previous import. */
  readonly remarks: readonly string[];
  readonly warnings: readonly string[];
  /** The comparison with the previous import; absent if there is none. */
  readonly comparison?: ImportComparison;
  /** The command to run next. */
  readonly next: string;
}

export interface ImportComparison {
  readonly changes: readonly string[];
  /** For each service, the new expected downtime per year minus the previous one. */
  readonly differences: readonly Difference[];
  /**
   * The regressions since the previous import, such as new single points of failure, that make the command
   * fail.
   */
  readonly failures: readonly string[];
}

const CHANGES_MAX = 5;
const SERVICES_MAX = 3;
const WARNINGS_MAX = 2;

export function importView({
  estate,
  estateFile,
  edits,
  remarks,
  warnings,
  comparison,
  next,
}: ImportResult): Blocks {
  const shownWarnings = truncateWithCount(
    warnings,
    WARNINGS_MAX,
    "warnings (run quorate validate to list them)",
  );
  return [
    comparison && comparisonBlocks(comparison),
    text(
      `Wrote ${estateFile}: ${estate.summary}.`,
      estate.leftOut !== "" && `Excluded VMs: ${estate.leftOut}.`,
      edits &&
        warningToneLine(
          `The previous ${estateFile} may have been edited, so it is kept as ${edits.copy}. Move your edits to ${edits.scenarioFile}, which no import changes.`,
        ),
      ...remarks,
    ),
    comparison?.changes.length !== 0 && callGraphSection(estate.graph),
    text(...[...estate.checks, ...shownWarnings].map(warningToneLine)),
    section({ title: "Next step" }, code(next)),
  ];
}

/** Replaces the items after the first `limit` with their count, unless that would hide only one item. */
export function truncateWithCount(items: readonly string[], limit: number, noun: string): readonly string[] {
  if (items.length <= limit + 1) return items;
  return [...items.slice(0, limit), `${items.length - limit} more ${noun}.`];
}

function comparisonBlocks({ changes, differences, failures }: ImportComparison): Blocks {
  if (changes.length === 0) return text("Nothing has changed since the last import.");
  return [
    section(
      { title: "Changes since the last import" },
      list(truncateWithCount(changes, CHANGES_MAX, "changes")),
    ),
    section({ title: "Change in expected downtime per year (95 % CI)" }, list(downtimeItems(differences))),
    failures.length > 0 && text({ text: `Check failed: ${joined(failures)}.`, tone: "bad" }),
  ];
}

/**
 * Lists the significant changes in downtime, largest increase first. The other services are summarized by a
 * range that covers all their confidence intervals, such as "within ±2 min".
 */
function downtimeItems(differences: readonly Difference[]): string[] {
  const significant = differences
    .filter(({ lower, upper }) => lower > 0 || upper < 0)
    .sort((a, b) => b.estimate - a.estimate);
  const items = significant.map(
    (change) => `${change.service}: ${joinEstimateAndInterval(formatDurationChange(change))}`,
  );
  const others = differences.filter((difference) => !significant.includes(difference));
  const bound = Math.max(0, ...others.flatMap(({ lower, upper }) => [-lower, upper]));
  const within =
    bound > 0 && Number.isFinite(bound) ? ` (within ±${formatRoughValue(bound, DURATION_UNIT_SCALE)})` : "";
  const services = significant.length > 0 ? "the other services" : "any service";
  const subject = others.length === 1 ? others[0].service : services;
  return [
    ...truncateWithCount(items, SERVICES_MAX, "services differ significantly"),
    ...(others.length === 0 ? [] : [`No significant difference for ${subject}${within}.`]),
  ];
}
