/**
 * Decides how often importance sampling starts a branch, a copy of the simulation into which an extra failure
 * is injected. It uses optimal (Neyman) allocation over cells. A cell combines a stratum (a system state,
 * such as healthy or in maintenance) with a class of similar failures. A branch's weight is the number of
 * natural failures per injected failure.
 *
 * For a fixed number of events, the variance is smallest when a cell's number of branches is proportional to
 * A sqrt(V / E). A is the expected number of failures, V the mean squared outcome of a branch, and E the
 * events that a branch costs.
 */

import type { Model } from "../../model/model.ts";
import { STEP } from "../mechanisms/demand/profiles.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";
import { IN_MAINTENANCE, stratumAfter, stratumCount, translateStratum, UNDISTURBED } from "./strata.ts";

export interface BranchPlan {
  /**
   * The names of the groups of similar failures for which the plan sets an injection rate, in the order that
   * `frequencies` uses.
   */
  readonly classes: readonly string[];
  /**
   * How often importance sampling copies the simulation and injects an extra failure into the copy, per
   * simulated second. The rates apply to a simulation of statistical weight 1. The array is indexed by
   * category of system state (such as healthy or in maintenance), and then by group of similar failures, as
   * listed in `classes`. A rate of 0 means that those failures are never injected.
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

/**
 * Returns a copy of the importance sampling `plan` that injects every kind of failure `factor` times as
 * often.
 */
export function scalePlan(plan: BranchPlan, factor: number): BranchPlan {
  return { ...plan, frequencies: plan.frequencies.map((frequency) => factor * frequency) };
}

/**
 * How many branches a replication starts before any pilot run has provided data. A branch is a copy of the
 * simulation in which importance sampling injects an extra failure.
 */
const INITIAL_BRANCHES = 300;
/**
 * The assumed number of events needed to simulate the consequences of one failure that importance sampling
 * injects. It is used for types of failure that no pilot run has measured.
 */
const DEFAULT_BRANCH_EVENTS = 100;
/**
 * The cost of saving the simulation state before importance sampling injects a failure, and of restoring it
 * afterward. The unit is the time needed to simulate one event.
 */
export const COPY_COST_IN_EVENTS = 10;
/**
 * An event takes longer to simulate in a larger model. Its cost, relative to an event in a small model, rises
 * by 1 for every `HOSTS_PER_COST_UNIT` hosts. This was measured with 200 hosts, and underestimates the cost
 * when 2,000 hosts fail at once.
 */
const HOSTS_PER_COST_UNIT = 100;
/**
 * Converts the cost of modeling CPU demand into simulation events. Computing this many demand values (one per
 * instance and hour) takes as long as one event in a small model.
 */
const DEMAND_STEPS_PER_EVENT = 1000;
/**
 * Importance sampling measures the mean impact of each kind of injected failure separately in each category
 * of system state. Each such mean is shrunk toward the mean over all categories, which counts as this many
 * extra observations.
 */
const PRIOR_BRANCHES = 20;

/**
 * Importance sampling spreads some of its budget evenly over all kinds of failure and system states. That
 * share may inject a failure at most this many times as often as it occurs naturally. Without this limit, the
 * rarest failures would be injected in large bursts.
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
 * Returns the initial plan for how often to inject failures, used until a pilot run has measured better
 * rates. Each failure is injected in a branch, a copy of the simulation. Every group of similar failure
 * sources gets the same number of branches. Failures are injected only while the system is healthy, never on
 * top of another.
 */
export function firstPlan(sources: readonly SourceClass[], horizon: number): BranchPlan {
  const exposure = new Float64Array(stratumCount(sources.length) * sources.length);
  exposure.fill(horizon, UNDISTURBED * sources.length, (UNDISTURBED + 1) * sources.length);
  const branches = new Float64Array(exposure.length);
  return planFor(sources, exposure, branches.fill(INITIAL_BRANCHES / sources.length));
}

/**
 * Merges the importance-sampling `plans` of several models, so that a comparison under common random numbers
 * injects the same failures into each model. A plan gives an injection rate for each kind of failure in each
 * system state, such as healthy or in maintenance. The result takes the highest rate among `plans`, or the
 * default from `firstPlan` if none gives one.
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
 * Adapts `plan`, the rates at which importance sampling injects failures in `model`, to `sample`, a copy of
 * the model with random values for its uncertain parameters. Each rate applies to a group of similar
 * failures. Groups are matched by their members, because a group's name can include a probability that
 * differs between the two models.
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
 * Returns an importance-sampling plan: the rates at which to inject extra failures. Rate i is `branches[i] /
 * exposure[i]`, the injections wanted per replication over the seconds at risk. Each i is one group of
 * similar failures in one category of system state, such as healthy or in maintenance.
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
 * Reserves part of the importance-sampling budget for failures injected into a healthy system. They are
 * injected at least as often as if this share of the budget were spent on them alone. Otherwise a frequent,
 * harmless failure that was once seen during a very long outage would attract the whole budget.
 */
const FIRST_FAILURE_SHARE = 0.3;

/**
 * Decides how often importance sampling should inject each kind of failure in each system state, given the
 * statistics of a `pilot` run. Each injection is simulated in a branch, a copy of the simulation. `events` is
 * the number of simulation events that the branches of one replication may use. The fraction `evenShare` of
 * this budget is spread evenly over all states and kinds of failure, whatever the pilot found. Each kind also
 * gets at least `evenShare` times as many branches during maintenance as in a healthy system. A failure
 * during maintenance can be a hundred times as harmful, but only while particular hosts are out of service,
 * and too few branches would miss those moments.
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
 * Limits importance sampling to failures that seldom overlap. Each injected failure is followed in a
 * temporary copy of the simulation. This is the maximum expected number of further failures that occur by
 * chance in one such copy, summed over all kinds of failure that are injected.
 */
const MAX_OVERLAP = 0.7;

/**
 * Returns the pairs of system state and kind of failure for which importance sampling should not inject
 * failures. These failures are so frequent that the next usually begins before the last is over. Each
 * injected failure runs in a copy of the simulation, so every copy would soon be replaced by further copies,
 * recursively. The estimate would stay unbiased, but nearly every run would fall far short of the true value.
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
 * The number of iterations used to divide the importance-sampling budget. Each iteration shifts injected
 * failures toward those that improve the least precise estimates.
 */
const REWEIGHTING_ROUNDS = 30;

/**
 * Divides a budget of `events` simulation events so as to minimize the largest relative variance of any
 * estimated statistic. Returns how many branches (copies of the simulation with an injected failure) to run
 * for each cell. A cell pairs a category of system state, such as in maintenance, with a group of similar
 * failures. `values[statistic][cell]` is a branch's mean squared contribution to the statistic, divided by
 * the square of the statistic.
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
 * Returns the relative variance of an importance-sampling estimate, such as a service's downtime. The
 * estimate comes from branches, copies of the simulation in which an extra failure is injected. Each array
 * has one entry per combination of system state and failure class. `meanSquares` holds a branch's mean
 * squared contribution to the estimate, `expected` the expected number of failures, and `branches` the number
 * of branches.
 */
function varianceOf(meanSquares: Float64Array, expected: Float64Array, branches: Float64Array): number {
  return meanSquares.reduce(
    (sum, square, cell) => (branches[cell] > 0 ? sum + (expected[cell] ** 2 * square) / branches[cell] : sum),
    0,
  );
}

/**
 * Returns, for each estimated statistic, the relative variance per replication that comes from branches:
 * copies of the simulation in which importance sampling injects an extra failure. `frequencies` gives how
 * often branches are started.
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
 * Measures how much variance one injected failure of importance sampling adds to each statistic. Returns the
 * mean square of its contribution at weight 1, divided by the square of the statistic's mean. The result is
 * indexed by statistic, and then by category of system state and kind of failure.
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
 * Returns the means `sums / counts` of a table with one row per category of system state and one column per
 * group of similar failure modes. To reduce noise, each mean is shrunk toward its column's mean over similar
 * rows: either all states in which nothing has failed yet, or all in which something has.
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
