/** Simulates designs with common random numbers: one seed, and the same forced failures for all of them. */
import type { BranchPlan } from "../../engine/rare-events/branch-plan.ts";
import {
  type LastingFindings,
  replicationsToSample,
  unfollowedEffects,
} from "../../engine/rare-events/lasting-effects.ts";
import { sourceClasses } from "../../engine/rare-events/source-classes.ts";
import { IN_MAINTENANCE, UNDISTURBED } from "../../engine/rare-events/strata.ts";
import {
  serviceFaultSources,
  servicesWithIsolatedFaults,
  withoutOwnFaults,
} from "../../model/causes/own-faults.ts";
import type { Model } from "../../model/model.ts";
import { chooseSampling } from "../../runner/method.ts";
import { withBranches } from "../../runner/pool/branches.ts";
import { Evaluation } from "./evaluation.ts";
import { type EvaluationRunner, SearchInterrupted } from "./evaluation-runner.ts";
import { mergedSamplingPlanFor } from "./simulate.ts";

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
   * The results of an earlier probe for lasting effects (harm that outlasts a repair), run on a version of
   * this design with more faults. If present, the probe is not repeated.
   */
  readonly probed?: LastingFindings;
}

export class Experiment {
  /**
   * The minimum number of replications needed to sample the baseline's rare harmful placements and lasting
   * effects, or 0 if it has none.
   */
  leastReplications = 0;
  readonly #runner: EvaluationRunner;
  readonly #setup: ExperimentSetup;
  /** The importance sampling plans of the tuned designs. It stays empty for plain Monte Carlo. */
  readonly #plans = new Map<ModeledDesign, BranchPlan>();
  readonly #evaluations = new Map<ModeledDesign, Evaluation>();

  private constructor(runner: EvaluationRunner, setup: ExperimentSetup) {
    this.#runner = runner;
    this.#setup = setup;
  }

  /**
   * Creates an experiment, and tunes an importance sampling plan for each design in `tuned`. The first of
   * them is the baseline. All other designs use one plan merged from the tuned plans.
   */
  static async open(
    runner: EvaluationRunner,
    setup: ExperimentSetup,
    tuned: readonly ModeledDesign[],
    report: EvaluationRunner["report"] = (progress) => runner.report(progress),
  ): Promise<Experiment> {
    const experiment = new Experiment(runner, setup);
    const designs = [...new Set(tuned)];
    const models = designs.map((design) => experiment.#modelOf(design));
    runner.checkSignal();
    const samplings = await chooseSampling(
      models.map((model) => runner.pool.runner(model, setup.faultless)),
      models,
      {
        seed: setup.seed,
        focus: setup.focus,
        probed: setup.probed,
        hasFloors: false,
        signal: runner.signal,
        onProgress: report,
      },
    );
    if (samplings === undefined) throw new SearchInterrupted();
    for (const [
      i,
      {
        runner: { plan },
      },
    ] of samplings.entries())
      if (plan !== undefined) experiment.#plans.set(designs[i], plan);
    const [baseline] = samplings;
    const matters = (service: number): boolean => setup.focus?.includes(service) ?? true;
    const forEffects = unfollowedEffects(baseline.runner.plan)
      .filter(
        ({ measure, service }) =>
          measure === "downtime" && matters(models[0].services.findIndex(({ name }) => name === service)),
      )
      .map(replicationsToSample);
    experiment.leastReplications = Math.max(
      0,
      ...(baseline.leastReplications ?? []).filter((_, service) => matters(service)),
      ...forEffects,
    );
    return experiment;
  }

  findingsOf(design: ModeledDesign): LastingFindings | undefined {
    return this.#plans.get(design);
  }

  /**
   * Returns a new experiment that reuses the importance sampling plans, but uses `seed` and samples the
   * uncertain parameters.
   */
  repeatedWith(seed: string): Experiment {
    const experiment = new Experiment(this.#runner, { ...this.#setup, seed, samplesParameters: true });
    for (const [design, plan] of this.#plans) experiment.#plans.set(design, plan);
    return experiment;
  }

  /** Returns the evaluation of `design`, which may have no replications yet. */
  evaluationOf(design: ModeledDesign): Evaluation {
    const known = this.#evaluations.get(design);
    if (known !== undefined) return known;
    const model = this.#modelOf(design);
    const plain = this.#runner.pool.runner(model, this.#setup.faultless);
    const plan = this.#plans.get(design) ?? mergedSamplingPlanFor([...this.#plans.values()], model);
    const evaluation = new Evaluation(
      model,
      this.#runner.pool.withCheckpoints(
        plan === undefined ? plain : withBranches(plain, withOwnFaultsForced(plan, model)),
        model,
      ),
      this.#setup.seed,
    );
    this.#evaluations.set(design, evaluation);
    return evaluation;
  }

  /** Returns the evaluations of `designs`, each with at least `replications`. */
  async run(designs: readonly ModeledDesign[], replications: number): Promise<Evaluation[]> {
    const evaluations = designs.map((design) => this.evaluationOf(design));
    await this.#runner.extend(evaluations, replications);
    return evaluations;
  }

  #modelOf({ model }: ModeledDesign): Model {
    const { faultless, samplesParameters } = this.#setup;
    return withoutOwnFaults(samplesParameters ? model : { ...model, unknowns: undefined }, faultless);
  }
}

/** The minimum number of branches per replication for each class of faults in the services themselves. */
const OWN_FAULT_BRANCHES = 40;

/**
 * Returns `plan` with enough branches for the services' own faults. These branches are cheap, but the pilot
 * allots few of them: it optimizes for total downtime, not for detecting a difference of a few percent
 * between designs.
 */
function withOwnFaultsForced(plan: BranchPlan, model: Model): BranchPlan {
  const own = serviceFaultSources(model, servicesWithIsolatedFaults(model));
  const classes = sourceClasses(model);
  const frequencies = plan.frequencies.slice();
  for (const [index, { members }] of classes.entries())
    for (const stratum of [UNDISTURBED, IN_MAINTENANCE]) {
      const cell = stratum * classes.length + index;
      // A frequency of 0 is kept. It means that these faults occur often enough without being forced.
      if (frequencies[cell] > 0 && members.every((source) => own.has(source)))
        frequencies[cell] = Math.max(frequencies[cell], OWN_FAULT_BRANCHES / model.horizon);
    }
  return { ...plan, frequencies };
}
