/**
 * Computes paired differences between designs that ran with common random numbers. The results are the rows
 * of differences.arrow.
 */

import type { RunAccumulator } from "../../metrics/accumulators/run-accumulator.ts";
import { accountMargins } from "../../metrics/definitions/service/account-margins.ts";
import { DesignRankingTest } from "../../metrics/estimates/plausible-order.ts";
import type { Model } from "../../model/model.ts";
import { sampleErrorsWithSiteFactor } from "../../scenario/uncertainty/assumed-errors.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { ANNUAL_DOWNTIME_FLOOR } from "../../statistics/nines.ts";
import { NO_PARAMETER_UNCERTAINTY } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import { YEAR } from "../../text/units.ts";
import { SOFTWARE_TOLERANCE } from "../study/decision/thresholds.ts";
import {
  COMPARED_PLATFORM_METRICS,
  type ComparedMetric,
  hasMaterialSoftwareDowntime,
  sloWindowBreachShares,
} from "../study/differences/compared-metrics.ts";
import {
  costSamplesOf,
  type DesignSample,
  lossSamplesOf,
  platformSamplesOf,
  type SampledService,
  serviceSamplesOf,
} from "../study/differences/design-samples.ts";
import type { Difference } from "../study/differences/difference.ts";
import { differenceOfSamples, replicationPairingOf } from "../study/differences/paired-samples.ts";
import { differenceRows, type Pairing, withoutUnseen } from "../study/differences/rows.ts";
import { unsharedPricedServices } from "../study/differences/shared-prices.ts";
import { unseenFailureBounds } from "../study/differences/unseen-differences.ts";
import { type ModelDifferences, modelDifferences } from "./design-changes.ts";

/**
 * Compares every pair of designs, the later against the earlier, for each service that both have. For one
 * service and metric, the confidence intervals of all pairs hold simultaneously at the level `confidence`.
 * The designs' `models` determine whether infrastructure downtime and rebalancing are compared too.
 * `formerNames` maps the renamed services of the last design to their old names.
 */
export function compareDesigns(
  variants: readonly RunAccumulator[],
  confidence: number,
  uncertainty = NO_PARAMETER_UNCERTAINTY,
  models: readonly Model[] = [],
  formerNames?: ReadonlyMap<string, string>,
): Difference[] {
  const namesOf = (service: string): ServiceNames => [service, formerNames?.get(service) ?? service];
  const pairing: Pairing = {
    against: "all",
    differenceOf: (earlier, later, comparisons) =>
      differenceOfSamples(earlier.quantity, earlier, later, { confidence, uncertainty }, comparisons),
  };
  const changes = modelDifferences(models);
  const compared = formerNames
    ? (variants.at(-1)?.model.services ?? []).map(({ name }) => name)
    : [...new Set(variants.flatMap(({ model }) => model.services.map(({ name }) => name)))];
  const services = compared.map((service) =>
    serviceDifferences(variants, namesOf(service), changes, pairing),
  );
  const order = new DesignRankingTest(sampleErrorsWithSiteFactor);
  for (const pair of services.flatMap(({ downtime, infrastructure }) => [...downtime, ...infrastructure]))
    Object.assign(pair, { order_chance: orderChance(pair, namesOf(pair.service), variants, order) });
  return [
    ...services.flatMap((differences) => Object.values(differences).flat()),
    ...differenceRows(totalCostSamples(variants), pairing),
    ...rebalancingDifferences(variants, changes, pairing),
    ...differenceRows(
      compared.flatMap((service) => lossSamples(variants, namesOf(service))),
      pairing,
    ),
  ];
}

type ServiceNames = readonly [current: string, former: string];

function indexIn({ model }: RunAccumulator, names: ServiceNames): number {
  return model.services.findIndex(({ name }) => names.includes(name));
}

function orderChance(
  { variant, than, verdict, estimate }: Difference,
  names: ServiceNames,
  variants: readonly RunAccumulator[],
  order: DesignRankingTest,
): number {
  if ((verdict !== "better" && verdict !== "worse") || Math.abs(estimate) < ANNUAL_DOWNTIME_FLOOR)
    return Number.NaN;
  const [better, worse] = (verdict === "better" ? [variant, than] : [than, variant]).map((name) => {
    const run = variants.find(({ model }) => model.name === name)!;
    return run.responseOf([indexIn(run, names)]);
  });
  return order.chance(better, worse);
}

/** Returns the samples of a service in the designs that simulate its data loss, if any of them lost data. */
function lossSamples(variants: readonly RunAccumulator[], names: ServiceNames): DesignSample[] {
  const found = variantsWith(variants, names);
  if (!found.some(({ run, index }) => Number(run.services[index].losses?.largest) > 0)) return [];
  return found.flatMap(({ run, ...service }) => lossSamplesOf(run, [service]));
}

function variantsWith(
  variants: readonly RunAccumulator[],
  names: ServiceNames,
): (SampledService & { run: RunAccumulator })[] {
  return variants
    .map((run) => ({ run, name: names[0], index: indexIn(run, names) }))
    .filter(({ index }) => index >= 0);
}

