/** What a model expects for the period of a log, against what happened. */
import type { History } from "../../../workers/backtest-task.ts";
import type { Model } from "../../model/model.ts";
import { WITHIN_RANGE } from "../../scenario/uncertainty/range.ts";
import { log1p } from "../../statistics/numerics/elementary.ts";
import { poissonRateInterval } from "../../statistics/rate.ts";
import { type Surprise, surprises } from "../../statistics/surprise.ts";
import { failuresAmong, figuresOf, MEASURES, type Measure } from "../../text/logs/figures.ts";
import type { Log, Period } from "../../text/logs/log.ts";
import { type Beginning, beginningsInLog, tally } from "./beginnings.ts";
import { type HistoryOptions, historiesOf, setupOf } from "./histories.ts";
import { type Coverage, type Observation, observe } from "./observation.ts";
import type { Subject } from "./subjects.ts";

export type BacktestOptions = Coverage & HistoryOptions;

export interface Backtest {
  readonly period: Period;
  readonly histories: number;
  /** Those that the log says something of. */
  readonly subjects: readonly TestedSubject[];
  /** That a log of the model itself is as far off as this one, in any figure. */
  readonly chance: number;
  readonly isAlarm: boolean;
  readonly shortest: number;
  readonly withPlanned: boolean;
  readonly notes: readonly string[];
}

export interface TestedSubject extends Subject {
  readonly figures: readonly TestedFigure[];
  /** Mean time between the failures of each part that would fit the log, s, of all causes together. */
  readonly mtbf: Range;
  readonly began: { readonly inLog: readonly Beginning[]; readonly inModel: readonly Beginning[] };
}

export interface TestedFigure extends Surprise {
  readonly measure: Measure;
  readonly had: number;
  /** What `EXPECTED` of all histories keep to, and their mean; NaN if none has such a figure. */
  readonly expected: Range & { readonly mean: number };
  readonly isAlarm: boolean;
  /** Of counts and medians: so many times the model's rates or durations would fit. */
  readonly factor: Range | undefined;
}

export interface Range {
  readonly lower: number;
  readonly upper: number;
}

/** At most this share of the logs of a model that is right raise any alarm. */
export const FALSE_ALARMS = 0.05;
export const EXPECTED = 0.95;

/** UsageError when the log says nothing of the model. */
export async function backtest(model: Model, log: Log, options: BacktestOptions): Promise<Backtest> {
  const observation = observe(model, log, options);
  const setup = setupOf(model, observation, options);
  const histories = await historiesOf(setup, options);
  const { period, notes, withPlanned } = observation;
  const { shortest } = options;
  return {
    period,
    histories: histories.length,
    ...judged(observation, histories),
    shortest,
    withPlanned,
    notes,
  };
}

/** The log among the histories that are made for it. */
export function judged(observation: Observation, histories: readonly History[]) {
  const { subjects, outages, isOfAll } = observation;
  const rows = [outages.flatMap(figuresOf), ...histories.map(({ figures }) => figures)];
  const columns = subjects.flatMap(({ parts }, subject) => {
    const valuesOf = (measure: Measure) =>
      Float64Array.from(rows, (row) => row[subject * MEASURES.length + MEASURES.indexOf(measure)]);
    const counts = valuesOf("count");
    // A history is judged as the log is: by what it names.
    const isTried = (row: number) => isOfAll || counts[row] > 0;
    const measures = MEASURES.filter((one) => parts.length > 1 || (one !== "together" && one !== "most"));
    return measures.map((measure) => ({ subject, measure, values: valuesOf(measure), isTried }));
  });
  const found = surprises(
    columns.map(({ measure, values, isTried }) => ({ values: values.map(unskewed(measure)), isTried })),
  );
  const tried = columns.map((one, i) => ({ ...one, ...found[i] })).filter((one) => !Number.isNaN(one.chance));
  const tested = [...new Set(tried.map(({ subject }) => subject))].map((subject): TestedSubject => {
    const given = failuresAmong(observation.given[subject]).length;
    const { lower, upper } = poissonRateInterval(
      failuresAmong(outages[subject]).length - given,
      1,
      WITHIN_RANGE,
    );
    const exposure = exposureOf(observation, subject);
    return {
      ...subjects[subject],
      figures: tried
        .filter((one) => one.subject === subject)
        .map((one) => figureOf(one, given, { lower, upper })),
      mtbf: { lower: exposure / upper, upper: exposure / lower },
      began: {
        inLog: beginningsInLog(observation, subject),
        inModel: tally(histories.flatMap(({ causes }) => causes[subject])),
      },
    };
  });
  const chance = tried.reduce((least, { chanceOfAny }) => Math.min(least, chanceOfAny), 1);
  return { subjects: tested, chance, isAlarm: chance <= FALSE_ALARMS };
}

function unskewed(measure: Measure): (value: number) => number {
  return measure === "median" || measure === "total" ? log1p : Math.sqrt;
}

/** `failures` is how many would be expected by rates that fit, besides so many `given` ones. */
function figureOf(
  { measure, values, chance, chanceOfAny }: Surprise & { measure: Measure; values: Float64Array },
  given: number,
  failures: Range,
): TestedFigure {
  const had = values[0];
  const sorted = values.subarray(1).filter(Number.isFinite).sort();
  const mean = sorted.reduce((sum, value) => sum + value, 0) / sorted.length;
  const typical = within(sorted, WITHIN_RANGE);
  const factors: Partial<Record<Measure, Range>> = {
    count: { lower: failures.lower / (mean - given), upper: failures.upper / (mean - given) },
    median: { lower: had / typical.upper, upper: had / typical.lower },
  };
  const factor = factors[measure];
  return {
    measure,
    had,
    expected: { ...within(sorted, EXPECTED), mean },
    chance,
    chanceOfAny,
    isAlarm: chanceOfAny <= FALSE_ALARMS,
    factor: factor && factor.upper > 0 && factor.upper < Infinity ? factor : undefined,
  };
}

/** The middle of values in order that holds at least this share of them. */
function within(sorted: Float64Array, share: number): Range {
  const outside = Math.floor((sorted.length * (1 - share)) / 2);
  return { lower: sorted[outside] ?? Number.NaN, upper: sorted[sorted.length - 1 - outside] ?? Number.NaN };
}

/** How long all parts of a subject together were looked at and worked, s. */
function exposureOf({ subjects, view, outages }: Observation, subject: number): number {
  const periods = subjects[subject].parts.flatMap((part) => view.parts.get(part) ?? []);
  const watched = periods.reduce((sum, { from, until }) => sum + Math.max(0, until - from), 0);
  return Math.max(0, watched - outages[subject].reduce((sum, { start, end }) => sum + end - start, 0));
}
