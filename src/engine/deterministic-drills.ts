/** Recognizes the drills in which nothing is random, so that one replication gives the exact result. */

import { RunawaySimulationError } from "../kernel/runaway.ts";
import { isScriptOnly } from "../model/injection/without-random-faults.ts";
import type { Model } from "../model/model.ts";
import { isPlacementFixed } from "./mechanisms/placement/placement-draws.ts";
import { Simulation } from "./simulation.ts";

const known = new WeakMap<Model, boolean>();

/** The answer takes up to one replication, and is cached. */
export function isDeterministicDrill(model: Model): boolean {
  const answer = known.get(model) ?? (mayBeDeterministic(model) && drawsNothing(model));
  known.set(model, answer);
  return answer;
}

/**
 * Ties between hosts are broken at random, without a draw, in placements, rollouts, elections and replicated
 * storage.
 */
function mayBeDeterministic(model: Model): boolean {
  const { start, unknowns, changes, quorums, stores, clusters } = model;
  return (
    isScriptOnly(model) &&
    start.state === "new" &&
    unknowns === undefined &&
    changes.length + quorums.length === 0 &&
    stores.every(({ kind }) => kind !== "replicated") &&
    clusters.every(
      ({ nodes, kubernetes, recovery }) => !nodes && !kubernetes && recovery.detection !== "primary",
    ) &&
    isPlacementFixed(model)
  );
}

/** Returns whether a replication draws no random number, and chooses no host for an instance. */
function drawsNothing(model: Model): boolean {
  let isRandom = false;
  const simulation: Simulation = new Simulation(
    { ...model, isMetricsOnly: true },
    {
      extension: ({ engine, state }) => {
        const hasMoved = (instance: number): void => {
          isRandom ||= state.hostOf[instance] !== model.instances[instance].beginsOn?.[0];
        };
        return {
          listeners: [{ instanceRunning: hasMoved, instanceMoved: hasMoved }],
          isStopped: () => isRandom || engine.streams.hasDrawn,
        };
      },
    },
  );
  const { engine, state } = simulation.context;
  try {
    simulation.begin("", 0);
    simulation.advance(model.horizon);
  } catch (error) {
    // The run itself reports this error.
    if (error instanceof RunawaySimulationError) return false;
    throw error;
  }
  const isElsewhere = ({ beginsOn }: Model["instances"][number], instance: number): boolean =>
    state.hostOf[instance] >= 0 && state.hostOf[instance] !== beginsOn?.[0];
  return !(
    isRandom ||
    engine.streams.hasDrawn ||
    simulation.isPlacementDrawn ||
    model.instances.some(isElsewhere)
  );
}
