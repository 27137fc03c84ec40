/**
 * Simulates a model with uncertain parameters, running each replication with the model of its parameter
 * sample.
 */

import { type BranchPlan, planForParameterSample } from "../src/engine/rare-events/branching/branch-plan.ts";
import { BranchingSimulation } from "../src/engine/rare-events/branching/branching-simulation.ts";
import { Simulation, type SimulationOptions } from "../src/engine/simulation.ts";
import { entryIn } from "../src/kernel/entry-in.ts";
import type { Model } from "../src/model/model.ts";
import { sampledLifetimeDistributions } from "../src/scenario/uncertainty/rate-samples.ts";
import { sampledModel } from "../src/scenario/uncertainty/sampled-model.ts";
import { parameterSampleIndexOf } from "../src/statistics/uncertainty/parameter-samples.ts";
import { type ColumnBatch, joinedBatches } from "../src/tables/table.ts";
import type { Simulator } from "./task.ts";

/**
 * The largest number of hosts plus instances in a small model. For a small model, setting up a simulation
 * costs more than a plain Monte Carlo replication, so one simulation is cached per parameter sample. For
 * larger models, and under importance sampling, only the latest simulation is cached.
 */
const SMALL_MODEL_MAX = 100;

export class ParameterSampleSimulator implements Simulator {
  readonly #model: Model;
  readonly #options: SimulationOptions;
  readonly #adjust: (sample: Model) => Model;
  readonly #samples = new Map<string, { model: Model; simulator: Simulator }>();
  /**
   * The two simulations that all parameter samples share if only failure rates are uncertain: index 0 for
   * plain Monte Carlo, and 1 for importance sampling. They are reweighted to each sample's rates.
   */
  readonly #reweighted: (Simulation | BranchingSimulation)[] = [];
  /** The rows that have not been taken yet, indexed by replication and then by table. */
  #rows: ColumnBatch[][] = [];

  /**
   * Each parameter sample's model is derived from the scenario. If `model` was modified after compilation,
   * `adjust` must apply the same modification to each sample.
   */
  constructor(model: Model, options: SimulationOptions, adjust = (sample: Model): Model => sample) {
    this.#adjust = adjust;
    this.#model = model;
    this.#options = options;
  }

  run(seed: string, replication: number, plan?: BranchPlan): number {
    const { model, simulator } = this.#sampleFor(seed, replication, plan !== undefined);
    const events = simulator.run(seed, replication, plan && planForParameterSample(plan, this.#model, model));
    this.#rows.push(simulator.take());
    return events;
  }

  take(): ColumnBatch[] {
    const rows = this.#rows;
    this.#rows = [];
    return rows[0].map((_, table) => joinedBatches(rows.map((batches) => batches[table])));
  }

  #sampleFor(seed: string, replication: number, hasBranches: boolean) {
    const lifetimes = sampledLifetimeDistributions(this.#model, seed, replication);
    if (lifetimes !== undefined) {
      this.#reweighted[Number(hasBranches)] ??= new (hasBranches ? BranchingSimulation : Simulation)(
        this.#model,
        this.#options,
      );
      const simulator = this.#reweighted[Number(hasBranches)];
      simulator.reweight(lifetimes);
      return { model: this.#model, simulator };
    }
    const key = `${parameterSampleIndexOf(replication)} ${hasBranches} ${seed}`;
    return entryIn(this.#samples, key, () => {
      const model = this.#adjust(sampledModel(this.#model, seed, replication));
      if (hasBranches || model.hosts.length + model.instances.length > SMALL_MODEL_MAX) this.#samples.clear();
      return {
        model,
        simulator: new (hasBranches ? BranchingSimulation : Simulation)(model, this.#options),
      };
    });
  }
}
