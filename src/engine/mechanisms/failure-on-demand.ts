import type { MechanismContext } from "./context.ts";

/**
 * Returns whether an action that can fail on demand, such as a generator start, fails this time. `source`
 * identifies that failure, and `uniformDraw` is a random number between 0 and 1. Emits the outcome as an
 * event, so that importance sampling learns of it before the caller acts on the failure.
 */
export function drawFailureOnDemand(
  { chances, events }: MechanismContext,
  source: number,
  probability: number,
  uniformDraw: number,
): boolean {
  const hit = uniformDraw < chances.of(probability, source);
  if (hit) events.sourceFailing(source);
  else events.sourceSpared(source);
  return hit;
}
