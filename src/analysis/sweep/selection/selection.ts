/**
 * Chooses the selection procedure of a sweep: by cost if all designs have costs and SLOs, and by
 * downtime otherwise.
 */
import { hasObjective } from "../../../model/services.ts";
import { judgedServicesOfDesign } from "../../study/design-summary.ts";
import { CheapestDesignSelector } from "./cheapest-selector.ts";
import { LeastDowntimeSelector } from "./least-downtime-selector.ts";
import type { DesignSelector, DesignSelectorInput, DesignSelectorOptions } from "./selector.ts";

/** Creates the procedure that selects one design of a sweep. */
export function createDesignSelector(
  input: DesignSelectorInput,
  options: DesignSelectorOptions,
): DesignSelector {
  const { summaries, services } = input;
  const hasAll = summaries.every((summary) => judgedServicesOfDesign(summary, services).every(hasObjective));
  const isPriced = summaries.every(({ cost }) => cost !== undefined);
  return hasAll && isPriced
    ? new CheapestDesignSelector(input, options)
    : new LeastDowntimeSelector(input, options);
}
