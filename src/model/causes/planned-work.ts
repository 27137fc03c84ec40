/** Identifies the root causes of planned downtime, and of scripted or replayed failures. */
import type { Model } from "../model.ts";
import { builtInCauseIndex } from "../parts.ts";

/**
 * The built-in root causes to which the intended downtime of planned changes and scripted maintenance is
 * attributed.
 */
export const PLANNED_CAUSES = ["maintenance", "rollout"] as const;

/**
 * Returns the causes of planned downtime, as indices into `causeNames`. A scripted drain counts as planned,
 * unless it shares its cause with a scripted event that is neither a drain nor maintenance.
 */
export function plannedCauses(model: Model): number[] {
  const isFailure = (cause: number): boolean =>
    model.script.some(
      (event) => event.cause === cause && event.action?.kind !== "drain" && event.maintenance.length === 0,
    );
  return [
    ...PLANNED_CAUSES.map((cause) => builtInCauseIndex(model, cause)),
    ...model.script.flatMap(({ action, cause }) =>
      action?.kind === "drain" && !isFailure(cause) ? cause : [],
    ),
  ];
}

/** Returns the causes of scripted and replayed failures, as indices into `causeNames`. */
export function scriptedCauses({ script, traces }: Model): number[] {
  return [...script, ...traces].map(({ cause }) => cause);
}
