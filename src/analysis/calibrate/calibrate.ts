/** Implements `quorate calibrate`: scales the causes of a scenario to the outage log of its services. */

import { SITE_FACTORS } from "../../catalog/plausible-ranges.ts";
import type { Model } from "../../model/model.ts";
import { Parts } from "../../model/parts.ts";
import { hasObjective } from "../../model/services.ts";
import type { SiteFactors } from "../../model/site-factors.ts";
import { compile } from "../../scenario/compile/compile.ts";
import { type Resolved, readScenario } from "../../scenario/load/load.ts";
import type { Log, Period } from "../../scenario/logs/log.ts";
import { namesIn } from "../../scenario/logs/outages.ts";
import { failuresAmong } from "../../scenario/logs/statistics.ts";
import { isManagementPlaneName } from "../../scenario/schema/management.ts";
import { momentsOf, variance } from "../../statistics/moments.ts";
import { log } from "../../statistics/numerics/elementary.ts";
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import { DAY } from "../../text/units.ts";
import { UsageError } from "../../usage-error.ts";
import { exposureOf } from "../backtest/backtest.ts";
import { type Coverage, type Observation, observe } from "../backtest/observation.ts";
import { DesignPool } from "../designs/pool.ts";
import { type SearchControls, TrialRunner } from "../designs/trial-runner.ts";
import { durationAt, type ScalableOutage, sampleOutages } from "./outage-sample.ts";
import { type FactorRange, factorAt, type LogEvidence, posteriorFactors } from "./posterior.ts";
import { predictYear, type YearPrediction } from "./prediction.ts";

export interface CalibrationOptions extends Coverage, SearchControls {
  readonly seed: string;
  readonly workers: number;
}

export interface Calibration {
  readonly period: Period;
  /**
   * The incidents in the log, those among them with a known duration, and the number that the scenario
   * expects.
   */
  readonly outages: { readonly observed: number; readonly timed: number; readonly expected: number };
  readonly factors: SiteFactors<FactorRange>;
  readonly services: readonly {
    readonly name: string;
    readonly before: YearPrediction;
    readonly after: YearPrediction;
  }[];
  readonly notes: readonly string[];
}

/** A log that needs more than this factor has causes that the scenario lacks. */
const FACTOR_MAX = 100;

const ADD_CAUSES = 'add the missing causes, such as "failures: software-default" on the service';

/**
 * Throws a UsageError if the log says nothing about services, or if the scenario's causes cannot explain it.
 */
export async function calibrate(
  resolved: Resolved,
  outageLog: Log,
  options: CalibrationOptions,
): Promise<Calibration> {
  // Earlier factors are replaced, because the same outages may be behind them.
  const model = compile({ ...resolved, scenario: { ...resolved.scenario, siteFactors: undefined } });
  const observation = observe(model, outageLog, {
    ...options,
    of: options.of ?? impliedServices(model, outageLog),
  });
  const { subjects, outages, coversAll, period } = observation;
  const logged = [...subjects.keys()].filter((i) => coversAll || outages[i].length > 0);
  const covered = logged.filter((i) => subjects[i].kind === "service");
  if (covered.length === 0)
    throw new UsageError(
      "the log has no outages of a service; name the service with --of, or use quorate fit for hosts and devices",
    );
  const { firstService } = new Parts(model);
  const services = covered.flatMap((i) => subjects[i].parts.map((part) => part - firstService));
  const evidence = {
    ...evidenceOf(observation, covered),
    shortest: options.shortest,
    step: outageLog.isSampled ? outageLog.resolution : 0,
  };
  const pool = new DesignPool(options);
  const sample = await sampleOutages(new TrialRunner(pool, options), model, services, options.seed).finally(
    () => pool.close(),
  );
  const incidents = asLogged(sample);
  const factors = posteriorFactors(incidents, evidence);
  const [rates, times] = [factors.rates, factors.times].map((range) => factorAt(range, 0.5));
  if (!sample.some(({ order }) => order > 0) || !(Math.max(rates, times) <= FACTOR_MAX))
    throw new UsageError(
      `${resolved.source.fileName} cannot explain the log with failures up to ${FACTOR_MAX} times as frequent or as long; ${ADD_CAUSES}, or filter the log with --where`,
    );
  const stated = statedFactors(resolved);
  const ignored = logged.filter((i) => !covered.includes(i)).map((i) => subjects[i].name);
  const frequency = incidents.reduce(
    (sum, outage) => sum + (durationAt(outage, 1) < options.shortest ? 0 : outage.frequency),
    0,
  );
  return {
    period,
    outages: { observed: evidence.outages, timed: evidence.timed, expected: frequency * evidence.exposure },
    factors,
    services: covered.map((i) => {
      const index = subjects[i].parts[0] - firstService;
      const own = sample.filter(({ service }) => service === index);
      const [before, after] = [stated, factors].map((ranges) =>
        predictYear(own, ranges, model.services[index]),
      );
      return { name: model.services[index].name, before, after };
    }),
    notes: [
      rates > SITE_FACTORS.rates &&
        `Few sites fail so much more often than their scenario; ${ADD_CAUSES}, if it lacks any.`,
      resolved.scenario.siteFactors &&
        "These factors replace those of the scenario, so the log should cover the earlier period too.",
      ignored.length > 0 &&
        `Only outages of services count. Use quorate fit for ${nameList(ignored, 3, " and ")}.`,
      ...observation.notes,
    ].flatMap((note) => note || []),
  };
}

