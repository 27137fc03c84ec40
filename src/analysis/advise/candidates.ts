/**
 * Turns the catalog's proposals into candidate changes, which the search can apply to any later design too.
 */
import { DESIGN_CHANGE_KINDS } from "../../tables/schemas/advice.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import type { ChangeKind } from "./advice.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "./catalog/entry.ts";
import { catalogViewOf } from "./catalog/site.ts";
import type { PatchedDesign } from "./design.ts";
import { findBlockedOperations } from "./stopped-work.ts";

/**
 * The maximum number of subjects for which a catalog entry is tried separately. More subjects are tried as
 * one combined change, which limits the simulation time for large estates.
 */
const SEPARATE_MAX = 3;

/**
 * One precondition asks the user to confirm that workloads keep no local state. This is the maximum number of
 * workloads that it names. Each workload's command also starts with `STATE_NOTE`.
 */
const CONFIRMED_NAMES_MAX = 12;

const STATE_NOTE = "# First confirm that this workload keeps no local state.\n";

/** A proposed change that is not tied to one design, so that it can be tried on top of others. */
export interface ChangeCandidate extends Omit<ChangeProposal, "subject" | "assumesNoState"> {
  readonly id: string;
  readonly entry: ChangeCatalogEntry;
  readonly kind: ChangeKind;
  readonly subjects: readonly string[];
}

/** A candidate, with the designs before and after it. */
export interface AppliedChange {
  readonly candidate: ChangeCandidate;
  readonly before: PatchedDesign;
  readonly after: PatchedDesign;
}

/** Returns the valid changes that `catalog` proposes for `design`, except those that are already `known`. */
export function candidateChangesTo(
  design: PatchedDesign,
  catalog: readonly ChangeCatalogEntry[],
  known: readonly ChangeCandidate[] = [],
): AppliedChange[] {
  return catalog.flatMap((entry) => {
    const proposals = entry
      .propose(catalogViewOf(design))
      .filter((proposal) => !known.some((each) => covers(each, entry, proposal)));
    return groupByKey(proposals, ({ option }) => option).flatMap(([, alike]) => {
      const bySubject = groupByKey(alike, ({ subject }) => subject).map(([, ofSubject]) => ofSubject);
      const sets = entry.isJoint || bySubject.length > SEPARATE_MAX ? [alike] : bySubject;
      return sets.flatMap((set) => applied(design, entry, set) ?? []);
    });
  });
}

/** Proposes `candidate` again for `design`. Returns undefined if it no longer applies. */
export function reapplyCandidate(
  candidate: ChangeCandidate,
  design: PatchedDesign,
): AppliedChange | undefined {
  const { id } = candidate;
  const change = changeWithoutSubjects({ candidate, before: design }, []);
  return change && { ...change, candidate: { ...change.candidate, id } };
}

/**
 * Rebuilds a change without the proposals whose `subject` is in `omitted`. Returns undefined if nothing valid
 * remains.
 */
export function changeWithoutSubjects(
  { candidate, before }: Omit<AppliedChange, "after">,
  omitted: readonly string[],
): AppliedChange | undefined {
  const { entry } = candidate;
  const proposals = entry
    .propose(catalogViewOf(before))
    .filter((proposal) => covers(candidate, entry, proposal) && !omitted.includes(proposal.subject));
  return proposals.length === 0 ? undefined : applied(before, entry, proposals);
}

/** Applies `candidates` to `design` in order, and skips those that no longer apply. */
export function applyCandidatesInOrder(
  candidates: readonly ChangeCandidate[],
  design: PatchedDesign,
): AppliedChange[] {
  const chain: AppliedChange[] = [];
  for (const candidate of candidates) {
    const change = reapplyCandidate(candidate, chain.at(-1)?.after ?? design);
    if (change !== undefined) chain.push(change);
  }
  return chain;
}

/**
 * Returns how much effort a candidate takes, as the position of its kind in `DESIGN_CHANGE_KINDS`. A
 * configuration setting has the lowest rank, 0.
 */
export function effortRankOf({ kind }: Pick<ChangeCandidate, "kind">): number {
  return DESIGN_CHANGE_KINDS.indexOf(kind);
}

function covers(
  candidate: ChangeCandidate,
  entry: ChangeCatalogEntry,
  { option, subject }: ChangeProposal,
): boolean {
  return candidate.entry === entry && candidate.option === option && candidate.subjects.includes(subject);
}

function applied(
  before: PatchedDesign,
  entry: ChangeCatalogEntry,
  proposals: readonly ChangeProposal[],
): AppliedChange | undefined {
  const candidate = merged(entry, proposals);
  const after = before.with(candidate.patch);
  if (after !== undefined && after !== before && after.needsAsMuchAs(before)) {
    // If the change blocks rollouts, drains or placement for only some of its `subjects`, it is retried
    // without those subjects, so that it still applies to the others.
    const culprits =
      candidate.subjects.length > 1 ? findBlockedOperations(after).map(({ subject }) => subject) : [];
    const harmless = proposals.filter(({ subject }) => !culprits.includes(subject));
    const isMixed = harmless.length > 0 && harmless.length < proposals.length;
    return isMixed ? applied(before, entry, harmless) : { candidate, before, after };
  }
  if (proposals.length === 1) return undefined;
  const valid = proposals.filter((proposal) => applied(before, entry, [proposal]));
  return valid.length === 0 || valid.length === proposals.length ? undefined : applied(before, entry, valid);
}

function merged(entry: ChangeCatalogEntry, proposals: readonly ChangeProposal[]): ChangeCandidate {
  const [{ option, title, setting }] = proposals;
  const subjects = [...new Set(proposals.map(({ subject }) => subject))];
  const hazards = proposals.flatMap(({ hazard }) => hazard ?? []);
  const kinds = proposals.map(({ kind = entry.kind }) => effortRankOf({ kind }));
  const conditions = new Set([
    entry.precondition,
    statelessnessCheck(proposals),
    ...proposals.map(({ precondition }) => precondition),
  ]);
  const isOneLanguage = proposals.every((each) => each.setting.language === setting.language);
  const texts = new Set(
    proposals.map((each) => `${each.assumesNoState ? STATE_NOTE : ""}${each.setting.text}`),
  );
  return {
    id: [entry.id, option ?? [], subjects.length > 1 ? `${subjects[0]}+${subjects.length - 1}` : subjects]
      .flat()
      .join(":"),
    entry,
    option,
    subjects,
    precondition: [...conditions].filter(Boolean).join(" ") || undefined,
    kind: DESIGN_CHANGE_KINDS[Math.max(...kinds)],
    title:
      subjects.length > 1
        ? `${entry.title}${option ? ` (${option})` : ""}: ${formatAbridgedNameList(subjects, 2)}`
        : title,
    patch: Object.assign({}, ...proposals.map(({ patch }) => patch)),
    setting: {
      ...setting,
      language: isOneLanguage ? setting.language : "text",
      text: [...texts].join("\n\n"),
    },
    hazard: hazards[0] && { ...hazards[0], lines: hazards.flatMap(({ lines }) => lines) },
  };
}

function statelessnessCheck(proposals: readonly ChangeProposal[]): string | undefined {
  const names = [
    ...new Set(proposals.flatMap(({ subject, assumesNoState }) => (assumesNoState ? subject : []))),
  ];
  if (names.length === 0) return undefined;
  return `First confirm that ${formatAbridgedNameList(names, CONFIRMED_NAMES_MAX, " and ")} ${names.length > 1 ? "keep" : "keeps"} no local state, such as sessions or files.`;
}
