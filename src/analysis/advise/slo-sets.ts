/** Searches for the cheapest set of changes that meets every SLO, and for the set with the fewest changes. */

import {
  breaksSlo,
  isOverErrorBudget,
  type SloStatus,
  type SloStatuses,
  worstSloVerdict,
} from "../designs/slo-status.ts";
import {
  type AppliedChange,
  applyCandidatesInOrder,
  type ChangeCandidate,
  effortRankOf,
} from "./candidates.ts";
import type { PatchedDesign } from "./design.ts";
import {
  type AdviceSearchState,
  blocksRolloutOrPlacement,
  type ChangeSet,
  type ChangeSetsMeetingSlos,
  HELPFUL_CHANGE_STATUSES,
} from "./findings.ts";
import { addedCostOf } from "./savings.ts";
import { AT_RISK_ERROR_BUDGET_SHARE, type ChangeScreener } from "./screening.ts";

/**
 * The limits of the search. `changes` is the maximum number of changes from which subsets are formed.
 * `subsets` is the maximum number of subsets that each search simulates.
 */
const LIMITS = { changes: 8, subsets: 12 };

/**
 * A change that is not already known to help is considered only if, for some SLO, it removes at least this
 * share of the amount by which the error budget is exceeded.
 */
const USEFUL_SHARE = 0.1;

/**
 * A set of changes is simulated only if, for every SLO, their separately measured effects add up to at least
 * this share of the SLO's excess over its error budget.
 */
const PLAUSIBLE_SHARE = 0.8;

/**
 * An SLO that uses less than this share of its error budget after the first round counts as safe, and gets no
 * further replications.
 */
const SAFE_USE = 0.5;

type Chain = readonly AppliedChange[];

/**
 * The minimum overrun assumed for an SLO at risk, as a share of its error budget. The effect of a change is
 * divided by the overrun. Without a minimum, that divisor would be near or below 0 for an SLO close to its
 * limit.
 */
const EXCESS_MIN = 0.02;

function isAtRisk(slo: SloStatus): boolean {
  return isOverErrorBudget(slo) || (slo.verdict === "undecided" && slo.use > AT_RISK_ERROR_BUDGET_SHARE);
}

/**
 * Returns the cheapest and the smallest set of changes that meet every SLO, or the closest design if no set
 * does. Returns undefined if no SLO of the baseline is at risk.
 */
export async function searchChangeSetsMeetingSlos(
  screening: ChangeScreener,
  findings: AdviceSearchState,
): Promise<ChangeSetsMeetingSlos | undefined> {
  screening.begin("Meeting the SLOs", 0.63);
  const rough = await screening.sloStatusesOf(screening.baseline);
  if (rough.every(({ use }) => use < SAFE_USE)) return undefined;
  const now = await screening.sloStatusesOf(screening.baseline, true);
  if (!now.some(isAtRisk)) return undefined;
  const search = new SetSearch(screening, now);
  const planned = findings.plan.map(({ candidate }) => candidate);
  const others = [...findings.others.values()].filter(({ status }) => status !== "harmful");
  const helpful = [
    ...planned,
    ...others.flatMap(({ candidate, status }) => (HELPFUL_CHANGE_STATUSES.includes(status) ? candidate : [])),
  ];
  const everything = [...new Set([...helpful, ...others.map(({ candidate }) => candidate)])];
  const useful = await search.usefulAmong(everything, helpful);
  // Some changes help only in combination, which their separate effects do not reveal, so larger sets are
  // tried too, up to the set of all changes.
  const wholes = [planned, useful, [...new Set([...helpful, ...useful])], everything].map((set) =>
    applyCandidatesInOrder(set, screening.baseline),
  );
  const subsets = search.plausibleSubsets(useful);
  const sufficient = await search.firstMeeting(wholes);
  const found = [
    await search.firstMeeting(subsets.toSorted(byCost)),
    await search.firstMeeting(subsets.toSorted(bySize)),
  ];
  if (sufficient !== undefined) found.push(await search.reduced(sufficient));
  const meeting = await search.bestJudged(found.flatMap((chain) => (chain ? [chain] : [])));
  // If the baseline has undecided SLOs but none over its error budget, report a set of changes only if its
  // SLO verdict is "met".
  if (!now.some(isOverErrorBudget) && (meeting.length === 0 || !(await search.isMet(meeting[0]))))
    return undefined;
  if (meeting.length === 0)
    return {
      closest: screening.whole.experiment.evaluationOf(await search.closestOf(wholes)),
      partial: await changesMeetingSomeSlos(screening, now, [
        ...useful.map((candidate) => applyCandidatesInOrder([candidate], screening.baseline)),
        ...wholes,
      ]),
    };
  return {
    cheapest: await search.setOf(meeting.toSorted(byCost)[0]),
    fewest: await search.setOf(meeting.toSorted(bySize)[0]),
  };
}

