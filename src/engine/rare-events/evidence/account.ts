/**
 * Builds the account of each service: the ways in which it can go down that a run may have missed. Each
 * contributor describes its findings as entries of one type. See docs/methods/rare-events.md.
 */

import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import type { BranchPlan } from "../branching/branch-plan.ts";
import { forcibleFailureClasses } from "../branching/sources/source-classes.ts";
import { stepsUnderPlan } from "./background-steps.ts";
import { type FailureSequence, failureSequencesOf } from "./failure-sequences.ts";
import { type LastingEffect, lastingEffectsMissedByBranches, samplesOfEffect } from "./lasting-effects.ts";
import type { PlacementRemedy } from "./placement-remedy.ts";
import { rareRolloutsOf } from "./rare-rollouts.ts";
import { plannedSamplesOf } from "./sequence-coverage.ts";
import type { SequenceStep } from "./sequence-steps.ts";
import { allowanceForSearch, hasSloOrPrice, unluckyPlacements } from "./unlucky-placements.ts";

/** The kinds of entry, as run.json names them. docs/reference/results.md describes each. */
const ENTRY_KINDS = [
  "sequence",
  "random-victims",
  "spare-capacity",
  "responder-wait",
  "remainder",
  "unlucky-placement",
  "worst-placement",
  "unforced-failure",
  "lasting-effect",
  "rare-rollout",
  "prescan",
  // Only results of 0.10.0 have this kind.
  "drift",
  "short-warm-up",
] as const;

export type EntryKind = (typeof ENTRY_KINDS)[number];

/** An outage shows the harm of an entry if it lasts about this share of the entry's length, or more. */
export const SHOWN_LENGTH_SHARE = 1 / 4;

/** A class of events that can harm one service, with a cautious estimate of that harm. */
export interface AccountEntry extends Pick<LastingEffect, "failures" | "seconds" | "outages"> {
  readonly kind: EntryKind;
  readonly measure: "downtime" | "degraded";
  /** The number of these events that a replication is expected to simulate, with or without harm. */
  readonly plannedSamples: number;
  /** The name of the root cause, if there is only one, or of the first. */
  readonly cause?: string;
  /** For a collision of two changes, the name of the second. */
  readonly during?: string;
  /** The redundant group that the event breaks, and the number of failures that this takes. */
  readonly group?: string;
  readonly length?: number;
  /** The name of a failure in the sequence that importance sampling cannot force, if there is one. */
  readonly unforced?: string;
  /** The failures that lead to the event, by which a run counts the samples that it has really taken. */
  readonly steps?: readonly SequenceStep[];
  /**
   * The root causes of the outages that would show the harm, as indices into `Model.causes`. They are absent
   * if the pilot has simulated the harm, so that any sample shows it.
   */
  readonly shownBy?: readonly number[];
  /**
   * If set, the harm shows in whole replications and not in outages: in those whose downtime from the root
   * cause exceeds this many seconds.
   */
  readonly shownAbove?: number;
  readonly remedy?: PlacementRemedy;
}

/** Returns the entries of each service for a run that follows `plan`, or else for a plain run. */
export function accountsOf(model: Model, plan?: BranchPlan): AccountEntry[][] {
  const accounts = model.services.map((): AccountEntry[] => []);
  for (const effect of lastingEffectsMissedByBranches(plan))
    accounts[model.services.findIndex(({ name }) => name === effect.service)]?.push(entryOfEffect(effect));
  // The prescan of a plain run forces each single failure.
  for (const sequence of failureSequencesOf(model))
    if (
      plan === undefined ? sequence.kind !== "unforced-failure" : !isReachedByBranches(model, sequence, plan)
    )
      accounts[sequence.service].push(entryOfSequence(model, sequence, plan));
  for (const { services, ...harm } of rareRolloutsOf(model, plan !== undefined))
    for (const service of services)
      accounts[service].push({ ...harm, measure: "downtime", outages: 1, plannedSamples: harm.failures });
  return accounts;
}

/**
 * Returns the entries of each service for the unlucky placements of a plain run, which has no pilot to
 * simulate them. The search is skipped if no service has an SLO or a price.
 */
