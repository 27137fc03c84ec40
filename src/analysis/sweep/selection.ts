/**
 * Chooses the selection procedure of a sweep: by cost if all design points have costs and SLOs, and by
 * downtime otherwise.
 */
import { hasObjective } from "../../model/services.ts";
import { reportedServicesAt } from "./candidates.ts";
import { CheapestSelector } from "./cheapest-selector.ts";
import { LeastDowntimeSelector } from "./least-downtime-selector.ts";
import type { Selector, SelectorInput, SelectorOptions } from "./selector.ts";

/** Creates the procedure that selects one design point of a sweep. */
export function createSelector(input: SelectorInput, options: SelectorOptions): Selector {
  const { candidates, services } = input;
  const hasAll = candidates.every((candidate) => reportedServicesAt(candidate, services).every(hasObjective));
  const isPriced = candidates.every(({ cost }) => cost !== undefined);
  return hasAll && isPriced
    ? new CheapestSelector(input, options)
    : new LeastDowntimeSelector(input, options);
}