/**
 * Returns the cheapest changes of one of `chains` that meet as many missed SLOs as any does, and break none.
 */
async function changesMeetingSomeSlos(
  screening: ChangeScreener,
  now: SloStatuses,
  chains: readonly Chain[],
): Promise<Chain | undefined> {
  const found: { chain: Chain; fixed: number[] }[] = [];
  for (const chain of chains.filter(({ length }) => length > 0)) {
    const last = chain[chain.length - 1];
    const after = await screening.sloStatusesOf(last.after);
    const fixed = [...now.keys()].filter((slo) => now[slo].verdict === "missed" && after[slo].use < 1);
    if (fixed.length > 0 && !breaksSlo(now, after) && !blocksRolloutOrPlacement(last))
      found.push({ chain, fixed });
  }
  const [best] = found.toSorted((a, b) => b.fixed.length - a.fixed.length || byCost(a.chain, b.chain));
  if (best === undefined) return undefined;
  const isWanted = (slo: number): boolean => best.fixed.includes(slo) || !isOverErrorBudget(now[slo]);
  const search = new SetSearch(screening, now, isWanted);
  const alike = found.filter(({ fixed }) => String(fixed) === String(best.fixed)).map(({ chain }) => chain);
  const meeting = await search.firstMeeting(alike.toSorted(byCost));
  return meeting && search.reduced(meeting);
}

/**
 * Orders sets of changes by effort: first by unpriced purchases, then by known cost, and then by the number
 * of staffing changes, projects and settings.
 */
function byCost(a: Chain, b: Chain): number {
  const keyOf = (chain: Chain): number[] => {
    const unpriced = chain.filter((change) => !addedCostOf([change])).map(({ candidate }) => candidate.kind);
    const count = (kind: string): number => unpriced.filter((each) => each === kind).length;
    const known = chain.reduce((sum, change) => sum + (addedCostOf([change]) ?? 0), 0);
    return [count("purchase"), known, count("staff"), count("project"), count("setting")];
  };
  const [first, second] = [keyOf(a), keyOf(b)];
  return first.map((value, i) => value - second[i]).find((difference) => difference !== 0) ?? 0;
}

function bySize(a: Chain, b: Chain): number {
  return a.length - b.length || byCost(a, b);
}

class SetSearch {
  readonly #screening: ChangeScreener;
  readonly #now: SloStatuses;
  /**
   * For each candidate applied alone, the share of each SLO's budget overrun that it removes. The share is 1
   * for an SLO within its budget.
   */
  readonly #effects = new Map<ChangeCandidate, readonly number[]>();

  /** Returns whether a set has to meet the SLO with an index. */
  readonly #isWanted: (slo: number) => boolean;

  constructor(screening: ChangeScreener, now: SloStatuses, isWanted = (_slo: number): boolean => true) {
    this.#isWanted = isWanted;
    this.#screening = screening;
    this.#now = now;
  }

