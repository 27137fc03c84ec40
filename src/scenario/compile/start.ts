/** Chooses how the replications of a compiled scenario begin. */

import { isScriptOnly } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { startingNew } from "../../model/start/start.ts";
import { defaultWarmUpOf } from "../../model/start/warm-up.ts";
import type { ResolvedScenario } from "../load/load.ts";

/**
 * Returns `model` with its start. A drill begins new. Without `only: script`, it can ask for a settled start,
 * so that a script can be added to a scenario that has only planned changes.
 */
export function withStart({ scenario }: ResolvedScenario, model: Model): Model {
  const isDrill = scenario.only === "script" || (isScriptOnly(model) && scenario.initialState === undefined);
  if (isDrill || scenario.initialState === "new") return startingNew(model);
  if (scenario.warmUp !== undefined) return { ...model, start: { state: "settled", warmUp: 0 } };
  const hasPlacement = model.instances.length > 0 && model.hosts.length > 1;
  const start = { state: "settled", ...defaultWarmUpOf(model) } as const;
  const { placementAge } = scenario;
  return {
    ...model,
    start: hasPlacement && placementAge > start.warmUp ? { ...start, placementAge } : start,
  };
}
