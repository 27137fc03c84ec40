/** Simulates prepared designs in ranges, until each has the replications that its goal needs. */
import type { ReplicationBatch } from "../../../workers/task.ts";
import type { ServiceRecords } from "../../metrics/accumulators/run-accumulator.ts";
import type { SamplingSetup } from "../method.ts";
import { runInConcurrentSlots } from "../pool/in-order.ts";
import { deliverReplicationsInOrder, type ReplicationDeliveryOptions } from "../pool/replicate.ts";
import type { RunSize, RunSizingEstimate } from "../precision.ts";
import { runSizingEstimates } from "../slo-intervals.ts";
import { extendRunSize } from "./needed.ts";

/** The replications of one design with one seed. Every command estimates its designs from evaluations. */
export class Evaluation<Records extends ServiceRecords = ServiceRecords> {
  readonly sampling: SamplingSetup;
  readonly accumulator: Records;
  /** The planned size. It is undefined if a search chooses the ranges, or if planning was interrupted. */
  runSize: RunSize | undefined;
  /** The estimates whose precision decided the size, one for each service. */
  intervals: readonly RunSizingEstimate[] = [];
  /** The number of replications that were simulated, as opposed to read from checkpoints. */
  simulated = 0;
  /** The seconds for which worker threads have simulated them. */
  busy = 0;
  /** The events of the replications, apart from those that a finished sweep has kept. */
  events = 0;
  readonly #seed: string;

  constructor(sampling: SamplingSetup, accumulator: Records, seed: string, runSize?: RunSize) {
    this.sampling = sampling;
    this.accumulator = accumulator;
    this.#seed = seed;
    this.runSize = runSize;
  }

  get replications(): number {
    return this.accumulator.replications;
  }

  /** Simulates until there are `replications` in total, or until the signal aborts. */
  async advanceTo(replications: number, controls: EvaluationControls): Promise<void> {
    this.runSize &&= { ...this.runSize, replications };
    const range = { seed: this.#seed, first: this.replications, count: replications - this.replications };
    const deliver = (batch: ReplicationBatch): void => {
      this.add(batch);
      controls.onBatch?.(batch.to - batch.from, this);
    };
    await deliverReplicationsInOrder(this.sampling.runner, range, deliver, controls);
  }

  /** Raises the planned size if the replications so far do not reach the goal. */
  resize(confidence: number): void {
    if (this.runSize?.goal === undefined) return;
    this.intervals = runSizingEstimates(this.accumulator, this.runSize.goal, confidence);
    this.runSize = extendRunSize(this.runSize, this.accumulator, this.intervals, confidence);
  }

  protected add({ batches, from, to, busy, events }: ReplicationBatch): void {
    this.events += events;
    this.busy += busy;
    if (busy > 0) this.simulated += to - from;
    this.accumulator.add(batches);
  }
}

export interface EvaluationControls extends ReplicationDeliveryOptions {
  readonly workers: number;
  readonly onBatch?: (replications: number, evaluation: Evaluation) => void;
}

/** Calls `work` for each design, with enough of them in progress to keep the workers busy. */
export function forEachDesign<Design, T>(
  designs: readonly Design[],
  { workers, signal }: EvaluationControls,
  work: (design: Design) => Promise<T>,
): Promise<T[]> {
  return runInConcurrentSlots(designs.length, workers + 1, (i) => work(designs[i]), signal);
}

/** The number of replications that each evaluation is to have in total. */
export type Stage = ReadonlyMap<Evaluation, number>;

/** A stopping rule. It returns the next stage once the last is complete, or an empty one if it is done. */
export type NextStage = () => Stage | Promise<Stage>;

/** Returns the stage that extends all `evaluations` to `replications`. It is empty if that is undefined. */
export function stageOf(evaluations: readonly Evaluation[], replications: number | undefined): Stage {
  return new Map(replications === undefined ? [] : evaluations.map((each) => [each, replications]));
}

/** Simulates the stages of a stopping rule. The rule never sees the result of an interrupted stage. */
export async function simulateUntilRuleStops(next: NextStage, controls: EvaluationControls): Promise<void> {
  do {
    const stage = [...(await next())];
    if (stage.length === 0) return;
    await forEachDesign(stage, controls, ([evaluation, total]) => evaluation.advanceTo(total, controls));
  } while (!controls.signal?.aborted);
}

/**
 * Returns stages that each extend all `evaluations` to the largest size that any plans. Only then are they
 * extended to `minimum`, so that a resumed command takes the same steps as a new one.
 */
export function plannedStagesOf(
  evaluations: readonly Evaluation[],
  confidence: number,
  minimum = 0,
): NextStage {
  let done = -1;
  return () => {
    if (done >= 0) for (const each of evaluations) each.resize(confidence);
    const planned = Math.max(0, ...evaluations.map(({ runSize }) => runSize?.replications ?? 0));
    const wanted = planned > done ? planned : minimum;
    if (wanted <= done) return new Map();
    done = wanted;
    return stageOf(evaluations, wanted);
  };
}
