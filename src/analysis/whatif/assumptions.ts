/**
 * Turns a harm that rests only on an assumption into an unknown. Where the exports lack information, `whatif`
 * assumes the worse case. If the harm disappears under the better case, it is only possible, and the answer
 * states the condition.
 */
import { groupByKey } from "../../text/format/grouped.ts";
import { isUnsafeFinding, type WhatIfFinding } from "./answer.ts";
import { findingKey, type QuestionOutcome } from "./combine.ts";
import type { LiveSite, SiteAssumption } from "./site.ts";

/**
 * Simulates the questions with the given `indexes` on a site. The returned list can be shorter than
 * `indexes`, because a rolling reboot stops at a blocked step.
 */
export type SimulateQuestions = (
  site: LiveSite,
  indexes: readonly number[],
) => (QuestionOutcome | undefined)[];

/**
 * Finds the harms that depend on an assumption, and turns each into a gap (an unknown). `cautious` holds the
 * outcomes with all assumptions in force, which is the worse case. The assumptions are dropped cumulatively,
 * so that a harm that depends on several of them is found too.
 */
export function convertAssumedHarmsToGaps(
  site: LiveSite,
  cautious: readonly QuestionOutcome[],
  simulate: SimulateQuestions,
): QuestionOutcome[] {
  const outcomes = [...cautious];
  let lenient = site;
  for (const [, same] of groupByKey(
    site.assumptions.toSorted((a, b) => rankOf(a) - rankOf(b)),
    ({ check, unless, mustUnblock = false }) => `${check} ${unless} ${mustUnblock}`,
  )) {
    const [assumption] = same;
    const indexes = [...outcomes.keys()].filter(
      (i) =>
        outcomes[i].findings.some((finding) => mayRestOn(finding, assumption)) &&
        same.some(({ array }) => array === undefined || outcomes[i].lostArrays.has(array)),
    );
    if (indexes.length === 0) continue;
    lenient = same.reduce((each, { lift }) => lift(each), lenient);
    for (const [i, outcome] of simulate(lenient, indexes).entries())
      if (outcome) outcomes[indexes[i]] = reconciled(outcomes[indexes[i]], outcome, assumption);
  }
  return outcomes;
}

/**
 * Adds the losses of redundancy that occur only if an assumption is false. For example, if HA may break an
 * anti-affinity rule, two members of etcd can restart on one host. `failing` has the indexes of the questions
 * with a failure.
 */
export function withPossibleExposures(
  site: LiveSite,
  outcomes: readonly QuestionOutcome[],
  failing: readonly number[],
  simulate: SimulateQuestions,
): QuestionOutcome[] {
  const completed = [...outcomes];
  for (const [condition, same] of groupByKey(site.assumptions, ({ exposesIf }) => exposesIf)) {
    if (condition === undefined || failing.length === 0) continue;
    const lenient = same.reduce((each, { lift }) => lift(each), site);
    for (const [i, outcome] of simulate(lenient, failing).entries()) {
      const { findings } = completed[failing[i]];
      const known = new Set(findings.map(findingKey));
      const added = (outcome?.findings ?? [])
        .filter((finding) => finding.kind === "exposed" && !known.has(findingKey(finding)))
        .map((finding) => ({ ...finding, text: `${finding.text} This holds if ${condition}.` }));
      completed[failing[i]] = { ...completed[failing[i]], findings: [...findings, ...added] };
    }
  }
  return completed;
}

/** A lost array causes harms of every kind, so the assumptions on arrays are lifted before the others. */
function rankOf({ array, mayCause }: SiteAssumption): number {
  return array === undefined ? 1 + Number(mayCause !== undefined) : 0;
}

function mayRestOn(finding: WhatIfFinding, { check, mustUnblock, mayCause, array }: SiteAssumption): boolean {
  if (array !== undefined) return isUnsafeFinding(finding);
  if (mayCause !== undefined) return mayCause(finding);
  if (mustUnblock && finding.kind !== "blocked") return false;
  return isUnsafeFinding(finding) && finding.checks?.includes(check) === true;
}

/** Returns a key that identifies a harm. It distinguishes a VM that restarts from one that stays down. */
function harmKey(finding: WhatIfFinding): string {
  return `${findingKey(finding)} ${finding.down_s === null}`;
}

/** Returns the harms in `cautious` that are absent from `lenient`, or shorter there. */
function harmsEasedBy(lenient: QuestionOutcome, cautious: QuestionOutcome): WhatIfFinding[] {
  const lengths = new Map(lenient.findings.map((each) => [harmKey(each), each.down_max_s ?? Infinity]));
  return cautious.findings.filter(
    (each) => isUnsafeFinding(each) && (lengths.get(harmKey(each)) ?? -1) < (each.down_max_s ?? Infinity),
  );
}

function reconciled(
  cautious: QuestionOutcome,
  lenient: QuestionOutcome,
  assumption: SiteAssumption,
): QuestionOutcome {
  const { check, unless, mustUnblock, hasRemedy, exportOf } = assumption;
  if (mustUnblock && lenient.findings.some(({ kind }) => kind === "blocked")) return cautious;
  const remaining = new Set(lenient.findings.map(harmKey));
  const possible = cautious.findings.filter(
    (finding) => mayRestOn(finding, assumption) && !remaining.has(harmKey(finding)),
  );
  // A harm that remains without the loss of an array has another cause, which only `lenient` names.
  if (possible.length === 0 && assumption.array === undefined) return cautious;
  // The lenient outcome also lacks the indirect harms, such as those to the pods of a stranded VM.
  possible.push(...harmsEasedBy(lenient, cautious).filter((harm) => !possible.includes(harm)));
  const common = new Set(cautious.findings.map(findingKey));
  const conditional = possible.map((harm) => ({
    text: `${harm.text.slice(0, -1)}, unless ${unless}.`,
    check,
    harm,
    hasRemedy,
    exportOf,
  }));
  return {
    ...lenient,
    // Drop the informational findings that appear only in `lenient`, the outcome without the cautious
    // assumption. They would present that more favorable outcome as a fact.
    findings: lenient.findings.filter(
      (finding) => isUnsafeFinding(finding) || common.has(findingKey(finding)),
    ),
    drains: lenient.drains.map((drain, i) =>
      drain.finishes && !cautious.drains[i].finishes
        ? { ...drain, finishes: false, undecided: true, duration_s: null }
        : drain,
    ),
    gaps: [...conditional, ...cautious.gaps, ...lenient.gaps],
  };
}
