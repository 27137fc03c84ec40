/** Plain histories of a model over the period of a log, on all cores. */
import type { BacktestSetup, History } from "../../../workers/backtest-task.ts";
import { WEEK } from "../../model/hours.ts";
import type { Model } from "../../model/model.ts";
import { threads } from "../../runner/pool/pool.ts";
import type { Progress } from "../../runner/pool/progress.ts";
import { HALVES, worldOf } from "../../statistics/uncertainty/worlds.ts";
import { grouped } from "../../text/format/grouped.ts";
import type { Zone } from "../../text/logs/zones.ts";
import { DAY } from "../../text/units.ts";
import type { Observation } from "./observation.ts";

export interface HistoryOptions {
  readonly seed: string;
  /** Where the site is. */
  readonly zone: Zone;
  /** As many as the size of the model allows unless given. */
  readonly histories?: number;
  readonly workers: number;
  readonly onProgress?: (progress: Progress) => void;
}

/** Histories are added, two for each world at a time, until they have about so many events: half a minute of one core. */
const EVENTS = 1e7;
const HISTORIES_MAX = 20 * HALVES;

/** For histories that are seen as the log's was. */
export function setupOf(
  model: Model,
  observation: Observation,
  { seed, zone }: HistoryOptions,
): BacktestSetup {
  const { period, view, given, withPlanned, unnoticed } = observation;
  return {
    model,
    seed,
    view,
    given,
    withPlanned,
    unnoticed,
    lead: leadOf(model, period.from + zone(period.from)),
  };
}

/** In the order of their replications. */
export async function historiesOf(setup: BacktestSetup, options: HistoryOptions): Promise<History[]> {
  const pool = threads<readonly number[], History[]>("backtests", setup, options.workers);
  const histories: History[] = [];
  const begin = performance.now();
  let done = 0;
  const addUpTo = async (count: number) => {
    const replications = Array.from({ length: count - done }, (_, i) => done + i);
    const tasks = grouped(replications, worldOf).map(async ([, ofWorld]) => {
      for (const [i, history] of (await pool.run(ofWorld)).entries()) histories[ofWorld[i]] = history;
      done += ofWorld.length;
      options.onProgress?.({ phase: "run", done, of: count, elapsed: (performance.now() - begin) / 1000 });
    });
    await Promise.all(tasks);
  };
  try {
    await addUpTo(options.histories ?? HALVES);
    const events = histories.reduce((sum, history) => sum + history.events, 1);
    const affordable = Math.min(HISTORIES_MAX, HALVES * Math.ceil(EVENTS / events));
    await addUpTo(options.histories ?? affordable);
    return histories;
  } finally {
    await pool.destroy();
  }
}

/** 1 January 1970 was a Thursday. */
const FIRST_MONDAY = 4 * DAY;

/**
 * The simulated time at which a period begins, s: when the warm-up is over. Where anything keeps hours, at the next time after
 * that which has the weekday and hour of `wall`, what clocks showed then.
 */
function leadOf({ warmUp, crews, changes }: Model, wall: number): number {
  if ([...crews, ...changes].every(({ hours }) => hours === undefined)) return warmUp;
  return warmUp + ((((wall - FIRST_MONDAY - warmUp) % WEEK) + WEEK) % WEEK);
}
