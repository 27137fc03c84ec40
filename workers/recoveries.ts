/**
 * The entry point of a worker thread for the disaster-recovery table. The logic is in recovery-task.ts, so
 * that it can be tested in-process.
 */
import { workerData } from "node:worker_threads";
import { DisasterRecoverySimulator, type DisasterReplicationOutcomes } from "./recovery-task.ts";
import { type TaskFailure, toTaskFailure } from "./task.ts";

let simulator: DisasterRecoverySimulator | undefined;

export default function recoveries(
  replication: number,
): { readonly ok: true; readonly value: DisasterReplicationOutcomes } | TaskFailure {
  try {
    simulator ??= new DisasterRecoverySimulator(workerData);
    return { ok: true, value: simulator.run(replication) };
  } catch (error) {
    return toTaskFailure(error);
  }
}
