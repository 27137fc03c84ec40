/** How scenario files of 0.1.0 are run by default, and what a precision means for them. */

import type { Model } from "../../model/model.ts";
import type { Method } from "../../runner/method.ts";
import type { PrecisionGoal } from "../../runner/precision.ts";

type Settings = Pick<Model, "legacy">;

/** The `replications` of a scenario that does not state them. */
export const DEFAULT_REPLICATIONS = 200;

/**
 * The common precision of a run in which each service has the precision that the file states. Any estimate meets it. It is
 * a number so that request.json stores it like any other precision, and `resume` repeats the run.
 */
export const AS_STATED = Number.MAX_VALUE;

/**
 * The defaults for scenarios that are run together. There are none unless all are files of 0.1.0: a comparison has one
 * method and one size, and the current defaults suit any scenario.
 */
export function legacyDefaults(models: readonly Settings[]): { method?: Method; replications?: number } {
  const sizes = models.flatMap(({ legacy }) => legacy?.replications ?? []);
  return sizes.length === models.length ? { method: "plain", replications: Math.max(...sizes) } : {};
}

/** Whether the precision that services state decides the size of these runs, on the command line. */
export function statesPrecision(models: readonly Settings[]): boolean {
  return (
    models.every(({ legacy }) => legacy !== undefined) &&
    models.some(({ legacy }) => Object.keys(legacy?.precision ?? {}).length > 0)
  );
}

/** In 0.1.0 a requested precision applies to the services that have an objective, or to all if none has one. */
export function legacyGoal(goal: PrecisionGoal, { legacy, services }: Model): PrecisionGoal {
  if (legacy === undefined || goal.events !== undefined) return goal;
  if (goal.precision === AS_STATED) {
    const stated = new Map(Object.entries(legacy.precision));
    const precision = Math.min(1, ...stated.values());
    return { ...goal, precision, byService: services.map(({ name }) => stated.get(name)) };
  }
  const hasObjective = services.map(({ objective }) => !Number.isNaN(objective));
  if (!hasObjective.includes(true)) return goal;
  return { ...goal, byService: hasObjective.map((has) => (has ? goal.precision : undefined)) };
}