/** A log without names is about the scenario's only service with an SLO, or else its only service. */
function impliedServices({ services }: Model, outageLog: Log): string[] | undefined {
  if (namesIn(outageLog).some((name) => name !== "")) return undefined;
  const choices = [
    services.filter(hasObjective),
    services.filter(({ name }) => !isManagementPlaneName(name)),
  ];
  return choices.find(({ length }) => length === 1)?.map(({ name }) => name);
}

/** Counts outages that begin together as one incident, with the duration of the longest. */
function evidenceOf(observation: Observation, covered: readonly number[]): Omit<LogEvidence, "shortest"> {
  const { outages, given, subjects, view } = observation;
  const [incidents, fixed] = [outages, given].map((spans) =>
    failuresAmong(covered.flatMap((i) => spans[i]).sort((a, b) => a.start - b.start)),
  );
  const logs = incidents.flatMap((spans) => {
    // A log with dates but no times of day has no durations.
    const known = spans.filter(({ isEndGuessed }) => !isEndGuessed && view.resolution < DAY);
    return known.length === 0 ? [] : log(Math.max(1, ...known.map(({ start, end }) => end - start)));
  });
  const moments = momentsOf(Float64Array.from(logs));
  return {
    exposure:
      covered.reduce((sum, i) => sum + exposureOf(observation, i) / subjects[i].parts.length, 0) /
      covered.length,
    outages: incidents.length - fixed.length,
    timed: logs.length,
    logMean: moments.mean,
    logVariance: logs.length > 1 ? variance(moments) : 0,
  };
}

/** Groups simulated outages like those of the log. */
export function asLogged(sample: readonly ScalableOutage[]): ScalableOutage[] {
  return grouped(sample, ({ incident }) => incident).flatMap(([, outages]) => {
    const spans = outages.map((cause) => ({ part: 0, start: cause.start, end: durationAt(cause, 1), cause }));
    return failuresAmong(spans.sort((a, b) => a.start - b.start)).map(
      (together) => together.sort((a, b) => b.end - a.end)[0].cause,
    );
  });
}

function statedFactors({ scenario, asWritten }: Resolved): SiteFactors<FactorRange> {
  const [low, high] = [0.05, 0.95].map(
    (level) =>
      (scenario.siteFactors && readScenario(asWritten, { levelOf: () => level }).scenario.siteFactors) ?? {
        rates: 1,
        times: 1,
      },
  );
  return { rates: [low.rates, high.rates], times: [low.times, high.times] };
}
