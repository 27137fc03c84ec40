/**
 * Plans importance sampling for a sweep. A few designs get a full pilot. For each remaining model structure,
 * one design gets a brief pilot that looks for lasting effects and unlucky placements.
 */

import type { ReplicationRunner } from "../../../workers/task.ts";
import { type BranchPlan, mergeBranchPlans } from "../../engine/rare-events/branch-plan.ts";
import {
  lastingEffectFindingsOf,
  mergeLastingEffectFindings,
} from "../../engine/rare-events/lasting-effects.ts";
import { isMemoryless } from "../../engine/rare-events/memoryless.ts";
import { forcibleFailureClasses } from "../../engine/rare-events/source-classes.ts";
import type { Model } from "../../model/model.ts";
import type { ResumableJob } from "../../runner/checkpoints/job.ts";
import { type PilotChoice, pilotChoiceOf } from "../../runner/checkpoints/pilot-store.ts";
import { chooseSampling } from "../../runner/method.ts";
import { withImportanceSampling } from "../../runner/pool/branches.ts";
import { DEFAULT_PRECISION_GOAL } from "../../runner/precision.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { PlannedSweep, SweepRunOptions } from "./outcome.ts";
import { checkpointedTablesOf } from "./point-record.ts";
import { DESIGNS_PER_WORKER_POOL, type SweepPools } from "./pools.ts";
import { measureSecondsPerReplication } from "./speed.ts";

/** The number of designs with a full pilot. The first and the last design are always among them. */
const FULL_PILOTS = 3;

/**
 * The maximum number of additional model structures that get a brief pilot. `sampled` applies to Latin
 * hypercube, Morris and Sobol sweeps, and `listed` to all others. The limit for sampled designs is lower,
 * because users rarely examine them individually.
 */
const BRIEF_PILOTS = { listed: 100, sampled: 9 };

/**
 * The number of designs per group that are timed to predict the duration of the sweep. The two groups are the
 * designs with negligible downtime and the rest.
 */
const TIMED_DESIGNS = 3;

type PilotOptions = Pick<SweepRunOptions, "seed" | "signal" | "method" | "onProgress">;

/** Returns the designs among `points` that get a pilot, starting with those that get a full one. */
export function designsToPilot(
  { structures, design }: Pick<PlannedSweep, "structures" | "design">,
  points: readonly number[],
): number[] {
  const full = evenlySpaced(points, FULL_PILOTS);
  const known = new Set(full.map((point) => structures[point]));
  const others = groupByKey(points, (point) => structures[point]).flatMap(([structure, [first]]) =>
    known.has(structure) ? [] : first,
  );
  return [...full, ...evenlySpaced(others, BRIEF_PILOTS["size" in design.plan ? "sampled" : "listed"])];
}

function evenlySpaced(points: readonly number[], most: number): number[] {
  const length = Math.min(most, points.length);
  return Array.from(
    { length },
    (_, i) => points[Math.round((i * (points.length - 1)) / Math.max(1, length - 1))],
  );
}

/**
 * Runs the pilots for the designs that `designsToPilot` chooses from `points`, unless `job` has already saved
 * the results.
 */
export async function runPilots(
  job: ResumableJob,
  sweep: PlannedSweep,
  pools: SweepPools,
  points: readonly number[],
  options: PilotOptions,
): Promise<SweepPilots> {
  const chosen = options.method === "plain" ? [] : designsToPilot(sweep, points);
  const seconds = new Map<number, number>();
  const choices =
    chosen.length === 0 ? [] : await job.pilot(chosen, () => tune(pools, chosen, seconds, options));
  return new SweepPilots(
    sweep.structures,
    new Map(choices?.map((choice, i) => [chosen[i], choice])),
    seconds,
  );
}

/**
 * Runs the pilots of the designs in `chosen`. It also times the replications of a few of those designs, and
 * records each design's time in `seconds`.
 */
async function tune(
  pools: SweepPools,
  chosen: readonly number[],
  seconds: Map<number, number>,
  { seed, signal, method, onProgress }: PilotOptions,
): Promise<PilotChoice[] | undefined> {
  const choices: PilotChoice[] = [];
  while (choices.length < chosen.length) {
    const first = choices.length;
    const isFinished = await pools.use(
      chosen.slice(first, first + DESIGNS_PER_WORKER_POOL),
      async (designs) => {
        const runners = designs.map(({ runner }) => runner);
        const models = designs.map(({ model }) => model);
        const fullPilots = Math.max(0, FULL_PILOTS - first);
        const options = { method, seed, signal, onProgress, isCoarse: true, fullPilots };
        const setups = await chooseSampling(runners, models, options);
        if (setups === undefined) return false;
        choices.push(...setups.map(pilotChoiceOf));
        const groups = first > 0 ? [] : groupByKey([...setups.keys()], (i) => setups[i].isNegligible);
        for (const i of groups.flatMap(([, group]) => evenlySpaced(group, TIMED_DESIGNS))) {
          const time = await measureSecondsPerReplication(setups[i].runner, seed, signal);
          if (time !== undefined) seconds.set(chosen[i], time);
        }
        return true;
      },
    );
    if (!isFinished) return undefined;
  }
  return choices;
}

