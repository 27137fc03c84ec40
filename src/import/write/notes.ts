/**
 * Formats the notes of an import. Notes with the same wording, as from several clusters, become one sentence.
 */
import { pluralize } from "../../text/format/format.ts";
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import { forDisplay } from "../files/table.ts";
import type { Note } from "../inventory.ts";
import { sortByName } from "./names.ts";

const NAMES_MAX = 3;

export function sentencesOf(notes: readonly Note[], kind: Note["kind"], isAnonymous: boolean): string[] {
  const ofKind = notes.filter((note) => note.kind === kind);
  return grouped(ofKind, (note) => note.text("N")).map(([, same]) => sentenceOf(same, isAnonymous));
}

export function sentenceOf(same: readonly Note[], isAnonymous: boolean): string {
  const [{ text, word, namesMax = NAMES_MAX }] = same;
  const names = sortByName(same.flatMap((note) => note.names ?? []).map(forDisplay), String);
  const nameSuffix = isAnonymous || names.length === 0 ? "" : ` (${nameList(names, namesMax)})`;
  return text(word === undefined ? nameSuffix : pluralize(names.length, word) + nameSuffix);
}
