/**
 * Holds the results of the search for advice so far. They are consistent after every step, so an interrupted
 * search can report them.
 */

import type { DesignEvaluation } from "../designs/design-evaluation.ts";
import type { SloStatuses } from "../designs/slo-status.ts";
import type { ChangeStatus, UnreplicatedWorkload } from "./advice.ts";
import type { AppliedChange, ChangeCandidate } from "./candidates.ts";
import type { PatchedDesign } from "./design.ts";
import { type DowntimeSaving, isPromisingButUncertain, isSignificantSaving } from "./savings.ts";
import type { MeasuredChange } from "./screening.ts";
import { findBlockedOperations } from "./stopped-work.ts";

/** A change that is not in the plan. */
export interface ChangeOutsidePlan extends MeasuredChange {
  readonly status: ChangeStatus;
  /** The number of plan steps that were already applied when this change was measured. */
  readonly afterSteps: number;
  /** The plan steps that already remove the downtime that this change would save. */
  readonly overlaps?: readonly ChangeCandidate[];
  /** The key of the assumed component without whose failures the change would not be recommended. */
  readonly guess?: string;
}

/** A design with its saving and its SLO verdicts. */
export interface DesignAssessment {
  readonly before: PatchedDesign;
  readonly after: PatchedDesign;
  readonly saving: DowntimeSaving;
  readonly sloStatuses: SloStatuses;
}

export interface ChangeSet extends DesignAssessment {
  readonly changes: readonly AppliedChange[];
}

/** The sets of changes that meet every SLO: the cheapest one, and the one with the fewest changes. */
export interface ChangeSetsMeetingSlos {
  readonly cheapest?: ChangeSet;
  readonly fewest?: ChangeSet;
  /** If no set suffices, the evaluation of the design that comes closest. */
  readonly closest?: DesignEvaluation;
  /** If no set suffices, the changes that meet the missed SLOs that can be met. */
  readonly partial?: readonly AppliedChange[];
}

export interface HostReduction extends DesignAssessment {
  readonly clusters: readonly { readonly cluster: string; readonly hosts: number; readonly needed: number }[];
}

export class AdviceSearchState {
  /** Every candidate that has been proposed, in order. */
  readonly candidates: ChangeCandidate[] = [];
  plan: MeasuredChange[] = [];
  /** The measured changes that are not in the plan, by the id of their candidate. */
  readonly others = new Map<string, ChangeOutsidePlan>();
  total: DowntimeSaving | undefined;
  /**
   * The evaluation of the baseline, with all of the scenario's faults included. `advised` is the same
   * evaluation of the recommended design.
   */
  now: DesignEvaluation | undefined;
  advised: DesignEvaluation | undefined;
  /**
   * The SLO statuses from a regular run with default settings, keyed by design. They override the statuses
   * from the search's own evaluations.
   */
  readonly verdicts = new Map<PatchedDesign, SloStatuses>();
  sloSets: ChangeSetsMeetingSlos | undefined;
  unreplicated: UnreplicatedWorkload[] | undefined;
  fewerHosts: HostReduction | undefined;
  /** Maps the ID of each candidate change to the downtime that one occurrence of its `hazard` adds. */
  readonly hazards = new Map<string, Pick<DowntimeSaving, "seconds" | "weighted">>();

  /**
   * Records a change that is not in the plan. A change that blocks a rollout, drain or placement is recorded
   * as harmful, whatever it seems to save.
   */
  record(change: MeasuredChange, status: ChangeStatus): void {
    const judged = !change.saving.isBound && blocksRolloutOrPlacement(change) ? "harmful" : status;
    this.others.set(change.candidate.id, { ...change, status: judged, afterSteps: this.plan.length });
  }

  /**
   * Replaces the candidate `whole` with its trimmed version `part`, and discards the measurement of `whole`.
   * All subjects of `whole` stay on record, so they are not proposed again.
   */
  replace(whole: ChangeCandidate, part: ChangeCandidate): void {
    const position = this.candidates.findIndex(({ id }) => id === whole.id);
    this.candidates[position] = { ...this.candidates[position], id: part.id };
    this.others.delete(whole.id);
  }

  /** Changes the status of a change that is not in the plan. */
  mark({ id }: ChangeCandidate, status: ChangeStatus, overlaps?: readonly ChangeCandidate[]): void {
    const other = this.others.get(id);
    if (other !== undefined) this.others.set(id, { ...other, status, overlaps });
  }
}

/** Returns whether a change blocks a rollout or a drain, or leaves a replica without a host. */
export function blocksRolloutOrPlacement({ after }: AppliedChange): boolean {
  return findBlockedOperations(after).length > 0;
}

/** The statuses of changes that help, although they are not in the plan. */
export const HELPFUL_CHANGE_STATUSES: readonly ChangeStatus[] = [
  "overlapping",
  "protects-data",
  "too-costly",
  "breaks-slo",
  "unplanned",
  "rests-on-guess",
];

/** A change counts as protecting data if it prevents at least this share of the data loss. */
const DATA_SHARE = 0.05;

/**
 * Classifies a change by its own saving. `dataLoss` is the baseline's data loss, in seconds of writes per
 * year.
 */
export function changeStatusOf(saving: DowntimeSaving, threshold: number, dataLoss: number): ChangeStatus {
  const { weighted, data } = saving;
  if (isSignificantSaving(saving, threshold)) return "unplanned";
  if (data !== undefined && data.lower > 0 && data.estimate >= DATA_SHARE * dataLoss) return "protects-data";
  if (isPromisingButUncertain(saving, threshold)) return "inconclusive";
  if (weighted.lower > 0 || saving.isBound) return "too-small";
  return weighted.upper < 0 && -weighted.estimate >= threshold ? "harmful" : "no-gain";
}

/** Returns the status of a helpful change after its `saving` was measured again. */
export function confirmedStatusOf(
  status: ChangeStatus,
  saving: DowntimeSaving,
  threshold: number,
): ChangeStatus {
  if (status === "rests-on-guess") return status;
  const holds =
    status === "protects-data" ? Number(saving.data?.estimate) > 0 : isSignificantSaving(saving, threshold);
  if (holds) return status;
  if (saving.weighted.estimate >= threshold) return "inconclusive";
  return saving.weighted.lower > 0 ? "too-small" : "no-gain";
}
