/** The study of a sweep, whose designs share plans by their structure, and stop alone or by a selection. */

import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import { parameterUncertaintyOf } from "../../../model/uncertainty/uncertain-parameters.ts";
import { type ResumableJob, type Shard, shardRange } from "../../../runner/checkpoints/job.ts";
import { Evaluation, type EvaluationControls, forEachDesign } from "../../../runner/evaluation/evaluation.ts";
import { summaryOf } from "../../../runner/evaluation/run-result.ts";
import {
  type DesignGroup,
  type StoppingRule,
  type Study,
  simulateStudy,
  toPlannedSize,
} from "../../../runner/evaluation/study.ts";
import { unlessAborted } from "../../../runner/pool/in-order.ts";
import { deliverReplicationsInOrder } from "../../../runner/pool/replicate.ts";
import type { ReplicationPool } from "../../../runner/pool/replication-pool.ts";
import { firstStageSize, leastReplicationsOf, studyRunSize } from "../../../runner/sizing/initial-size.ts";
import { PARAMETER_SAMPLE_HALF_COUNT } from "../../../statistics/uncertainty/parameter-samples.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { DesignOverload } from "../../../warnings/overload/overload.ts";
import { findFirstOverload } from "../../../warnings/overload/overload.ts";
import { leadersOf } from "../../study/decision/decide.ts";
import { StudyDesigns } from "../../study/study-designs.ts";
import { decideAmongCapable, type StudyResult } from "../../study/study-result.ts";
import { SweepRanker } from "../conclusions/ranking.ts";
import { listsEveryDesign } from "../conclusions/recommendation.ts";
import type { OverloadsByDesign, RequestedSweepOptions, SweepOutcome, ValidatedSweep } from "../outcome.ts";
import { createDesignSelector } from "../selection/selection.ts";
import {
  type DesignObservations,
  NO_OBSERVATIONS,
  type SweepSelectionResult,
} from "../selection/selector.ts";
import { undecidedIfUnseenFailuresMatter } from "../selection/unseen-doubts.ts";
import {
  DesignAccumulator,
  EMPTY_SWEEP_DESIGN_RESULT,
  type SimulatedDesign,
  type SweepDesignResult,
} from "./design-accumulator.ts";
import { DesignWarningFinder } from "./design-checks.ts";
import { type SweepDesign, SweepPreparer } from "./preparation.ts";
import { SweepProgress } from "./progress.ts";

/** The default maximum number of replications per design for `--select`. */
const SELECTED_MAX = 10_000;

type SweepEvaluation = Evaluation<DesignAccumulator>;

interface EvaluatedSweep {
  readonly results: readonly SweepDesignResult[];
  /** The smallest first stage of any design or, with `--select`, the limit per design. */
  readonly replications: number;
  readonly choice?: SweepSelectionResult;
}

export class SweepEvaluator {
  readonly study: StudyDesigns;
  /** The number of designs whose replications were all saved by an earlier command. */
  reused = 0;
  /** The number of replications that were read instead of simulated. */
  kept = 0;
  events = 0;
  readonly #sweep: ValidatedSweep;
  readonly #job: ResumableJob;
  readonly #options: RequestedSweepOptions & EvaluationControls & { readonly isUncertain: boolean };
  readonly #preparer: SweepPreparer;
  readonly #checks: DesignWarningFinder;
  readonly #progress: SweepProgress;
  readonly #overloads = new Map<string, Promise<DesignOverload | undefined>>();

  constructor(
    sweep: ValidatedSweep,
    pool: ReplicationPool,
    job: ResumableJob,
    options: RequestedSweepOptions,
  ) {
    const progress = new SweepProgress(sweep.summaries.length, options);
    this.study = new StudyDesigns(sweep.summaries);
    this.#sweep = sweep;
    this.#job = job;
    this.#options = { ...options, isUncertain: sweep.summaries.some(({ unknowns }) => unknowns) };
    this.#progress = progress;
    // With --select, the number of replications is only a limit.
    const tuning = {
      ...options,
      replications: options.precision ?? (options.select ? undefined : options.replications),
    };
    this.#preparer = new SweepPreparer(sweep, pool, job, tuning, (now, number) => progress.tune(number, now));
    this.#checks = new DesignWarningFinder(sweep, options);
  }

