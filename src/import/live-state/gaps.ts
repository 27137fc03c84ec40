/** Applies the declared effect of each import note to a live site. */
import type { SiteGap } from "../../analysis/whatif/site.ts";
import { LOCATION_KINDS } from "../../scenario/compile/assumptions/stated-site.ts";
import type { ImportNote } from "../inventory.ts";
import { PREMISES, type UnknownEffect } from "../notes/verdict-effects.ts";
import { noteProblemAndRemedy, noteProblemSentence, remedyOf } from "../notes/wording.ts";
import type { LiveSiteDraft } from "./draft.ts";

export function addNoteEffects(draft: LiveSiteDraft, notes: readonly ImportNote[]): void {
  for (const note of notes) {
    const { verdict } = note;
    if (typeof verdict === "string") continue;
    if (verdict.premise !== undefined) draft.premises.add(PREMISES[verdict.premise]);
    if (!("touches" in verdict)) continue;
    if (verdict.touches === "callees") addUnseenCalls(draft, note, verdict);
    else for (const gap of gapsOf(draft, note, verdict)) draft.gaps.push(gap);
  }
}

function addUnseenCalls(draft: LiveSiteDraft, note: ImportNote, effect: UnknownEffect): void {
  for (const { namespace, name } of note.services ?? []) {
    const caller = `${namespace}/${name}`;
    draft.unseenCalls.push({ ...gapAbout(note, effect, caller), check: "services", caller });
  }
}

/** Returns one gap for each object of `note`, or a single one if the note names none. */
function gapsOf(draft: LiveSiteDraft, note: ImportNote, effect: UnknownEffect): SiteGap[] {
  const { touches, step } = effect;
  const domains = draft.targets.flatMap(({ domain, kind }) =>
    domain !== undefined && (touches === "domains" || LOCATION_KINDS.includes(kind)) ? domain : [],
  );
  // A gap without components would also concern the drains.
  const anywhere = step && { hosts: [...draft.hosts.keys()] };
  return (note.names.length === 0 ? [undefined] : note.names).map((name) => ({
    ...gapAbout(note, effect, name),
    ...(touches === "objects"
      ? (draft.scopeOf(note.definition.objects, name ?? "") ?? anywhere)
      : { domains }),
  }));
}

function gapAbout(note: ImportNote, { step, isWaivable }: UnknownEffect, name: string | undefined): SiteGap {
  const { check, gapName = note.code, isRemedyUnprinted } = note.definition;
  const prefix = note.kind === "left out" ? "Not simulated: " : "";
  const named = note.noun === undefined ? ` ${name}` : `the ${note.noun} ${name}`;
  const subject = name === undefined ? "" : named;
  if (isWaivable) {
    const text = `${prefix}${noteProblemSentence(note, subject)} If that does no harm, add --ignore ${gapName}.`;
    return { text, check, step, hasRemedy: true, waiver: gapName };
  }
  const hasRemedy = !isRemedyUnprinted && remedyOf(note) !== null;
  return { text: prefix + noteProblemAndRemedy(note, subject), check, step, hasRemedy };
}
