/**
 * Simulates a scenario in this process like simulate.ts, but with rare-event branches that a pilot run plans
 * first.
 */
import type { Model } from "../../src/model/model.ts";
import { runPilotInProcess } from "./pilot.ts";
import { modelFor, rowsOf, SEED, type Simulated, type TestSimulationOptions } from "./simulate.ts";

export function simulateBranches(
  scenario: string | Model,
  replications: number,
  options: TestSimulationOptions = {},
): Simulated {
  const { seed = SEED, policies, change, ...others } = options;
  const model = modelFor(scenario, { policies, change });
  const { simulation, plan } = runPilotInProcess(model, seed, { migrations: true, ...others });
  let events = 0;
  for (let replication = 0; replication < replications; replication++)
    events += simulation.run(seed, replication, plan);
  const { warmUp, horizon } = model;
  return { count: replications, warmUp, horizon, events, ...rowsOf(simulation) };
}
