/** Judges a design against the scenario's SLOs. */

import type { ServiceAccumulator } from "../../metrics/accumulators/service-accumulator.ts";
import { estimateAssumptionEffects } from "../../metrics/definitions/service/assumptions.ts";
import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import type { Slo } from "../../metrics/definitions/service/thresholds.ts";
import { overallVerdict } from "../../metrics/definitions/service/thresholds.ts";
import { unavailabilitiesOfRun } from "../../metrics/definitions/service/unavailability.ts";
import { estimateService } from "../../metrics/estimates/estimate.ts";
import { guessedDowntimeOf, verdictWithoutGuesses } from "../../metrics/estimates/guessed-downtime.ts";
import { isSloWithinPlausibleRange } from "../../metrics/estimates/verdict-doubts.ts";
import { hasObjective } from "../../model/services.ts";
import { confidenceOfLook } from "../../runner/evaluation/needed.ts";
import { sumBy } from "../../statistics/sum.ts";
import type { DesignEvaluation } from "./design-evaluation.ts";

/** How a design does against one SLO of one service. */
export interface SloStatus {
  readonly service: number;
  readonly objective: string;
  readonly verdict: SloVerdict;
  /**
   * The estimated share of the SLO's error budget that the design uses. A value above 1 exceeds the budget.
   */
  readonly use: number;
  /** A cautious estimate of the use that comes from a lack of spare hosts. */
  readonly strandedUse: number;
  /** Whether other plausible values of the assumed rates and repair times would reverse the verdict. */
  readonly isInDoubt?: boolean;
  /** Set if the SLO would be met without the failures of an assumed component: the key of that component. */
  readonly guess?: string;
}

/** The status of every SLO, in the same order for all designs. */
export type SloStatuses = readonly SloStatus[];

/** The statuses of each evaluation at its latest size, by confidence. */
const known = new WeakMap<
  DesignEvaluation,
  { readonly replications: number; readonly statuses: Map<number, SloStatuses> }
>();

export function sloStatusesOf(evaluation: DesignEvaluation, confidence: number): SloStatuses {
  const { model, accumulator, replications } = evaluation;
  const cached = known.get(evaluation);
  const statuses = cached?.replications === replications ? cached.statuses : new Map<number, SloStatuses>();
  const found = statuses.get(confidence);
  if (found !== undefined) return found;
  const unavailabilities = unavailabilitiesOfRun(accumulator, confidence);
  const extras = { uncertainty: accumulator.uncertainty, causes: accumulator.model.causes };
  const sloStatuses = model.services.flatMap((definition, service) => {
    if (!hasObjective(definition)) return [];
    const estimates = estimateService(
      definition,
      accumulator.services[service],
      unavailabilities[service],
      confidence,
      {
        ...extras,
        assumptions: estimateAssumptionEffects(accumulator, service, unavailabilities[service], confidence),
      },
    );
    const guessed = guessedDowntimeOf(accumulator, service);
    return estimates.thresholds.map((slo): SloStatus => {
      const { words, verdict, reached, limit } = slo;
      const use = reached === undefined ? 0 : (1 - reached.estimate) / Math.max(limit, Number.EPSILON);
      return {
        service,
        objective: words,
        verdict,
        use,
        strandedUse: strandedUseOf(slo, accumulator.services[service]),
        isInDoubt: isSloWithinPlausibleRange(estimates, slo),
        guess:
          verdictWithoutGuesses({ ...estimates, guessed }, slo) === verdict ? undefined : guessed?.setting,
      };
    });
  });
  known.set(evaluation, { replications, statuses: statuses.set(confidence, sloStatuses) });
  return sloStatuses;
}

/** Returns whether a search may stop for the verdict of `evaluation`, although it looks at it repeatedly. */
export function isVerdictSettled(evaluation: DesignEvaluation, confidence: number): boolean {
  return worstSloVerdict(sloStatusesOf(evaluation, confidenceOfLook(confidence))) !== "undecided";
}

/** Returns the worst verdict of `sloStatuses`, which is "met" if there are no SLOs. */
export function worstSloVerdict(sloStatuses: SloStatuses): SloVerdict {
  return overallVerdict(sloStatuses) ?? "met";
}

function strandedUseOf({ measure, limit }: Slo, { account, observed }: ServiceAccumulator): number {
  if (measure === "degraded") return 0;
  const stranded = account.filter(({ kind }) => kind === "spare-capacity");
  // Each such event is taken to breach its year or window.
  const added = sumBy(
    stranded,
    ({ failures, seconds }) => failures * (measure === "downtime" ? seconds / observed : 1),
  );
  return added / Math.max(limit, Number.EPSILON);
}

/** Returns whether the SLO is missed, or is undecided with an estimate beyond its limit. */
export function isOverErrorBudget({ verdict, use }: SloStatus): boolean {
  return verdict === "missed" || (verdict === "undecided" && use > 1);
}

/** Returns whether any SLO is within its error budget in `before`, but over its budget in `after`. */
export function breaksSlo(before: SloStatuses, after: SloStatuses): boolean {
  return after.some((slo, i) => isOverErrorBudget(slo) && !isOverErrorBudget(before[i]));
}
