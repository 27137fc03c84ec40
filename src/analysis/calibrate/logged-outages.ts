/** Separates the planned work in a log from its failures, and summarizes both. */
import { groupOutagesIntoFailures, type OutageSpan } from "../../scenario/logs/statistics.ts";
import { DAY, YEAR } from "../../text/units.ts";
import { observedUptimeOf } from "../backtest/backtest.ts";
import type { MappedOutageLog } from "../backtest/observation.ts";
import {
  durationMomentsOf,
  type OutageLogEvidence,
  type OutageLogResolution,
  outageAsLogged,
} from "./expectation.ts";
import { firstIndexAbove, longestOfSimultaneousOutages, scaledOutageDuration } from "./outage-sample.ts";
import type { PlainMonteCarloRun } from "./plain-runs.ts";

/**
 * A service that the log covers, or a set of identical services. `subject` is its index in
 * `MappedOutageLog.subjects`.
 */
export interface ServiceCoveredByOutageLog {
  readonly subject: number;
  readonly services: readonly number[];
}

/** A set of logged outages that begin together. */
type LoggedIncident = readonly OutageSpan<string>[];

/**
 * The assumed maximum factor by which the duration of a logged outage may differ from that of a planned
 * outage and still match it. `known` applies if the log is known to contain planned work, and `inferred`
 * applies otherwise.
 */
const RESEMBLANCE = { inferred: 1.5, known: 4 };

/**
 * The thresholds for assuming that a log contains planned work. The number of matching outages must reach
 * both `least` and the fraction `share` of the expected number of planned outages.
 */
const FOUND = { share: 0.75, least: 3 };

/**
 * Returns the duration of the incident's longest outage in seconds, or NaN if no duration is known, as in a
 * log without times of day.
 */
function secondsOf(incident: LoggedIncident, { view }: MappedOutageLog): number {
  const known = incident.filter(({ isEndGuessed }) => !isEndGuessed && view.resolution < DAY);
  return known.length === 0 ? Number.NaN : Math.max(1, ...known.map(({ start, end }) => end - start));
}

function watchedSeconds(observation: MappedOutageLog, subject: number): number {
  const down = observation.outages[subject].reduce((sum, { start, end }) => sum + end - start, 0);
  return (observedUptimeOf(observation, subject) + down) / observation.subjects[subject].parts.length;
}

export interface PlannedWorkInOutageLog {
  /**
   * The number of planned outages that the scenario predicts for the period, counting only those that the log
   * could record.
   */
  readonly expected: number;
  /** The logged incidents that best match the expected planned outages. */
  readonly incidents: readonly LoggedIncident[];
  /**
   * Whether the durations of `incidents` match well enough to conclude that the log contains planned work.
   */
  readonly isEvident: boolean;
}

/**
 * Finds the logged incidents that are probably planned work. Each planned outage that `run` predicts is
 * paired with the logged incident of the nearest duration.
 */
export function findPlannedWorkInOutageLog(
  observation: MappedOutageLog,
  covered: readonly ServiceCoveredByOutageLog[],
  run: PlainMonteCarloRun,
  resolution: OutageLogResolution,
  isKnown: boolean,
): PlannedWorkInOutageLog {
  const factor = isKnown ? RESEMBLANCE.known : RESEMBLANCE.inferred;
  const planned = run.samples.flat().filter(({ isPlanned }) => isPlanned);
  const incidents: LoggedIncident[] = [];
  let [expected, alike, nearby] = [0, 0, 0];
  for (const { subject, services } of covered) {
    const own = planned.flatMap((outage) =>
      services.includes(outage.service) ? { ...outage, incident: String(outage.replication) } : [],
    );
    const recorded = longestOfSimultaneousOutages(own)
      .map((outage) => outageAsLogged(scaledOutageDuration(outage, 1), resolution))
      .sort((a, b) => a.duration - b.duration);
    let total = 0;
    const cumulative = recorded.map(({ chance }) => (total += chance));
    const count = Math.round(
      (total * watchedSeconds(observation, subject)) / (run.seconds * run.samples.length),
    );
    const wanted = Array.from(
      { length: count },
      (_, i) => recorded[firstIndexAbove(cumulative, (total * (i + 0.5)) / count)].duration,
    );
    const logged = groupOutagesIntoFailures(observation.outages[subject]).map((incident) => ({
      incident,
      seconds: secondsOf(incident, observation),
    }));
    const timed = logged.filter(({ seconds }) => seconds > 0).sort((a, b) => a.seconds - b.seconds);
    const paired = takeNearest(timed, wanted, factor);
    const untimed = logged.filter(({ seconds }) => Number.isNaN(seconds)).slice(0, count - paired.length);
    for (const { incident } of [...paired, ...untimed]) incidents.push(incident);
    expected += count;
    alike += paired.length;
    // Counts the unpaired logged outages whose durations are also close to those of planned outages. If there
    // are many, the pairs above could be ordinary failures that match by coincidence.
    nearby += takeNearest(timed, wanted, factor * factor).length;
  }
  return {
    expected,
    incidents,
    isEvident: alike >= Math.max(FOUND.least, FOUND.share * expected) && nearby < alike / 2,
  };
}

