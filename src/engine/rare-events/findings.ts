/** What branches have found, as plain data: summed over replications, the next plan is made by it. */

import { FIGURES } from "../observers/availability.ts";
import { IN_MAINTENANCE, situationCount, UNDISTURBED } from "./situations.ts";

export interface Findings {
  readonly classes: number;
  histories: number;
  /** Events of the ordinary histories, and of all that was simulated. */
  ordinaryEvents: number;
  events: number;
  /** What is to be known: the `FIGURES` of all services, one kind after the other. */
  readonly figures: Float64Array;
  /** By situation and class: time in which one could fail, as often as it counts, s. */
  readonly exposure: Float64Array;
  /** The same: branches, their events without those of branches off them, and how long they lasted, s. */
  readonly branches: Float64Array;
  readonly branchEvents: Float64Array;
  readonly branchSeconds: Float64Array;
  /** The same by figure: square of what is to be expected of a branch of weight 1, with all that leaves it, summed. */
  readonly squares: readonly Float64Array[];
}

export function noFindings(services: number, classes: number): Findings {
  const figures = FIGURES * services;
  const cells = situationCount(classes) * classes;
  return {
    classes,
    histories: 0,
    ordinaryEvents: 0,
    events: 0,
    figures: new Float64Array(figures),
    exposure: new Float64Array(cells),
    branches: new Float64Array(cells),
    branchEvents: new Float64Array(cells),
    branchSeconds: new Float64Array(cells),
    squares: Array.from({ length: figures }, () => new Float64Array(cells)),
  };
}

/** Whether something is failed in more than half of the time of histories that last so long, s. */
export function isMostlyBroken({ classes, exposure, histories }: Findings, horizon: number): boolean {
  const well = Array.from(
    { length: classes },
    (_, one) => exposure[UNDISTURBED * classes + one] + exposure[IN_MAINTENANCE * classes + one],
  );
  return Math.max(...well) < (histories * horizon) / 2;
}

/** Adds what further replications have found. */
export function addFindings(all: Findings, more: Findings): void {
  all.histories += more.histories;
  all.ordinaryEvents += more.ordinaryEvents;
  all.events += more.events;
  for (const name of ["figures", "exposure", "branches", "branchEvents", "branchSeconds"] as const)
    add(all[name], more[name]);
  all.squares.forEach((own, figure) => {
    add(own, more.squares[figure]);
  });
}

function add(sums: Float64Array, more: Float64Array): void {
  for (let i = 0; i < sums.length; i++) sums[i] += more[i];
}
