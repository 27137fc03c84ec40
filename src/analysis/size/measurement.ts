/** Simulates the designs of one platform, as precisely as each decision needs. */

import { REPLICATIONS_TO_DECIDE_MIN } from "../../metrics/definitions/service/objective.ts";
import { makesRoomForRestarts } from "../../model/clusters.ts";
import { hasObjective } from "../../model/services.ts";
import { confidenceOfLook } from "../../runner/evaluation/needed.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { formatKeyPath } from "../../scenario/paths.ts";
import type { Interval } from "../../statistics/interval.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { meansByParameterSampleHalf } from "../../statistics/uncertainty/parameter-samples.ts";
import type { DesignEvaluation } from "../designs/design-evaluation.ts";
import type { EvaluationRunner } from "../designs/evaluation-runner.ts";
import { PairedDesignExperiment } from "../designs/experiment.ts";
import { meanDifference, widenedForUnsampledHarm } from "../designs/figures.ts";
import { isOverErrorBudget, isVerdictSettled, type SloStatus, sloStatusesOf } from "../designs/slo-status.ts";
import {
  type WeightedServices,
  weightedServicesOfSampledVms,
  withServicesForSampledVms,
} from "./average-vm.ts";
import type { HostCountDesign } from "./design.ts";
import { hostDesignWithChanges } from "./family.ts";

/**
 * The settings for simulating a design in growing rounds:
 * - `first`: the replications in the first round, unless the design has uncertain parameters.
 * - `precision`: the interval's relative half-width at which the rounds end.
 * - `work`: the computing cost, in simulated events, at which the rounds end regardless of precision.
 */
const ROUNDS = { first: 12, precision: 0.07, work: 4_000_000 };

/** A design whose estimate exceeds this multiple of an error budget is rejected without further rounds. */
const HOPELESS_USE = 2;

export interface PlatformEvaluatorOptions {
  readonly seed: string;
  readonly confidence: number;
  /** The services whose downtime is compared. */
  readonly services: readonly string[];
}

const MEASURED = new WeakMap<HostCountDesign, HostCountDesign>();

/**
 * Returns `design` with a service added for each sampled VM. The result is cached, because an experiment
 * reuses earlier replications only for the same design object.
 */
function measured(design: HostCountDesign): HostCountDesign {
  return MEASURED.getOrInsertComputed(design, () => withServicesForSampledVms(design));
}

const WITHOUT_HELP = new WeakMap<HostCountDesign, HostCountDesign>();

/**
 * Turns off the moves by which DRS makes room for a restart. Admission control ignores them, and so does each
 * decision on the number of hosts. The reported downtime includes them, as that of a run does.
 */
function withoutHelpFromDrs(design: HostCountDesign): HostCountDesign {
  const changes = design.model.clusters
    .filter(makesRoomForRestarts)
    .map(({ name }) => [formatKeyPath(["clusters", name, "rebalancing", "drs", "makesRoomAfter"]), "never"]);
  if (changes.length === 0) return design;
  const changed = WITHOUT_HELP.get(design) ?? hostDesignWithChanges(design, Object.fromEntries(changes));
  if (changed instanceof ScenarioError) throw changed;
  WITHOUT_HELP.set(design, changed);
  return changed;
}

export class PlatformDesignEvaluator {
  readonly #experiment: PairedDesignExperiment;
  readonly #options: PlatformEvaluatorOptions;

  private constructor(experiment: PairedDesignExperiment, options: PlatformEvaluatorOptions) {
    this.#experiment = experiment;
    this.#options = options;
  }

  /** Prepares `design`. Each larger design is prepared when it is first simulated. */
  static async open(
    runner: EvaluationRunner,
    design: HostCountDesign,
    options: PlatformEvaluatorOptions,
    report?: EvaluationRunner["report"],
  ): Promise<PlatformDesignEvaluator> {
    const setup = { seed: options.seed, faultless: [], samplesParameters: true, ownPilots: "plan" } as const;
    return new PlatformDesignEvaluator(
      await PairedDesignExperiment.open(runner, setup, measured(design), report),
      options,
    );
  }

