/** Identifies the root causes whose downtime is planned, or at least occurs at times that are fixed. */
import type { Model } from "../model.ts";
import { builtInCauseIndex } from "../parts.ts";

/** The built-in root causes of the intended downtime of planned changes and scripted maintenance. */
export const PLANNED_CAUSES = ["maintenance", "rollout"] as const;

/**
 * Returns the causes of planned downtime, as indices into `causeNames`. A scripted drain is planned, unless
 * another scripted event on the same nodes shares its cause.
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
