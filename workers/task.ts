/**
 * What a worker thread does with a task: a range of replications in, their rows and the time they took out. The
 * thread's own file, replications.ts, only carries messages, so that all of this is tested in-process.
 */

import type { Findings } from "../src/engine/rare-events/findings.ts";
import type { BranchPlan } from "../src/engine/rare-events/plan.ts";
import { Runaway } from "../src/kernel/runaway.ts";
import type { Model } from "../src/model/model.ts";
import type { ColumnBatch } from "../src/tables/table.ts";

/** What each thread is given once, when it starts. */
export interface WorkerSetup {
  /** Those whose replications it will be asked for, as variants of a comparison are. */
  readonly models: readonly Model[];
  readonly migrations: boolean;
}

/** The part of `Simulation` and of `BranchingSimulation` that is used here. */
export interface Simulator {
  /** Simulates one replication, by a plan if branches are to leave it; returns the number of events handled. */
  run(seed: string, replication: number, plan?: BranchPlan): number;
  /** The rows of all replications since the last call. */
  take(): ColumnBatch[];
  /** What branches have found since the last call. */
  takeFindings?(): Findings;
}

/** Replications `from` to `to` (exclusive) of a seed. */
export interface ReplicationTask {
  readonly seed: string;
  readonly from: number;
  readonly to: number;
  /** By which branches leave the histories; without one they have none. */
  readonly plan?: BranchPlan;
  /** The replications are for learning another plan. */
  readonly isLearning?: boolean;
}

/** A task with the model it is about, by its place among those of the setup. */
export interface ModelTask extends ReplicationTask {
  readonly model: number;
}

export interface ReplicationBatch {
  readonly from: number;
  readonly to: number;
  readonly batches: readonly ColumnBatch[];
  readonly events: number;
  /** By replication, if they are for learning. */
  readonly findings: readonly Findings[];
  /** Time the task took in its thread, s. */
  readonly busy: number;
}

/** A failure is data: an error thrown in a worker thread would lose all but its message on the way. */
export interface Failure {
  readonly ok: false;
  /** The scenario asks for too much. */
  readonly isRunaway: boolean;
  readonly message: string;
  readonly stack: string;
}

export type TaskResult =
  | { readonly ok: true; readonly value: ReplicationBatch }
  | (Failure & { readonly replication: number });

/** Replications that are finished, and where further ones go. */
export interface KeptRows {
  /** The first that is there of those from this one on; Infinity if none is. */
  firstFrom(replication: number): number;
  /** One that is there, and some that follow it, before `end`. */
  read(from: number, end: number): ReplicationBatch;
  /** Returns what is kept of them. */
  keep(batch: ReplicationBatch): ReplicationBatch;
}

/** Whatever runs tasks: a pool of threads, or a stand-in in tests. */
export interface ReplicationRunner {
  /** How many tasks it works on at the same time. */
  readonly workers: number;
  /** By which branches leave the histories, if they do. */
  readonly plan?: BranchPlan;
  /** Its replications that need not be simulated again; none unless given. */
  readonly kept?: KeptRows;
  /** Rejects with a ReplicationError when a replication fails, with another error when the runner was closed. */
  run(task: ReplicationTask): Promise<ReplicationBatch>;
}

/** A replication could not be simulated: a defect of ours; the message says which one, to see it again. */
export class ReplicationError extends Error {
  override readonly name = "ReplicationError";
}

/** Runs the replications of a task. `simulator` is called only when needed, so that what it throws is caught too. */
export function runTask(simulator: () => Simulator, task: ReplicationTask): TaskResult {
  const { seed, from, to, plan, isLearning } = task;
  const start = performance.now();
  let replication = from;
  try {
    const simulation = simulator();
    let events = 0;
    const findings: Findings[] = [];
    for (; replication < to; replication++) {
      events += simulation.run(seed, replication, plan);
      const found = simulation.takeFindings?.();
      if (isLearning && found !== undefined) findings.push(found);
    }
    const batches = simulation.take();
    const busy = (performance.now() - start) / 1000;
    return { ok: true, value: { from, to, batches, events, findings, busy } };
  } catch (error) {
    return { ...failureOf(error), replication };
  }
}

export function failureOf(error: unknown): Failure {
  const message = error instanceof Error ? error.message : String(error);
  const stack = error instanceof Error ? (error.stack ?? message) : message;
  return { ok: false, isRunaway: error instanceof Runaway, message, stack };
}