  /**
   * Simulates `design` until its downtime estimate is precise and its SLOs are decided, or until the limit on
   * work is reached, and returns the evaluation.
   */
  async precise(design: HostCountDesign): Promise<DesignEvaluation> {
    const { confidence, services } = this.#options;
    const [evaluation] = await this.#until([design], ([each]) => {
      const average = weightedServicesOfSampledVms(each.model);
      const isPrecise = [
        downtimesOf(each, services),
        ...(average.services.length > 0 ? [each.downtimes(average)] : []),
      ]
        .map((downtimes) => meanDifference(downtimes, confidence))
        .every(({ estimate, lower, upper }) => upper - lower <= 2 * ROUNDS.precision * estimate || upper < 1);
      return (
        isPrecise &&
        each.replications >= this.#experiment.leastReplicationsOf(measured(design)) &&
        this.#isDecided(each)
      );
    });
    return evaluation;
  }

  /**
   * Returns the largest multiple of an error budget that `design` uses (2 means twice the budget), or 0 if no
   * SLO is over budget. An undecided SLO is also over budget if waits for a free host could make it so.
   */
  async excessOf(design: HostCountDesign): Promise<number> {
    const excessIn = (statuses: readonly SloStatus[]): number =>
      Math.max(0, ...statuses.filter(isOverErrorBudget).map(({ use }) => Math.max(1, use)));
    const { confidence } = this.#options;
    const [evaluation] = await this.#until(
      [withoutHelpFromDrs(design)],
      ([each]) => this.#isDecided(each) || excessIn(sloStatusesOf(each, confidence)) > HOPELESS_USE,
    );
    return excessIn(
      sloStatusesOf(evaluation, confidence).map((each) => ({ ...each, use: each.use + each.strandedUse })),
    );
  }

  /**
   * Returns how many seconds of downtime a year `after` saves compared with `before`. Returns undefined
   * unless the saving is significant and its estimate exceeds `least` seconds.
   */
  async savingAbove(
    least: number,
    before: HostCountDesign,
    after: HostCountDesign,
  ): Promise<number | undefined> {
    const { confidence, services } = this.#options;
    const designs = [before, after].map(withoutHelpFromDrs);
    if (momentsOf(downtimesOf(await this.precise(designs[0]), services)).mean <= least) return undefined;
    const savingOf = ([from, to]: readonly DesignEvaluation[], level = confidence): Interval =>
      downtimeChange(to, from, services, level);
    const evaluations = await this.#until(designs, (both) => {
      const { estimate, lower, upper } = savingOf(both, confidenceOfLook(confidence));
      return lower > least || upper < least || estimate <= least / 4;
    });
    const { estimate, lower } = savingOf(evaluations);
    return lower > 0 && estimate > least ? estimate : undefined;
  }

  #isDecided(evaluation: DesignEvaluation): boolean {
    return isVerdictSettled(evaluation, this.#options.confidence);
  }

  /**
   * Simulates `designs` in rounds, raising the number of replications by about half each time, until `isDone`
   * returns true or the limit on work is reached. An undecided design always gets the minimum of a run.
   */
  #until(
    designs: readonly HostCountDesign[],
    isDone: (evaluations: readonly DesignEvaluation[]) => boolean,
  ): Promise<DesignEvaluation[]> {
    const least = designs[0].model.services.some(hasObjective) ? REPLICATIONS_TO_DECIDE_MIN : 0;
    const first = designs[0].model.unknowns ? 100 : ROUNDS.first;
    return this.#experiment.run(designs.map(measured), first, (count, evaluations) => {
      const awaitsMinimum = (each: DesignEvaluation, i: number): boolean =>
        count < this.#experiment.leastReplicationsOf(measured(designs[i])) && !this.#isDecided(each);
      const isAtLimit = count >= least && count * evaluations[0].workPerReplication >= ROUNDS.work;
      if (isDone(evaluations) || (isAtLimit && !evaluations.some(awaitsMinimum))) return undefined;
      // The count must stay even, because each draw of the uncertain parameters is used by two replications.
      return count + 2 * Math.ceil(count / 4);
    });
  }
}

export function serviceIndexesIn({ model }: DesignEvaluation, names: readonly string[]): number[] {
  return [...model.services.keys()].filter((service) => names.includes(model.services[service].name));
}

function equallyWeighted(evaluation: DesignEvaluation, names: readonly string[]): WeightedServices {
  const services = serviceIndexesIn(evaluation, names);
  return { services, weights: services.map(() => 1) };
}

function downtimesOf(evaluation: DesignEvaluation, names: readonly string[]): Float64Array {
  return evaluation.downtimes(equallyWeighted(evaluation, names));
}

/**
 * Estimates the downtime of `after` minus the downtime of `before`, using only the replications that the two
 * evaluations have in common.
 */
function downtimeChange(
  before: DesignEvaluation,
  after: DesignEvaluation,
  services: readonly string[],
  confidence: number,
): Interval {
  const [from, to] = [before, after].map((evaluation) => downtimesOf(evaluation, services));
  const differences = to.subarray(0, from.length).map((value, i) => value - from[i]);
  const sampled = after.accumulator.uncertainty.fromHalves(
    meanDifference(differences, confidence),
    meansByParameterSampleHalf(differences),
  );
  return widenedForUnsampledHarm(sampled, (each) => equallyWeighted(each, services), after, before);
}
