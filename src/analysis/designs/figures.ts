/** Converts a design's estimates to the JSON of run.json. */

import { z } from "zod";
import { estimateShareOfTime } from "../../metrics/definitions/estimators.ts";
import {
  type AccountMargins,
  accountMargins,
  widenedByMargins,
} from "../../metrics/definitions/service/account-margins.ts";
import { MANIFEST_SCENARIO_SCHEMA, WARNING_SCHEMA } from "../../metrics/estimates/manifest.ts";
import { DesignRankingTest, isDesignRankingRobust } from "../../metrics/estimates/plausible-order.ts";
import { estimateQuorums } from "../../metrics/estimates/quorums.ts";
import { sampleErrorsWithSiteFactor } from "../../scenario/uncertainty/assumed-errors.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { pairedDifference } from "../../statistics/paired-difference.ts";
import { sumBy } from "../../statistics/sum.ts";
import type { DowntimeFormula } from "../../statistics/uncertainty/plausible-range.ts";
import { YEAR } from "../../text/units.ts";
import {
  type UnseenFailureBounds,
  unseenFailureCostBounds,
  unseenFailureMargins,
} from "../study/differences/unseen-differences.ts";
import type { DesignEvaluation } from "./design-evaluation.ts";
import { isOverErrorBudget, sloStatusesOf } from "./slo-status.ts";
import type { TargetServices } from "./targets.ts";

/**
 * An estimate with its interval. A bound is null if it is not finite, as when no replication shows a
 * difference between two designs.
 */
export const STORED_ESTIMATE_SCHEMA = z.object({
  estimate: z.number(),
  lower: z.number().nullable(),
  upper: z.number().nullable(),
});

export type StoredEstimate = z.infer<typeof STORED_ESTIMATE_SCHEMA>;

export const DOMINANT_CAUSE_SCHEMA = z.object({ service: z.string(), cause: z.string(), share: z.number() });

/** The maximum number of causes that are listed for a service that misses its SLO. */
const DOMINANT_CAUSES = 3;

/** Converts an interval to its JSON form, in which a bound that is not finite is null. */
export function toStoredEstimate({
  estimate,
  lower,
  upper,
}: Pick<Interval, "estimate" | "lower" | "upper">): StoredEstimate {
  const bound = (value: number): number | null => (Number.isFinite(value) ? value : null);
  return { estimate, lower: bound(lower), upper: bound(upper) };
}

/**
 * Returns the summed downtime of the services in seconds per year, with its confidence interval, or null
 * without an evaluation.
 */
export function summedDowntimeEstimate(
  evaluation: DesignEvaluation | undefined,
  { services }: Pick<TargetServices, "services">,
  confidence: number,
): StoredEstimate | null {
  if (evaluation === undefined) return null;
  // `estimateShareOfTime` needs values of at most 1, which the sum over the services can exceed. The interval
  // is therefore computed for their mean and then scaled up.
  const shares = evaluation.downtimes({ services, weights: services.map(() => 1 / services.length / YEAR) });
  const { uncertainty } = evaluation.accumulator;
  const sampled = scaleInterval(
    estimateShareOfTime(shares, { confidence, uncertainty }),
    services.length * YEAR,
  );
  return toStoredEstimate(
    widenedForUnsampledHarm(sampled, () => ({ services, weights: services.map(() => 1) }), evaluation),
  );
}

/**
 * Widens the interval of the weighted downtime per year of `added`, less that of `subtracted`, for the harm
 * that their replications may have missed.
 */
export function widenedForUnsampledHarm(
  interval: Interval,
  servicesOf: (evaluation: DesignEvaluation) => Pick<TargetServices, "services" | "weights">,
  added: DesignEvaluation,
  subtracted?: DesignEvaluation,
): Interval {
  const harmOf = (evaluation: DesignEvaluation): AccountMargins & { unseen: UnseenFailureBounds } => {
    const [{ accumulator }, { services, weights }] = [evaluation, servicesOf(evaluation)];
    const prices = services.map((service, i) => ({ service, perSecond: YEAR * weights[i] }));
    const margins = prices.map(({ service, perSecond }) =>
      accountMargins(accumulator.services[service], "downtime", perSecond),
    );
    return {
      below: sumBy(margins, ({ below }) => below),
      above: sumBy(margins, ({ above }) => above),
      unseen: unseenFailureCostBounds(accumulator, prices),
    };
  };
  const [own, other] = [harmOf(added), subtracted && harmOf(subtracted)];
  const unseen = unseenFailureMargins(interval, other?.unseen, own.unseen);
  const below = unseen.below + own.below + (other?.above ?? 0);
  const above = unseen.above + own.above + (other?.below ?? 0);
  return widenedByMargins(interval, { below, above }, Infinity, other ? -Infinity : 0);
}

