/** Decides which outages show drift, which is a rise of the downtime from year to year. */
import { mean } from "../../kernel/distributions.ts";
import { sumBy } from "../../statistics/sum.ts";
import { plannedCauses, scriptedCauses } from "../causes/planned-work.ts";
import { DAY, WEEK } from "../hours.ts";
import type { Model } from "../model.ts";
import { ComponentNumbering } from "../parts.ts";
import { servicesReachedFrom } from "../structure/graph/reach.ts";
import { processesWithoutLongRun } from "./no-long-run.ts";
import { offsetStepsOf } from "./offsets.ts";
import { isRolledOut, timeIntoRollout } from "./rollouts.ts";

type Period = readonly [from: number, to: number];

export interface DriftScope {
  /** The length of each half of the observed time, in seconds. It has whole weeks, which both have alike. */
  readonly half: number;
  /** The services that are tested. The others depend on growth, or on failures that are never repaired. */
  readonly services: readonly number[];
  /** The root causes that have dates, or rates by age. */
  readonly omittedCauses: ReadonlySet<number>;
  /**
   * The periods, from the start of a half, in which either half has a dated event. Other failures do more
   * harm then, so both halves omit them. The periods are sorted, and do not overlap.
   */
  readonly omittedPeriods: readonly Period[];
  /** The share of a half outside those periods. */
  readonly keptShare: number;
}

/** With more rollouts than this in a half, one more or less makes no noticeable difference. */
const OMITTED_ROLLOUTS_MAX = 100;

/** Returns undefined for a model that begins new, whose first year is meant to differ from later ones. */
export function driftScopeOf(model: Model): DriftScope | undefined {
  if (model.start.state === "new") return undefined;
  const { processes, hosts, services, badChanges, operatorErrors } = model;
  const exact = (model.horizon - model.warmUp) / 2;
  const half = exact < WEEK ? exact : WEEK * Math.floor(exact / WEEK);
  const steps = offsetStepsOf(model);
  const dated = [...steps.keys()].filter((change) => steps[change] > 0 && isRolledOut(model.changes[change]));
  const transient = [...processesWithoutLongRun(model)].map((index) => processes[index]);
  const parts = new ComponentNumbering(model);
  const untested = servicesReachedFrom(model, [
    ...transient.filter(({ age }) => age === undefined).map((process) => parts.ownerOf(process)),
    ...[...hosts.keys()].filter((host) => hosts[host].joins !== undefined),
  ]);
  const fixedDates = dated.filter((change) => steps[change] === Infinity);
  const omittedPeriods = foldedIntoHalf(datedPeriodsOf(model, fixedDates, half), model.warmUp, half);
  return {
    half,
    services: [...services.keys()].filter((service) => !untested.includes(service)),
    omittedCauses: new Set([
      ...scriptedCauses(model),
      ...(dated.length > 0 || model.script.length > 0 ? plannedCauses(model) : []),
      ...[...badChanges, ...operatorErrors].flatMap(({ change, cause }) =>
        dated.includes(change) ? cause : [],
      ),
      ...dated
        .flatMap((change) => model.causes.indexOf(model.changes[change].name))
        .filter((cause) => cause >= 0),
      ...transient.map(({ cause }) => cause),
    ]),
    omittedPeriods,
    keptShare: 1 - sumBy(omittedPeriods, ([from, to]) => to - from) / half,
  };
}

function datedPeriodsOf(model: Model, changes: readonly number[], half: number): Period[] {
  const periods = model.script.map(({ at, processes, work = 0, impairment }): Period => {
    const repairs = processes.map((process) => mean(model.processes[process].repair));
    return [at, at + Math.max(Math.min(DAY, half / 10), work, impairment?.duration ?? 0, ...repairs)];
  });
  for (const change of changes.map((index) => model.changes[index])) {
    const { first, every } = change;
    if (half / every > OMITTED_ROLLOUTS_MAX) continue;
    const lasts = Math.min(timeIntoRollout(model, change), every / 4);
    for (let due = first; due < model.horizon; due += every) periods.push([due, due + lasts]);
  }
  return periods;
}

function foldedIntoHalf(periods: readonly Period[], start: number, half: number): Period[] {
  const folded = periods
    .flatMap(([from, to]) =>
      [start, start + half].map(
        (origin): Period => [Math.max(0, from - origin), Math.min(half, to - origin)],
      ),
    )
    .filter(([from, to]) => from < to)
    .sort((a, b) => a[0] - b[0]);
  const merged: [number, number][] = [];
  for (const [from, to] of folded) {
    const last = merged.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else merged.push([from, to]);
  }
  return merged;
}
