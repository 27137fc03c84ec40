/** Finds the design points of a sweep that cannot carry their load after a failure that they must survive. */
import { setImmediate } from "node:timers/promises";
import { overallVerdict } from "../../metrics/definitions/service/thresholds.ts";
import { type DesignOverload, findFirstOverload } from "../../warnings/overload/overload.ts";
import { reportedServiceNames, reportedServicesOfDesign } from "./candidates.ts";
import type { OverloadsByDesign, PlannedSweep } from "./outcome.ts";
import type { SweepDesignResult } from "./point-record.ts";

/**
 * Returns the design points that cannot carry their load. If `signal` aborts, the remaining points are not
 * checked.
 */
export function findOverloadedDesigns(sweep: PlannedSweep, signal?: AbortSignal): Promise<OverloadsByDesign> {
  return check(sweep, [...sweep.candidates.keys()], "all", signal);
}

/**
 * Checks the capacity of the design points that meet every SLO, cheapest first, and stops at the first point
 * that can carry its load. Returns the overloaded points that came before that point. A sweep without
 * `--select` reports that point as its cheapest design.
 */
export function findOverloadedAmongCheapest(
  sweep: PlannedSweep,
  results: readonly SweepDesignResult[],
): Promise<OverloadsByDesign> {
  const costs = sweep.candidates.map(({ cost }) => cost?.total);
  const meeting = [...results.keys()].filter(
    (point) =>
      costs[point] !== undefined &&
      overallVerdict(results[point].services.flatMap(({ thresholds }) => thresholds)) === "met",
  );
  const order = new Set(costs).size > 1 ? meeting.sort((a, b) => Number(costs[a]) - Number(costs[b])) : [];
  return check(sweep, order, "until one passes");
}

async function check(
  { candidates, designOf }: PlannedSweep,
  points: readonly number[],
  extent: "all" | "until one passes",
  signal?: AbortSignal,
): Promise<OverloadsByDesign> {
  const names = reportedServiceNames(candidates);
  const overloaded = new Map<number, DesignOverload>();
  for (const point of points) {
    // Yield to the event loop, so that Ctrl-C is noticed.
    await setImmediate();
    if (signal?.aborted) break;
    const services = reportedServicesOfDesign(candidates[point], names).map(({ index }) => index);
    const overload = findFirstOverload(designOf(point).model, services);
    if (overload !== undefined) overloaded.set(point, overload);
    else if (extent === "until one passes") break;
  }
  return overloaded;
}
