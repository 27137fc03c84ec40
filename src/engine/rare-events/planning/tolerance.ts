/**
 * Defines how precise the downtime of each service must be in a default run. The pilot divides the branches
 * by this tolerance, and the run stops by it.
 */

import type { CostModel } from "../../../model/cost.ts";
import { hasObjective, type ServiceObjectives } from "../../../model/services.ts";
import { ANNUAL_DOWNTIME_FLOOR } from "../../../statistics/nines.ts";
import { sum } from "../../../statistics/sum.ts";
import { FLOOR_TOLERANCE_SHARE, negligibleDowntimeForSlo } from "./downtime-floor.ts";

/** The margin of a service's cost is also narrow enough within this share of the cost of all outages. */
const COST_TOLERANCE_SHARE = 0.01;

/**
 * The share of the effort that is divided as if no service had a margin. It keeps samples for a service whose
 * downtime the pilot has underestimated, and for an explicit `--precision`. It is an assumption.
 */
export const EQUAL_PRECISION_BUDGET_SHARE = 0.15;

/**
 * The leading services are those with the most downtime, and `services` is their maximum number. If the model
 * has more services than that, each needs at least `share` times the largest downtime.
 */
const LEADING = { services: 4, share: 0.01 };

interface PricedServices {
  readonly services: readonly (ServiceObjectives & { readonly role?: string })[];
  readonly cost?: Pick<CostModel, "downtime">;
}

/** The precision that one service needs. Its floor and its margins are in seconds per year. */
export interface Tolerance {
  /** Whether the service has an SLO, is an entry point, or is among the leading services. */
  readonly isMain: boolean;
  /** Whether its degraded time matters. It then has no floor. */
  readonly isDegraded: boolean;
  /** The margin of its downtime that is narrow enough however small the estimate is. */
  readonly floorMargin: number;
  /** The same for the cost of its outages, or Infinity if they have no price. */
  readonly costMargin: number;
  /** Whether the run stops by `floorMargin`. If any service has an SLO, only those with one do. */
  readonly isCovered: boolean;
}

/** Returns the price of one second of each service's downtime, which is 0 if it has none. */
export function downtimePricesOf({ services, cost }: PricedServices): number[] {
  const prices = services.map(() => 0);
  for (const { service, perSecond } of cost?.downtime ?? []) prices[service] += perSecond;
  return prices;
}

/** Returns the tolerance of each service, given the estimates of their `downtimes` and `degraded` times. */
export function tolerancesOf(
  model: PricedServices,
  downtimes: readonly number[],
  degraded: readonly number[],
): Tolerance[] {
  const prices = downtimePricesOf(model);
  const cost = sum(downtimes.map((downtime, i) => downtime * prices[i]));
  const hasSlos = model.services.some(hasObjective);
  const leading = leadingServices(downtimes);
  return model.services.map((service, i) => {
    const floor = negligibleDowntimeForSlo(service);
    const isMain = hasObjective(service) || service.role === "entry" || leading.includes(i);
    const isDegraded = degraded[i] >= Math.max(ANNUAL_DOWNTIME_FLOOR, floor);
    return {
      isMain,
      isDegraded,
      floorMargin: isDegraded ? 0 : FLOOR_TOLERANCE_SHARE * floor,
      costMargin: prices[i] > 0 ? (COST_TOLERANCE_SHARE * cost) / prices[i] : Infinity,
      isCovered: hasSlos ? hasObjective(service) : isMain || isDegraded,
    };
  });
}

/** Returns the widest margin that meets all needs of a service, or Infinity if it has none. */
export function marginOf({ isCovered, floorMargin, costMargin }: Tolerance): number {
  return Math.min(isCovered ? floorMargin : Infinity, costMargin);
}

function leadingServices(downtimes: readonly number[]): number[] {
  return [...downtimes.keys()]
    .sort((a, b) => downtimes[b] - downtimes[a])
    .slice(0, LEADING.services)
    .filter(
      (service, _, [most]) =>
        downtimes.length <= LEADING.services || downtimes[service] >= LEADING.share * downtimes[most],
    );
}