/**
 * For each `wanted` duration, removes the item with the nearest duration from `sorted`, provided that the
 * ratio of the longer duration to the shorter is at most `factor`. Returns the removed items.
 */
function takeNearest<T extends { readonly seconds: number }>(
  sorted: T[],
  wanted: readonly number[],
  factor: number,
): T[] {
  const durations = sorted.map(({ seconds }) => seconds);
  return wanted.flatMap((seconds) => {
    const ratioAt = (i: number): number => Math.max(durations[i] / seconds, seconds / durations[i]);
    const above = firstIndexAbove(durations, seconds);
    const nearest = ratioAt(above - 1) < ratioAt(above) ? above - 1 : above;
    if (!(ratioAt(nearest) <= factor)) return [];
    durations.splice(nearest, 1);
    return sorted.splice(nearest, 1);
  });
}

/** Summarizes the incidents of the `covered` services, except for the outages that are `planned`. */
export function outageLogEvidenceOf(
  observation: MappedOutageLog,
  covered: readonly ServiceCoveredByOutageLog[],
  resolution: OutageLogResolution,
  planned: ReadonlySet<OutageSpan<string>>,
): OutageLogEvidence {
  const { outages, given, subjects } = observation;
  const [incidents, fixed] = [outages, given].map((spans) =>
    groupOutagesIntoFailures(
      covered
        .flatMap(({ subject }) => spans[subject])
        .filter((span) => !planned.has(span))
        .sort((a, b) => a.start - b.start),
    ),
  );
  const durations = incidents.flatMap((incident) => secondsOf(incident, observation) || []);
  return {
    ...resolution,
    ...durationMomentsOf(durations),
    exposure:
      covered.reduce(
        (sum, { subject }) => sum + observedUptimeOf(observation, subject) / subjects[subject].parts.length,
        0,
      ) / covered.length,
    outages: incidents.length - fixed.length,
    timed: durations.length,
  };
}

/**
 * The yearly outage count and downtime of one service, as observed in the log. The downtime, `mean_s`, is
 * null if no outage has a known duration.
 */
export interface LoggedYearlyOutageFigures {
  readonly outages_per_year: number;
  readonly mean_s: number | null;
}

/**
 * Returns the outages and downtime per year that the log shows for a service. An outage of unknown duration
 * counts with the mean duration of the others.
 */
export function loggedYearlyOutageFigures(
  observation: MappedOutageLog,
  { subject, services }: ServiceCoveredByOutageLog,
): LoggedYearlyOutageFigures {
  const spans = observation.outages[subject];
  const durations = spans.flatMap((span) => secondsOf([span], observation) || []);
  const perYear =
    ((spans.length - observation.given[subject].length) * YEAR) /
    services.length /
    watchedSeconds(observation, subject);
  return {
    outages_per_year: perYear,
    mean_s: spans.length > 0 && durations.length === 0 ? null : perYear * durationMomentsOf(durations).mean,
  };
}
