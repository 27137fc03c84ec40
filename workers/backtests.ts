/**
 * The entry point of a backtest's worker thread. The logic is in backtest-task.ts, so that it can be tested
 * in-process.
 */
import { workerData } from "node:worker_threads";
import { BacktestSimulator, type SimulatedOutageLogStatistics } from "./backtest-task.ts";
import { type TaskFailure, toTaskFailure } from "./task.ts";

const simulator = new BacktestSimulator(workerData);

export default function backtests(
  replications: readonly number[],
): { readonly ok: true; readonly value: SimulatedOutageLogStatistics[] } | TaskFailure {
  try {
    return { ok: true, value: simulator.run(replications) };
  } catch (error) {
    return toTaskFailure(error);
  }
}
