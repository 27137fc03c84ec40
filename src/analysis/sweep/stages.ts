/**
 * Decides whether a design of a sweep gets more replications than the first stage, which all designs share.
 */
import { extendForPrecision } from "../../runner/pilot.ts";
import type { PlannedSweep, SweepRunOptions } from "./outcome.ts";
import type { SweepPilots } from "./pilots.ts";
import type { DesignAccumulator, SweepDesignResult } from "./point-record.ts";

/** The second stage multiplies the replications of a design by this factor. */
const SECOND_STAGE_FACTOR = 4;

/**
 * The fraction of the usual error probability that the test after the first stage uses. A design skips the
 * second stage only if this stricter test decides all its verdicts. Testing a verdict twice then raises the
 * error probability by only this fraction.
 */
const FIRST_LOOK_SHARE = 0.1;

/** Returns the total number of replications that a design needs, given its `result` so far. */
export type ReplicationCountRule = (
  point: number,
  record: DesignAccumulator,
  result: SweepDesignResult,
) => number;

/**
 * Returns the rule that assigns further replications in a sweep without `--select`, or undefined if all
 * designs get only the first stage.
 */
export function replicationCountRuleOf(
  { design }: Pick<PlannedSweep, "design">,
  { precision, isDefaultSize, replications, confidence }: SweepRunOptions,
  pilots: SweepPilots,
): ReplicationCountRule | undefined {
  if (precision !== undefined)
    return (point, record, { services }) => {
      const intervals = services.map(({ metrics }) => metrics.downtime_per_year);
      const soFar = {
        goal: precision,
        replications: record.replications,
        pilotReplications: 0,
        services: [],
      };
      const least = Math.min(precision.maximum, pilots.leastReplications(point));
      return Math.max(least, extendForPrecision(soFar, intervals).replications);
    };
  if (!isDefaultSize || (design.plan.kind !== "grid" && design.plan.kind !== "table")) return undefined;
  return (point, record, result) => {
    const total = twoStageReplicationTotal(record, result, replications, confidence);
    if (total <= record.replications) return total;
    // Unsampled harm widens the interval, so a second stage that is too short for it would decide nothing.
    return Math.max(total, record.replicationsToSampleRedundancyLoss(pilots.affordableReplications(point)));
  };
}

/**
 * Returns the total number of replications that a design needs. `first` is the size of the first stage, and a
 * second stage is added only if an SLO verdict is still undecided.
 */
export function twoStageReplicationTotal(
  record: DesignAccumulator,
  { services }: SweepDesignResult,
  first: number,
  confidence: number,
): number {
  if (record.replications > first) return record.replications;
  const isOpen =
    services.some(({ thresholds }) => thresholds.some(({ verdict }) => verdict === "undecided")) ||
    record.hasOpenVerdict(1 - FIRST_LOOK_SHARE * (1 - confidence));
  return isOpen ? SECOND_STAGE_FACTOR * first : first;
}
