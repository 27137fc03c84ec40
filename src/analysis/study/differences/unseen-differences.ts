/**
 * Widens the difference between two designs to allow for failures that did not occur in their plain Monte
 * Carlo runs.
 */
import type { ServiceRecords } from "../../../metrics/accumulators/run-accumulator.ts";
import type { AccountMargins } from "../../../metrics/definitions/service/account-margins.ts";
import {
  isSignificantWidening,
  type UnseenFailure,
  unseenFailures,
} from "../../../metrics/definitions/service/open-entries.ts";
import type { Interval } from "../../../statistics/interval.ts";

/**
 * The most that each unseen failure could add to a metric, keyed by the name of its cause so that it can be
 * matched across designs.
 */
export type UnseenFailureBounds = ReadonlyMap<string, number>;

/**
 * For each failure that the run did not sample, returns the most that it could add to a metric of the service
 * with the index `service`. The result is keyed by cause.
 */
export function unseenFailureBounds(
  { model, services }: ServiceRecords,
  service: number,
  amountOf: (failure: UnseenFailure) => number,
): UnseenFailureBounds {
  const failures = unseenFailures(services[service]);
  return new Map(failures.map((failure) => [model.causes[failure.cause], amountOf(failure)]));
}

/**
 * Returns, for each cause, an upper bound on the downtime cost of the failures that this run never sampled.
 * The bound is per second of simulated time.
 */
export function unseenFailureCostBounds(
  run: ServiceRecords,
  prices: readonly { service: number; perSecond: number }[] = run.model.cost?.downtime ?? [],
): UnseenFailureBounds {
  const costs = new Map<string, number>();
  for (const { service, perSecond } of prices)
    for (const [cause, cost] of unseenFailureBounds(run, service, ({ share }) => share * perSecond))
      costs.set(cause, cost + (costs.get(cause) ?? 0));
  return costs;
}

/**
 * Returns how far unseen failures could move the difference `later` minus `earlier` in each direction. A
 * failure that harms both designs equally has no effect.
 */
export function unseenFailureMargins(
  { estimate, lower, upper }: Interval,
  earlier: UnseenFailureBounds = new Map(),
  later: UnseenFailureBounds = new Map(),
): AccountMargins {
  const [below, above] = [excessOf(earlier, later), excessOf(later, earlier)];
  return {
    below: isSignificantWidening(below, estimate, estimate - lower) ? below : 0,
    above: isSignificantWidening(above, estimate, upper - estimate) ? above : 0,
  };
}

function excessOf(own: UnseenFailureBounds, other: UnseenFailureBounds): number {
  return [...own].reduce((sum, [cause, amount]) => sum + Math.max(0, amount - (other.get(cause) ?? 0)), 0);
}
