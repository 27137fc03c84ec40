/** The migration of runs that were stored without `diagnostics`. */
import { toWarning } from "../../warnings/catalog.ts";
import type { Warning } from "../../warnings/warning.ts";
import type { RunManifest } from "./manifest.ts";

/** A stored statistical warning starts with its service, or with its set of services and a count. */
const SUBJECT = /^(.+?)(?: \(\d+ of \d+\))?: /;

/** Makes warnings from the stored strings, in the order and with the scope that a new run has. */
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
