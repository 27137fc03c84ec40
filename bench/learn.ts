import type { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { Learning } from "../src/engine/rare-events/learning.ts";
import type { BranchPlan } from "../src/engine/rare-events/plan.ts";
import type { Model } from "../src/model/model.ts";

/** Learns in this thread by which plan branches leave the histories of a model. */
export function learn(simulation: BranchingSimulation, model: Model): BranchPlan {
  const learning = new Learning(model);
  let replication = 1e9;
  while (learning.left.length > 0) {
    const found = Array.from({ length: learning.left[0] }, () => {
      simulation.run("bench", replication++, learning.plan);
      return simulation.takeFindings();
    });
    learning.add(found);
  }
  simulation.take();
  return learning.plan;
}
