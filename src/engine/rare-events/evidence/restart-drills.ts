/**
 * Tightens the cautious length of an outage by simulating its failures. The engine then decides whether a
 * restart, a failover or a battery shortens the outage.
 */

import { FIXED, isNever, mean } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { type FailureProcess, isNoticedLate } from "../../../model/failures.ts";
import type { MechanismContext } from "../../mechanisms/context.ts";
import { CRITICAL, relevanceOf, rolesOfMembers } from "../branching/relevance/levels.ts";
import { maskNumbersInName } from "../branching/sources/source-classes.ts";
import type { PlacedGroup, PlacedGroups } from "./placed-groups.ts";
import type { Move } from "./worst-placements.ts";

/**
 * - `drills`: the most for one model. Further outages keep their cautious length.
 * - `repeats`, `allowance`: responses are random, so a drill is repeated, and its longest outage multiplied.
 * - `ofMeanRepair`: a random repair takes this multiple of its mean, so that it outlasts a battery if it can.
 */
const DRILL_SIZE = { drills: 40, repeats: 3, allowance: 2, ofMeanRepair: 10 };

/** Failure processes that last for a mean of `lasts` seconds together. */
export interface DrilledLoss {
  readonly processes: readonly number[];
  readonly lasts: number;
  /** The VMs that move before the failures. */
  readonly moves?: readonly Move[];
}

export class RestartDrills {
  private readonly placed: PlacedGroups;
  private readonly known = new Map<string, number>();

  constructor(placed: PlacedGroups) {
    this.placed = placed;
  }

  /** Returns how long the services of `group` are down at most. Similar groups share one drill. */
  outageLengthOf(group: PlacedGroup, loss: DrilledLoss): number {
    const { model, parts } = this.placed.simulation.context;
    const { name, requirement, rolesOfOwner, services } = group;
    const names = [name, ...services.map((service) => model.services[service].name)];
    const key = `${[...new Set(names.map(maskNumbersInName))]} ${rolesOfOwner} ${requirement.tolerance}`;
    const watched = services.map((service) => parts.firstService + service);
    const length = this.downtimeOf(key, watched, loss);
    // A data set survives some losses beyond its tolerance, so another choice of replicas may do more harm.
    const isVital =
      relevanceOf(rolesOfMembers(requirement, rolesOfOwner, requirement.tolerance)) === CRITICAL;
    return length === 0 && isVital && requirement.dependency.kind === "replicas" ? loss.lasts : length;
  }

  /** Returns whether the host or domain that needs `supply` goes down. */
  interrupts({ name, requirement }: PlacedGroup, loss: DrilledLoss): boolean {
    return this.downtimeOf(`supply ${name}`, [requirement.owner], loss) > 0;
  }

  private downtimeOf(name: string, watched: readonly number[], loss: DrilledLoss): number {
    const { model, state } = this.placed.simulation.context;
    const { processes, lasts } = loss;
    const modes = processes.map((process) => model.processes[process]);
    if (modes.some(({ owner, subject }) => owner === "host" && !state.hasJoined(subject))) return lasts;
    const key = `${name} ${modes.map(({ cause }) => cause)} ${lasts} ${loss.moves?.length}`;
    const known = this.known.get(key);
    if (known !== undefined || this.known.size === DRILL_SIZE.drills) return known ?? lasts;
    let longest = 0;
    for (let repeat = 0; repeat < DRILL_SIZE.repeats && longest < lasts; repeat++)
      longest = Math.max(longest, DRILL_SIZE.allowance * this.drill(watched, loss, repeat));
    this.known.set(key, Math.min(longest, lasts));
    return Math.min(longest, lasts);
  }

  /** Returns the seconds for which any of the `watched` components is down, or at least `lasts` of them. */
  private drill(watched: readonly number[], loss: DrilledLoss, repeat: number): number {
    const { processes, lasts, moves = [] } = loss;
    const { simulation, listener } = this.placed;
    const { model, engine, path } = simulation.context;
    const durations = processes.map((process) => drilledDurationOf(model.processes[process], lasts));
    const end = Math.min(model.horizon, Math.max(...durations) + lasts);
    const down = new Set<number>();
    let [seconds, since] = [0, 0];
    const settle = (): void => {
      if (down.size > 0) seconds += engine.queue.now - since;
      since = engine.queue.now;
    };
    listener.onPartChanged = (part, up) => {
      if (!watched.includes(part)) return;
      settle();
      if (up) down.delete(part);
      else down.add(part);
    };
    simulation.withRollback(() => {
      // A branch skips demand and rebalancing, and favors long responses.
      path.branch = 0;
      engine.streams.reseedForBranch("restart drill", repeat);
      simulation.intervene(() => relocate(simulation.context, moves));
      for (const [i, process] of processes.entries())
        simulation.intervene(({ failures }) => failures.failNow(process, durations[i]));
      for (let time = lasts; seconds < lasts && since < end; time *= 2) {
        simulation.advanceWithoutNewFaults(Math.min(time, end));
        settle();
      }
    });
    return seconds;
  }
}

function drilledDurationOf(process: FailureProcess, lasts: number): number {
  const { repair, crew } = process;
  const isFixed = repair.kind === FIXED && !isNever(repair) && crew === NONE && !isNoticedLate(process);
  return isFixed ? mean(repair) : DRILL_SIZE.ofMeanRepair * lasts;
}

/** Moves VMs at once, whatever room their targets have. */
function relocate({ state, events }: MechanismContext, moves: readonly Move[]): void {
  const sources = moves.map(({ instance }) => state.hostOf[instance]);
  for (const { instance, host } of moves) {
    state.reserveTarget(instance, host);
    state.switchToTarget(instance);
  }
  for (const [i, { instance }] of moves.entries()) events.instanceMoved(instance, sources[i], 0);
}
