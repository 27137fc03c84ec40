/** As simulate.ts, with branches off the histories by a plan that was learned before. */
import type { Model } from "../../src/model/model.ts";
import { learned } from "./learned.ts";
import { modelFor, rowsOf, SEED, type Simulated, type Simulating } from "./simulate.ts";

export function simulateBranches(
  scenario: string | Model,
  replications: number,
  options: Simulating = {},
): Simulated {
  const { seed = SEED, policies, change, ...others } = options;
  const model = modelFor(scenario, { policies, change });
  const { simulation, plan } = learned(model, seed, { migrations: true, ...others });
  let events = 0;
  for (let replication = 0; replication < replications; replication++)
    events += simulation.run(seed, replication, plan);
  const { warmUp, horizon } = model;
  return { count: replications, warmUp, horizon, events, ...rowsOf(simulation) };
}
