/**
 * Computes paired differences between variants that ran with common random numbers. The results are the rows
 * of differences.arrow.
 */

import type { RunAccumulator } from "../../metrics/accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../../metrics/accumulators/service-accumulator.ts";
import { costsPerSecond, costTotals } from "../../metrics/definitions/cost.ts";
import type { IntervalOptions } from "../../metrics/definitions/estimators.ts";
import { AVAILABILITY } from "../../metrics/definitions/service/availability.ts";
import { setsOf } from "../../metrics/estimates/sets.ts";
import { pairedDifference } from "../../statistics/paired-difference.ts";
import { byHalf } from "../../statistics/uncertainty/parameter-samples.ts";
import { NO_UNCERTAINTY } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import { rowOf } from "../../tables/row.ts";
import type { RowOf } from "../../tables/table.ts";
import { DIFFERENCES } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";

/** The difference in one service metric: its value in `variant` minus its value in the variant `than`. */
export type Difference = RowOf<typeof DIFFERENCES>;

/**
 * The metrics on which variants are compared. Each function returns one rate per replication: the seconds of
 * downtime, or the number of outages, per observed second.
 */
const COMPARED = {
  downtime_per_year: ({ downtimeShares }: ServiceAccumulator) => downtimeShares.values(),
  outages_per_year: ({ outageCounts, observed }: ServiceAccumulator) =>
    outageCounts.values().map((count) => count / observed),
};

export type ComparedMetric = keyof typeof COMPARED;

/**
 * One variant's data for a metric that is being compared. `values` holds each replication's total divided by
 * the observed time in seconds. `fixed` is a constant to add to the estimate, such as the cost of hardware.
 */
interface VariantSample {
  readonly variant: string;
  readonly values: Float64Array;
  readonly fixed?: number;
}

/**
 * A metric on which variants are compared. It is measured per second and reported as a total for a period of
 * `over` seconds, such as a year.
 */
interface ComparedQuantity extends Pick<Difference, "service" | "metric" | "unit"> {
  readonly over: number;
}

/**
 * Compares every pair of variants, the later against the earlier, for each service that both have. A set of
 * identical services is represented by its aggregate only. For one service and metric, the confidence
 * intervals of all pairs hold simultaneously at the level `confidence`.
 */
export function compareVariants(
  variants: readonly RunAccumulator[],
  confidence: number,
  uncertainty = NO_UNCERTAINTY,
): Difference[] {
  const intervalOptions = { confidence, uncertainty };
  const serviceDifferences = comparedServices(variants).flatMap((service) =>
    (Object.keys(COMPARED) as ComparedMetric[]).flatMap((metric) => {
      const samples = variants.flatMap(({ model, services }): VariantSample[] => {
        const index = model.services.findIndex(({ name }) => name === service);
        return index < 0 ? [] : [{ variant: model.name, values: COMPARED[metric](services[index]) }];
      });
      return pairsOf(
        { service, metric, unit: AVAILABILITY[metric].unit, over: YEAR },
        samples,
        intervalOptions,
      );
    }),
  );
  return [...serviceDifferences, ...totalCostDifferences(variants, intervalOptions)];
}

/** Compares the total cost, including downtime, of the variants that put a price on downtime. */
function totalCostDifferences(
  variants: readonly RunAccumulator[],
  intervalOptions: IntervalOptions,
): Difference[] {
  const priced = variants.flatMap(({ model: { name: variant, cost }, services }) =>
    cost === undefined || cost.downtime.length === 0
      ? []
      : { variant, cost, values: costsPerSecond(services, cost.downtime), fixed: costTotals(cost).least },
  );
  if (priced.length === 0) return [];
  const { currency: unit, period: over } = priced[0].cost;
  return pairsOf({ service: "all services", metric: "cost_in_all", unit, over }, priced, intervalOptions);
}

/**
 * Returns the names of the services to compare, in order of first appearance. Services that are one of
 * several identical copies are omitted.
 */
function comparedServices(variants: readonly RunAccumulator[]): string[] {
  const names = variants.flatMap(({ model: { services } }) => {
    const setMembers = new Set(setsOf(services).flatMap(({ members }) => members));
    return services.filter((_, service) => !setMembers.has(service)).map(({ name }) => name);
  });
  return [...new Set(names)];
}

function pairsOf(
  { over, ...compared }: ComparedQuantity,
  samples: readonly VariantSample[],
  { confidence, uncertainty }: IntervalOptions,
): Difference[] {
  const comparisons = (samples.length * (samples.length - 1)) / 2;
  return samples.flatMap((later, i) =>
    samples.slice(0, i).map((earlier) => {
      const replications = Math.min(later.values.length, earlier.values.length);
      const [first, second] = [earlier, later].map(({ values }) => values.subarray(0, replications));
      const paired = pairedDifference(first, second, confidence, comparisons);
      const differences = second.map((value, replication) => value - first[replication]);
      const difference = uncertainty.fromHalves(paired.difference, byHalf(differences));
      const fixedDifference = (later.fixed ?? 0) - (earlier.fixed ?? 0);
      const [estimate, lower, upper] = [difference.estimate, difference.lower, difference.upper].map(
        (value) => value * over + fixedDifference,
      );
      const hasOnlySamplingError = uncertainty.isNone && fixedDifference === 0;
      return rowOf(DIFFERENCES, {
        ...compared,
        variant: later.variant,
        than: earlier.variant,
        estimate,
        lower,
        upper,
        confidence,
        comparisons,
        verdict:
          paired.verdict === "alike"
            ? verdictOf(fixedDifference, fixedDifference, "alike")
            : verdictOf(lower, upper, "undecided"),
        chance_better: uncertainty.chanceBelow(-fixedDifference / over, differences),
        correlation: paired.correlation,
        variance_saved: paired.varianceSaved,
        replications,
        replications_needed: (hasOnlySamplingError ? paired.replicationsNeeded : undefined) ?? Number.NaN,
        method: difference.method,
      });
    }),
  );
}

function verdictOf(lower: number, upper: number, otherwise: Difference["verdict"]): Difference["verdict"] {
  if (upper < 0) return "better";
  return lower > 0 ? "worse" : otherwise;
}

/** Keeps only the comparison rows that are about a service's metrics, and drops the rows about total cost. */
export function serviceDifferencesOf(
  differences: readonly Difference[],
): (Difference & { metric: ComparedMetric })[] {
  return differences.filter((row): row is Difference & { metric: ComparedMetric } => row.metric in COMPARED);
}
