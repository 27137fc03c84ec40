/** Bounds the harm of changes that are so rare that a short run may see too few of their rollouts. */

import { mean } from "../../../kernel/distributions.ts";
import type { Model } from "../../../model/model.ts";
import { expectedRolloutsOf, offsetStepsOf } from "../../../model/start/offsets.ts";
import { timeIntoRollout } from "../../../model/start/rollouts.ts";
import { servicesHarmedBy } from "../../../model/structure/graph/reach.ts";
import { greatestCommonDivisor } from "../../../statistics/divisor.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { meanDurationOf } from "../branching/sources/unforced-classes.ts";

/** The harm that the rollouts of one change, or those that go wrong, can do to `services`. */
export interface RareRollout {
  readonly kind: "rare-rollout" | "unforced-failure";
  readonly cause: string;
  /** Set if the harm needs a rollout of this other change at the same time. */
  readonly during?: string;
  readonly services: readonly number[];
  /** The expected number per replication, and the cautious downtime of each. */
  readonly failures: number;
  readonly seconds: number;
}

/**
 * Returns the changes and collisions that some replications lack. Without `isForced`, it also returns the
 * failures of those changes, which the few replications of a prescan may never reach.
 */
export function rareRolloutsOf(model: Model, isForced: boolean): RareRollout[] {
  return model.start.state === "new" ? [] : [...rareChangesOf(model, isForced), ...rareCollisionsOf(model)];
}

function rareChangesOf(model: Model, isForced: boolean): RareRollout[] {
  const { changes, badChanges, operatorErrors, processes, horizon } = model;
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

/** Returns the pairs of changes whose rollouts overlap only at some calendar offsets. */
function rareCollisionsOf(model: Model): RareRollout[] {
  const { changes, horizon, warmUp } = model;
  const rollouts = expectedRolloutsOf(model);
  const steps = offsetStepsOf(model);
  const schedules = changes.flatMap((change, index) =>
    rollouts[index] === 0
      ? []
      : {
          ...change,
          isFixed: steps[index] === Infinity,
          lasts: timeIntoRollout(model, change),
          services: servicesHarmedBy(model, change),
        },
  );
  return schedules.flatMap((a, index) =>
    schedules.slice(index + 1).flatMap((b): RareRollout[] => {
      if (a.isFixed && b.isFixed) return [];
      // Schedules with one offset are apart only by multiples of this time, so they may meet more often.
      const grid =
        a.isFixed || b.isFixed ? 0 : greatestCommonDivisor(Math.round(a.every), Math.round(b.every));
      const window = a.lasts + b.lasts + grid;
      const failures = ((horizon - warmUp) * window) / (a.every * b.every);
      const seconds = Math.min(a.lasts, b.lasts);
      // If every rollout of the rarer change can collide, its own entry covers the collisions.
      if (failures >= 1 || window >= Math.min(a.every, b.every) || seconds === 0) return [];
      const services = a.services.filter((service) => b.services.includes(service));
      return [{ kind: "rare-rollout", cause: a.name, during: b.name, services, failures, seconds }];
    }),
  );
}
