/**
 * The way into a branch, by which it can be simulated again alone: the history up to where it left, what was made to fail there,
 * and so on through the branches that it left itself.
 */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { Context } from "../mechanisms/context.ts";
import { Simulation, type SimulationOptions } from "../simulation.ts";
import { Sources } from "./sources.ts";

/** How a branch begins. */
export interface Departure {
  /** s */
  readonly time: number;
  readonly branch: number;
  /** Class of what is made to fail, and how many branches of it have left the same path before. */
  readonly what: string;
  readonly count: number;
  /** What is made to fail, and the number that says how long its repair takes, uniform over 0..1. */
  readonly source: number;
  readonly repair: number;
}

export interface Way {
  readonly number: number;
  /** Of the branch itself last. */
  readonly departures: readonly Departure[];
  /** When all was well again, the horizon reached, or something came on top for which other branches stand, s. */
  readonly end: number;
}

/** The history under way is a branch from now on, the last of these, with randomness of its own. */
export function depart(
  { path, engine }: Context,
  way: readonly Departure[],
  seed: string,
  replication: number,
): void {
  path.branch = way[way.length - 1].branch;
  const name = way.map(({ what, count }) => `${what} ${count}`).join("/");
  engine.streams.reseed(`${seed}|branch=${name}`, replication);
}

/** Begins a replication that goes this way; what happens on it is recorded as having happened, however rare it is. */
export function beginOnWay(
  model: Model,
  seed: string,
  replication: number,
  { departures }: Way,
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
      const leave = (index: number) => {
        const { source, repair } = departures[index];
        next[0] = index + 1;
        depart(context, departures.slice(0, next[0]), seed, replication);
        sources.drawRepair(source, repair);
        sources.fail(source);
        engine.queue.incident = NONE;
      };
      first = engine.timers.troubles(departures.length, leave);
      // Where something could have gone wrong it does, right after the event in which it did not.
      let isDue = false;
      const sourceSpared = (source: number) => {
        isDue ||= source === departures[next[0]]?.source && engine.queue.now === departures[next[0]].time;
      };
      const afterEvent = () => {
        if (isDue) leave(next[0]);
        isDue = false;
      };
      return { listeners: [{ sourceSpared }], afterEvent };
    },
  });
  simulation.begin(seed, replication);
  const { engine, sources } = simulation.context;
  departures.forEach(({ source, time }, index) => {
    if (source < sources.firstDiskLoss) engine.queue.schedule(first + index, time);
  });
  return simulation;
}
