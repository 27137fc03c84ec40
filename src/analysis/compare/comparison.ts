/** Differences between variants that ran on the same histories, service by service: rows of differences.arrow. */

import type { ExperimentRecord } from "../../metrics/accumulators/record.ts";
import type { ServiceRecord } from "../../metrics/accumulators/service-record.ts";
import { costsPerSecond, costTotals } from "../../metrics/definitions/cost.ts";
import type { Sureness } from "../../metrics/definitions/estimators.ts";
import { AVAILABILITY } from "../../metrics/definitions/service/availability.ts";
import { setsOf } from "../../metrics/estimates/sets.ts";
import { pairedDifference } from "../../statistics/paired-difference.ts";
import { NO_DOUBT } from "../../statistics/uncertainty/doubt.ts";
import { byHalf } from "../../statistics/uncertainty/worlds.ts";
import { rowOf } from "../../tables/row.ts";
import type { RowOf } from "../../tables/table.ts";
import { DIFFERENCES } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";

/** A service's metric in `variant` minus the same metric in `than`. */
export type Difference = RowOf<typeof DIFFERENCES>;

/** What is compared: one value per replication, per second of observed time. */
const COMPARED = {
  downtime_per_year: ({ downtimeShares }: ServiceRecord) => downtimeShares.values(),
  outages_per_year: ({ outageCounts, observed }: ServiceRecord) =>
    outageCounts.values().map((count) => count / observed),
};

export type ComparedMetric = keyof typeof COMPARED;

/** What one variant has of what is compared: by replication and second of observed time, and besides for sure. */
interface Having {
  readonly variant: string;
  readonly values: Float64Array;
  readonly fixed?: number;
}

/** What is compared, and over how many seconds. */
interface Compared extends Pick<Difference, "service" | "metric" | "unit"> {
  readonly over: number;
}

/**
 * All pairs of variants for every service that two of them have, the later variant against the earlier one; of services
 * alike those that stand for all of them. Intervals of one service and metric hold together with `confidence`.
 */
export function compareVariants(
  variants: readonly ExperimentRecord[],
  confidence: number,
  doubt = NO_DOUBT,
): Difference[] {
  const sure = { confidence, doubt };
  const own = comparedServices(variants).flatMap((service) =>
    (Object.keys(COMPARED) as ComparedMetric[]).flatMap((metric) => {
      const having = variants.flatMap(({ model, services }): Having[] => {
        const index = model.services.findIndex(({ name }) => name === service);
        return index < 0 ? [] : [{ variant: model.name, values: COMPARED[metric](services[index]) }];
      });
      return pairsOf({ service, metric, unit: AVAILABILITY[metric].unit, over: YEAR }, having, sure);
    }),
  );
  return [...own, ...costsInAll(variants, sure)];
}

/** Of the variants whose downtime has a price. */
function costsInAll(variants: readonly ExperimentRecord[], sure: Sureness): Difference[] {
  const priced = variants.flatMap(({ model: { name: variant, cost }, services }) =>
    cost === undefined || cost.downtime.length === 0
      ? []
      : { variant, cost, values: costsPerSecond(services, cost.downtime), fixed: costTotals(cost).least },
  );
  if (priced.length === 0) return [];
  const { currency: unit, period: over } = priced[0].cost;
  return pairsOf({ service: "all services", metric: "cost_in_all", unit, over }, priced, sure);
}

/** Services by name, in the order in which they first come. */
function comparedServices(variants: readonly ExperimentRecord[]): string[] {
  const names = variants.flatMap(({ model: { services } }) => {
    const alike = new Set(setsOf(services).flatMap(({ members }) => members));
    return services.filter((_, service) => !alike.has(service)).map(({ name }) => name);
  });
  return [...new Set(names)];
}

function pairsOf(
  { over, ...compared }: Compared,
  having: readonly Having[],
  { confidence, doubt }: Sureness,
): Difference[] {
  const comparisons = (having.length * (having.length - 1)) / 2;
  return having.flatMap((one, i) =>
    having.slice(0, i).map((other) => {
      const replications = Math.min(one.values.length, other.values.length);
      const [first, second] = [other, one].map(({ values }) => values.subarray(0, replications));
      const paired = pairedDifference(first, second, confidence, comparisons);
      const differences = second.map((value, replication) => value - first[replication]);
      const difference = doubt.among(paired.difference, byHalf(differences));
      const more = (one.fixed ?? 0) - (other.fixed ?? 0);
      const [estimate, lower, upper] = [difference.estimate, difference.lower, difference.upper].map(
        (value) => value * over + more,
      );
      const isByLuck = doubt.isNone && more === 0;
      return rowOf(DIFFERENCES, {
        ...compared,
        variant: one.variant,
        than: other.variant,
        estimate,
        lower,
        upper,
        confidence,
        comparisons,
        verdict:
          paired.verdict === "alike" ? verdictOf(more, more, "alike") : verdictOf(lower, upper, "undecided"),
        chance_better: doubt.chanceBelow(-more / over, differences),
        correlation: paired.correlation,
        variance_saved: paired.varianceSaved,
        replications,
        replications_needed: (isByLuck ? paired.replicationsNeeded : undefined) ?? Number.NaN,
        method: difference.method,
      });
    }),
  );
}

function verdictOf(lower: number, upper: number, otherwise: Difference["verdict"]): Difference["verdict"] {
  if (upper < 0) return "better";
  return lower > 0 ? "worse" : otherwise;
}

/** Those of services, without that of what all costs. */
export function ofServices(differences: readonly Difference[]): (Difference & { metric: ComparedMetric })[] {
  return differences.filter((one): one is Difference & { metric: ComparedMetric } => one.metric in COMPARED);
}