  /** Measures each of `candidates` alone, and returns the most effective ones in their original order. */
  async usefulAmong(
    candidates: readonly ChangeCandidate[],
    helpful: readonly ChangeCandidate[],
  ): Promise<ChangeCandidate[]> {
    const scores = new Map<ChangeCandidate, number>();
    for (const candidate of candidates) {
      const chain = applyCandidatesInOrder([candidate], this.#screening.baseline);
      // A change that applies only after another change cannot be measured alone. It is assumed to remove all
      // of each SLO's excess over its error budget.
      const sloStatuses =
        chain.length === 0 ? undefined : await this.#screening.sloStatusesOf(this.#designOf(chain));
      const effects = this.#now.map((slo, i) =>
        sloStatuses && isAtRisk(slo) ? (slo.use - sloStatuses[i].use) / Math.max(slo.use - 1, EXCESS_MIN) : 1,
      );
      const score = sloStatuses ? Math.max(...effects.filter((_, i) => isAtRisk(this.#now[i]))) : 0;
      this.#effects.set(candidate, effects);
      if (helpful.includes(candidate)) scores.set(candidate, 1 + score);
      else if (score >= USEFUL_SHARE) scores.set(candidate, Math.min(1, score));
    }
    const best = [...scores].sort((a, b) => b[1] - a[1]).slice(0, LIMITS.changes);
    return candidates.filter((candidate) => best.some(([each]) => each === candidate));
  }

  /**
   * Returns the subsets of `candidates` that could meet the SLOs if the separate effects of their changes
   * simply added up.
   */
  plausibleSubsets(candidates: readonly ChangeCandidate[]): Chain[] {
    const subsets = Array.from({ length: 2 ** candidates.length }, (_, bits) =>
      candidates.filter((_, i) => (bits >> i) & 1),
    );
    const effectOf = (set: readonly ChangeCandidate[], slo: number): number =>
      set.reduce((sum, each) => sum + Math.max(0, this.#effects.get(each)?.[slo] ?? 0), 0);
    const plausible = subsets.filter((set) =>
      this.#now.every((_, slo) => effectOf(set, slo) >= PLAUSIBLE_SHARE),
    );
    // The subsets are sorted by cost, which requires the design before and after each change. As an
    // approximation, each change is applied to the baseline alone.
    const singles = new Map(
      candidates.map((each) => [each, applyCandidatesInOrder([each], this.#screening.baseline)[0]]),
    );
    const { baseline } = this.#screening;
    return plausible.map((set) =>
      set.map((candidate) => singles.get(candidate) ?? { candidate, before: baseline, after: baseline }),
    );
  }

  /**
   * Returns the first of `sets` that is shown to meet the SLOs, or else the first whose estimates are within
   * the error budgets.
   */
  async firstMeeting(sets: readonly Chain[]): Promise<Chain | undefined> {
    let probable: Chain | undefined;
    for (const set of sets.slice(0, LIMITS.subsets)) {
      const chain = applyCandidatesInOrder(
        set.map(({ candidate }) => candidate),
        this.#screening.baseline,
      );
      const judgment = await this.#judge(chain);
      if (judgment === "met") return chain;
      if (judgment === "probable") probable ??= chain;
    }
    return probable;
  }

  /**
   * Removes from `chain` every change that is not needed to meet the SLOs, starting with the changes that
   * take the most effort.
   */
  async reduced(chain: Chain): Promise<Chain> {
    const wanted = await this.#judge(chain);
    let kept = chain;
    for (const { candidate } of chain
      .toReversed()
      .sort((a, b) => effortRankOf(b.candidate) - effortRankOf(a.candidate))) {
      const without = kept.flatMap((change) =>
        change.candidate.id === candidate.id ? [] : change.candidate,
      );
      const shorter = applyCandidatesInOrder(without, this.#screening.baseline);
      if ([wanted, "met"].includes(await this.#judge(shorter))) kept = shorter;
    }
    return kept;
  }

  /** Returns the sequences of changes that are confirmed to meet the SLOs, or all `chains` if none is. */
  async bestJudged(chains: readonly Chain[]): Promise<readonly Chain[]> {
    const met: Chain[] = [];
    for (const chain of chains) if (await this.isMet(chain)) met.push(chain);
    return met.length > 0 ? met : chains;
  }

  async isMet(chain: Chain): Promise<boolean> {
    return (await this.#judge(chain)) === "met";
  }

  async closestOf(chains: readonly Chain[]): Promise<PatchedDesign> {
    let closest = { design: this.#screening.baseline, use: Infinity };
    for (const design of chains.map((chain) => this.#designOf(chain))) {
      const use = Math.max(...(await this.#screening.sloStatusesOf(design)).map((slo) => slo.use));
      if (use < closest.use) closest = { design, use };
    }
    return closest.design;
  }

  async setOf(changes: Chain): Promise<ChangeSet> {
    const { baseline: before, whole } = this.#screening;
    const after = this.#designOf(changes);
    const sloStatuses = await this.#screening.sloStatusesOf(after, true);
    return {
      changes,
      before,
      after,
      sloStatuses,
      saving: this.#screening.savingOf(whole, { before, after }, whole.first),
    };
  }

  async #judge(chain: Chain): Promise<"met" | "probable" | "missed"> {
    if (chain.length === 0 || blocksRolloutOrPlacement(chain[chain.length - 1])) return "missed";
    const all = await this.#screening.sloStatusesOf(this.#designOf(chain), true);
    const sloStatuses = all.filter((_, slo) => this.#isWanted(slo));
    return worstSloVerdict(sloStatuses) === "met"
      ? "met"
      : sloStatuses.some(isOverErrorBudget)
        ? "missed"
        : "probable";
  }

  #designOf(chain: Chain): PatchedDesign {
    return chain.at(-1)?.after ?? this.#screening.baseline;
  }
}
