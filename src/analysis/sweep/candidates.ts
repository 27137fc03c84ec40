/**
 * Summarizes the model of each design point of a sweep. The full models are built only when they are
 * simulated.
 */

import { costTotals } from "../../metrics/definitions/cost.ts";
import type { Model } from "../../model/model.ts";

/** The services, SLOs and cost of one design point. */
export interface SweepCandidate {
  readonly services: readonly { readonly name: string; readonly objective: number }[];
  /** The cost excluding optional items, or undefined if the scenario specifies no costs. */
  readonly cost?: { readonly total: number; readonly currency: string; readonly period: number };
}

/** A service that the sweep reports on, as it appears in the model of one design point. */
export interface WatchedService {
  readonly name: string;
  /** The index of the service in the model of the design point. */
  readonly index: number;
  /** The SLO as an availability between 0 and 1, or NaN if the service has no SLO. */
  readonly objective: number;
}

export function candidateOf({ services, cost }: Model): SweepCandidate {
  return {
    services: services.map(({ name, objective }) => ({ name, objective })),
    ...(cost !== undefined &&
      cost.items.length > 0 && {
        cost: { total: costTotals(cost).least, currency: cost.currency, period: cost.period },
      }),
  };
}

/**
 * Returns the names of the services to report: those that exist at every design point and have an SLO at one
 * or more. If none has an SLO, it returns all services that exist at every design point.
 */
export function watchedNames(candidates: readonly SweepCandidate[]): string[] {
  const everywhere = candidates[0].services
    .map(({ name }) => name)
    .filter((name) => candidates.every(({ services }) => services.some((other) => other.name === name)));
  const isWanted = (name: string) =>
    candidates.some(({ services }) =>
      services.some((other) => other.name === name && !Number.isNaN(other.objective)),
    );
  const wanted = everywhere.filter(isWanted);
  return wanted.length > 0 ? wanted : everywhere;
}

/** Looks up the index and SLO of each service in `names` at one design point. */
export function watchedServices({ services }: SweepCandidate, names: readonly string[]): WatchedService[] {
  return names.map((name) => {
    const index = services.findIndex((service) => service.name === name);
    return { name, index, objective: services[index].objective };
  });
}