/**
 * The results of a sweep's pilots, from which the sampling plan and the minimum number of replications of
 * each design are derived.
 */
export class SweepPilots {
  readonly #structures: readonly string[];
  readonly #choices: ReadonlyMap<number, PilotChoice>;
  readonly #seconds: ReadonlyMap<number, number>;

  /**
   * `choices` holds the pilot result of each design that had a pilot. `seconds` holds the time of one
   * replication for the designs that were timed.
   */
  constructor(
    structures: readonly string[],
    choices: ReadonlyMap<number, PilotChoice>,
    seconds: ReadonlyMap<number, number> = new Map(),
  ) {
    this.#seconds = seconds;
    this.#structures = structures;
    this.#choices = choices;
  }

  /** True if the sweep uses importance sampling. */
  get hasBranches(): boolean {
    return [...this.#choices.values()].some(({ plan }) => plan !== undefined);
  }

  /**
   * Returns the importance sampling plan of a design, or undefined for plain Monte Carlo. Designs with
   * negligible downtime share one set of rates for forcing failures, and the other designs share another. A
   * design inherits lasting effects only from designs with the same structure.
   */
  planOf(point: number, model: Model): BranchPlan | undefined {
    const forced = [...this.#choices.values()].filter(({ plan }) => plan !== undefined);
    if (forced.length === 0) return undefined;
    const alike = forced.filter(
      ({ isNegligible }) => isNegligible === this.#choices.get(point)?.isNegligible,
    );
    const classes = forcibleFailureClasses(model);
    const { effects: _, ...plan } = mergeBranchPlans(
      plansOf(alike.length > 0 ? alike : forced),
      classes,
      model,
    );
    const { effects } = mergeLastingEffectFindings(plansOf(this.#ofStructure(point)), classes, model);
    return { ...plan, ...lastingEffectFindingsOf([], effects) };
  }

  /**
   * Returns whether the design `point` could have lasting effects that no pilot has looked for. A probe of
   * any design with the same structure counts for this design too.
   */
  isUnprobed(point: number, model: Model): boolean {
    return (
      this.hasBranches &&
      this.#ofStructure(point).every(({ isUnprobed }) => isUnprobed) &&
      !isMemoryless(model)
    );
  }

  /**
   * Returns the minimum number of replications that the design `point` needs to sample rare, unlucky
   * placements. These placements come from the pilots of all designs with the same model structure.
   */
  leastReplications(point: number): number {
    return Math.max(
      0,
      ...this.#ofStructure(point).flatMap(({ leastReplications = [] }) => leastReplications),
    );
  }

  /** Returns the replications of the design `point` that fit within the limits of a default run. */
  affordableReplications(point: number): number {
    const { events: limit, maximum } = DEFAULT_PRECISION_GOAL;
    const costs = this.#ofStructure(point).map(({ events = Infinity }) => events);
    return costs.length === 0 ? 0 : Math.min(maximum, limit / Math.max(...costs));
  }

  /**
   * Returns the total CPU seconds needed to run one replication of each design, or undefined if no design was
   * timed.
   */
  secondsPerReplication(): number | undefined {
    const timed = [...this.#seconds];
    if (timed.length === 0) return undefined;
    const isNegligible = (point: number): boolean => this.#choices.get(point)?.isNegligible === true;
    const secondsOf = (point: number): number => {
      const alike = timed.filter(([other]) => isNegligible(other) === isNegligible(point));
      return momentsOf((alike.length > 0 ? alike : timed).map(([, seconds]) => seconds)).mean;
    };
    return this.#structures.reduce(
      (sum, _, point) => sum + (this.#seconds.get(point) ?? secondsOf(point)),
      0,
    );
  }

  /**
   * Wraps the `runner` of a design, so that it follows the design's importance sampling plan and uses the
   * checkpoints of `job`.
   */
  runnerOf(job: ResumableJob, runner: ReplicationRunner, model: Model, point: number): ReplicationRunner {
    const plan = this.planOf(point, model);
    const sampling = plan === undefined ? runner : withImportanceSampling(runner, plan);
    return job.withCheckpoints(sampling, { number: point, model, ...checkpointedTablesOf(model) });
  }

  #ofStructure(point: number): PilotChoice[] {
    const structure = this.#structures[point];
    return [...this.#choices].flatMap(([other, choice]) =>
      this.#structures[other] === structure ? choice : [],
    );
  }
}

function plansOf(choices: readonly PilotChoice[]): BranchPlan[] {
  return choices.flatMap(({ plan }) => plan ?? []);
}
