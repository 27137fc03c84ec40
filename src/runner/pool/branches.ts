/** Learns by which plan branches leave the histories of a model, and has all further replications run by it. */
import type { ReplicationBatch, ReplicationRunner } from "../../../workers/task.ts";
import type { Findings } from "../../engine/rare-events/findings.ts";
import { type Known, Learning } from "../../engine/rare-events/learning.ts";
import {
  type BranchPlan,
  EVENTS_OF_A_COPY,
  eventsOfDemand,
  timeOfEvents,
} from "../../engine/rare-events/plan.ts";
import type { Model } from "../../model/model.ts";
import { type ReplicateOptions, replicate } from "./replicate.ts";

/** Number of the first replication that is for learning only; runs and their pilots have none of these. */
const LEARNING_FIRST = 2_000_000_000;

export interface Learned extends Known {
  readonly isMostlyBroken: boolean;
  /** The last replications, by a plan that is as good as this one. */
  readonly last: readonly ReplicationBatch[];
  /** What such a replication takes, and its ordinary history alone: in events of a small site. */
  readonly events: number;
  readonly ordinaryEvents: number;
}

interface LearnOptions extends ReplicateOptions {
  /** What was learned of models alike. */
  readonly known?: Known;
  /** Told how many replications are done. */
  readonly onProgress?: (done: number, of: number) => void;
}

/** The same plan on any number of workers; undefined when it was stopped. */
export async function learnBranches(
  runner: ReplicationRunner,
  model: Model,
  seed: string,
  options: LearnOptions = {},
): Promise<Learned | undefined> {
  const learning = new Learning(model, options.known);
  let done = 0;
  let last: ReplicationBatch[] = [];
  let events = 0;
  let ordinaryEvents = 0;
  while (learning.left.length > 0) {
    const { plan, left } = learning;
    const [count] = left;
    const of = left.reduce((sum, size) => sum + size, done);
    last = [];
    await replicate(
      { workers: runner.workers, run: (task) => runner.run({ ...task, plan, isLearning: true }) },
      { seed, first: LEARNING_FIRST + done, count },
      (batch) => {
        last.push(batch);
        options.onProgress?.(done + last.length, of);
      },
      // Each has a thread to itself: there are few, and they take unlike long.
      { ...options, batchSize: 1 },
    );
    if (options.signal?.aborted) return undefined;
    const findings = last.flatMap((batch) => batch.findings);
    events = findings.reduce((sum, found) => sum + eventsOf(found), 0) / count + eventsOfDemand(model);
    ordinaryEvents =
      findings.reduce((sum, found) => sum + found.ordinaryEvents, 0) / count + eventsOfDemand(model);
    learning.add(findings);
    done += count;
  }
  const time = timeOfEvents(model);
  return {
    plan: learning.plan,
    part: learning.part,
    isMostlyBroken: learning.isMostlyBroken,
    last,
    events: time * events,
    ordinaryEvents: time * ordinaryEvents,
  };
}

function eventsOf({ events, branches }: Findings): number {
  return branches.reduce((sum, count) => sum + EVENTS_OF_A_COPY * count, events);
}

/** A runner whose replications have branches by a plan. */
export function withBranches(runner: ReplicationRunner, plan: BranchPlan): ReplicationRunner {
  return { workers: runner.workers, plan, run: (task) => runner.run({ ...task, plan }) };
}