export function placementEntriesOf(model: Model): AccountEntry[][] {
  const entries = knownPlacementEntries.get(model) ?? searchPlacementEntries(model);
  knownPlacementEntries.set(model, entries);
  return entries;
}

const knownPlacementEntries = new WeakMap<Model, AccountEntry[][]>();

/** Fills the cache of `placementEntriesOf` from `find`, which can use another thread. */
export async function prefetchPlacementEntries(
  model: Model,
  find: () => Promise<AccountEntry[][]>,
): Promise<void> {
  if (!knownPlacementEntries.has(model)) knownPlacementEntries.set(model, await find());
}

function searchPlacementEntries(model: Model): AccountEntry[][] {
  const accounts = model.services.map((): AccountEntry[] => []);
  if (!model.services.some((_, service) => hasSloOrPrice(model, service))) return accounts;
  for (const placements of unluckyPlacements(model, 0)) {
    const { downtime = 0, outages = 0 } = placements.cautious ?? {};
    if (outages === 0) continue;
    accounts[placements.service].push({
      kind: "unlucky-placement",
      measure: "downtime",
      failures: allowanceForSearch(placements) * placements.probability * outages,
      seconds: downtime / outages,
      outages: 1,
      plannedSamples: placements.probability * Math.min(1, outages),
    });
  }
  return accounts;
}

/**
 * A new site has no past, so branches that run to the horizon sample the placements that restarts lead to.
 */
function isReachedByBranches(model: Model, { reachedBy }: FailureSequence, { lasting }: BranchPlan): boolean {
  if (model.start.state !== "new" || model.warmUp > 0 || !reachedBy || !lasting) return false;
  const classes = forcibleFailureClasses(model);
  return reachedBy.some((sourceClass) => lasting.includes(classes[sourceClass]?.name));
}

function entryOfEffect(effect: LastingEffect): AccountEntry {
  const { failures, seconds, outages, unforced: cause } = effect;
  const measure = effect.measure === "degraded" ? "degraded" : "downtime";
  const plannedSamples = samplesOfEffect(effect);
  return { kind: kindOfEffect(effect), measure, failures, seconds, outages, plannedSamples, cause };
}

function kindOfEffect({ unforced, isPlacement }: LastingEffect): EntryKind {
  if (isPlacement) return "unlucky-placement";
  return unforced === undefined ? "lasting-effect" : "unforced-failure";
}

function entryOfSequence(model: Model, sequence: FailureSequence, plan?: BranchPlan): AccountEntry {
  const { kind, group, cause, length, downtime, shownBy } = sequence;
  const steps = plan ? stepsUnderPlan(model, sequence.steps, plan) : sequence.steps;
  const unforced = kind === "sequence" ? steps.findIndex(({ cell }) => cell === NONE) : NONE;
  const { failures } = steps[steps.length - 1];
  const harm = {
    kind,
    measure: "downtime",
    failures,
    seconds: downtime / failures,
    outages: 1,
    cause,
    group,
    length,
  } as const;
  const { failuresPerPlacement, sources, remedy } = sequence;
  if (failuresPerPlacement !== undefined) {
    // Importance sampling forces the failure in every such placement. A plain run must also meet it.
    const samples = plan ? failures / failuresPerPlacement : failures / Math.max(1, failuresPerPlacement);
    // The chance of an initial placement can be twice too high.
    if (sources === undefined) return { ...harm, plannedSamples: samples / 2 };
    const ofSource = harm.seconds * (plan ? sources.failures : Math.max(1, sources.failures));
    const shownAbove = (sources.harmful + SHOWN_LENGTH_SHARE) * ofSource;
    return { ...harm, plannedSamples: samples, shownBy, shownAbove, remedy };
  }
  return {
    ...harm,
    plannedSamples: plan === undefined ? failures : plannedSamplesOf(steps, plan.frequencies),
    shownBy,
    ...(unforced !== NONE && { unforced: model.causes[shownBy[unforced]] }),
    ...(plan && { steps }),
  };
}
