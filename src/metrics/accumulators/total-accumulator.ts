/**
 * Accumulates a total over services: those of a set, or all that have a price. Its weights add up to 1, so a
 * total behaves like the downtime of one service.
 */
import { NONE } from "../../kernel/none.ts";
import type { CostModel } from "../../model/cost.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { YEAR } from "../../text/units.ts";
import { forEachPeriodSliceOfOutage, sumDowntimeReducer } from "./episodes.ts";
import { ServiceAccumulator } from "./service-accumulator.ts";
import { identicalServiceSets } from "./sets.ts";

/** The name of the total over all services that have a price. */
export const PRICED_SERVICES = "priced services";

export interface WeightedService {
  readonly service: number;
  readonly weight: number;
}

export interface Total {
  readonly name: string;
  readonly members: readonly WeightedService[];
  /** The members' mean price of a second of downtime. A set has one only if their prices are equal. */
  readonly price?: number;
}

interface PricedModel {
  readonly services: readonly { readonly oneOf?: string }[];
  readonly cost?: Pick<CostModel, "downtime">;
}

/** Returns the services of `downtime`, each weighted by its share of their prices. */
export function weightedByPrice(downtime: CostModel["downtime"]): WeightedService[] {
  const rate = sumBy(downtime, ({ perSecond }) => perSecond);
  return downtime.map(({ service, perSecond }) => ({ service, weight: perSecond / rate }));
}

export function weightedEqually(services: readonly number[]): WeightedService[] {
  return services.map((service) => ({ service, weight: 1 / services.length }));
}

/** Returns the total of the priced services, if there are several, and then that of each set. */
export function totalsOf({ services, cost }: PricedModel): Total[] {
  const priced = (cost?.downtime ?? []).filter(({ perSecond }) => perSecond > 0);
  const prices = new Map(priced.map(({ service, perSecond }) => [service, perSecond]));
  const sets = identicalServiceSets(services).map(({ name, members }): Total => {
    const [price, ...others] = new Set(members.map((service) => prices.get(service)));
    return { name, members: weightedEqually(members), price: others.length === 0 ? price : undefined };
  });
  if (priced.length < 2) return sets;
  const price = sumBy(priced, ({ perSecond }) => perSecond) / priced.length;
  return [{ name: PRICED_SERVICES, members: weightedByPrice(priced), price }, ...sets];
}

/** An outage of a member. Its duration has been multiplied by the member's weight. */
interface Share {
  readonly start: number;
  readonly seconds: number;
  readonly weight: number;
  readonly branch: number;
  readonly cause: number;
}

/** The columns of outages.arrow that a total reads. Those of unforced.arrow lack the last three. */
interface OutageColumns {
  readonly service: ArrayLike<number>;
  readonly start_s: ArrayLike<number>;
  readonly duration_s: ArrayLike<number>;
  readonly weight?: ArrayLike<number>;
  readonly branch?: ArrayLike<number>;
  readonly cause?: ArrayLike<number>;
}

/** The rows of one replication, from `first` to before `end`. */
export interface ReplicationOutages {
  readonly columns: OutageColumns;
  readonly first: number;
  readonly end: number;
}

export class TotalAccumulator {
  readonly total: Total;
  /** The weighted mean of the members. Its outages are sums over the members, and serve only for years. */
  readonly mean: ServiceAccumulator;
  readonly #weights: ReadonlyMap<number, number>;
  readonly #warmUp: number;

  constructor(total: Total, warmUp: number, horizon: number, outagesMax?: number) {
    this.total = total;
    this.mean = new ServiceAccumulator(warmUp, horizon, outagesMax);
    // While one member is down, the others can still fail.
    this.mean.outages.blocksEpisodes = false;
    this.#weights = new Map(total.members.map(({ service, weight }) => [service, weight]));
    this.#warmUp = warmUp;
  }

  /** Adds a replication, given the `downtimes` of all services in it. */
  addReplication(downtimes: Float64Array, outages: ReplicationOutages, unforced?: ReplicationOutages): void {
    const { mean } = this;
    const shares = this.#sharesIn(outages);
    const sums = [
      ...this.#byYearAndCause(shares.filter(({ branch }) => branch === NONE)),
      ...byBranchAndWeight(shares.filter(({ branch }) => branch !== NONE)),
    ];
    const downtime = sumBy(this.total.members, ({ service, weight }) => weight * downtimes[service]);
    mean.addReplication(downtime, 0, sums.length);
    mean.knowsUnforced = unforced !== undefined;
    for (const { start, seconds, weight, branch, cause } of sums)
      mean.addOutage(start, seconds, false, weight, branch, cause);
    for (const { start, seconds } of unforced ? this.#byYearAndCause(this.#sharesIn(unforced)) : [])
      mean.unforced.addOutage(start, seconds, false);
  }

  /** Returns the outages of the members, cut at the ends of years. */
  #sharesIn({ columns, first, end }: ReplicationOutages): Share[] {
    const shares: Share[] = [];
    for (let row = first; row < end; row++) {
      const factor = this.#weights.get(columns.service[row]);
      if (factor === undefined || columns.duration_s[row] === 0) continue;
      const weight = columns.weight?.[row] ?? 1;
      const branch = columns.branch?.[row] ?? NONE;
      const cause = columns.cause?.[row] ?? NONE;
      const observed = columns.start_s[row] - this.#warmUp;
      forEachPeriodSliceOfOutage(
        observed,
        columns.duration_s[row],
        YEAR,
        sumDowntimeReducer,
        (year, _, part) =>
          shares.push({ start: this.#warmUp + year * YEAR, seconds: factor * part, weight, branch, cause }),
      );
    }
    return shares;
  }

  #byYearAndCause(shares: readonly Share[]): Share[] {
    return groupByKey(shares, ({ start, cause }) => `${start} ${cause}`).map(([, same]) => summed(same));
  }
}

/**
 * Sums the outages of each branch into one episode. A path's weight falls with time, and differs between
 * sectors. An outage of less weight is therefore taken to come on top of those of more.
 */
function byBranchAndWeight(shares: readonly Share[]): Share[] {
  const sorted = shares.toSorted((a, b) => a.branch - b.branch || a.start - b.start || b.weight - a.weight);
  return groupByKey(sorted, ({ branch, start, weight }) => `${branch} ${start} ${weight}`).map(([, same]) =>
    summed(same),
  );
}

function summed(shares: readonly Share[]): Share {
  return { ...shares[0], seconds: sumBy(shares, ({ seconds }) => seconds) };
}
