/** Gives the rate and the duration of every timed source of failure, whether or not it can be forced. */

import { cumulativeHazard, isExponential, isNever } from "../../../kernel/distributions.ts";
import type { FailureProcess } from "../../../model/failures.ts";
import type { Model } from "../../../model/model.ts";
import { isPeriodic, meanLifetimeOf } from "../../../model/start/lifetimes.ts";
import { exp, log } from "../../../statistics/numerics/elementary.ts";
import { sum, sumBy } from "../../../statistics/sum.ts";
import { type FailureClass, forcibleFailureClasses } from "../branching/sources/source-classes.ts";
import {
  agingSpan,
  chanceOfFailingBy,
  expectedFailures,
  isScheduledClass,
  isStationary,
  timedFailureProcesses,
  unforcedFailureClasses,
} from "../branching/sources/unforced-classes.ts";

/** The most periods into which `relativeRatesOf` divides a replication. */
const CLUSTERING_PERIODS_MAX = 256;

export interface TimedSource {
  readonly source: number;
  /** An index into `TimedSources.forcible` or, beyond its end, the number of an unforced class. */
  readonly sourceClass: number;
  /** The failures per second, as a mean over the horizon. */
  readonly rate: number;
  /** An index into `Model.causes`. */
  readonly cause: number;
}

interface TimedClass {
  /** The mean duration of a failure. One that is never repaired lasts until the horizon. */
  readonly lasts: number;
  /** The rate within the horizon, divided by the rate that the mean lifetime gives a forced class. */
  readonly hazardRatio: number;
  readonly ratesByPeriod: readonly number[];
}

export class TimedSources {
  readonly forcible: readonly FailureClass[];
  /** The process of each source. That of a common cause has its interval and its joint repair. */
  readonly processes: readonly FailureProcess[];
  private readonly sources = new Map<number, TimedSource>();
  private readonly classes: TimedClass[] = [];
  private readonly scheduled = new Set<number>();
  private readonly amongSeveral = new Set<number>();

  constructor(model: Model) {
    const { horizon } = model;
    const processes = timedFailureProcesses(model);
    this.processes = processes;
    const add = (members: readonly number[], lasts: number, meanRates?: readonly number[]): void => {
      const sourceClass = this.classes.length;
      const timed = members.filter((source) => source < processes.length);
      const isConstant = (source: number): boolean =>
        isExponential(processes[source].lifetime) && processes[source].aged === undefined;
      const rates = timed.map((source, i) =>
        meanRates && isConstant(source) ? meanRates[i] : expectedFailures(model, processes[source]) / horizon,
      );
      for (const [i, source] of timed.entries())
        if (rates[i] > 0)
          this.sources.set(source, { source, sourceClass, rate: rates[i], cause: processes[source].cause });
      const [first] = timed;
      this.classes.push({
        lasts,
        hazardRatio: meanRates && timed.length > 0 ? sum(rates) / sum(meanRates) : 1,
        ratesByPeriod:
          first === undefined || isConstant(first)
            ? [1]
            : relativeRatesOf(model, processes[first], rates[0], lasts),
      });
    };
    this.forcible = forcibleFailureClasses(model);
    for (const { members, rates, lasts } of this.forcible) {
      const process = model.processes[members[0]];
      const isPermanent = process !== undefined && isNever(process.repair) && process.resetBy === undefined;
      add(members, isPermanent ? horizon : Math.min(lasts, horizon), rates);
    }
    for (const each of unforcedFailureClasses(model)) {
      if (isScheduledClass(each)) this.scheduled.add(this.classes.length);
      if (each.members.length > 1) this.amongSeveral.add(this.classes.length);
      add(each.members, each.lasts);
    }
  }

  /** Returns undefined for a source that never fails at a random time. */
  of(source: number): TimedSource | undefined {
    return this.sources.get(source);
  }

  isForced(sourceClass: number): boolean {
    return sourceClass < this.forcible.length;
  }

  /** Returns whether an unforced class puts its sector into the stratum of scheduled outages. */
  isScheduled(sourceClass: number): boolean {
    return this.scheduled.has(sourceClass);
  }

  /** Returns whether a class is not forced, and has more than one member. */
  isUnforcedAmongSeveral(sourceClass: number): boolean {
    return this.amongSeveral.has(sourceClass);
  }

  durationOf(sourceClass: number): number {
    return this.classes[sourceClass].lasts;
  }

  hazardRatioOf(sourceClass: number): number {
    return this.classes[sourceClass].hazardRatio;
  }

  /**
   * Returns the factor on the rate of a class that gives the overlaps of `count` failures. Components of one
   * age tend to fail in the same period, so their failures overlap more often than the mean rate implies.
   */
  clusteringOf(sourceClass: number, count: number): number {
    const { ratesByPeriod } = this.classes[sourceClass];
    if (ratesByPeriod.length === 1) return 1;
    const highest = Math.max(...ratesByPeriod);
    const powers = sumBy(ratesByPeriod, (rate) => (rate > 0 ? exp(count * log(rate / highest)) : 0));
    return Math.max(1, highest * exp(log(powers / ratesByPeriod.length) / count));
  }
}

/**
 * Divides the time between two planned renewals of `process`, or else the horizon, into periods. Returns the
 * rate in each, relative to the mean `rate`. Failures after the first are spread evenly.
 */
function relativeRatesOf(model: Model, process: FailureProcess, rate: number, lasts: number): number[] {
  if (rate === 0) return [1];
  if (isStationary(model, process) && !isPeriodic(process)) return [1];
  const { lifetime, age } = process;
  const span = isStationary(model, process) ? meanLifetimeOf(process) : agingSpan(model, process);
  const periods = Math.ceil(Math.min(CLUSTERING_PERIODS_MAX, span / lasts));
  const failuresBy = (time: number): number =>
    age === undefined ? chanceOfFailingBy(process, time) : cumulativeHazard(lifetime, age, age + time);
  const totals = [0, ...Array.from({ length: periods }, (_, i) => failuresBy((span * (i + 1)) / periods))];
  const later = Math.max(0, rate * span - totals[periods]);
  return totals
    .slice(1)
    .map((total, i) => (periods * (total - totals[i]) + later) / (later + totals[periods]));
}
