/** Sends the designs of a sweep through the evaluation pipeline. */

import { summarizeModel } from "../../../metrics/accumulators/run-accumulator.ts";
import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import { parameterUncertaintyOf } from "../../../model/uncertainty/uncertain-parameters.ts";
import { type ResumableJob, type Shard, shardRange } from "../../../runner/checkpoints/job.ts";
import {
  Evaluation,
  type EvaluationControls,
  forEachDesign,
  type Stage,
  simulateToPlannedSize,
  simulateUntilRuleStops,
} from "../../../runner/evaluation/evaluation.ts";
import { unlessAborted } from "../../../runner/pool/in-order.ts";
import { deliverReplicationsInOrder } from "../../../runner/pool/replicate.ts";
import type { ReplicationPool } from "../../../runner/pool/replication-pool.ts";
import { firstStageSize, leastReplicationsOf, studyRunSize } from "../../../runner/sizing/initial-size.ts";
import { PARAMETER_SAMPLE_HALF_COUNT } from "../../../statistics/uncertainty/parameter-samples.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { DesignOverload } from "../../../warnings/overload/overload.ts";
import { findFirstOverload } from "../../../warnings/overload/overload.ts";
import { decideAmongCapable } from "../../study/capable-designs.ts";
import { leadersOf } from "../../study/decision/decide.ts";
import {
  judgedServiceNames,
  judgedServicesOfDesign,
  reportedServiceNames,
  reportedServicesOfDesign,
} from "../../study/design-summary.ts";
import {
  costSamplesOf,
  serviceSamplesOf,
  sideEffectSamplesOf,
} from "../../study/differences/design-samples.ts";
import { unsharedPricedServices } from "../../study/differences/shared-prices.ts";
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
import { DesignWarningFinder } from "./design-checks.ts";
import {
  DesignAccumulator,
  EMPTY_SWEEP_DESIGN_RESULT,
  type SimulatedDesign,
  type SweepDesignResult,
} from "./point-record.ts";
import { type SweepDesign, SweepPreparer } from "./preparation.ts";
import { SweepProgress } from "./progress.ts";

/** The default maximum number of replications per design for `--select`. */
const SELECTED_MAX = 10_000;

const PAIRED_METRICS = ["downtime_per_year", "outages_per_year"] as const;

interface EvaluatedSweep {
  readonly results: readonly SweepDesignResult[];
  /** The smallest first stage of any design or, with `--select`, the limit per design. */
  readonly replications: number;
  readonly choice?: SweepSelectionResult;
}

