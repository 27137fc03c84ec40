/** Bounds the harm of changes that are so rare that a short run may see too few of their rollouts. */
import { mean } from "../../../kernel/distributions.ts";
import type { Model } from "../../../model/model.ts";
import { expectedRolloutsOf } from "../../../model/start/offsets.ts";
import { timeIntoRollout } from "../../../model/start/rollouts.ts";
import { servicesHarmedBy } from "../../../model/structure/graph/reach.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { meanDurationOf } from "../branching/sources/unforced-classes.ts";

/** The harm that the rollouts of one change, or those that go wrong, can do to `services`. */
export interface RareRollout {
  readonly kind: "rare-rollout" | "unforced-failure";
  readonly cause: string;
  readonly services: readonly number[];
  /** The expected number per replication, and the cautious downtime of each. */
  readonly failures: number;
  readonly seconds: number;
}

/**
 * Returns the changes that some replications lack. Without `isForced`, it also returns their failures, which
 * the few replications of a prescan may never reach.
 */
export function rareRolloutsOf(model: Model, isForced: boolean): RareRollout[] {
  const { changes, badChanges, operatorErrors, processes, horizon } = model;
  if (model.start.state === "new") return [];
  return expectedRolloutsOf(model).flatMap((rollouts, index): RareRollout[] => {
    if (rollouts === 0 || rollouts >= 1) return [];
    const change = changes[index];
    const lasts = timeIntoRollout(model, change);
    const faults = [
      ...badChanges
        .filter((bad) => bad.change === index)
        .map((bad) => ({ ...bad, seconds: lasts + mean(bad.noticed) + mean(bad.rollback) })),
      ...operatorErrors
        .filter((error) => error.change === index)
        .map((error) => ({ ...error, seconds: meanDurationOf(processes[error.processes[0]], horizon) })),
    ];
    const chance = sumBy(faults, ({ probability }) => probability);
    const harm = sumBy(faults, ({ probability, seconds }) => probability * Math.min(horizon, seconds));
    const common = { cause: change.name, services: servicesHarmedBy(model, change) };
    const found: RareRollout[] = [
      { ...common, kind: "rare-rollout", failures: rollouts, seconds: lasts + harm },
    ];
    if (!isForced && chance > 0)
      found.push({
        ...common,
        kind: "unforced-failure",
        failures: rollouts * chance,
        seconds: harm / chance,
      });
    return found.filter(({ seconds }) => seconds > 0);
  });
}
