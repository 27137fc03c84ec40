/**
 * Plans the branching frequencies of importance sampling by optimal (Neyman) allocation over strata and
 * source classes. A branch's weight follows from its frequency: it is the number of natural failures per
 * forced failure.
 *
 * For a fixed number of events, the variance is smallest when the number of branches is proportional to A
 * sqrt(V / E). A is the expected number of failures, V the mean squared outcome of a branch, and E the events
 * that a branch costs. A "cell" in this file is one combination of stratum and source class.
 */

import type { Model } from "../../model/model.ts";
import { STEP } from "../mechanisms/demand/profiles.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";
import { IN_MAINTENANCE, stratumAfter, stratumCount, translateStratum, UNDISTURBED } from "./strata.ts";

export interface BranchPlan {
  /** The names of the failure source classes that the plan covers. */
  readonly classes: readonly string[];
  /**
   * The rate, per second, at which importance sampling forces failures on a sample path of weight 1. Each
   * forced failure starts a branch. The array is indexed by stratum (category of system state, such as
   * healthy or in maintenance) and then by class of similar failure sources. A value of 0 means that those
   * failures are not forced.
   */
  readonly frequencies: Float64Array;
}

export function frequencyOf(
  { classes, frequencies }: BranchPlan,
  stratum: number,
  sourceClass: number,
): number {
  return frequencies[stratum * classes.length + sourceClass];
}

/** Returns a copy of `plan` with every branching frequency multiplied by `factor`. */
export function scalePlan(plan: BranchPlan, factor: number): BranchPlan {
  return { ...plan, frequencies: plan.frequencies.map((frequency) => factor * frequency) };
}

/**
 * The number of importance-sampling branches per replication in the initial plan, before any pilot run has
 * provided data.
 */
const INITIAL_BRANCHES = 300;
/**
 * The assumed number of simulation events per importance-sampling branch, for a class of failure sources that
 * no pilot run has measured.
 */
const DEFAULT_BRANCH_EVENTS = 100;
/**
 * The cost of copying the simulation state for an importance-sampling branch and rolling it back, expressed
 * as a number of simulation events.
 */
export const COPY_COST_IN_EVENTS = 10;
/**
 * An event takes longer to simulate in a larger model. Its cost, relative to an event in a small model, rises
 * by 1 for every `HOSTS_PER_COST_UNIT` hosts. This was measured with 200 hosts, and underestimates the cost
 * when 2,000 hosts fail at once.
 */
const HOSTS_PER_COST_UNIT = 100;
/**
 * The number of hourly CPU demand values (one per instance and hour) that take as long to compute as one
 * simulation event in a small model.
 */
const DEMAND_STEPS_PER_EVENT = 1000;
/**
 * The weight of a prior, as an equivalent number of observed importance-sampling branches. For each class of
 * failure sources, the prior shrinks the mean measured in one sampling stratum (category of system state)
 * toward the mean over all strata.
 */
const PRIOR_BRANCHES = 20;

/**
 * Part of the importance-sampling budget is spread evenly over all failure classes and strata. That part may
 * force a failure at most this many times as often as it occurs naturally. Without this limit, the rarest
 * failures would be forced in large bursts.
 */
const MAX_OVERSAMPLING = 1e6;

/**
 * Returns the approximate CPU cost of one simulation event of the model, relative to an event in a model with
 * few hosts.
 */
export function relativeEventCost({ hosts }: Model): number {
  return 1 + hosts.length / HOSTS_PER_COST_UNIT;
}

/**
 * Returns the run time that one replication spends computing the instances' CPU demand, expressed as the
 * number of simulated events that would take as long. That computation generates hardly any events, so
 * counting events alone would miss it.
 */
export function demandCostInEvents(model: Model): number {
  return (model.instances.length * model.horizon) / STEP / DEMAND_STEPS_PER_EVENT / relativeEventCost(model);
}

/**
 * Returns the initial branching plan, used before any pilot run. The plan gives every class of failure
 * sources the same number of importance-sampling branches while the system is healthy, and forces no further
 * failures after the first.
 */
export function firstPlan(sources: readonly SourceClass[], horizon: number): BranchPlan {
  const exposure = new Float64Array(stratumCount(sources.length) * sources.length);
  exposure.fill(horizon, UNDISTURBED * sources.length, (UNDISTURBED + 1) * sources.length);
  const branches = new Float64Array(exposure.length);
  return planFor(sources, exposure, branches.fill(INITIAL_BRANCHES / sources.length));
}

/**
 * Returns the importance-sampling plan for one of several models that are compared under common random
 * numbers. Each failure is forced at the highest frequency that any of `plans` gives it, so that all models
 * force the same failures. For a failure class or stratum (system state) that none of them covers, the
 * default frequency from `firstPlan` applies.
 */
