/**
 * How many replications a wanted precision takes: runs a pilot on replication numbers of its own, which is then thrown
 * away, and plans by it (see src/statistics/replications-needed.ts). A run that falls short goes on, and is in the end
 * exactly what `--replications N` would give. Sizes are fixed beforehand, so that N does not depend on workers or batches.
 */

import type { ReplicationRunner } from "../../workers/task.ts";
import { ExperimentRecord, type RecordedModel } from "../metrics/accumulators/record.ts";
import type { Interval } from "../statistics/interval.ts";
import { nextPilotSize, pilotIsEnough } from "../statistics/pilot.ts";
import { replicationsNeeded } from "../statistics/replications-needed.ts";
import { type ReplicateOptions, replicate } from "./pool/replicate.ts";
import { type Plan, type PrecisionGoal, precisionOf, type ServicePlan, serviceGoals } from "./precision.ts";

/** Number of the first pilot replication; a run has fewer replications than this. */
export const PILOT_FIRST = 1_000_000_000;

/** Fewest replications that are planned. */
export const REPLICATIONS_MIN = 30;

/** A run that goes on grows so many times at most: what it has seen may be one outage that says little. */
const GROWTH = 3;

/** It aims at a width that is this part of the one asked for. */
const AIM = 0.9;

interface PilotOptions extends ReplicateOptions {
  /** Replications that are there already, of which each tells much: they are enough to begin with. */
  readonly pilot?: ExperimentRecord;
  /** Told how many pilot replications are done, of how many for now. */
  readonly onProgress?: (done: number, of: number) => void;
}

/** Undefined when it was stopped. */
export async function planReplications(
  runner: ReplicationRunner,
  model: RecordedModel,
  seed: string,
  goal: PrecisionGoal,
  confidence: number,
  options: PilotOptions = {},
): Promise<Plan | undefined> {
  if (options.pilot !== undefined) return firstStage(options.pilot, goal, confidence);
  const record = new ExperimentRecord(model);
  const cap = Math.floor(goal.maximum / 4);
  for (let size = nextPilotSize(0, cap); size !== undefined; size = nextPilotSize(size, cap)) {
    const total = size;
    const range = { seed, first: PILOT_FIRST + record.replications, count: total - record.replications };
    await replicate(
      runner,
      range,
      ({ batches }) => {
        record.add(batches);
        options.onProgress?.(record.replications, total);
      },
      options,
    );
    if (options.signal?.aborted) return undefined;
    const planned = plan(record, goal, confidence);
    const isEnough = serviceGoals(goal, record.services.length).every(({ index }) =>
      pilotIsEnough(record.services[index].downtimeShares.values(), planned.replications),
    );
    if (isEnough) return planned;
  }
  return plan(record, goal, confidence);
}

/** By a few replications with branches. So few cannot tell that very many are needed: the run itself will. */
function firstStage(pilot: ExperimentRecord, goal: PrecisionGoal, confidence: number): Plan {
  const planned = plan(pilot, goal, confidence, pilot.replications);
  return { ...planned, replications: Math.min(planned.replications, 2 * REPLICATIONS_MIN) };
}

/**
 * The plan of a run that has done what was planned: with more replications if it falls short of its goal, and may have more. `shares`
 * are by service those of the time in which it was down.
 */
export function replanned(former: Plan, shares: readonly Interval[]): Plan {
  if (former.goal === undefined) return former;
  const { maximum } = former.goal;
  const done = former.replications;
  const needed = serviceGoals(former.goal, shares.length).map(({ index, precision }) => {
    const reached = precisionOf(shares[index]) ?? Infinity;
    return Math.ceil(done * (reached / (reached > precision ? AIM * precision : precision)) ** 2);
  });
  const services = former.services.map(({ service, precision }, i): ServicePlan => {
    return {
      service,
      precision,
      ...(needed[i] <= Math.max(done, maximum) && { replications: Math.max(1, needed[i]) }),
    };
  });
  const { step = 1 } = former;
  const most = Math.min(step * Math.ceil(Math.max(...needed) / step), GROWTH * done, maximum);
  return { ...former, services, replications: Math.max(done, most) };
}

/** As many as the service that needs most; the most allowed when that is not enough or cannot be told. */
function plan(record: ExperimentRecord, goal: PrecisionGoal, confidence: number, pilotLeast?: number): Plan {
  const { maximum } = goal;
  const services = serviceGoals(goal, record.services.length).map(({ index, precision }): ServicePlan => {
    const { name } = record.model.services[index];
    const pilot = record.services[index].downtimeShares.values();
    if (!pilotIsEnough(pilot, 0, pilotLeast)) return { service: name, precision };
    const { replications, capped } = replicationsNeeded(pilot, precision, confidence, { maximum });
    return capped ? { service: name, precision } : { service: name, precision, replications };
  });
  const needed = services.map(({ replications }) => replications ?? maximum);
  const least = Math.min(REPLICATIONS_MIN, maximum);
  const replications = Math.max(least, ...needed);
  return { goal, replications, pilotReplications: record.replications, services };
}
