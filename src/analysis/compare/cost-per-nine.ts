/**
 * Computes the cost of each additional nine of a service's availability, relative to the cheapest scenario.
 */

import type { Result } from "../../metrics/estimates/result.ts";
import type { Interval } from "../../statistics/interval.ts";

/** The cost of a scenario, excluding optional items, and the availability of one of its services in nines. */
export interface CostAndNines {
  readonly cost: number;
  readonly nines: Interval;
}

/**
 * The result of comparing a scenario with the cheapest one:
 * - `cheapest`: this scenario is the cheapest.
 * - `no difference`: the confidence intervals of the nines overlap.
 * - `fewer`: it costs at least as much and has fewer nines.
 * - `more`: it has more nines, and `value` is the extra cost per additional nine.
 */
export type CostPerNine =
  | { readonly kind: "cheapest" | "no difference" | "fewer" }
  | { readonly kind: "more"; readonly value: Interval };

export interface ServiceCostsPerNine {
  readonly service: string;
  /** The result for each scenario. It is undefined for a scenario that lacks the service or has no costs. */
  readonly results: readonly (CostPerNine | undefined)[];
}

/**
 * Returns what each extra nine of availability (such as 99.9 % to 99.99 %) costs, relative to the cheapest
 * scenario. It covers every service that occurs in at least two scenarios with costs. Scenarios are compared
 * only with those that use the same currency and cost period.
 */
export function costsPerNineOverCheapest(
  scenarios: readonly Pick<Result, "run" | "services">[],
): ServiceCostsPerNine[] {
  const names = new Set(scenarios.flatMap(({ services }) => services.map(({ name }) => name)));
  return [...names].flatMap((service) => {
    const priced = scenarios.map((scenario) => pricedService(scenario, service));
    const known = priced.filter((scenario) => scenario !== undefined);
    const results = priced.map((scenario) => {
      const peers = known.filter(({ unit }) => unit === scenario?.unit);
      if (scenario === undefined || peers.length < 2) return undefined;
      return costPerNine(
        scenario,
        peers.reduce((least, peer) => (peer.cost < least.cost ? peer : least)),
      );
    });
    return results.some((result) => result !== undefined) ? [{ service, results }] : [];
  });
}

function pricedService({ run: { cost }, services }: Pick<Result, "run" | "services">, name: string) {
  const service = services.find((summary) => summary.name === name);
  if (service === undefined || cost === undefined || cost.items.length === 0) return undefined;
  return { cost: cost.total, unit: `${cost.currency} ${cost.period_s}`, nines: service.metrics.nines };
}

/**
 * Returns the extra cost of `scenario` per nine of availability gained over `base`. The bounds combine the
 * endpoints of both scenarios' confidence intervals, so they are conservative and hold whenever both
 * intervals do. If no outage was observed, the number of nines is unknown, and there is only a bound and no
 * estimate.
 */
export function costPerNine(scenario: CostAndNines, base: CostAndNines): CostPerNine {
  if (scenario === base) return { kind: "cheapest" };
  if (scenario.nines.upper < base.nines.lower) return { kind: "fewer" };
  if (!(scenario.nines.lower > base.nines.upper)) return { kind: "no difference" };
  const extraCost = scenario.cost - base.cost;
  const gained = scenario.nines.estimate - base.nines.estimate;
  const { confidence, observations } = scenario.nines;
  const value = {
    estimate: Number.isFinite(gained) ? extraCost / gained : Number.NaN,
    lower: extraCost / (scenario.nines.upper - base.nines.lower),
    upper: extraCost / (scenario.nines.lower - base.nines.upper),
    confidence,
    observations,
    method: "difference of cost over difference of nines, bounds from the ends of both intervals",
  };
  return { kind: "more", value };
}