export function sharedPlan(
  plans: readonly BranchPlan[],
  sources: readonly SourceClass[],
  horizon: number,
): BranchPlan {
  const initial = firstPlan(sources, horizon);
  const classIndices = plans.map(({ classes }) => initial.classes.map((name) => classes.indexOf(name)));
  const frequencies = initial.frequencies.map((fallback, cell) => {
    const sourceClass = cell % sources.length;
    const known = plans.flatMap((plan, i) => {
      const localStratum = Math.floor(cell / sources.length);
      const stratum = translateStratum(localStratum, classIndices[i], plan.classes.length);
      return stratum === undefined || classIndices[i][sourceClass] < 0
        ? []
        : [frequencyOf(plan, stratum, classIndices[i][sourceClass])];
    });
    return known.length === 0 ? fallback : Math.max(...known);
  });
  return { ...initial, frequencies };
}

/**
 * Adapts the importance-sampling plan of `model` to `sample`, a copy of the model with random values for its
 * uncertain parameters. Failure classes are matched by the failure sources that they contain, not by name,
 * because a class name can include a probability that differs between the two models.
 */
export function planForParameterSample(plan: BranchPlan, model: Model, sample: Model): BranchPlan {
  if (sample === model) return plan;
  const known = sourceClasses(model);
  const sources = sourceClasses(sample).map((sampled) => ({
    ...sampled,
    name: known.find(({ members }) => members.includes(sampled.members[0]))?.name ?? sampled.name,
  }));
  return sharedPlan([plan], sources, sample.horizon);
}

/**
 * Returns the importance sampling plan that forces `branches[i]` failures per replication, given
 * `exposure[i]` seconds at risk. The index i runs over strata (categories of system state) and, within each,
 * over classes of failure sources.
 */
function planFor(
  sources: readonly SourceClass[],
  exposure: Float64Array,
  branches: Float64Array,
): BranchPlan {
  const frequencies = branches.map((wanted, cell) => (exposure[cell] > 0 ? wanted / exposure[cell] : 0));
  return { classes: sources.map(({ name }) => name), frequencies };
}

/**
 * First failures (those in a healthy system) get at least as many importance-sampling branches as if this
 * share of the budget were allocated among them alone. Otherwise a frequent, harmless failure that was once
 * seen during a very long outage would attract the whole budget.
 */
const FIRST_FAILURE_SHARE = 0.3;

/**
 * Returns the best allocation of importance-sampling branches, given the statistics of a `pilot` run.
 * `events` is the number of simulation events that the branches of one replication may use. The fraction
 * `evenShare` of this budget is spread evenly over all system states and failure classes, whatever the pilot
 * found. In addition, each failure class gets at least `evenShare` times as many branches during maintenance
 * as in a healthy system. A failure during maintenance can be a hundred times as harmful, but only while
 * particular hosts are out of service, and too few branches would miss those moments.
 */
export function nextPlan(
  sources: readonly SourceClass[],
  pilot: PilotStatistics,
  events: number,
  evenShare: number,
): BranchPlan {
  const classes = sources.length;
  const exposure = pilot.exposure.map((seconds) => seconds / pilot.replications);
  const cost = costsOf(pilot);
  const expected = exposure.map((seconds, cell) => seconds * sources[cell % classes].rate);
  for (const cell of overlappingCells(sources, pilot)) expected[cell] = 0;
  const values = relativeMeanSquares(pilot);
  const firstFailures = expected.slice().fill(0, stratumAfter(1, 0, classes) * classes);
  const first = minimaxAllocation(
    firstFailures,
    cost,
    values,
    FIRST_FAILURE_SHARE * (1 - evenShare) * events,
  );
  const best = minimaxAllocation(expected, cost, values, (1 - evenShare) * events).map((branches, cell) =>
    Math.max(branches, first[cell]),
  );
  for (let sourceClass = 0; sourceClass < classes; sourceClass++) {
    const cell = IN_MAINTENANCE * classes + sourceClass;
    if (expected[cell] > 0)
      best[cell] = Math.max(best[cell], evenShare * best[UNDISTURBED * classes + sourceClass]);
  }
  const least = (evenShare * events) / stratumCount(classes) / classes;
  return planFor(
    sources,
    exposure,
    best.map((branches, cell) => branches + Math.min(least / cost[cell], MAX_OVERSAMPLING * expected[cell])),
  );
}

/**
 * A limit on how much failures may overlap and still be forced by importance sampling. It is the maximum
 * expected number of unforced failures during one branch, summed over all failure classes that importance
 * sampling forces.
 */
const MAX_OVERLAP = 0.7;

/**
 * Returns the combinations of stratum (system state) and failure class whose failures should not be forced,
 * because they are so frequent that the next one usually begins before the last is over. If they were forced,
 * each importance-sampling branch would soon be replaced by its sub-branches, and so on recursively. The
 * estimate would stay unbiased, but nearly every run would fall far short of the true value.
 */
