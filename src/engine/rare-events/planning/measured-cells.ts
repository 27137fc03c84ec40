/** Turns the sums of a pilot into the frequency, cost and impact of the failures in each cell. */
import { exp } from "../../../statistics/numerics/elementary.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { STATE_COPY_COST_IN_EVENTS } from "../branching/branch-plan.ts";
import { cellAt, cellsOfAllLevels, type SamplingCell } from "../branching/cells.ts";
import { WEAKENING } from "../branching/relevance/levels.ts";
import type { FailureClass } from "../branching/sources/source-classes.ts";
import { FIRST_FAILURE_STRATUM, firstFailureClassOf } from "../branching/strata.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";

/**
 * The assumed number of events needed to simulate the consequences of one failure that importance sampling
 * injects. It is used for types of failure that no pilot run has measured. Unless the strata are deep, a
 * higher cost of the same class in another state takes its place.
 */
export const DEFAULT_BRANCH_EVENTS = 100;
/**
 * The weight of the prior mean, as a number of extra branches. Importance sampling measures the mean impact
 * of each failure class separately in each stratum, and shrinks each of these means toward the prior mean,
 * which is the class's mean across strata.
 */
const PRIOR_WEIGHT_IN_BRANCHES = 20;
/**
 * Caps a cell's prior mean impact (see `PRIOR_WEIGHT_IN_BRANCHES`) during a failure. The
 * prior may account for at most this share of a statistic's total. Without the cap, a failure class that once
 * completed a rare chain of failures would look harmful in every common state.
 */
const PRIOR_SHARE_MAX = { deep: 0.1, usual: 0.5 };
/**
 * The assumed `probability` that a cell can cause an outage as long as its failures, and the `hitChance` that
 * one branch then shows it. A cell with more than `branchesToRuleOut` branches is taken as measured.
 */
const UNTRIED_CELL_PRIOR = { probability: 0.1, hitChance: 0.25, branchesToRuleOut: 16 };

/** A cell that the pilot has reached. Times are weighted seconds. */
export interface MeasuredCell extends SamplingCell {
  readonly index: number;
  /** The time per replication in which the cell had a source that could fail. */
  readonly exposure: number;
  /** The time per replication in the cell's stratum, whatever the relevance. */
  readonly stratumExposure: number;
  /** The mean fraction of its class's failure rate that the cell had during its `exposure`. */
  readonly share: number;
  /** The expected number of natural failures per replication. */
  readonly failures: number;
  /** The number of branches in the whole pilot. */
  readonly branches: number;
}

/** The cells that a pilot has reached. Every array of this class has one entry for each of `cells`. */
export class MeasuredCells {
  readonly cells: readonly MeasuredCell[];
  /** The cost of one branch, in events, including the copy of the state. */
  readonly costs: Float64Array;
  /** The mean length of a branch, in seconds, or 0 if it is unknown. */
  readonly lengths: Float64Array;
  private readonly sources: readonly FailureClass[];
  private readonly pilot: PilotStatistics;
  /** The positions of the cells by class, relevance and earlier failures (none, one or several). */
  private readonly families: readonly (readonly number[])[];

  constructor(sources: readonly FailureClass[], pilot: PilotStatistics) {
    this.sources = sources;
    this.pilot = pilot;
    const cells = [...pilot.atRisk.keys()]
      .filter((index) => pilot.atRisk[index] > 0)
      .map((index) => measuredCell(index, sources, pilot));
    this.cells = cells;
    this.families = groupByKey([...cells.keys()], (position) => {
      const { level, stratum, sourceClass } = cells[position];
      const hasSeveral = !pilot.isDeep && stratum >= FIRST_FAILURE_STRATUM + pilot.classes;
      return `${level} ${sourceClass} ${stratum < FIRST_FAILURE_STRATUM} ${hasSeveral}`;
    }).map(([, family]) => family);
    this.lengths = this.shrunkenMeans(({ index }) => pilot.branchSeconds[index]);
    const means = this.shrunkenMeans(({ index }) => pilot.branchEvents[index]);
    const untried = sources.map(() => DEFAULT_BRANCH_EVENTS);
    if (!pilot.isDeep)
      for (const [position, { sourceClass }] of cells.entries())
        untried[sourceClass] = Math.max(untried[sourceClass], means[position]);
    this.costs = means.map((events, position) => {
      // A failure that could cause a mass outage on top of another failure, such as the loss of the second
      // power feed, is assumed to be costly until branches show otherwise.
      const { stratum, sourceClass, branches } = cells[position];
      const feared = stratum >= FIRST_FAILURE_STRATUM ? sources[sourceClass].massOutageEvents : 0;
      return (events || untried[sourceClass]) + STATE_COPY_COST_IN_EVENTS + feared / (1 + branches);
    });
  }

