/** Defines the metrics for the elections of a quorum and the losses of its majority. */

import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { momentsOf } from "../../statistics/moments.ts";
import type { QuorumEventKind } from "../../tables/schemas/quorum-events.ts";
import { formatDurationInterval, formatNumberInterval } from "../../text/format/format.ts";
import { YEAR } from "../../text/units.ts";
import {
  type ConfidenceIntervalOptions,
  estimateMeanEventDuration,
  estimateRatePerYear,
  estimateShareOfTime,
} from "./estimators.ts";
import { type MetricCatalog, type MetricFamily, normalizeInterval } from "./metric.ts";
import { loweredForOvercounting, widenedByMargins } from "./service/account-margins.ts";
import { isSignificantWidening } from "./service/open-entries.ts";

/** The losses per replication that a run may have missed, and their total length in seconds. */
export interface MissedLosses {
  readonly losses: number;
  readonly seconds: number;
}

/** What the rates of the events of one or several quorums are estimated from. */
export interface QuorumRateSource extends ConfidenceIntervalOptions {
  /** The weighted losses and elections of each replication. */
  readonly losses: Float64Array;
  readonly elections: Float64Array;
  readonly observed: number;
  readonly missed: MissedLosses;
  /** See `ServiceAccumulator.overcountedShare`. */
  readonly overcounted: number;
}

export interface QuorumSource extends QuorumRateSource {
  /** The weighted length of the losses of each replication. */
  readonly seconds: Float64Array;
  readonly byTrigger: Readonly<Record<QuorumEventKind, ReadonlyMap<string, Float64Array>>>;
  /** The lowest upper bound on the unavailability of a service that cannot do without the quorum. */
  readonly shareMax: number;
}

export const QUORUM_METRICS = {
  majority_losses_per_year: {
    unit: "1/year",
    label: "losses per year",
    description: "Times the quorum loses its majority. An election among a majority is not a loss.",
    format: formatNumberInterval,
    estimate: (source) => quorumEventRate(source.losses, source),
  },
  time_without_majority_per_year: {
    unit: "s/year",
    label: "time lost per year",
    description: "Time from each loss until enough members can elect a leader.",
    format: formatDurationInterval,
    estimate: ({ seconds, observed, missed, overcounted, shareMax, ...options }) => {
      const sampled = estimateShareOfTime(
        seconds.map((each) => Math.min(1, each / observed)),
        options,
      );
      const share = widened(loweredForOvercounting(sampled, overcounted), 0, missed.seconds / observed);
      // The service's own bound omits entries that are negligible beside its downtime.
      const most = Math.min(1, shareMax + missed.seconds / observed);
      if (share.upper <= most || share.estimate >= most) return scaleInterval(share, YEAR);
      return scaleInterval(
        { ...share, upper: most, method: `${share.method}; bounded by its service` },
        YEAR,
      );
    },
  },
  majority_loss_mean: {
    unit: "s",
    label: "mean length",
    description: "Mean length of a loss. Absent if none was seen.",
    format: formatDurationInterval,
    estimate: ({ losses, seconds, missed, ...options }) => {
      const seen = momentsOf(losses).mean;
      if (seen === 0) return undefined;
      const mean = { ...estimateMeanEventDuration(seconds, losses, options), observations: losses.length };
      // The missed losses may be many short ones, or a few long ones.
      return widened(mean, (mean.lower * missed.losses) / (seen + missed.losses), missed.seconds / seen);
    },
  },
  leader_elections_per_year: {
    unit: "1/year",
    label: "elections per year",
    description: "Completed elections, including the one after each loss of the majority.",
    format: formatNumberInterval,
    estimate: (source) => quorumEventRate(source.elections, source),
  },
} satisfies MetricCatalog<QuorumSource>;

export const QUORUM_METRIC_FAMILIES = {
  majority_losses_per_year: ratesByTrigger("majority loss", "Losses of the majority"),
  leader_elections_per_year: ratesByTrigger("election", "Elections"),
};

function ratesByTrigger(kind: QuorumEventKind, noun: string): MetricFamily<QuorumSource> {
  return {
    unit: "1/year",
    each: "TRIGGER",
    description: `${noun} with that [trigger](#quorum_eventsarrow). Absent if none was seen.`,
    estimate: (source) =>
      [...source.byTrigger[kind]].map(([of, counts]) => ({
        of,
        value: normalizeInterval(quorumEventRate(counts, source)),
      })),
  };
}

/** Returns the yearly rate of weighted `counts`. Each loss that the run may have missed could be one more. */
export function quorumEventRate(
  counts: Float64Array,
  { observed, missed, overcounted, confidence, uncertainty }: QuorumRateSource,
): Interval {
  const rate = estimateRatePerYear(counts, observed, { confidence, uncertainty });
  return widened(loweredForOvercounting(rate, overcounted), 0, (missed.losses * YEAR) / observed);
}

function widened(interval: Interval, below: number, above: number): Interval {
  const { estimate, lower, upper } = interval;
  const margins = {
    below: isSignificantWidening(below, estimate, estimate - lower) ? below : 0,
    above: isSignificantWidening(above, estimate, upper - estimate) ? above : 0,
  };
  return widenedByMargins(interval, margins, Infinity, 0, (wider) => ({
    ...wider,
    method: `${wider.method}; widened for unsampled losses`,
  }));
}
