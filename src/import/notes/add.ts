/** Adds notes from the catalog to an inventory. */
import type { ImportNote, Inventory, NoteScope } from "../inventory.ts";
import { NOTE_CATALOG, type NoteCode, type NoteDetails } from "./catalog.ts";
import type { NoteDefinition } from "./definition.ts";

type WithNotes = Pick<Inventory, "notes">;

interface NoteOptions extends NoteScope {
  /**
   * If true, the note is printed as a warning instead of an assumption, because the exports give a reason to
   * doubt the assumption.
   */
  readonly isWarning?: boolean;
  /**
   * True if the note cannot change a verdict of `whatif`, for example because it is about a constraint that
   * is only preferred.
   */
  readonly isHarmless?: boolean;
  /** Overrides the noun of the note's definition, for definitions that apply to several kinds of objects. */
  readonly noun?: string;
}

/**
 * The trailing options argument of the functions that create a note. It is required, and must include
 * `details`, if the note's text uses details.
 */
export type NoteArguments<Code extends NoteCode> =
  NoteDetails<Code> extends undefined
    ? [options?: NoteOptions]
    : [options: NoteOptions & { readonly details: NoteDetails<Code> }];

/** Adds a note about `objects`, if there are any. */
export function addNote<Code extends NoteCode>(
  { notes }: WithNotes,
  code: Code,
  objects: readonly { readonly name: string }[],
  ...options: NoteArguments<Code>
): void {
  if (objects.length === 0) return;
  notes.push({ ...createNote(code, ...options), names: objects.map(({ name }) => name) });
}

/** Adds a note that names no objects. */
export function addGeneralNote<Code extends NoteCode>(
  { notes }: WithNotes,
  code: Code,
  ...options: NoteArguments<Code>
): void {
  notes.push(createNote(code, ...options));
}

export function createNote<Code extends NoteCode>(code: Code, ...[options]: NoteArguments<Code>): ImportNote {
  const definition: NoteDefinition = NOTE_CATALOG[code];
  const { isWarning, isHarmless, noun, details, ...scope }: NoteOptions & { details?: unknown } =
    options ?? {};
  const hasNoun = definition.objects !== "none" && definition.noun !== null;
  return {
    ...scope,
    code,
    definition,
    details,
    kind: isWarning ? "check" : definition.kind,
    verdict: isHarmless ? "irrelevant" : definition.verdict,
    noun: hasNoun ? (noun ?? definition.noun ?? definition.objects) : undefined,
    names: [],
  };
}
