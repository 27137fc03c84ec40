/**
 * How often branches leave a history, by situation and class of sources. What a branch weighs follows: how many such failures there
 * are for every one that is made to happen.
 *
 * For a given number of events the estimates vary least when branches are as many as A sqrt(V / E): A how many such failures
 * there are, V the mean square of what a branch finds, E its events.
 */

import type { Model } from "../../model/model.ts";
import { STEP } from "../mechanisms/demand/profiles.ts";
import type { Findings } from "./findings.ts";
import { IN_MAINTENANCE, situationAfter, situationAmong, situationCount, UNDISTURBED } from "./situations.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";

export interface BranchPlan {
  /** Names of the classes. */
  readonly classes: readonly string[];
  /** By situation, then class: branches that leave an ordinary history in a second of it; 0 where failures are left as they come. */
  readonly frequencies: Float64Array;
}

export function frequencyOf({ classes, frequencies }: BranchPlan, situation: number, one: number): number {
  return frequencies[situation * classes.length + one];
}

/** The same with so many times the branches. */
export function scaled(plan: BranchPlan, times: number): BranchPlan {
  return { ...plan, frequencies: plan.frequencies.map((frequency) => times * frequency) };
}

/** Branches that a history has at first, and events of each, as far as can be told before there is any. */
const BRANCHES_AT_FIRST = 300;
const EVENTS_AT_FIRST = 100;
/** What a branch takes besides, in events: the copy that it begins with, and the way back. */
export const EVENTS_OF_A_COPY = 10;
/** Events take twice as long with so many hosts, and so on: measured with 200; with 2,000 that all fail at once it is more. */
const HOSTS = 100;
/** Steps of an instance's demand that take as long as an event of a small site. */
const DEMANDS = 1000;
/** Branches that what is known of a class in other situations stands for. */
const PRIOR = 20;

/** What is spent on all alike makes a failure so many times as frequent at most: the rarest would come in crowds else. */
const MOST_AROUND = 1e6;

/** How many times as long an event of a model takes as one of a small site, about. */
export function timeOfEvents({ hosts }: Model): number {
  return 1 + hosts.length / HOSTS;
}

/** What running demand ahead takes in a history, in events of the model: it is hardly any itself. */
export function eventsOfDemand(model: Model): number {
  return (model.instances.length * model.horizon) / STEP / DEMANDS / timeOfEvents(model);
}

/** Before anything is known: as many branches of each class while all is well. What follows a failure comes by itself. */
export function firstPlan(sources: readonly SourceClass[], horizon: number): BranchPlan {
  const exposure = new Float64Array(situationCount(sources.length) * sources.length);
  exposure.fill(horizon, UNDISTURBED * sources.length, (UNDISTURBED + 1) * sources.length);
  const branches = new Float64Array(exposure.length);
  return planFor(sources, exposure, branches.fill(BRANCHES_AT_FIRST / sources.length));
}

/**
 * For one of several models with plans of their own: branches as often as in that which has most, so that all have the same. What none
 * of them knows is as before anything is known.
 */
export function sharedPlan(
  plans: readonly BranchPlan[],
  sources: readonly SourceClass[],
  horizon: number,
): BranchPlan {
  const atFirst = firstPlan(sources, horizon);
  const places = plans.map(({ classes }) => atFirst.classes.map((name) => classes.indexOf(name)));
  const frequencies = atFirst.frequencies.map((unknown, cell) => {
    const one = cell % sources.length;
    const known = plans.flatMap((plan, i) => {
      const own = Math.floor(cell / sources.length);
      const situation = situationAmong(own, places[i], plan.classes.length);
      return situation === undefined || places[i][one] < 0
        ? []
        : [frequencyOf(plan, situation, places[i][one])];
    });
    return known.length === 0 ? unknown : Math.max(...known);
  });
  return { ...atFirst, frequencies };
}

/** The plan of a model for one of its worlds. The names of classes have probabilities in them, so they are known by their members. */
export function planInWorld(plan: BranchPlan, model: Model, world: Model): BranchPlan {
  if (world === model) return plan;
  const known = sourceClasses(model);
  const sources = sourceClasses(world).map((one) => ({
    ...one,
    name: known.find(({ members }) => members.includes(one.members[0]))?.name ?? one.name,
  }));
  return sharedPlan([plan], sources, world.horizon);
}

/** With which there are so many branches in a history, by situation and class; `exposure` is the time for them, s. */
function planFor(
  sources: readonly SourceClass[],
  exposure: Float64Array,
  branches: Float64Array,
): BranchPlan {
  const frequencies = branches.map((wanted, cell) => (exposure[cell] > 0 ? wanted / exposure[cell] : 0));
  return { classes: sources.map(({ name }) => name), frequencies };
}

/**
 * Failures that come while all is well get at least what this part of the events would give them alone. A frequent, harmless failure
 * that was once seen in the middle of a very long outage seems to be worth all the rest.
 */
const FOR_FIRST_FAILURES = 0.3;

/**
 * What the findings so far make the best of so many events in the branches of a history. A part of them, `around`, is spent on
 * all alike, whatever was found. And a class has that part of its branches once more during maintenance: there a failure can do a
 * hundred times the harm, but only while certain hosts are out, which a few branches would not find.
 */
