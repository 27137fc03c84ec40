/**
 * The entry point of a backtest's worker thread. The logic is in backtest-task.ts, so that it can be tested
 * in-process.
 */
import { type BacktestSetup, BacktestSimulator, type SimulatedOutageLogStatistics } from "./backtest-task.ts";
import { type TaskHandler, taskHandlerFor } from "./task-handler.ts";

export default function createHandler(
  setup: BacktestSetup,
): TaskHandler<readonly number[], SimulatedOutageLogStatistics[]> {
  return taskHandlerFor(() => new BacktestSimulator(setup));
}
