/** Limits the total cost of a design to the services that it shares with those that it is compared to. */
import type { ServiceRecords } from "../../../metrics/accumulators/run-accumulator.ts";

/**
 * Returns the names of the priced services that a total leaves out, because some designs lack them. If the
 * designs share no priced service, each total keeps its own.
 */
export function unsharedPricedServices(
  designs: readonly (readonly { readonly name: string; readonly isPriced?: boolean }[])[],
): string[] {
  const priced = new Set(designs.flat().flatMap(({ name, isPriced }) => (isPriced ? name : [])));
  const names = designs.map((services) => new Set(services.map(({ name }) => name)));
  const unshared = [...priced].filter((name) => names.some((own) => !own.has(name)));
  return unshared.length < priced.size ? unshared : [];
}

/** Returns the records of `run` with no price on the services `names`. */
export function withoutPricesOf(run: ServiceRecords, names: readonly string[]): ServiceRecords {
  const { model, services, totals, uncertainty, replications } = run;
  const add = run.add.bind(run);
  if (model.cost === undefined || names.length === 0) return run;
  const downtime = model.cost.downtime.filter(({ service }) => !names.includes(model.services[service].name));
  return {
    services,
    totals,
    uncertainty,
    replications,
    add,
    model: { ...model, cost: { ...model.cost, downtime } },
  };
}
