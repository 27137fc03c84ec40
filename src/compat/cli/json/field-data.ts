/**
 * Adds the field `levels` to the output of `quorate field-data --json`. That field has the same data as the
 * field `kinds`, but with the names and notation of release 0.1.0.
 */

import type { FailureDataSet } from "../../../catalog/field-data/index.ts";
import type { SourcedDefault } from "../../../catalog/sourced-default.ts";
import { mapValues } from "../../../scenario/paths.ts";
import { toLegacyNotation } from "./values.ts";

function levelOf(kind: string): string {
  return kind === "feed" ? "power-feed" : kind;
}

/**
 * Adds `levels` to the JSON summary of a built-in failure data set. The field lists the kinds of components
 * that the data covers, under their 0.1.0 names (`power-feed` for `feed`).
 */
export function withLegacyDataSetSummaryFields(entry: { readonly kinds: readonly string[] }): object {
  return { ...entry, levels: entry.kinds.map(levelOf) };
}

/**
 * Adds `levels` to the full JSON of a built-in failure data set. The field repeats `kinds` with the names and
 * notation of release 0.1.0.
 */
export function withLegacyDataSetFields(data: FailureDataSet): object {
  const levels = Object.entries(data.kinds).map(([kind, processes]) => [
    levelOf(kind),
    mapValues(processes, (fields) =>
      Object.fromEntries(Object.entries(fields as Record<string, SourcedDefault>).map(legacyField)),
    ),
  ]);
  return { ...data, levels: Object.fromEntries(levels) };
}

function legacyField([key, { value, source, isAssumed }]: [string, SourcedDefault]): [string, object] {
  const origin = { source, ...(isAssumed && { assumption: true }) };
  return key === "effect" && value === "destroyed"
    ? ["diskLoss", { value: "100%", ...origin }]
    : [key, { value: toLegacyNotation(value), ...origin }];
}