export class SweepEvaluator {
  readonly services: readonly string[];
  readonly #unshared: readonly string[];
  /** The number of designs whose replications were all saved by an earlier command. */
  reused = 0;
  /** The number of replications that were read instead of simulated. */
  kept = 0;
  events = 0;
  readonly #judged: readonly string[];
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
    const progress = new SweepProgress(sweep.candidates.length, options);
    this.services = reportedServiceNames(sweep.candidates);
    this.#unshared = unsharedPricedServices(sweep.candidates.map(({ services }) => services));
    this.#judged = judgedServiceNames(sweep.candidates);
    this.#sweep = sweep;
    this.#job = job;
    this.#options = { ...options, isUncertain: sweep.candidates.some(({ unknowns }) => unknowns) };
    this.#progress = progress;
    // With --select, the number of replications is only a limit.
    const tuning = {
      ...options,
      replications: options.precision ?? (options.select ? undefined : options.replications),
    };
    this.#preparer = new SweepPreparer(sweep, pool, job, tuning, (now, point) => progress.tune(point, now));
    this.#checks = new DesignWarningFinder(sweep, options);
  }

  /** Evaluates every design. Only the result of a finished design stays in memory. */
  async evaluateAll(): Promise<EvaluatedSweep> {
    const { design: matrix, structures } = this.#sweep;
    const { earlierOfDesigns, earlierReplications = 0 } = this.#job;
    const isListed = listsEveryDesign(matrix.method.kind);
    const results = structures.map(() => EMPTY_SWEEP_DESIGN_RESULT);
    const firstStages = new Set<number>();
    // One design of each structure starts first, because the others may have to wait for its plan.
    const leaders = groupByKey([...structures.keys()], (point) => structures[point]).map(
      ([, [first]]) => first,
    );
    const order = new Set([...(isListed ? leaders : []), ...structures.keys()]);
    await forEachDesign([...order], this.#options, async (point) => {
      const design = this.#preparer.compile(point);
      this.#checks.begin(design);
      const evaluation = await this.#evaluationOf(design);
      if (evaluation === undefined) return;
      const first = Math.max(
        firstStageSize(evaluation.sampling, this.#options),
        this.#options.precision ? earlierReplications : 0,
      );
      firstStages.add(first);
      evaluation.runSize = studyRunSize(evaluation.sampling, design.model, first, {
        ...this.#options,
        decidesVerdicts: isListed,
      });
      const onBatch = (count: number): void =>
        this.#progress.add(point, count, evaluation.runSize?.replications ?? 0, evaluation);
      await simulateToPlannedSize([evaluation], { ...this.#options, onBatch }, earlierOfDesigns[point]);
      if (evaluation.replications > 0) results[point] = await this.#finish(design, evaluation, first);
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
    const { candidates } = this.#sweep;
    const designs = candidates.map((_, point) => this.#preparer.compile(point));
    const evaluations: (Evaluation<DesignAccumulator> | undefined)[] = [];
    const observations = candidates.map((): DesignObservations => NO_OBSERVATIONS);
    const selector = createDesignSelector(
      { services: this.#judged, eligible, candidates, observations },
      { confidence, maximum: replications, indifference: select?.indifference },
    );
    for (const design of designs) this.#checks.begin(design);
    let stage = new Map<Evaluation, number>();
    const next = async (): Promise<Stage> => {
      if (stage.size > 0) selector.update();
      const wanted = selector.wanted();
      await forEachDesign(wanted, this.#options, async ({ design: point }) => {
        evaluations[point] ??= await this.#evaluationOf(designs[point]);
        observations[point] = evaluations[point]?.accumulator ?? NO_OBSERVATIONS;
      });
      stage = new Map();
      for (const { design: point, count } of signal?.aborted ? [] : wanted) {
        const evaluation = evaluations[point];
        if (evaluation !== undefined) stage.set(evaluation, evaluation.replications + count);
      }
      return stage;
    };
    const onBatch = (added: number, evaluation: Evaluation): void => {
      const point = (evaluations as readonly unknown[]).indexOf(evaluation);
      this.#progress.add(point, added, stage.get(evaluation) ?? 0, evaluation);
    };
    await simulateUntilRuleStops(next, { ...this.#options, onBatch });
    const results = await Promise.all(designs.map((design, i) => this.#finish(design, evaluations[i])));
    return { results, replications, choice: undecidedIfUnseenFailuresMatter(selector.choice(), results) };
  }

  /** Returns the designs that cannot carry their load after a failure that they must survive. */
  async overloaded(): Promise<OverloadsByDesign> {
    const points = [...this.#sweep.candidates.keys()];
    const found = await forEachDesign(points, this.#options, (point) => this.#overloadOf(point));
    return new Map(found.flatMap((overload, point) => (overload ? [[point, overload]] : [])));
  }

  async recommend(
    points: readonly SimulatedDesign[],
  ): Promise<Pick<SweepOutcome, "overloaded" | "recommendation" | "tradeOffs">> {
    const overloaded = await this.#overloadedAmongCheapest(points);
    if (points.every(({ replications }) => replications === 0)) return { overloaded, tradeOffs: [] };
    const ranker = new SweepRanker(this.#sweep, points, this.services, this.#options.confidence);
    const recommendation = await decideAmongCapable(
      {
        decide: (excluded) => ranker.recommend(excluded),
        leadersOf: ({ cases }) => cases.flatMap((each) => (each.designs.length > 1 ? leadersOf(each) : [])),
        overloadOf: (point) => this.#sureOverloadOf(point),
        workers: this.#options.workers,
      },
      overloaded,
    );
    return { overloaded, recommendation, tradeOffs: ranker.tradeOffsOf(recommendation) };
  }

  /** Checks each structure once. After an interruption, which stops the workers, it uses this thread. */
  #sureOverloadOf(point: number): Promise<DesignOverload | undefined> {
    const key = this.#sweep.structures[point];
    const found =
      this.#overloads.get(key) ??
      this.#overloadOf(point).then((overload) =>
        overload === undefined && this.#options.signal?.aborted
          ? findFirstOverload(this.#sweep.designOf(point).model, this.#serviceIndexesOf(point))
          : overload,
      );
    this.#overloads.set(key, found);
    return found;
  }

  /**
   * Checks the designs that meet every SLO, cheapest first, until one can carry its load, and returns those
   * that cannot. An interrupted sweep needs this too, because it also names its cheapest design.
   */
  async #overloadedAmongCheapest(
    results: readonly SweepDesignResult[],
  ): Promise<Map<number, DesignOverload>> {
    const costs = this.#sweep.candidates.map(({ cost }) => cost?.total);
    const overloaded = new Map<number, DesignOverload>();
    if (new Set(costs).size === 1) return overloaded;
    const meeting = [...results.keys()].filter(
      (point) =>
        costs[point] !== undefined &&
        overallVerdict(results[point].services.flatMap(({ thresholds }) => thresholds)) === "met",
    );
    for (const point of meeting.sort((a, b) => Number(costs[a]) - Number(costs[b]))) {
      const overload = await this.#sureOverloadOf(point);
      if (overload === undefined) break;
      overloaded.set(point, overload);
    }
    return overloaded;
  }

  /** Saves one shard as checkpoints. A shard is a contiguous range of the first stages of all designs. */
  async simulateShard(shard: Shard): Promise<void> {
    const { length } = this.#sweep.candidates;
    const points = [...this.#sweep.candidates.keys()].filter(
      (point) =>
        point * shard.of < shard.number * length && (point + 1) * shard.of > (shard.number - 1) * length,
    );
    await forEachDesign(points, this.#options, async (point) => {
      const sampling = await this.#preparer.prepare(this.#preparer.compile(point));
      if (sampling === undefined) return;
      const size = firstStageSize(sampling, this.#options);
      const all = shardRange(shard, length * size);
      const first = Math.max(0, all.first - point * size);
      const count = Math.min(size, all.first + all.count - point * size) - first;
      const work = { busy: 0, simulated: 0, replications: 0 };
      await deliverReplicationsInOrder(
        sampling.runner,
        { seed: this.#options.seed, first, count },
        ({ from, to, busy }) => {
          work.busy += busy;
          work.simulated += busy > 0 ? to - from : 0;
          work.replications += to - from;
          this.#progress.add(point, to - from, count, work);
        },
        this.#options,
      );
    });
  }

  #overloadOf(point: number): Promise<DesignOverload | undefined> {
    const { threads } = this.#preparer.compile(point);
    return unlessAborted(threads.overload(this.#serviceIndexesOf(point)), this.#options.signal);
  }

  #serviceIndexesOf(point: number): number[] {
    return judgedServicesOfDesign(this.#sweep.candidates[point], this.#judged).map(({ index }) => index);
  }

  async #finish(
    design: SweepDesign,
    evaluation?: Evaluation<DesignAccumulator>,
    replications?: number,
  ): Promise<SweepDesignResult> {
    if (evaluation?.simulated === 0 && this.#job.checkpoints.wasSavedEarlier(design.point)) this.reused++;
    if (evaluation && this.#job.checkpoints.wasSavedEarlier(design.point))
      this.kept += evaluation.replications - evaluation.simulated;
    this.events += evaluation?.events ?? 0;
    const { isUncertain } = this.#options;
    const result = await this.#checks.finish(design, evaluation, { replications, isUncertain });
    if (!evaluation?.replications) return result;
    const isListed = listsEveryDesign(this.#sweep.design.method.kind);
    const metrics = isListed ? PAIRED_METRICS : (["downtime_per_year"] as const);
    const { accumulator } = evaluation;
    const services = reportedServicesOfDesign(this.#sweep.candidates[design.point], this.services);
    return {
      ...result,
      samples: [
        ...serviceSamplesOf(accumulator, services, metrics),
        ...costSamplesOf(accumulator, this.#unshared),
      ],
      sideEffects: isListed ? sideEffectSamplesOf(accumulator, services) : [],
    };
  }

  async #evaluationOf(design: SweepDesign): Promise<Evaluation<DesignAccumulator> | undefined> {
    const sampling = await this.#preparer.prepare(design);
    if (sampling === undefined) return undefined;
    const { threads } = design;
    const searches = [
      threads.prefetchSequences?.(),
      sampling.prescanned && threads.prefetchPlacementEntries?.(),
    ];
    if ((await unlessAborted(Promise.all(searches), this.#options.signal)) === undefined) return undefined;
    const accumulator = new DesignAccumulator({
      model: summarizeModel(design.model, sampling.runner.plan, sampling.prescanned),
      watched: reportedServicesOfDesign(this.#sweep.candidates[design.point], this.services),
      leastReplications: Math.max(
        leastReplicationsOf(sampling, design.model),
        design.model.unknowns ? PARAMETER_SAMPLE_HALF_COUNT : 0,
      ),
      judged: this.#serviceIndexesOf(design.point),
      unshared: this.#unshared,
      uncertainty: parameterUncertaintyOf(this.#options.seed, design.model),
    });
    return new Evaluation(sampling, accumulator, this.#options.seed);
  }
}
