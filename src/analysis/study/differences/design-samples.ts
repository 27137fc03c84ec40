/** Keeps the replications of a design for paired differences, so that its accumulator can be released. */
import type { ServiceRecords } from "../../../metrics/accumulators/run-accumulator.ts";
import { momentsOf } from "../../../statistics/moments.ts";
import { PARAMETER_SAMPLE_HALF_COUNT } from "../../../statistics/uncertainty/parameter-samples.ts";
import type { ParameterUncertaintyEstimator } from "../../../statistics/uncertainty/parameter-uncertainty.ts";
import { YEAR } from "../../../text/units.ts";
import type { ReportedService } from "../design-summary.ts";
import {
  type AttributedRecords,
  COMPARED_DATA_LOSS_METRICS,
  COMPARED_PLATFORM_METRICS,
  COMPARED_SERVICE_METRICS,
  type ComparedMetric,
  type PlatformRecords,
} from "./compared-metrics.ts";
import { ALL_SERVICES, type Difference } from "./difference.ts";
import {
  type ComparedQuantity,
  differenceOfSamples,
  type MetricSample,
  serviceMetricSample,
  totalCostSample,
} from "./paired-samples.ts";
import { withoutPricesOf } from "./shared-prices.ts";

/** The replications of one metric of a design. */
export interface DesignSample extends MetricSample {
  readonly quantity: ComparedQuantity;
  readonly uncertainty: ParameterUncertaintyEstimator;
}

/** A service, by its name in the study and its index in one design. */
export type SampledService = Pick<ReportedService, "name" | "index">;

const SIDE_EFFECTS_OF_PLATFORM = [
  "unmet_cpu_share",
  "migrations_per_year",
  "migration_interruption_per_year",
  "elections_per_year",
] as const;

export function serviceSamplesOf(
  run: AttributedRecords,
  services: readonly SampledService[],
  metrics: readonly ComparedMetric[],
): DesignSample[] {
  return services.flatMap(({ name, index }) =>
    metrics.map((metric) => ({
      ...serviceMetricSample(run, index, metric),
      uncertainty: run.uncertainty,
      quantity: { service: name, metric, unit: COMPARED_SERVICE_METRICS[metric].unit, over: YEAR },
    })),
  );
}

/** Returns nothing unless downtime has a price. The total leaves out the services named `unshared`. */
export function costSamplesOf(run: AttributedRecords, unshared: readonly string[]): DesignSample[] {
  const total = totalCostSample(withoutPricesOf(run, unshared));
  if (total === undefined || run.model.cost === undefined) return [];
  const { currency: unit, period: over } = run.model.cost;
  const quantity = { service: ALL_SERVICES, metric: "cost_in_all", unit, over } as const;
  return [{ ...total, uncertainty: run.uncertainty, quantity }];
}

type PlatformMetric = keyof typeof COMPARED_PLATFORM_METRICS;

export function platformSamplesOf(run: PlatformRecords, metrics: readonly PlatformMetric[]): DesignSample[] {
  return metrics.map((metric) => {
    const { unit, values } = COMPARED_PLATFORM_METRICS[metric];
    const quantity = { service: ALL_SERVICES, metric, unit, over: 1 };
    return { variant: run.model.name, values: values(run), uncertainty: run.uncertainty, quantity };
  });
}

/** Returns nothing for the services whose data loss is not simulated. */
export function lossSamplesOf(run: ServiceRecords, services: readonly SampledService[]): DesignSample[] {
  const metrics = Object.keys(COMPARED_DATA_LOSS_METRICS) as (keyof typeof COMPARED_DATA_LOSS_METRICS)[];
  return services.flatMap(({ name, index }) => {
    const { losses } = run.services[index];
    if (losses === undefined) return [];
    return metrics.map((metric) => {
      const { unit, values } = COMPARED_DATA_LOSS_METRICS[metric];
      const quantity = { service: name, metric, unit, over: 1 };
      return { variant: run.model.name, values: values(losses, run), uncertainty: run.uncertainty, quantity };
    });
  });
}

/** Returns the replications of what a design gains and costs besides its downtime. */
export function sideEffectSamplesOf(
  run: AttributedRecords & PlatformRecords,
  services: readonly SampledService[],
): DesignSample[] {
  const withSoftware = run.model.softwareCauses?.length ? services : [];
  return [
    ...serviceSamplesOf(run, services, ["degraded_per_year"]),
    ...platformSamplesOf(run, SIDE_EFFECTS_OF_PLATFORM),
    ...serviceSamplesOf(run, withSoftware, ["infrastructure_downtime_per_year"]),
    ...lossSamplesOf(run, services),
  ];
}

/** Returns `later` minus `earlier`, which may differ in their numbers of replications. */
export function differenceOfDesigns(
  earlier: DesignSample,
  later: DesignSample,
  confidence: number,
  comparisons: number,
): Difference {
  const uncertainty = earlier.uncertainty.joinedWith(later.uncertainty);
  const fewest = Math.min(earlier.values.length, later.values.length);
  // A batch must not mix parameter samples, so there are whole passes over them.
  const pairs = uncertainty.isNone ? fewest : fewest - (fewest % PARAMETER_SAMPLE_HALF_COUNT) || fewest;
  const [first, second] = [earlier, later].map((sample) => ({
    ...sample,
    values: foldedInto(pairs, sample.values),
  }));
  return differenceOfSamples(earlier.quantity, first, second, { confidence, uncertainty }, comparisons);
}

/**
 * Reduces `values` to `count` batches with the same mean and standard error. Batch i holds replication i, so
 * it stays paired with that of a shorter run, and no replication of the longer run is dropped.
 */
export function foldedInto(count: number, values: Float64Array): Float64Array {
  if (values.length === count) return values;
  const { mean } = momentsOf(values);
  const sums = new Float64Array(count);
  for (const [replication, value] of values.entries()) sums[replication % count] += value;
  const size = values.length / count;
  // A batch with more or fewer than `size` replications is corrected by the mean of one replication each.
  return sums.map((sum, i) => (sum + (size - Math.ceil((values.length - i) / count)) * mean) / size);
}
