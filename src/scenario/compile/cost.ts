/** Costs: what things cost, in one currency, summed up over a history; and what downtime costs. */
import type { Cost, CostItem } from "../../model/cost.ts";
import type { Path } from "../paths.ts";
import type { Money } from "../schema/money.ts";
import type { Compilation } from "./compilation.ts";
import { singleServices } from "./groups.ts";
import { type Counted, numberOf } from "./per.ts";

interface Priced {
  readonly name: string;
  readonly path: Path;
  readonly amount: Money;
  readonly count: number;
}

type Things = Readonly<Record<string, Counted & { readonly cost?: Money }>>;

/** Undefined when the scenario says nothing of costs. Services must be there. */
export function compileCost(compilation: Compilation): Cost | undefined {
  const services = compilation.services.map(({ name }) => name);
  const { scenario } = compilation;
  const { horizon: period, services: given = {} } = scenario;
  const items = pricedIn(compilation);
  const downtimes = Object.entries(given).flatMap(([name, { downtime }]) => {
    if (downtime === undefined) return [];
    const path = ["services", name, "downtime"];
    return singleServices(scenario, name).map((one) => ({ name: one, path, amount: downtime, count: 1 }));
  });
  const all = [...items, ...downtimes];
  if (all.length === 0) return undefined;
  const { currency } = all[0].amount;
  for (const { path, amount } of all)
    if (amount.currency !== currency)
      compilation.report(
        path,
        `all costs must be in one currency, but this is in ${amount.currency} and the first is in ${currency}`,
      );
  return {
    currency,
    period,
    items: items.map(({ name, amount, count }): CostItem => {
      const times = amount.per === undefined ? 1 : period / amount.per;
      return { name, total: amount.amount * times * count, optional: amount.isOptional ?? false };
    }),
    downtime: downtimes.map(({ name, amount }) => ({
      service: services.indexOf(name),
      perSecond: amount.amount / (amount.per ?? 1),
    })),
  };
}

/** Everything that has a cost, and how many of it there are. */
function pricedIn({ scenario }: Compilation): Priced[] {
  const { people = {}, domains = {}, clusters } = scenario;
  const priced = (things: Things, path: Path, prefix = "") =>
    Object.entries(things).flatMap(([name, { cost: amount, ...thing }]): Priced[] => {
      if (amount === undefined) return [];
      const count = numberOf(scenario, thing);
      return [{ name: `${prefix}${name}`, path: [...path, name, "cost"], amount, count }];
    });
  return [
    ...priced(people, ["people"]),
    ...priced(domains, ["domains"]),
    ...Object.entries(clusters).flatMap(([cluster, { cost = {}, hosts }]) => {
      const own = ("currency" in cost ? { [cluster]: cost } : cost) as Readonly<Record<string, Money>>;
      const path = ["clusters", cluster, "cost"];
      return [
        ...Object.entries(own).map(([name, amount]) => ({ name, path, amount, count: 1 })),
        ...priced(hosts, ["clusters", cluster, "hosts"], `${cluster}/`),
      ];
    }),
  ];
}