  /** Evaluates every design. Only the result of a finished design stays in memory. */
  async evaluateAll(): Promise<EvaluatedSweep> {
    const { design: matrix, structures } = this.#sweep;
    const { earlierOfDesigns, earlierReplications = 0 } = this.#job;
    const { confidence, precision } = this.#options;
    const isListed = listsEveryDesign(matrix.method.kind);
    const results = structures.map(() => EMPTY_SWEEP_DESIGN_RESULT);
    const firstStages = new Set<number>();
    // One design of each structure starts first, because the others may have to wait for its plan.
    const leaders = groupByKey([...structures.keys()], (number) => structures[number]).map(
      ([, [first]]) => first,
    );
    const order = new Set([...(isListed ? leaders : []), ...structures.keys()]);
    const started = new Map<number, { design: SweepDesign; first: number }>();
    const evaluationOf = async (number: number): Promise<SweepEvaluation | undefined> => {
      const design = this.#preparer.compile(number);
      this.#checks.begin(design);
      const evaluation = await this.#evaluationOf(design);
      if (evaluation === undefined) return undefined;
      const { sampling } = evaluation;
      const first = Math.max(firstStageSize(sampling, this.#options), precision ? earlierReplications : 0);
      firstStages.add(first);
      started.set(number, { design, first });
      const sizing = { ...this.#options, decidesVerdicts: isListed };
      evaluation.runSize = studyRunSize(sampling, design.model, first, sizing);
      return evaluation;
    };
    const finish = async ({
      designs: [number],
      evaluations,
    }: DesignGroup<SweepEvaluation>): Promise<void> => {
      const evaluation = evaluations.get(number);
      const own = started.get(number);
      started.delete(number);
      if (own && evaluation?.replications)
        results[number] = await this.#finish(own.design, evaluation, own.first);
    };
    await this.#simulate({
      groups: [...order].map((number) => [number]),
      evaluationOf,
      stoppingRule: toPlannedSize(confidence, (number) => earlierOfDesigns[number]),
      finish,
    });
    const replications =
      firstStages.size > 0 ? Math.min(...firstStages) : firstStageSize(undefined, this.#options);
    return { results, replications };
  }

  /**
   * Simulates what the selection procedure requests among the `eligible` designs, round by round. An
   * interrupted round does not count toward the decision.
   */
  async select(eligible: readonly number[]): Promise<EvaluatedSweep> {
    const { signal, confidence, replications = SELECTED_MAX, select } = this.#options;
    const { summaries } = this.#sweep;
    const designs = summaries.map((_, number) => this.#preparer.compile(number));
    const observations = summaries.map((): DesignObservations => NO_OBSERVATIONS);
    const selector = createDesignSelector(
      { services: this.study.judged, eligible, summaries, observations },
      { confidence, maximum: replications, indifference: select?.indifference },
    );
    for (const design of designs) this.#checks.begin(design);
    const stoppingRule: StoppingRule<SweepEvaluation> = (group) => {
      let stage = new Map<Evaluation, number>();
      return async () => {
        if (stage.size > 0) selector.update();
        const wanted = selector.wanted();
        await forEachDesign(wanted, this.#options, async ({ design: number }) => {
          observations[number] = (await group.open(number))?.accumulator ?? NO_OBSERVATIONS;
        });
        stage = new Map();
        for (const { design: number, count } of signal?.aborted ? [] : wanted) {
          const evaluation = group.evaluations.get(number);
          if (evaluation !== undefined) stage.set(evaluation, evaluation.replications + count);
        }
        return stage;
      };
    };
    const [results] = await this.#simulate({
      groups: [[...designs.keys()]],
      evaluationOf: (number) => this.#evaluationOf(designs[number]),
      stoppingRule,
      finish: ({ evaluations }) =>
        Promise.all(designs.map((design, number) => this.#finish(design, evaluations.get(number)))),
    });
    return { results, replications, choice: undecidedIfUnseenFailuresMatter(selector.choice(), results) };
  }

  #simulate<Outcome>(study: Study<SweepEvaluation, Outcome>): Promise<Outcome[]> {
    return simulateStudy({ ...study, onBatch: (...batch) => this.#progress.add(...batch) }, this.#options);
  }

  /** Returns the designs that cannot carry their load after a failure that they must survive. */
  async overloaded(): Promise<OverloadsByDesign> {
    const designs = [...this.#sweep.summaries.keys()];
    const found = await forEachDesign(designs, this.#options, (number) => this.#overloadOf(number));
    return new Map(found.flatMap((overload, number) => (overload ? [[number, overload]] : [])));
  }

  async recommend(
    designs: readonly SimulatedDesign[],
  ): Promise<Pick<SweepOutcome, "overloaded" | "recommendation" | "tradeOffs">> {
    const overloaded = await this.#overloadedAmongCheapest(designs);
    if (designs.every(({ replications }) => replications === 0)) return { overloaded, tradeOffs: [] };
    const result: StudyResult<SimulatedDesign> = {
      study: this.study,
      designs,
      modelOf: (number) => this.#sweep.designOf(number).model,
      overloadOf: (number) => this.#sureOverloadOf(number),
    };
    const ranker = new SweepRanker(this.#sweep, result, this.#options.confidence);
    const recommendation = await decideAmongCapable(
      result,
      {
        decide: (excluded) => ranker.recommend(excluded),
        leadersOf: ({ cases }) => cases.flatMap((each) => (each.designs.length > 1 ? leadersOf(each) : [])),
        workers: this.#options.workers,
      },
      overloaded,
    );
    return { overloaded, recommendation, tradeOffs: ranker.tradeOffsOf(recommendation) };
  }

  /** Checks each structure once. After an interruption, which stops the workers, it uses this thread. */
  #sureOverloadOf(number: number): Promise<DesignOverload | undefined> {
    const key = this.#sweep.structures[number];
    return this.#overloads.getOrInsertComputed(key, () =>
      this.#overloadOf(number).then((overload) =>
        overload === undefined && this.#options.signal?.aborted
          ? findFirstOverload(this.#sweep.designOf(number).model, this.study.judgedOf(number))
          : overload,
      ),
    );
  }

  /**
   * Checks the designs that meet every SLO, cheapest first, until one can carry its load, and returns those
   * that cannot. An interrupted sweep needs this too, because it also names its cheapest design.
   */
  async #overloadedAmongCheapest(
    results: readonly SweepDesignResult[],
  ): Promise<Map<number, DesignOverload>> {
    const costs = this.#sweep.summaries.map(({ cost }) => cost?.total);
    const overloaded = new Map<number, DesignOverload>();
    if (new Set(costs).size === 1) return overloaded;
    const meeting = [...results.keys()].filter(
      (number) =>
        costs[number] !== undefined &&
        overallVerdict(results[number].services.flatMap(({ thresholds }) => thresholds)) === "met",
    );
    for (const number of meeting.sort((a, b) => Number(costs[a]) - Number(costs[b]))) {
      const overload = await this.#sureOverloadOf(number);
      if (overload === undefined) break;
      overloaded.set(number, overload);
    }
    return overloaded;
  }

  /** Saves one shard as checkpoints. A shard is a contiguous range of the first stages of all designs. */
  async simulateShard(shard: Shard): Promise<void> {
    const { length } = this.#sweep.summaries;
    const designs = [...this.#sweep.summaries.keys()].filter(
      (number) =>
        number * shard.of < shard.number * length && (number + 1) * shard.of > (shard.number - 1) * length,
    );
    await forEachDesign(designs, this.#options, async (number) => {
      const sampling = await this.#preparer.prepare(this.#preparer.compile(number));
      if (sampling === undefined) return;
      const size = firstStageSize(sampling, this.#options);
      const all = shardRange(shard, length * size);
      const first = Math.max(0, all.first - number * size);
      const count = Math.min(size, all.first + all.count - number * size) - first;
      const work = { busy: 0, simulated: 0, replications: 0 };
      await deliverReplicationsInOrder(
        sampling.runner,
        { seed: this.#options.seed, first, count },
        ({ from, to, busy }) => {
          work.busy += busy;
          work.simulated += busy > 0 ? to - from : 0;
          work.replications += to - from;
          this.#progress.add(number, to - from, count, work);
        },
        this.#options,
      );
    });
  }

  #overloadOf(number: number): Promise<DesignOverload | undefined> {
    const { threads } = this.#preparer.compile(number);
    return unlessAborted(threads.overload(this.study.judgedOf(number)), this.#options.signal);
  }

  async #finish(
    design: SweepDesign,
    evaluation?: SweepEvaluation,
    replications?: number,
  ): Promise<SweepDesignResult> {
    if (evaluation?.simulated === 0 && this.#job.checkpoints.wasSavedEarlier(design.number)) this.reused++;
    if (evaluation && this.#job.checkpoints.wasSavedEarlier(design.number))
      this.kept += evaluation.replications - evaluation.simulated;
    this.events += evaluation?.events ?? 0;
    const { isUncertain } = this.#options;
    const result = await this.#checks.finish(design, evaluation, { replications, isUncertain });
    if (!evaluation?.replications) return result;
    const isListed = listsEveryDesign(this.#sweep.design.method.kind);
    return { ...result, ...this.study.samplesOf(design.number, evaluation.accumulator, isListed) };
  }

  async #evaluationOf(design: SweepDesign): Promise<SweepEvaluation | undefined> {
    const sampling = await this.#preparer.prepare(design);
    if (sampling?.prepared === undefined) return undefined;
    const accumulator = new DesignAccumulator({
      model: summaryOf(design.model, sampling),
      watched: this.study.reportedOf(design.number),
      leastReplications: Math.max(
        leastReplicationsOf(sampling, design.model),
        design.model.unknowns ? PARAMETER_SAMPLE_HALF_COUNT : 0,
      ),
      judged: this.study.judgedOf(design.number),
      unshared: this.study.unshared,
      uncertainty: parameterUncertaintyOf(this.#options.seed, design.model),
    });
    return new Evaluation(sampling, accumulator, this.#options.seed);
  }
}
