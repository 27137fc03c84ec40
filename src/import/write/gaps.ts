/**
 * Writes the notes of an import into the estate as `gaps`, which later commands show beside their answers.
 */
import { IMPORT_GAP_NAMES_PLACEHOLDER } from "../../scenario/schema/gaps.ts";
import { escapeAndTruncate } from "../../text/visible.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import type { ImportNote } from "../inventory.ts";
import type { NoteHeading } from "../notes/definition.ts";
import {
  describeNoteObjects,
  groupSimilarNotes,
  noteProblemAndRemedy,
  noteProblemSentence,
  remedyOf,
} from "../notes/wording.ts";
import type { WrittenCluster } from "./cluster.ts";
import { GapScopeResolver } from "./gap-scopes.ts";
import { yamlEntryLines, yamlQuotedEntryLines, yamlQuotedListLines } from "./lines.ts";
import { distinctNames, sortByName } from "./names.ts";
import type { GeneratedKubernetesCluster } from "./workloads.ts";

const GENERAL_REMEDY =
  "If this matters at your site, correct the exports or override the estate in your scenario.";

/** The kinds of notes, from the most to the least urgent. */
const KINDS: readonly NoteHeading[] = ["check", "assumed", "left out", "rounded"];
/** The base rank for gaps that have no `rank` in the catalog. It sorts them after the ranked gaps. */
const UNRANKED = 100;
const OBJECTS_MAX = 50;
const TEXT_MAX = 900;

/**
 * Returns the YAML lines of the entries under `gaps`. The most important come first, because an answer names
 * only the first few.
 */
export function importGapYamlLines(
  notes: readonly ImportNote[],
  clusters: readonly WrittenCluster[],
  withPods: readonly GeneratedKubernetesCluster[],
  isAnonymous: boolean,
): string[] {
  const scopes = new GapScopeResolver(clusters, withPods);
  const relevant = notes.filter(({ definition }) => definition.affects.length > 0);
  const gaps = groupSimilarNotes(
    sortByName(relevant, (note) => `${rankOf(note)} ${noteProblemAndRemedy(note, "")}`),
  );
  const names = publicNames(gaps.map(([first]) => first));
  return gaps.flatMap((same) => [
    ...yamlEntryLines(1, names.get(same[0]) as string),
    ...fieldLines(same, scopes, isAnonymous),
  ]);
}

function rankOf({ kind, definition }: ImportNote): number {
  if (definition.rank !== undefined) return definition.rank;
  return UNRANKED + (definition.isListedLate ? KINDS.length : 0) + KINDS.indexOf(kind);
}

/**
 * Names each gap. Gaps that share a name are numbered in an order that does not depend on their wording,
 * because users store these names.
 */
function publicNames(gaps: readonly ImportNote[]): Map<ImportNote, string> {
  const ordered = sortByName(
    gaps,
    (note) => `${rankOf(note)} ${note.definition.variant ?? 1} ${JSON.stringify(note.details) ?? ""}`,
  );
  const counts = new Map<string, number>();
  const names = new Map<ImportNote, string>();
  for (const note of ordered) {
    const name = note.definition.gapName ?? note.code;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    names.set(note, count === 1 ? name : `${name}-${count}`);
  }
  return names;
}

/** Returns the YAML lines for the fields of one gap, which combines the similar notes in `same`. */
function fieldLines(same: readonly ImportNote[], scopes: GapScopeResolver, isAnonymous: boolean): string[] {
  const [first] = same;
  const { isSubject, ...scope } = scopes.of(same);
  // If the gap's text would name exactly the affected components, write a placeholder instead of their names.
  // A later command can then name only the components that the user has not yet fixed.
  const subject = isSubject ? IMPORT_GAP_NAMES_PLACEHOLDER : describeNoteObjects(same, isAnonymous);
  const objects = isSubject || isAnonymous ? [] : same.flatMap(({ names }) => names.map(sanitizeForDisplay));
  const texts = {
    text: noteProblemSentence(first, subject),
    remedy: remedyOf(first) ?? GENERAL_REMEDY,
    key: first.definition.key,
  };
  const lists = {
    settings: scopes.settingsOf(same),
    objects: distinctNames(objects).slice(0, OBJECTS_MAX),
    ...scope,
  };
  const lines: string[] = [];
  for (const [field, text] of Object.entries(texts))
    if (text !== undefined) lines.push(...yamlQuotedEntryLines(2, field, escapeAndTruncate(text, TEXT_MAX)));
  for (const [field, names] of Object.entries(lists))
    if (names?.length) lines.push(...yamlQuotedListLines(2, field, names));
  return lines;
}
