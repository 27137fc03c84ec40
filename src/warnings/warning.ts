/**
 * Defines `Warning`, the structured form of a warning that all output formats share, with functions to create
 * one and to format it as a line of text.
 */

import type { KeyPath } from "../scenario/paths.ts";
import {
  type FindingCode,
  formatWarningMessage,
  WARNING_CATALOG,
  type WarningCategory,
  type WarningCode,
  type WarningFinding,
} from "./catalog.ts";
import { CAVEAT_WARNINGS } from "./wording/caveat-catalog.ts";
import { NOTE_TOPICS } from "./wording/note-catalog.ts";

export interface Warning {
  /** The identifier of the kind of warning. Codes are stable, whereas messages may be reworded. */
  readonly code: WarningCode;
  /** The names of the components, groups and services concerned. */
  readonly parts: readonly string[];
  /** The values behind the message. Quantities are in SI units, and their keys end in the unit. */
  readonly figures: Readonly<Record<string, number | string>>;
  /** The position of the setting in the scenario file, if the warning is about a setting. */
  readonly location?: WarningLocation;
  readonly message: string;
  /** In a sweep, the numbers of the designs that have the warning. Absent if it is about the whole sweep. */
  readonly designs?: readonly number[];
}

/** A position in a scenario file, counted from 1, and the path of the setting there. */
export interface WarningLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly path: string;
}

/**
 * A warning finding about the scenario setting at `path`. If `atKey` is set, the warning points at the
 * setting's key in the file instead of its value.
 */
export type ScenarioFinding = WarningFinding & { readonly path: KeyPath; readonly atKey?: boolean };

/** Converts a finding to a warning by formatting its message. */
export function toWarning(finding: WarningFinding): Warning {
  const { code, parts, figures } = finding;
  // Store non-finite numbers as strings: JSON cannot represent them, and run.json must read back unchanged.
  const stored = Object.entries(figures ?? {}).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, Number.isFinite(value) ? value : String(value)]],
  );
  const message = formatWarningMessage(finding);
  if (isNoteTopic(code))
    return { code: "note", parts, figures: { topic: code, ...Object.fromEntries(stored) }, message };
  return { code, parts, figures: Object.fromEntries(stored), message };
}

function isNoteTopic(code: FindingCode): code is keyof typeof NOTE_TOPICS {
  return Object.hasOwn(NOTE_TOPICS, code);
}

/**
 * Returns the category of a warning, or undefined if its code is unknown because another release of
 * quorate wrote it.
 */
export function warningCategoryOf({ code }: Warning): WarningCategory | undefined {
  return (Object.keys(WARNING_CATALOG) as WarningCategory[]).find((kind) =>
    Object.hasOwn(WARNING_CATALOG[kind], code),
  );
}

/**
 * Returns `warning` labeled with the name of `variant`, for a warning that applies to that variant of a
 * comparison but not to the baseline.
 */
export function withVariantLabel(warning: Warning, variant: string): Warning {
  const figures = { ...warning.figures, variant };
  return { ...warning, figures, message: `In the variant ${variant}: ${warning.message}` };
}

/** Returns `file:line:column path: message`, or the message alone if the warning has no location. */
export function formatWarningLine({ location, message }: Warning): string {
  if (location === undefined) return message;
  const { file, line, column, path } = location;
  return `${file}:${line}:${column} ${path}: ${message}`;
}

/**
 * Returns `{ diagnostics }` to spread into a command's JSON output, or an empty object if there are no
 * warnings.
 */
export function diagnosticsField(warnings: readonly Warning[] = []): { diagnostics?: Warning[] } {
  return warnings.length > 0 ? { diagnostics: [...warnings] } : {};
}

/**
 * The keys of `Warning.figures` whose values choose between the wordings of a message. The other keys only
 * supply names and amounts.
 */
const SELECTING_FIGURES: readonly string[] = [
  ...["basis", "bound", "condition", "designs", "effect", "extent", "fix", "kind", "measure", "member_kind"],
  ...["method", "missing", "needed", "nodes", "reason", "relation", "scope", "text", "topic", "unseen"],
];

/**
 * Returns a grouping key that is equal for warnings whose messages differ only in names, amounts and
 * locations.
 */
export function warningGroupKey({ code, figures }: Warning): string {
  const shape = Object.entries(figures).map(([key, value]) =>
    typeof value === "string" && SELECTING_FIGURES.includes(key) ? `${key}: ${value}` : key,
  );
  return JSON.stringify([code, shape.sort()]);
}

/** Returns whether a warning is a caveat: one that puts the answer in doubt, so that no command omits it. */
export function isCaveat(warning: Warning): boolean {
  const { code, figures } = warning;
  return (
    isUnkeptInterval(warning) ||
    // Only results up to 0.11.0 have this code.
    String(code) === "unprobed-design" ||
    figures.topic === "unmodeled-cause" ||
    Object.hasOwn(CAVEAT_WARNINGS, code)
  );
}

/** Returns whether a warning says that the change in its `parts` cannot keep its interval. */
export function isUnkeptInterval({ code, figures }: Warning): boolean {
  return code === "rollouts-wait" && figures.interval_s !== undefined;
}
