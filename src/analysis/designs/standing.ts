/** Judges a design against the scenario's SLOs. */

import { estimateAssumptions } from "../../metrics/definitions/service/assumptions.ts";
import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import { overallVerdict } from "../../metrics/definitions/service/thresholds.ts";
import { unavailabilitiesOf } from "../../metrics/definitions/service/unavailability.ts";
import { estimateService } from "../../metrics/estimates/estimate.ts";
import { isWithinRange } from "../../metrics/estimates/verdict-doubts.ts";
import { hasObjective } from "../../model/services.ts";
import type { Trial } from "./trial.ts";

export interface SloStanding {
  readonly service: number;
  readonly objective: string;
  readonly verdict: SloVerdict;
  /** The estimated share of the SLO's error budget that the design uses. Above 1, it misses the SLO. */
  readonly use: number;
  /** Whether the limit lies within the plausible range. */
  readonly isInDoubt?: boolean;
}

/** The standing of every SLO, in the same order for all designs. */
export type SloStandings = readonly SloStanding[];

const known = new WeakMap<Trial, { readonly replications: number; readonly standing: SloStandings }>();

export function standingOf(trial: Trial, confidence: number): SloStandings {
  const { model, accumulator, replications } = trial;
  const cached = known.get(trial);
  if (cached?.replications === replications) return cached.standing;
  const unavailabilities = unavailabilitiesOf(accumulator, confidence);
  const extras = { uncertainty: accumulator.uncertainty, causes: accumulator.model.causes };
  const standing = model.services.flatMap((definition, service) => {
    if (!hasObjective(definition)) return [];
    const estimates = estimateService(
      definition,
      accumulator.services[service],
      unavailabilities[service],
      confidence,
      {
        ...extras,
        assumptions: estimateAssumptions(accumulator, service, unavailabilities[service], confidence),
      },
    );
    return estimates.thresholds.map((slo): SloStanding => {
      const { words, verdict, reached, limit } = slo;
      const use = reached === undefined ? 0 : (1 - reached.estimate) / Math.max(limit, Number.EPSILON);
      return { service, objective: words, verdict, use, isInDoubt: isWithinRange(estimates, slo) };
    });
  });
  known.set(trial, { replications, standing });
  return standing;
}

/** Returns the worst verdict of `standing`, which is "met" if there are no SLOs. */
export function worstVerdict(standing: SloStandings): SloVerdict {
  return overallVerdict(standing) ?? "met";
}

/** Returns whether the SLO is missed, or is undecided with an estimate beyond its limit. */
export function isOverBudget({ verdict, use }: SloStanding): boolean {
  return verdict === "missed" || (verdict === "undecided" && use > 1);
}

/** Returns whether an SLO that was within its budget `before` is over it `after`. */
export function breaksSlo(before: SloStandings, after: SloStandings): boolean {
  return after.some((slo, i) => isOverBudget(slo) && !isOverBudget(before[i]));
}
