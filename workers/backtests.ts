/**
 * The entry point of a backtest's worker thread. The logic is in backtest-task.ts, so that it can be tested
 * in-process.
 */
import { workerData } from "piscina";
import { BacktestSimulator, type SimulatedLog } from "./backtest-task.ts";

const simulator = new BacktestSimulator(workerData);

export default function backtests(replications: readonly number[]): SimulatedLog[] {
  return simulator.run(replications);
}
