/** Learns in this process by which plan branches leave the histories of a model. */
import { BranchingSimulation } from "../../src/engine/rare-events/branching-simulation.ts";
import { PilotPlanner } from "../../src/engine/rare-events/pilot-planner.ts";
import type { BranchPlan } from "../../src/engine/rare-events/branch-plan.ts";
import type { SimulationOptions } from "../../src/engine/simulation.ts";
import type { Model } from "../../src/model/model.ts";

/** Replications that only learn are numbered from here. */
const FIRST_LEARNING = 1_000_000;

export interface Learned {
  readonly simulation: BranchingSimulation;
  readonly plan: BranchPlan;
  /** Events of the longest replication meanwhile. */
  readonly mostEvents: number;
}

export function learned(model: Model, seed: string, options: SimulationOptions = {}): Learned {
  const simulation = new BranchingSimulation(model, options);
  const learning = new PilotPlanner(model);
  let next = FIRST_LEARNING;
  let mostEvents = 0;
  while (learning.roundsLeft.length > 0) {
    const round = Array.from({ length: learning.roundsLeft[0] }, () => {
      simulation.run(seed, next++, learning.plan);
      const found = simulation.takePilotStatistics();
      mostEvents = Math.max(mostEvents, found.events);
      return found;
    });
    learning.add(round);
  }
  simulation.take();
  return { simulation, plan: learning.plan, mostEvents };
}
