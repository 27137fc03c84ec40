/** Finds the downtime that rests on assumed components, and the missed SLOs that it decides. */
import { ANNUAL_DOWNTIME_FLOOR } from "../../statistics/nines.ts";
import { sumBy } from "../../statistics/sum.ts";
import { YEAR } from "../../text/units.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";
import type { SloVerdict } from "../definitions/service/objective.ts";
import type { SloWithVerdict } from "../definitions/service/thresholds.ts";
import type { GuessedDowntime, ServiceEstimates } from "./result.ts";

/** From this share of a service's downtime, an assumed component gets a warning, and may decide any SLO. */
export const GUESSED_SHARE_MIN = 0.1;

type AttributedRun = Pick<RunAccumulator, "model" | "attributed" | "replications">;

/** Returns undefined unless failures that stop an assumed component take the service down noticeably. */
export function guessedDowntimeOf(run: AttributedRun, service: number): GuessedDowntime | undefined {
  const { model, attributed, replications } = run;
  const years = (replications * (model.horizon - model.warmUp)) / YEAR;
  const downtimeOf = (parts: readonly number[]): number =>
    sumBy([...new Set(parts)], (part) => attributed[service].byPart.get(part) ?? 0) / years;
  const uses = (model.assumedComponentUses?.() ?? [])
    .filter(({ stoppedBy, isNeededBy }) => downtimeOf(stoppedBy) > 0 && isNeededBy(service))
    .sort((a, b) => downtimeOf(b.stoppedBy) - downtimeOf(a.stoppedBy));
  const downtime = downtimeOf(uses.flatMap(({ stoppedBy }) => stoppedBy));
  if (uses.length === 0 || downtime < ANNUAL_DOWNTIME_FLOOR) return undefined;
  return { setting: uses[0].figures.setting, downtime_s_per_year: downtime };
}

/** Returns whether a missed SLO might be met without the downtime of assumed components. */
export function isMissedByGuess({ guessed, metrics }: ServiceEstimates, slo: SloWithVerdict): boolean {
  const { verdict, measure, reached, limit, recovery } = slo;
  if (guessed === undefined || verdict !== "missed" || measure === "degraded") return false;
  if (measure === "downtime" && reached !== undefined)
    return 1 - reached.upper - guessed.downtime_s_per_year / YEAR <= limit;
  const share = guessed.downtime_s_per_year / metrics.downtime_per_year.estimate;
  return recovery?.kind !== "rpo" && share > GUESSED_SHARE_MIN;
}

/** Returns the most hopeful verdict on an SLO without the downtime of assumed components. */
export function verdictWithoutGuesses(service: ServiceEstimates, slo: SloWithVerdict): SloVerdict {
  const { verdict, measure, reached, limit, hasUnmodeledCauses } = slo;
  const share = (service.guessed?.downtime_s_per_year ?? 0) / YEAR;
  const isOpen = verdict === "undecided" && share > 0 && measure === "downtime" && !hasUnmodeledCauses;
  const isShown = isOpen && reached !== undefined && 1 - reached.lower - share <= limit;
  return isShown || isMissedByGuess(service, slo) ? "met" : verdict;
}
