/** The warnings that follow from the results of a run: estimates that rest on little data or on a default. */

import type { UnsaidRate } from "../../scenario/index.ts";
import { effectiveNumber, replicationsHolding } from "../../statistics/concentration.ts";
import { countNonZero } from "../../statistics/pilot.ts";
import { grouped } from "../../text/format/grouped.ts";
import { type Finding, toWarning } from "../../warnings/catalog.ts";
import type { Warning } from "../../warnings/warning.ts";
import { episodeDowntimes } from "../accumulators/episodes.ts";
import type { ExperimentRecord } from "../accumulators/record.ts";
import type { ServiceRecord } from "../accumulators/service-record.ts";
import type { ServiceResult } from "./result.ts";
import { setsOf } from "./sets.ts";

/** Fewest replications with outages that an estimate should rest on. */
const REPLICATIONS_WITH_OUTAGES_MIN = 10;
/** Half of all downtime in fewer replications than this means that a few long outages decide the estimate. */
const HALF_OF_DOWNTIME_IN = 10;
/** With branches: part of all downtime that one of them may make up, and how many alike they should be worth. */
const LARGEST_SHARE_MAX = 0.05;
const EPISODES_MIN = 100;

type SampleFinding = Finding<
  "no-outages" | "few-outages" | "long-outages-dominate" | "forced-failures-dominate"
>;

/** Warns about services whose estimates rest on few outages. Identical services share a warning. */
export function warningsOf({ model, services }: ExperimentRecord): Warning[] {
  const sets = setsOf(model.services);
  const found = services.flatMap((record, service) => {
    const finding = findingOf(record, model.services[service].name);
    const set = sets.find(({ members }) => members.includes(service));
    return finding === undefined ? [] : [{ finding, set }];
  });
  return grouped(found, ({ finding, set }) =>
    set === undefined ? finding : `${finding.code} ${set.name}`,
  ).map(([, same]) => {
    const [{ finding, set }] = same;
    if (set === undefined) return toWarning(finding);
    return toWarning({
      code: finding.code,
      parts: same.flatMap((member) => member.finding.parts),
      figures: { replications: finding.figures.replications, set: set.name, set_size: set.members.length },
    });
  });
}

function findingOf(record: ServiceRecord, service: string): SampleFinding | undefined {
  const { replications, outageCounts, downtimeShares, hasBranches } = record;
  const parts = [service];
  const withOutages = countNonZero(outageCounts.values());
  if (withOutages === 0) return { code: "no-outages", parts, figures: { replications } };
  if (withOutages < REPLICATIONS_WITH_OUTAGES_MIN)
    return { code: "few-outages", parts, figures: { replications, with_outages: withOutages } };
  if (hasBranches) return forcedFailureFinding(record, service);
  const half = replicationsHolding(downtimeShares.values(), 0.5);
  if (half >= HALF_OF_DOWNTIME_IN) return undefined;
  return { code: "long-outages-dominate", parts, figures: { replications, with_half_of_downtime: half } };
}

/** With importance sampling, a few heavily weighted samples are as unreliable as a few long outages. */
function forcedFailureFinding(
  { replications, outages }: ServiceRecord,
  service: string,
): SampleFinding | undefined {
  const downtimes = episodeDowntimes(outages);
  const total = downtimes.reduce((sum, downtime) => sum + downtime, 0);
  const largest = downtimes.reduce((most, downtime) => Math.max(most, downtime), 0) / total;
  const sampleSize = effectiveNumber(downtimes);
  if (largest < LARGEST_SHARE_MAX && sampleSize >= EPISODES_MIN) return undefined;
  return {
    code: "forced-failures-dominate",
    parts: [service],
    figures: { replications, largest_share: largest, effective_sample_size: sampleSize },
  };
}

/** Warns about each default failure rate that belongs to the largest root cause of some service. */
export function defaultWarnings(
  defaults: readonly UnsaidRate[],
  services: readonly ServiceResult[],
): Warning[] {
  const topCauses = new Set(services.map(({ shares }) => shares.downtime_share[0]?.of));
  return defaults
    .filter(({ cause }) => topCauses.has(cause))
    .map(({ cause, rate }) => {
      // A cause is named after the failing part and its failure, as in "array outage".
      const [part] = cause.split(" ");
      return toWarning({ code: "depends-on-default", parts: [part], figures: { cause, rate } });
    });
}
