/**
 * Describes and replays the history that leads to one importance-sampling branch (a copy of the simulation
 * with a forced failure). Branches can be nested. The history consists of the original replication up to the
 * first forced failure, and then each enclosing branch up to the next forced failure.
 */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { Context } from "../mechanisms/context.ts";
import { Simulation, type SimulationOptions } from "../simulation.ts";
import { Sources } from "./sources.ts";

/**
 * The point at which an importance-sampling branch splits off its parent path, and the failure forced there.
 */
export interface BranchPoint {
  /** The simulation time of the forced failure, in seconds. */
  readonly time: number;
  readonly branch: number;
  /** The name of the class of the failure source that is forced to fail. */
  readonly className: string;
  /**
   * The zero-based index of this importance-sampling branch among those that split off the same parent path
   * and force the same class of failure.
   */
  readonly count: number;
  /** The number of the failure source that is forced to fail. */
  readonly source: number;
  /** The uniform variate in [0, 1) that determines the repair time of the forced failure. */
  readonly repair: number;
}

/** The sequence of forced failures that leads to one importance-sampling branch, sufficient to replay it. */
export interface BranchPath {
  readonly number: number;
  /**
   * The forced failures that lead from the main simulation run to the importance-sampling branch, outermost
   * first. The last one starts the branch itself.
   */
  readonly branchPoints: readonly BranchPoint[];
  /**
   * The time at which the importance-sampling branch ends, in seconds. It ends when everything has recovered,
   * at the simulation horizon, or just before an unforced failure that is already accounted for by branches
   * that force it.
   */
  readonly end: number;
}

/**
 * Switches the simulation into the importance-sampling branch that starts at the last of `branchPoints`, and
 * reseeds the random streams for that branch.
 */
export function enterBranch(
  { path, engine }: Context,
  branchPoints: readonly BranchPoint[],
  seed: string,
  replication: number,
): void {
  path.branch = branchPoints[branchPoints.length - 1].branch;
  const name = branchPoints.map(({ className, count }) => `${className} ${count}`).join("/");
  engine.streams.reseed(`${seed}|branch=${name}`, replication);
}

/**
 * Starts a simulation that replays the forced failures leading to one importance-sampling branch. All results
 * are recorded with weight 1, however unlikely the branch is.
 */
export function beginBranchReplay(
  model: Model,
  seed: string,
  replication: number,
  { branchPoints }: BranchPath,
  options: SimulationOptions,
): Simulation {
  let first = 0;
  const simulation = new Simulation(model, {
    ...options,
    extension: (context, mechanisms) => {
      const sources = new Sources(context, mechanisms);
      const { path, engine } = context;
      path.weightChanged = () => {
        path.weight = 1;
      };
      const next = engine.arrays.int32(1);
      const forceFailure = (index: number) => {
        const { source, repair } = branchPoints[index];
        next[0] = index + 1;
        enterBranch(context, branchPoints.slice(0, next[0]), seed, replication);
        sources.drawRepair(source, repair);
        sources.fail(source);
        engine.queue.incident = NONE;
      };
      first = engine.timers.initiatingEvents(branchPoints.length, forceFailure);
      // To replay an on-demand failure, such as a generator that does not start, wait for the event in which
      // the component is needed and works, and force the failure right after that event.
      let isDue = false;
      const sourceSpared = (source: number) => {
        isDue ||= source === branchPoints[next[0]]?.source && engine.queue.now === branchPoints[next[0]].time;
      };
      const afterEvent = () => {
        if (isDue) forceFailure(next[0]);
        isDue = false;
      };
      return { listeners: [{ sourceSpared }], afterEvent };
    },
  });
  simulation.begin(seed, replication);
  const { engine, sources } = simulation.context;
  branchPoints.forEach(({ source, time }, index) => {
    if (source < sources.firstDiskLoss) engine.queue.schedule(first + index, time);
  });
  return simulation;
}