  /**
   * Returns, for each statistic and cell, the mean of (impact of one failure / mean per replication)^2.
   * `totals` can replace the pilot's first totals. If `isWary`, a cell with few branches may hide an outage.
   */
  relativeMeanSquares(isWary: boolean, totals = this.pilot.totals): Float64Array[] {
    const { isDeep, squares, services, replications } = this.pilot;
    // Deep strata get extra branches for exploration instead.
    const untried = isWary && !isDeep ? this.untriedMeanSquares() : undefined;
    return Array.from(totals, (total, statistic) => {
      const expected = total / replications;
      if (expected === 0) return new Float64Array(this.cells.length);
      const largestPrior = ({ stratum, level, failures }: MeasuredCell): number => {
        if (stratum < FIRST_FAILURE_STRATUM || (!isDeep && level >= WEAKENING)) return Infinity;
        const impact = (PRIOR_SHARE_MAX[isDeep ? "deep" : "usual"] * expected) / failures;
        return impact * impact;
      };
      const means = this.shrunkenMeans(
        ({ index, share }) => (squares[statistic].get(index) ?? 0) / (share * share),
        largestPrior,
      );
      const added = statistic < services ? untried : undefined;
      return means.map(
        (mean, position) => (Math.max(0, mean) + (added?.[position] ?? 0)) / (expected * expected),
      );
    });
  }

  /** Returns whether the cell at `position` has one earlier failure, whose class its stratum then tells. */
  isSecond(position: number): boolean {
    const { stratum } = this.cells[position];
    return stratum >= FIRST_FAILURE_STRATUM && stratum < FIRST_FAILURE_STRATUM + this.pilot.classes;
  }

  /**
   * Returns roughly how long an outage from the cell at `position` could last, or Infinity if that is
   * unknown.
   */
  durationOf(position: number): number {
    const { stratum, sourceClass } = this.cells[position];
    const first = this.isSecond(position) ? firstFailureClassOf(stratum, this.pilot) : sourceClass;
    const lengthOf = ({ lasts, odds }: FailureClass): number => (odds === undefined ? lasts : Infinity);
    return Math.min(
      this.lengths[position] || Infinity,
      lengthOf(this.sources[first]),
      lengthOf(this.sources[sourceClass]),
    );
  }

  /** Returns the mean square of the downtime per failure that each cell's branches may have missed. */
  private untriedMeanSquares(): Float64Array {
    const { probability, hitChance, branchesToRuleOut } = UNTRIED_CELL_PRIOR;
    return Float64Array.from(this.cells, ({ sourceClass, branches, failures }, position) => {
      // Any run samples a failure that occurs in most replications, whatever the plan.
      if (failures >= 1) return 0;
      const last = this.sources[sourceClass];
      const seconds = this.durationOf(position);
      if (seconds === Infinity || branches > branchesToRuleOut) return 0;
      const chance = probability * exp(-branches * hitChance) * hitChance;
      return chance * (last.sectorRate / last.rate) * seconds * seconds;
    });
  }

  /**
   * Returns the mean per branch of a quantity whose sum in a cell is `sumOf`. A mean of few branches is
   * noisy, so it is pulled toward that of the cell's family, or toward `largestPrior` if that is lower.
   */
  private shrunkenMeans(
    sumOf: (cell: MeasuredCell) => number,
    largestPrior?: (cell: MeasuredCell) => number,
  ): Float64Array {
    const { cells } = this;
    const means = new Float64Array(cells.length);
    for (const family of this.families) {
      let sum = 0;
      let count = 0;
      for (const position of family) {
        means[position] = sumOf(cells[position]);
        sum += means[position];
        count += cells[position].branches;
      }
      const average = count > 0 ? sum / count : 0;
      for (const position of family) {
        const prior = Math.min(average, largestPrior?.(cells[position]) ?? Infinity);
        means[position] =
          (means[position] + PRIOR_WEIGHT_IN_BRANCHES * prior) /
          (cells[position].branches + PRIOR_WEIGHT_IN_BRANCHES);
      }
    }
    return means;
  }
}

function measuredCell(index: number, sources: readonly FailureClass[], pilot: PilotStatistics): MeasuredCell {
  const { exposure, atRisk, branches, replications } = pilot;
  const { level, stratum, sourceClass } = cellAt(index, pilot);
  return {
    level,
    stratum,
    sourceClass,
    index,
    exposure: exposure[index] / replications,
    stratumExposure:
      sumBy(cellsOfAllLevels(stratum, sourceClass, pilot), (cell) => atRisk[cell]) / replications,
    share: atRisk[index] / exposure[index],
    failures: (atRisk[index] * sources[sourceClass].rate) / replications,
    branches: branches[index],
  };
}
