/** Simulates designs with common random numbers: one seed, and the same forced failures for all of them. */

import type { BranchPlan } from "../../engine/rare-events/branching/branch-plan.ts";
import { mergeBranchPlans } from "../../engine/rare-events/branching/branch-plan.ts";
import { cellIndex } from "../../engine/rare-events/branching/cells.ts";
import { SUPPORTING } from "../../engine/rare-events/branching/relevance/levels.ts";
import { forcibleFailureClasses } from "../../engine/rare-events/branching/sources/source-classes.ts";
import {
  MAINTENANCE_STRATUM,
  strataOf,
  UNDISTURBED_STRATUM,
} from "../../engine/rare-events/branching/strata.ts";
import { entriesAdaptedTo, type PilotEntry } from "../../engine/rare-events/evidence/pilot-entries.ts";
import {
  servicesWithIsolatedFaults,
  softwareFaultSourceNumbers,
  withoutServiceSoftwareFaults,
} from "../../model/causes/own-faults.ts";
import type { Model } from "../../model/model.ts";
import type { PilotChoice } from "../../runner/checkpoints/pilot-store.ts";
import { pilotDesign, prepareSampling } from "../../runner/evaluation/prepare.ts";
import type { MethodOptions, SamplingSetup } from "../../runner/method.ts";
import { withImportanceSampling } from "../../runner/pool/branches.ts";
import { type PreparedDesign, prepareDesign } from "../../runner/pool/prepared-design.ts";
import { leastReplicationsOf } from "../../runner/sizing/initial-size.ts";
import type { DesignEvaluation } from "./design-evaluation.ts";
import { type EvaluationRunner, type NextCount, SearchInterrupted } from "./evaluation-runner.ts";

/** A design that an experiment can simulate. An experiment distinguishes designs by object identity. */
export interface ModeledDesign {
  readonly model: Model;
}

export interface ExperimentSetup {
  readonly seed: string;
  /** The services whose own faults and bad releases are left out, because they only add noise. */
  readonly faultless: readonly string[];
  /** Whether uncertain parameters are sampled. Otherwise they have their medians. */
  readonly samplesParameters: boolean;
  /** The indexes of the services for which importance sampling is tuned. The default is all services. */
  readonly focus?: readonly number[];
  /**
   * The findings of an earlier probe for lasting effects (harm that outlasts a repair). That probe ran on a
   * version of the design with more faults. If this field is present, the probe is not repeated.
   */
  readonly probed?: readonly PilotEntry[];
  /**
   * What each design takes from a pilot of its own: its whole plan, or only its minimum and its bounds. By
   * default, only the baseline has a pilot, which suffices to screen designs, but not to judge them.
   */
  readonly ownPilots?: "plan" | "bounds";
}

export class PairedDesignExperiment {
  readonly #runner: EvaluationRunner;
  readonly #setup: ExperimentSetup;
  /** The pilot's choice for each design that has had one. The first is the baseline. */
  readonly #choices = new Map<ModeledDesign, PilotChoice>();
  /** Analyses are cached by the identity of a model, so each design keeps its simulated model. */
  readonly #models = new Map<ModeledDesign, Model>();
  readonly #samplings = new Map<ModeledDesign, SamplingSetup>();
  readonly #prepared = new Map<Model, PreparedDesign>();
  readonly #evaluations = new Map<ModeledDesign, DesignEvaluation>();

  private constructor(runner: EvaluationRunner, setup: ExperimentSetup) {
    this.#runner = runner;
    this.#setup = setup;
  }

  /** Creates an experiment, and prepares its `baseline`. */
  static async open(
    runner: EvaluationRunner,
    setup: ExperimentSetup,
    baseline: ModeledDesign,
    report: EvaluationRunner["report"] = (progress) => runner.report(progress),
  ): Promise<PairedDesignExperiment> {
    const experiment = new PairedDesignExperiment(runner, setup);
    await experiment.#prepare(baseline, { probed: setup.probed, onProgress: report });
    return experiment;
  }

  /** The importance sampling plan of the baseline, or undefined for plain Monte Carlo. */
  get plan(): BranchPlan | undefined {
    return this.#choices.values().next().value?.plan;
  }

