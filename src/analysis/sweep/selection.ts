/**
 * Chooses the selection procedure of a sweep: by cost if all design points have costs and SLOs, and by
 * downtime otherwise.
 */
import { type SweepCandidate, watchedServices } from "./candidates.ts";
import { CheapestSelector } from "./cheapest-selector.ts";
import { LeastDowntimeSelector } from "./least-downtime-selector.ts";
import type { Selector, SelectorOptions } from "./selector.ts";

/**
 * Creates the procedure that selects one design point of a sweep. `watched` names the services whose
 * unavailabilities the procedure will receive.
 */
export function createSelector(
  candidates: readonly SweepCandidate[],
  watched: readonly string[],
  options: SelectorOptions,
): Selector {
  const objectives = objectivesByPoint(candidates, watched);
  const hasAll = objectives.every((byService) => byService.every((objective) => !Number.isNaN(objective)));
  const isPriced = candidates.every(({ cost }) => cost !== undefined);
  return hasAll && isPriced
    ? new CheapestSelector(candidates, watched, objectives, options)
    : new LeastDowntimeSelector(watched, objectives, options);
}

/**
 * Returns the availability targets of a parameter sweep, indexed first by combination of parameter values and
 * then by service. `watched` names the services.
 */
function objectivesByPoint(candidates: readonly SweepCandidate[], watched: readonly string[]): number[][] {
  return candidates.map((candidate) => watchedServices(candidate, watched).map(({ objective }) => objective));
}
