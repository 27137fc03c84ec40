/**
 * Turns notes into sentences. Notes that differ only in their objects, such as those from several clusters,
 * are merged into one sentence.
 */
import { formatCountWithNoun } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { joined } from "../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import type { ImportNote } from "../inventory.ts";
import { sortByName } from "../write/names.ts";
import type { NoteHeading } from "./definition.ts";

const NAMES_MAX = 3;

/** Groups the notes that differ only in their objects, in the order of their first appearance. */
export function groupSimilarNotes(notes: readonly ImportNote[]): ImportNote[][] {
  return groupByKey(notes, ({ code, details }) => JSON.stringify([code, details])).map(([, same]) => same);
}

/** Returns what the import prints under the heading `kind`. */
export function noteSentencesOfKind(
  notes: readonly ImportNote[],
  kind: NoteHeading,
  isAnonymous: boolean,
): string[] {
  const ofKind = notes.filter((note) => note.kind === kind);
  return groupSimilarNotes(ofKind).map((same) =>
    noteProblemAndRemedy(same[0], describeNoteObjects(same, isAnonymous)),
  );
}

/**
 * Returns the sentence that states the problem of `note`, followed by the note's remedy, if it has one and
 * `isRemedyUnprinted` is not set.
 */
export function noteProblemAndRemedy(note: ImportNote, subject: string): string {
  const remedy = note.definition.isRemedyUnprinted ? null : remedyOf(note);
  return remedy === null
    ? noteProblemSentence(note, subject)
    : `${noteProblemSentence(note, subject)} ${remedy}`;
}

/** Returns the sentence that states a note's problem. `subject` names the objects that the note is about. */
export function noteProblemSentence({ definition, details }: ImportNote, subject: string): string {
  // `createNote` has checked the details against the type that the entry declares.
  return definition.text(subject, details as never);
}

export function remedyOf({ definition: { remedy }, details }: ImportNote): string | null {
  return typeof remedy === "function" ? remedy(details as never) : remedy;
}

/** Describes the objects of a group of similar notes, as in "2 hosts (esx1, esx2)". */
export function describeNoteObjects(same: readonly ImportNote[], isAnonymous: boolean): string {
  const { namesMax = NAMES_MAX } = same[0].definition;
  const phrases = groupByKey(same, ({ noun }) => noun).map(([noun, notes]) => {
    const names = sortByName(notes.flatMap((note) => note.names).map(sanitizeForDisplay), String);
    const listed = isAnonymous || names.length === 0 ? "" : ` (${formatAbridgedNameList(names, namesMax)})`;
    return noun === undefined ? listed : formatCountWithNoun(names.length, noun) + listed;
  });
  return joined(phrases);
}