  /** The entries that the baseline's pilot has measured, or undefined for plain Monte Carlo. */
  get entries(): readonly PilotEntry[] | undefined {
    return this.plan && (this.#choices.values().next().value?.entries ?? []);
  }

  /** The replications that the baseline needs to sample its unlucky placements and lasting effects. */
  get leastReplications(): number {
    return this.leastReplicationsOf([...this.#choices.keys()][0]);
  }

  leastReplicationsOf(design: ModeledDesign): number {
    const sampling = this.#samplings.get(design);
    return sampling
      ? leastReplicationsOf(sampling, design.model, this.#setup.focus ?? [...design.model.services.keys()])
      : 0;
  }

  /**
   * Returns a new experiment with the same plan. It uses `seed`, samples the uncertain parameters, and gives
   * each design its own bounds.
   */
  repeatedWith(seed: string): PairedDesignExperiment {
    const setup = { ...this.#setup, seed, samplesParameters: true, ownPilots: "bounds" } as const;
    const experiment = new PairedDesignExperiment(this.#runner, setup);
    for (const [design, choice] of this.#choices) experiment.#choices.set(design, choice);
    for (const [design, model] of this.#models)
      if (design.model.unknowns === undefined) experiment.#models.set(design, model);
    return experiment;
  }

  /** Analyzes `designs` on the workers. `evaluationOf` would otherwise do so on the main thread. */
  async analyze(designs: readonly ModeledDesign[]): Promise<void> {
    const models = [...new Set(designs)]
      .filter((design) => !this.#evaluations.has(design))
      .map((design) => this.#modelOf(design));
    await Promise.all(
      models.map(async (model) =>
        this.#prepared.set(model, await prepareDesign(this.#runner.pool.runner(model, this.#setup))),
      ),
    );
  }

  /** Returns the evaluation of `design`, which may have no replications yet. */
  evaluationOf(design: ModeledDesign): DesignEvaluation {
    return this.#evaluations.getOrInsertComputed(design, () => {
      const model = this.#modelOf(design);
      const sampling = this.#samplings.get(design) ?? this.#screeningOf(model);
      return this.#runner.evaluationOf(model, sampling, this.#setup.seed);
    });
  }

  /**
   * Returns the evaluations of `designs`, after extending each to `replications`, and then as `next` says.
   */
  async run(
    designs: readonly ModeledDesign[],
    replications: number,
    next?: NextCount,
  ): Promise<DesignEvaluation[]> {
    const unprepared = [...new Set(designs)].filter((design) => !this.#samplings.has(design));
    if (this.#setup.ownPilots) await Promise.all(unprepared.map((design) => this.#prepare(design)));
    else await this.analyze(designs);
    const evaluations = designs.map((design) => this.evaluationOf(design));
    await this.#runner.extend(evaluations, replications, next);
    return evaluations;
  }

  async #prepare(design: ModeledDesign, more: Partial<MethodOptions> = {}): Promise<void> {
    const { seed, focus, ownPilots } = this.#setup;
    const { pool, job, signal } = this.#runner;
    const model = this.#modelOf(design);
    const threads = pool.runner(model, this.#setup);
    // A pilot that supplies only bounds needs no precise plan.
    const purpose = ownPilots === "bounds" ? "bounds" : "search";
    const options: MethodOptions = { ...more, seed, focus, signal, purpose };
    const own = this.#choices.get(design) ?? (await pilotDesign({ model, threads }, options, job));
    if (own === undefined) throw new SearchInterrupted();
    this.#choices.set(design, own);
    const plan = ownPilots === "bounds" ? this.#sharedPlanOr(model, own) : own.plan;
    const choice = { ...own, plan: plan && withOwnFaultsForced(plan, model) };
    this.#samplings.set(design, await prepareSampling(threads, choice, options));
  }

  /** A design leaves a plain experiment if its pilot has entries, because only a plan can bound them. */
  #sharedPlanOr(model: Model, own: PilotChoice): BranchPlan | undefined {
    return this.#sharedPlanFor(model) ?? (own.entries && own.plan);
  }

  #sharedPlanFor(model: Model): BranchPlan | undefined {
    return this.plan && mergeBranchPlans([this.plan], forcibleFailureClasses(model), model);
  }

  #screeningOf(model: Model): SamplingSetup {
    const runner = this.#runner.pool.runner(model, this.#setup);
    const plan = this.#sharedPlanFor(model);
    return {
      runner: plan ? withImportanceSampling(runner, withOwnFaultsForced(plan, model)) : runner,
      entries: entriesAdaptedTo(model, this.entries ?? []),
      prepared: this.#prepared.get(model),
    };
  }

  #modelOf(design: ModeledDesign): Model {
    const { faultless, samplesParameters } = this.#setup;
    const { model } = design;
    return this.#models.getOrInsertComputed(design, () =>
      withoutServiceSoftwareFaults(samplesParameters ? model : { ...model, unknowns: undefined }, faultless),
    );
  }
}

/**
 * The minimum number of branches per replication for each failure class that contains only faults of
 * services, rather than of their infrastructure.
 */
const OWN_FAULT_BRANCHES = 40;

/**
 * Returns `plan` with enough branches for the services' own faults. These branches are cheap, but the pilot
 * allots few of them: it optimizes for total downtime, not for detecting a difference of a few percent
 * between designs.
 */
function withOwnFaultsForced(plan: BranchPlan, model: Model): BranchPlan {
  const own = softwareFaultSourceNumbers(model, servicesWithIsolatedFaults(model));
  const classes = forcibleFailureClasses(model);
  const strata = strataOf(model, classes.length);
  const frequencies = plan.frequencies.slice();
  for (const [index, { members }] of classes.entries())
    for (const stratum of [UNDISTURBED_STRATUM, MAINTENANCE_STRATUM]) {
      const cell = cellIndex({ level: SUPPORTING, stratum, sourceClass: index }, strata);
      // A frequency of 0 is kept. It means that these faults occur often enough without being forced.
      if (frequencies[cell] > 0 && members.every((source) => own.has(source)))
        frequencies[cell] = Math.max(frequencies[cell], OWN_FAULT_BRANCHES / model.horizon);
    }
  return { ...plan, frequencies };
}
