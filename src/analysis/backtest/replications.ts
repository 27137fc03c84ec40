/** Simulates the period of an outage log by plain Monte Carlo, on a pool of worker threads. */
import type { BacktestSetup, SimulatedOutageLogStatistics } from "../../../workers/backtest-task.ts";
import type { TaskFailure } from "../../../workers/task.ts";
import { WEEK } from "../../model/hours.ts";
import type { Model } from "../../model/model.ts";
import { type Progress, secondsSince } from "../../runner/pool/progress.ts";
import { WorkerPool } from "../../runner/pool/worker-pool.ts";
import type { TimeZone } from "../../scenario/logs/zones.ts";
import {
  PARAMETER_SAMPLE_HALF_COUNT,
  parameterSampleIndexOf,
} from "../../statistics/uncertainty/parameter-samples.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { DAY } from "../../text/units.ts";
import type { MappedOutageLog } from "./observation.ts";

export interface BacktestRunOptions {
  readonly seed: string;
  /** The time zone of the site. */
  readonly zone: TimeZone;
  /** The number of replications. The default depends on how many events the model generates. */
  readonly histories?: number;
  readonly workers: number;
  readonly onProgress?: (progress: Progress) => void;
}

/**
 * The target number of simulation events for a backtest. Simulating that many takes about half a minute on
 * one core. Replications run in batches of two per parameter sample, and the event count of the first batch
 * determines how many batches run.
 */
const EVENT_BUDGET = 1e7;
const REPLICATIONS_MAX = 20 * PARAMETER_SAMPLE_HALF_COUNT;

/**
 * Returns the setup for worker threads, which makes them observe each replication with the same period,
 * components and time resolution as the log.
 */
export function backtestSetupOf(
  model: Model,
  observation: MappedOutageLog,
  { seed, zone }: BacktestRunOptions,
): BacktestSetup {
  const { period, view, given, withPlanned, unnoticed } = observation;
  return {
    model,
    seed,
    view,
    given,
    withPlanned,
    unnoticed,
    unknownShares: observation.outages.map(
      (spans) => spans.filter(({ isEndGuessed }) => isEndGuessed).length / Math.max(1, spans.length),
    ),
    lead: leadOf(model, period.from + zone(period.from)),
  };
}

class BacktestPool extends WorkerPool<readonly number[], SimulatedOutageLogStatistics[]> {
  protected errorOf({ message }: TaskFailure): Error {
    return new Error(message);
  }
}

/** Simulates the replications of a backtest and returns their results in replication order. */
export async function simulateBacktest(
  setup: BacktestSetup,
  options: BacktestRunOptions,
): Promise<SimulatedOutageLogStatistics[]> {
  await using pool = new BacktestPool("backtests", setup, { workers: options.workers });
  const results: SimulatedOutageLogStatistics[] = [];
  const begin = performance.now();
  let done = 0;
  const addUpTo = async (count: number) => {
    const replications = Array.from({ length: count - done }, (_, i) => done + i);
    const tasks = groupByKey(replications, parameterSampleIndexOf).map(async ([, ofSample]) => {
      for (const [i, result] of (await pool.run(ofSample)).entries()) results[ofSample[i]] = result;
      done += ofSample.length;
      options.onProgress?.({ phase: "run", done, of: count, elapsed: secondsSince(begin) });
    });
    await Promise.all(tasks);
  };
  await addUpTo(options.histories ?? PARAMETER_SAMPLE_HALF_COUNT);
  const events = results.reduce((sum, result) => sum + result.events, 1);
  const affordable = Math.min(
    REPLICATIONS_MAX,
    PARAMETER_SAMPLE_HALF_COUNT * Math.ceil(EVENT_BUDGET / events),
  );
  await addUpTo(options.histories ?? affordable);
  return results;
}

/** The time of the first Monday after the Unix epoch, in seconds. January 1, 1970 was a Thursday. */
const FIRST_MONDAY = 4 * DAY;

/**
 * Returns the simulated time, in seconds, that corresponds to the start of the real outage log. This is
 * normally the end of the warm-up. If a repair crew or planned change has working hours, the weekday and time
 * of day must match too. For example, if the log's local start time `wall` is a Tuesday at 09:00, the result
 * is the first Tuesday at 09:00 after the warm-up.
 */
function leadOf({ warmUp, crews, changes }: Model, wall: number): number {
  if ([...crews, ...changes].every(({ hours }) => hours === undefined)) return warmUp;
  return warmUp + ((((wall - FIRST_MONDAY - warmUp) % WEEK) + WEEK) % WEEK);
}
