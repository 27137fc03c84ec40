/** Replications of a model with inputs that are not known: each is simulated with the model of its world. */
import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { type BranchPlan, planInWorld } from "../src/engine/rare-events/plan.ts";
import { Simulation, type SimulationOptions } from "../src/engine/simulation.ts";
import type { Model } from "../src/model/model.ts";
import { modelIn } from "../src/scenario/uncertainty/worlds.ts";
import { worldOf } from "../src/statistics/uncertainty/worlds.ts";
import { type ColumnBatch, joinedBatches } from "../src/tables/table.ts";
import type { Simulator } from "./task.ts";

/** Of up to so many hosts and instances a plain history takes less than setting it up: all worlds are kept then, else the last. */
const SMALL = 100;

export class WorldsSimulator implements Simulator {
  readonly #model: Model;
  readonly #options: SimulationOptions;
  readonly #worlds = new Map<string, { model: Model; simulator: Simulator }>();
  /** By replication, then table. */
  #rows: ColumnBatch[][] = [];

  constructor(model: Model, options: SimulationOptions) {
    this.#model = model;
    this.#options = options;
  }

  run(seed: string, replication: number, plan?: BranchPlan): number {
    const { model, simulator } = this.#worldOf(seed, replication, plan !== undefined);
    const events = simulator.run(seed, replication, plan && planInWorld(plan, this.#model, model));
    this.#rows.push(simulator.take());
    return events;
  }

  take(): ColumnBatch[] {
    const rows = this.#rows;
    this.#rows = [];
    return rows[0].map((_, table) => joinedBatches(rows.map((own) => own[table])));
  }

  #worldOf(seed: string, replication: number, hasBranches: boolean) {
    const key = `${worldOf(replication)} ${hasBranches} ${seed}`;
    const known = this.#worlds.get(key);
    if (known !== undefined) return known;
    const model = modelIn(this.#model, seed, replication);
    if (hasBranches || model.hosts.length + model.instances.length > SMALL) this.#worlds.clear();
    const world = {
      model,
      simulator: new (hasBranches ? BranchingSimulation : Simulation)(model, this.#options),
    };
    this.#worlds.set(key, world);
    return world;
  }
}
