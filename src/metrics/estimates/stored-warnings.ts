/** Migrates the warnings of runs from before 0.3.0, whose run.json has no `diagnostics` field. */
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { RunManifest } from "./manifest.ts";

/**
 * Matches the start of a stored statistical warning: a service name, or the name of a service set with a
 * count.
 */
const SUBJECT = /^(.+?)(?: \(\d+ of \d+\))?: /;

/**
 * Converts stored warning strings into structured warnings, with the same order and selection as in a new
 * run.
 */
export function diagnosticsFromStrings(run: Omit<RunManifest, "diagnostics">): Warning[] {
  const stored = (text: string, parts: readonly string[] = []): Warning =>
    toWarning({ code: "stored-text", parts, figures: { text } });
  const statistical = run.happened === undefined ? run.warnings : [];
  return [
    ...(run.interrupted ? [toWarning({ code: "interrupted", parts: [], figures: run.replications })] : []),
    ...statistical.map((text) => stored(text, SUBJECT.exec(text)?.slice(1))),
    ...run.shared_fates.map((text) => stored(text)),
  ];
}