/**
 * Compares one service across the designs that have it. Three metrics are conditional:
 * - Degraded time is compared only if any occurred.
 * - Infrastructure downtime is compared only if software downtime is material and the same in all designs.
 * - The chance of a breach is compared only if all designs have the same first windowed SLO.
 */
function serviceDifferences(
  variants: readonly RunAccumulator[],
  names: ServiceNames,
  changes: ModelDifferences,
  pairing: Pairing,
): Record<"downtime" | "outages" | "infrastructure" | "degraded" | "breaches", Difference[]> {
  const [service] = names;
  const found = variantsWith(variants, names);
  const samplesOf = (metric: ComparedMetric): DesignSample[] =>
    found.flatMap(({ run, ...own }) => serviceSamplesOf(run, [own], [metric]));
  const pairsIfSeen = (metric: ComparedMetric): Difference[] =>
    differenceRows(withoutUnseen(samplesOf(metric)), pairing);
  const totals = samplesOf("downtime_per_year");
  const downtime = differenceRows(totals, pairing);
  const isDiluted =
    found.some(({ run, index }) => hasMaterialSoftwareDowntime(run, index)) &&
    changes.hasSameSoftware(...names);
  const infrastructure = isDiluted ? pairsIfSeen("infrastructure_downtime_per_year") : [];
  const least = YEAR * Math.min(...totals.map(({ values }) => momentsOf(values).mean));
  const quantity = { service, metric: "window_breach_chance", unit: "1", over: 1 } as const;
  const breaches = found.flatMap(({ run, index }) => {
    const windows = sloWindowBreachShares(run, index);
    const margins = accountMargins(run.services[index], "breaches");
    const unseen = unseenFailureBounds(run, index, ({ missed }) => missed);
    return windows === undefined
      ? []
      : { variant: run.model.name, ...windows, margins, unseen, quantity, uncertainty: run.uncertainty };
  });
  const hasSameSlo =
    breaches.length === found.length && new Set(breaches.map(({ words }) => words)).size === 1;
  return {
    downtime,
    outages: differenceRows(samplesOf("outages_per_year"), pairing),
    infrastructure: infrastructure.every((pair, i) => explains(pair, downtime[i], least))
      ? infrastructure
      : [],
    degraded: pairsIfSeen("degraded_per_year"),
    breaches: hasSameSlo ? differenceRows(breaches, pairing) : [],
  };
}

/**
 * Returns whether the difference in `infrastructure` downtime accounts for the difference in `total`
 * downtime. The two can disagree if a design changes how long identical software faults last, for example
 * through slower restarts. `downtime` is the service's lowest downtime in any design, in seconds per year.
 */
function explains(infrastructure: Difference, total: Difference, downtime: number): boolean {
  const verdicts = [infrastructure.verdict, total.verdict];
  if (verdicts.includes("better") && verdicts.includes("worse")) return false;
  const distance = Math.max(total.lower - infrastructure.estimate, infrastructure.estimate - total.upper);
  return !(distance > SOFTWARE_TOLERANCE * downtime);
}

/**
 * Compares the migrations of designs that rebalance differently. Unmet CPU demand is compared only between
 * designs that differ in nothing else, because other changes could also affect it.
 */
function rebalancingDifferences(
  variants: readonly RunAccumulator[],
  changes: ModelDifferences,
  pairing: Pairing,
): Difference[] {
  if (!changes.changesRebalancing) return [];
  const hasQuorums = variants.some(({ quorums }) => quorums.records.length > 0);
  const metrics = (
    Object.keys(COMPARED_PLATFORM_METRICS) as (keyof typeof COMPARED_PLATFORM_METRICS)[]
  ).filter((metric) => hasQuorums || metric !== "elections_per_year");
  const samples = variants.flatMap((run) => platformSamplesOf(run, metrics));
  return differenceRows(samples, pairing).filter(
    ({ metric, variant, than }) => metric !== "unmet_cpu_share" || changes.isSameSite(variant, than),
  );
}

/** Returns the total costs, including downtime, of the designs that put a price on downtime. */
function totalCostSamples(variants: readonly RunAccumulator[]): DesignSample[] {
  const unshared = unsharedPricedServices(
    variants.map(({ model }) =>
      model.services.map(({ name }, i) => ({
        name,
        isPriced: model.cost?.downtime.some(({ service }) => service === i),
      })),
    ),
  );
  return variants.flatMap((run) => costSamplesOf(run, unshared));
}

/**
 * Returns the services whose confidence interval for a downtime difference was widened to allow for failures
 * that never occurred in the run of `variant`.
 */
export function servicesWithUnseenFailures(differences: readonly Difference[], variant: string): string[] {
  return differences.flatMap((row) => {
    if (row.metric !== "downtime_per_year") return [];
    const { below, above } = replicationPairingOf(row).unseen;
    return (row.variant === variant && above > 0) || (row.than === variant && below > 0) ? row.service : [];
  });
}