function overlappingCells(
  sources: readonly SourceClass[],
  { classes, branches, branchSeconds }: PilotStatistics,
): number[] {
  const overlaps = shrunkenMeans(branchSeconds, branches, classes).map(
    (seconds, cell) => seconds * sources[cell % classes].rate,
  );
  const sums = new Float64Array(stratumCount(classes));
  const cells = [...overlaps.keys()].sort((a, b) => overlaps[a] - overlaps[b]);
  return cells.filter((cell) => {
    const stratum = Math.floor(cell / classes);
    sums[stratum] += overlaps[cell];
    return sums[stratum] > MAX_OVERLAP;
  });
}

/**
 * The number of iterations in which the allocation of importance-sampling branches is shifted toward the
 * least precisely estimated statistics.
 */
const REWEIGHTING_ROUNDS = 30;

/**
 * Returns the number of importance-sampling branches per cell (pair of sampling stratum and failure class)
 * that minimizes the largest relative variance of any estimated statistic, for a budget of `events`. `values`
 * holds the mean squared contribution of a branch to each statistic, divided by the square of the statistic,
 * and is indexed by statistic and then cell.
 */
function minimaxAllocation(
  expected: Float64Array,
  cost: Float64Array,
  values: readonly Float64Array[],
  events: number,
): Float64Array {
  const weights = values.map(() => 1);
  let branches = new Float64Array(expected.length);
  for (let round = 0; round < REWEIGHTING_ROUNDS; round++) {
    branches = expected.map((failures, cell) => {
      const square = values.reduce(
        (sum, meanSquares, statistic) => sum + weights[statistic] * meanSquares[cell],
        0,
      );
      return failures * Math.sqrt(square / cost[cell]);
    });
    const total = branches.reduce((sum, number, cell) => sum + number * cost[cell], 0);
    if (total === 0) return branches;
    branches = branches.map((number) => (number * events) / total);
    const variances = values.map((meanSquares) => varianceOf(meanSquares, expected, branches));
    const most = Math.max(...variances);
    variances.forEach((variance, statistic) => {
      weights[statistic] *= Math.sqrt(variance / most);
    });
  }
  return branches;
}

/**
 * Returns the relative variance of one estimated statistic, such as a service's downtime. Each array has one
 * entry per pair of sampling stratum (category of system state) and failure class. `meanSquares` holds the
 * mean squared contribution of an importance-sampling branch, `expected` the expected number of failures, and
 * `branches` the number of branches.
 */
function varianceOf(meanSquares: Float64Array, expected: Float64Array, branches: Float64Array): number {
  return meanSquares.reduce(
    (sum, square, cell) => (branches[cell] > 0 ? sum + (expected[cell] ** 2 * square) / branches[cell] : sum),
    0,
  );
}

/**
 * Returns, for each estimated statistic, the relative variance per replication that importance-sampling
 * branches contribute under the given plan.
 */
export function branchingVariances(
  sources: readonly SourceClass[],
  pilot: PilotStatistics,
  { frequencies }: BranchPlan,
): number[] {
  const exposure = pilot.exposure.map((seconds) => seconds / pilot.replications);
  const expected = exposure.map((seconds, cell) => seconds * sources[cell % sources.length].rate);
  const branches = exposure.map((seconds, cell) => seconds * frequencies[cell]);
  return relativeMeanSquares(pilot).map((meanSquares) => varianceOf(meanSquares, expected, branches));
}

/**
 * Returns the mean squared contribution of an importance-sampling branch of weight 1 to each statistic,
 * divided by the square of the statistic's mean. The result is indexed by statistic, and then by sampling
 * stratum and class of failure sources.
 */
function relativeMeanSquares({
  classes,
  branches,
  squares,
  totals,
  replications,
}: PilotStatistics): Float64Array[] {
  return squares.map((sums, statistic) => {
    const expected = totals[statistic] / replications;
    const means = shrunkenMeans(sums, branches, classes);
    return means.map((square) => (expected > 0 ? Math.max(0, square) / (expected * expected) : 0));
  });
}

function costsOf({ classes, branches, branchEvents }: PilotStatistics): Float64Array {
  return shrunkenMeans(branchEvents, branches, classes).map(
    (events) => (events || DEFAULT_BRANCH_EVENTS) + COPY_COST_IN_EVENTS,
  );
}

/**
 * Returns the mean `sums / counts` for each pair of a stratum (category of system state) and a class of
 * failure sources. To reduce noise, each mean is shrunk toward the mean of its class over similar strata:
 * either all strata in which nothing has failed yet, or all in which something has.
 */
function shrunkenMeans(sums: Float64Array, counts: Float64Array, classes: number): Float64Array {
  const groupOf = (cell: number) => {
    const stratum = Math.floor(cell / classes);
    const isFirst = stratum < stratumAfter(1, 0, classes);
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
    return (sum + PRIOR_BRANCHES * expected) / (counts[cell] + PRIOR_BRANCHES);
  });
}
