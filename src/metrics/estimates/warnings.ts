/**
 * Derives warnings from the results of a run, for estimates that rest on little data or on a default failure
 * rate.
 */

import type { DefaultFailureRate } from "../../scenario/index.ts";
import { fewestReplicationsCoveringShare, kishEffectiveSize } from "../../statistics/concentration.ts";
import { countNonZero } from "../../statistics/sizing-sample.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { WarningFinding } from "../../warnings/catalog.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import { weightedOutageDowntimes } from "../accumulators/episodes.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";
import { identicalServiceSets } from "../accumulators/sets.ts";
import { accountWarnings } from "./account-warnings.ts";
import { driftWarnings } from "./drift-warnings.ts";
import type { ServiceResult } from "./result.ts";

/** The minimum number of replications with outages for a reliable estimate. */
const REPLICATIONS_WITH_OUTAGES_MIN = 10;
/**
 * The run warns that a few long outages dominate the estimate if half of all downtime comes from fewer than
 * this many replications. In a short run, this limit is lowered to a third of the replications.
 */
const HALF_OF_DOWNTIME_IN = 10;
/**
 * A run with importance sampling warns if the outages after a single forced failure make up at least this
 * share of a service's downtime.
 */
const LARGEST_SHARE_MAX = 0.05;
/**
 * The minimum effective sample size of a service's downtime under importance sampling. A smaller size
 * triggers a warning. The sample consists of the weighted durations of the service's outages, and outages
 * that follow the same forced failure are summed into one observation.
 */
const EPISODES_MIN = 100;
/** The smallest share of a service's downtime for which a built-in failure rate gets a warning. */
const DEFAULT_SHARE_MIN = 0.2;

type SampleFinding = WarningFinding<
  "no-outages" | "few-outages" | "long-outages-dominate" | "forced-failures-dominate"
>;

/**
 * Returns warnings about services whose estimates depend on few outages, or whose accounts have open entries.
 * Services with the same finding share one warning.
 */
export function smallSampleWarnings({
  model,
  services,
}: {
  readonly model: Parameters<typeof driftWarnings>[0];
  readonly services: readonly ServiceAccumulator[];
}): Warning[] {
  const sets = identicalServiceSets(model.services);
  const found = services.flatMap((accumulator, service) => {
    const finding = findingOf(accumulator, model.services[service].name);
    const set = sets.find(({ members }) => members.includes(service));
    return finding === undefined ? [] : [{ finding, set }];
  });
  const thin = groupByKey(
    found,
    ({ finding, set }) => `${finding.code} ${set?.name ?? JSON.stringify(finding.figures)}`,
  ).map(([, group]) => {
    const [{ finding, set }] = group;
    const parts = group.flatMap((member) => member.finding.parts);
    if (set === undefined) return toWarning({ ...finding, parts });
    return toWarning({
      code: finding.code,
      parts,
      figures: { replications: finding.figures.replications, set: set.name, set_size: set.members.length },
    });
  });
  return [...driftWarnings(model, services), ...accountWarnings(model.services, services), ...thin];
}

function findingOf(accumulator: ServiceAccumulator, service: string): SampleFinding | undefined {
  const { replications, downtimeShares, hasBranches } = accumulator;
  const parts = [service];
  const withOutages = countNonZero(downtimeShares.values());
  if (withOutages === 0) return { code: "no-outages", parts, figures: { replications } };
  if (withOutages < REPLICATIONS_WITH_OUTAGES_MIN)
    return { code: "few-outages", parts, figures: { replications, with_outages: withOutages } };
  if (hasBranches) return forcedFailureFinding(accumulator, service);
  const half = fewestReplicationsCoveringShare(downtimeShares.values(), 0.5);
  if (half >= Math.min(HALF_OF_DOWNTIME_IN, replications / 3)) return undefined;
  return { code: "long-outages-dominate", parts, figures: { replications, with_half_of_downtime: half } };
}

/**
 * Returns a warning if most of a service's estimated downtime comes from a few of the failures that
 * importance sampling injected. Such an estimate is as unreliable as one that rests on a few long outages.
 */
function forcedFailureFinding(
  { replications, outages }: ServiceAccumulator,
  service: string,
): SampleFinding | undefined {
  const downtimes = weightedOutageDowntimes(outages);
  const total = downtimes.reduce((sum, downtime) => sum + downtime, 0);
  const largest = downtimes.reduce((most, downtime) => Math.max(most, downtime), 0) / total;
  const sampleSize = kishEffectiveSize(downtimes);
  if (largest < LARGEST_SHARE_MAX && sampleSize >= EPISODES_MIN) return undefined;
  return {
    code: "forced-failures-dominate",
    parts: [service],
    figures: { replications, largest_share: largest, effective_sample_size: sampleSize },
  };
}

/**
 * The share of a service's downtime that depends on each assumed value. Each `name` is the path of the
 * value's setting.
 */
export interface DowntimeSharesByAssumption {
  readonly hasSlo: boolean;
  readonly shares: readonly { readonly name: string; readonly share: number }[];
}

export function downtimeSharesByAssumption({ thresholds, each }: ServiceResult): DowntimeSharesByAssumption {
  const shares = each.assumed_share.map(({ of, value }) => ({ name: of, share: value.estimate }));
  return { hasSlo: thresholds.length > 0, shares };
}

/**
 * Returns a warning for the built-in failure rate that accounts for the most downtime of each service, if its
 * share is at least `DEFAULT_SHARE_MIN`. Only services with an SLO are checked, unless no service has one.
 */
export function defaultRateWarnings(
  defaults: readonly DefaultFailureRate[],
  services: readonly DowntimeSharesByAssumption[],
): Warning[] {
  const rateAt = new Map(defaults.flatMap((rate) => rate.paths.map((path) => [path, rate] as const)));
  const withSlo = services.filter(({ hasSlo }) => hasSlo);
  const leading = (withSlo.length > 0 ? withSlo : services).flatMap(({ shares }) =>
    shares
      .filter(({ name, share }) => rateAt.has(name) && share >= DEFAULT_SHARE_MIN)
      .sort((a, b) => b.share - a.share)
      .slice(0, 1)
      .map(({ name }) => rateAt.get(name)!),
  );
  return [...new Set(leading)].map(({ cause, rate }) => {
    // A cause is named after the failing component and its failure mode, as in "array outage".
    const [part] = cause.split(" ");
    return toWarning({ code: "depends-on-default", parts: [part], figures: { cause, rate } });
  });
}