export function nextPlan(
  sources: readonly SourceClass[],
  findings: Findings,
  events: number,
  around: number,
): BranchPlan {
  const classes = sources.length;
  const exposure = findings.exposure.map((seconds) => seconds / findings.histories);
  const cost = costsOf(findings);
  const expected = exposure.map((seconds, cell) => seconds * sources[cell % classes].rate);
  for (const cell of crowded(sources, findings)) expected[cell] = 0;
  const values = valuesOf(findings);
  const alone = expected.slice().fill(0, situationAfter(1, 0, classes) * classes);
  const first = evenly(alone, cost, values, FOR_FIRST_FAILURES * (1 - around) * events);
  const best = evenly(expected, cost, values, (1 - around) * events).map((branches, cell) =>
    Math.max(branches, first[cell]),
  );
  for (let one = 0; one < classes; one++) {
    const cell = IN_MAINTENANCE * classes + one;
    if (expected[cell] > 0) best[cell] = Math.max(best[cell], around * best[UNDISTURBED * classes + one]);
  }
  const least = (around * events) / situationCount(classes) / classes;
  return planFor(
    sources,
    exposure,
    best.map((branches, cell) => branches + Math.min(least / cost[cell], MOST_AROUND * expected[cell])),
  );
}

/** Failures for which other branches stand that may be expected to come by themselves while a branch lasts. */
const OVERLAP = 0.7;

/**
 * Situations and classes in which failures are left to come by themselves, as they are seldom over before the next. Else each branch
 * would soon leave the rest to others, and these again: on average that is right, but nearly every run would see far too little.
 */
function crowded(sources: readonly SourceClass[], { classes, branches, branchSeconds }: Findings): number[] {
  const overlaps = shrunk(branchSeconds, branches, classes).map(
    (seconds, cell) => seconds * sources[cell % classes].rate,
  );
  const sums = new Float64Array(situationCount(classes));
  const cells = [...overlaps.keys()].sort((a, b) => overlaps[a] - overlaps[b]);
  return cells.filter((cell) => {
    const situation = Math.floor(cell / classes);
    sums[situation] += overlaps[cell];
    return sums[situation] > OVERLAP;
  });
}

/** Rounds in which figures that are known worst gain weight. */
const ROUNDS = 30;

/**
 * Numbers of branches, by cell, with which the figure that is known worst is known as well as so many events allow. `values` are
 * by figure and cell the mean squares of what a branch finds, relative to the square of the figure.
 */
function evenly(
  expected: Float64Array,
  cost: Float64Array,
  values: readonly Float64Array[],
  events: number,
): Float64Array {
  const matters = values.map(() => 1);
  let branches = new Float64Array(expected.length);
  for (let round = 0; round < ROUNDS; round++) {
    branches = expected.map((failures, cell) => {
      const square = values.reduce((sum, own, figure) => sum + matters[figure] * own[cell], 0);
      return failures * Math.sqrt(square / cost[cell]);
    });
    const total = branches.reduce((sum, number, cell) => sum + number * cost[cell], 0);
    if (total === 0) return branches;
    branches = branches.map((number) => (number * events) / total);
    const variances = values.map((own) => varianceOf(own, expected, branches));
    const most = Math.max(...variances);
    variances.forEach((variance, figure) => {
      matters[figure] *= Math.sqrt(variance / most);
    });
  }
  return branches;
}

/** Relative variance of a figure that is left with so many branches. */
function varianceOf(own: Float64Array, expected: Float64Array, branches: Float64Array): number {
  return own.reduce(
    (sum, square, cell) => (branches[cell] > 0 ? sum + (expected[cell] ** 2 * square) / branches[cell] : sum),
    0,
  );
}

/** By figure: its variance among histories that is due to branches by this plan, relative to its square. */
export function variancesBy(
  sources: readonly SourceClass[],
  findings: Findings,
  { frequencies }: BranchPlan,
): number[] {
  const exposure = findings.exposure.map((seconds) => seconds / findings.histories);
  const expected = exposure.map((seconds, cell) => seconds * sources[cell % sources.length].rate);
  const branches = exposure.map((seconds, cell) => seconds * frequencies[cell]);
  return valuesOf(findings).map((own) => varianceOf(own, expected, branches));
}

/** By figure, then situation and class: mean square of what a branch of weight 1 finds, relative to all that is expected. */
function valuesOf({ classes, branches, squares, figures, histories }: Findings): Float64Array[] {
  return squares.map((own, figure) => {
    const expected = figures[figure] / histories;
    const means = shrunk(own, branches, classes);
    return means.map((square) => (expected > 0 ? Math.max(0, square) / (expected * expected) : 0));
  });
}

function costsOf({ classes, branches, branchEvents }: Findings): Float64Array {
  return shrunk(branchEvents, branches, classes).map(
    (events) => (events || EVENTS_AT_FIRST) + EVENTS_OF_A_COPY,
  );
}

/** Means by cell, drawn to those of the class in all situations after as many failures. */
function shrunk(sums: Float64Array, counts: Float64Array, classes: number): Float64Array {
  const groupOf = (cell: number) => {
    const situation = Math.floor(cell / classes);
    const isFirst = situation < situationAfter(1, 0, classes);
    return (isFirst ? 0 : classes) + (cell % classes);
  };
  const groupSums = new Float64Array(2 * classes);
  const groupCounts = new Float64Array(2 * classes);
  sums.forEach((sum, cell) => {
    groupSums[groupOf(cell)] += sum;
    groupCounts[groupOf(cell)] += counts[cell];
  });
  return sums.map((sum, cell) => {
    const group = groupOf(cell);
    const expected = groupCounts[group] > 0 ? groupSums[group] / groupCounts[group] : 0;
    return (sum + PRIOR * expected) / (counts[cell] + PRIOR);
  });
}
