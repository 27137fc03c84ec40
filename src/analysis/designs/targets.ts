/** Chooses the services whose downtime the advice reduces. */

import { neededServices } from "../../model/causes/own-faults.ts";
import type { Model } from "../../model/model.ts";
import { hasObjective } from "../../model/services.ts";

export interface TargetServices {
  /** The indexes of the services, which are the same in every design. */
  readonly services: readonly number[];
  /**
   * The weight of each of `services`: the price of its downtime divided by the highest such price, or 1 if
   * downtime has no price.
   */
  readonly weights: readonly number[];
  /** The highest price of a second of downtime, or undefined if downtime has no price. */
  readonly price: number | undefined;
}

/**
 * Returns the services whose downtime has a price. Without prices, returns the services with an SLO plus the
 * entry points. If there are no entry points, the non-internal services that nothing depends on take their
 * place.
 */
export function targetServicesOf(model: Model): TargetServices {
  const priced = model.cost?.downtime.filter(({ perSecond }) => perSecond > 0) ?? [];
  if (priced.length > 0) {
    const price = Math.max(...priced.map(({ perSecond }) => perSecond));
    return {
      services: priced.map(({ service }) => service),
      weights: priced.map(({ perSecond }) => perSecond / price),
      price,
    };
  }
  const needed = neededServices(model);
  const all = [...model.services.keys()];
  const hasEntry = model.services.some(({ role }) => role === "entry");
  const chosen = all.filter((service) => {
    const { role, cycleLead } = model.services[service];
    const isOutermost = role === undefined && (cycleLead === service || !needed.has(service));
    return hasObjective(model.services[service]) || (hasEntry ? role === "entry" : isOutermost);
  });
  const services = chosen.length > 0 ? chosen : all;
  return { services, weights: services.map(() => 1), price: undefined };
}

/** Returns the services that a search must estimate well: the targets, and all others that have an SLO. */
export function targetAndSloServices(model: Model): number[] {
  const targets = new Set(targetServicesOf(model).services);
  return [...model.services.keys()].filter((i) => targets.has(i) || hasObjective(model.services[i]));
}