/** Returns the largest root causes of downtime for each service that is over the error budget of an SLO. */
export function largestCausesOfSloOverruns(
  evaluation: DesignEvaluation,
  confidence: number,
): z.infer<typeof DOMINANT_CAUSE_SCHEMA>[] {
  const services = new Set(
    sloStatusesOf(evaluation, confidence)
      .filter(isOverErrorBudget)
      .map(({ service }) => service),
  );
  return largestDowntimeCauses(evaluation, [...services]);
}

/**
 * Returns up to three of the largest root causes for each of `services`, with their shares of its downtime.
 */
export function largestDowntimeCauses(
  evaluation: DesignEvaluation,
  services: readonly number[],
): z.infer<typeof DOMINANT_CAUSE_SCHEMA>[] {
  return services.flatMap((service) => {
    const causes = [...evaluation.causes({ services: [service], weights: [1] })].sort((a, b) => b[1] - a[1]);
    const sum = sumBy(causes, ([, seconds]) => seconds);
    return causes.slice(0, sum > 0 ? DOMINANT_CAUSES : 0).map(([cause, seconds]) => ({
      service: evaluation.model.services[service].name,
      cause,
      share: seconds / sum,
    }));
  });
}

const DESIGN_QUORUM_SCHEMA = z.object({
  design: z.string(),
  name: z.string(),
  metrics: z.record(z.string(), STORED_ESTIMATE_SCHEMA),
});

/** Returns the metrics of each quorum in the `evaluations`, which are keyed by the names of their designs. */
export function quorumsOfDesigns(
  evaluations: Iterable<readonly [string, DesignEvaluation | undefined]>,
  confidence: number,
): z.infer<typeof DESIGN_QUORUM_SCHEMA>[] {
  return [...evaluations].flatMap(([design, evaluation]) =>
    (evaluation?.replications ? estimateQuorums(evaluation.accumulator, confidence) : []).map(
      ({ name, metrics }) => {
        const stored = Object.entries(metrics).flatMap(([metric, value]) =>
          value ? [[metric, toStoredEstimate(value)]] : [],
        );
        return { design, name, metrics: Object.fromEntries(stored) };
      },
    ),
  );
}

/** The fields of run.json that describe how a search ran. */
export const SEARCH_MANIFEST_FIELDS = {
  version: z.number(),
  quorate: z.string(),
  format: z.int(),
  engine: z.int(),
  scenario: MANIFEST_SCENARIO_SCHEMA,
  seed: z.string(),
  confidence: z.number().gt(0).lt(1),
  interrupted: z.boolean(),
  unprobed: z.literal(true).optional(),
  quorums: z.array(DESIGN_QUORUM_SCHEMA).optional(),
  /** The caveats, and the gaps of an import that the scenario has not closed. */
  diagnostics: z.array(WARNING_SCHEMA).optional(),
  tables: z.record(z.string(), z.int().nonnegative()),
  timing: z.object({ workers: z.number(), wall_s: z.number(), events: z.number() }),
};

/**
 * Estimates the mean of paired differences. One very long outage can push the lower bound below zero although
 * every replication shows a saving. If the bound is not positive, it is recomputed with the differences
 * capped at their 75th percentile, and the higher bound is used. This is valid because capping can only lower
 * the mean.
 */
export function meanDifference(differences: Float64Array, confidence: number): Interval {
  const intervalOf = (values: Float64Array): Interval =>
    pairedDifference(new Float64Array(values.length), values, confidence).difference;
  const interval = intervalOf(differences);
  if (interval.lower > 0) return interval;
  const cap = differences.toSorted()[Math.floor(0.75 * (differences.length - 1))];
  return {
    ...interval,
    lower: Math.max(
      interval.lower,
      cap > 0 ? intervalOf(differences.map((value) => Math.min(value, cap))).lower : -Infinity,
    ),
  };
}

/**
 * Returns whether `better` has less downtime than `worse` across the plausible ranges of the assumed
 * (default) rates and times. Returns undefined if the scenario has no assumed values.
 */
export function isRobustlyBetter(
  better: DowntimeFormula,
  worse: DowntimeFormula,
  confidence: number,
): boolean | undefined {
  const chance = new DesignRankingTest(sampleErrorsWithSiteFactor).chance(better, worse);
  return Number.isNaN(chance) ? undefined : isDesignRankingRobust(chance, confidence);
}
