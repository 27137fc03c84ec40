/** The worker thread of a backtest; everything worth testing is in backtest-task.ts. */
import { workerData } from "piscina";
import { BacktestSimulator, type History } from "./backtest-task.ts";

const simulator = new BacktestSimulator(workerData);

export default function backtests(replications: readonly number[]): History[] {
  return simulator.run(replications);
}
