/**
 * Maps an outage log onto a model: which components were observed, for what period, and with which outages.
 */

import type { Model } from "../../model/model.ts";
import type { OutageLogOptions, ParsedOutageLog, Period } from "../../scenario/logs/log.ts";
import {
  componentNamesInOutageLog,
  futurePeriodNotes,
  type GroupedComponentOutages,
  outagesByComponent,
  unobservedTimeNotes,
} from "../../scenario/logs/outages.ts";
import { componentIndexFinder, outageLogNameTranslator } from "../../scenario/logs/part-names.ts";
import { clipPeriods } from "../../scenario/logs/periods.ts";
import { quoteFirstNames } from "../../scenario/logs/problems.ts";
import {
  type OutageLogCoverage,
  type OutageSpan,
  outagesAsLogged,
  SAME_FAILURE_WINDOW,
} from "../../scenario/logs/statistics.ts";
import { formatUtcTime } from "../../text/format/moment.ts";
import { canonicalHostNames } from "../../text/host-names.ts";
import { DAY, YEAR } from "../../text/units.ts";
import { UsageError } from "../../usage-error.ts";
import {
  type BacktestSubject,
  backtestSubjectsNamed,
  backtestSubjectsOf,
  componentLookupFor,
} from "./subjects.ts";

/** The user's description of what an outage log covers. */
export interface OutageLogCoverageOptions extends Partial<Period>, Pick<OutageLogOptions, "missingEnd"> {
  /**
   * The names of the subjects (groups of components) that the log covers. The default is every subject that
   * the log mentions.
   */
  readonly of?: readonly string[];
  /** A map from names in the log to the names that the scenario uses. */
  readonly names: Readonly<Record<string, string>>;
  /** The duration in seconds below which outages may be missing from the log. */
  readonly shortest: number;
  /**
   * Whether the log includes planned outages. By default, this is true only for logs sampled by a monitoring
   * system.
   */
  readonly planned?: boolean;
}

export interface MappedOutageLog {
  /** The observation period, in seconds since the Unix epoch. All other times are relative to its start. */
  readonly period: Period;
  readonly subjects: readonly BacktestSubject[];
  /**
   * Whether the log is known to cover every group of components in `subjects`, so that a group without log
   * entries had no outages.
   */
  readonly coversAll: boolean;
  readonly view: OutageLogCoverage;
  readonly withPlanned: boolean;
  /** Whether any outage has no end, and so counts as ongoing. */
  readonly hasOpenEnds?: boolean;
  /**
   * The longest simulated outage that is dropped, in seconds, to imitate a log that omits short outages. It
   * is nonzero only if the log has dates but no times of day. Otherwise durations are known, so a later step
   * removes short outages from both the real and the simulated logs.
   */
  readonly unnoticed: number;
  /** The observed outages of each subject (group of components). */
  readonly outages: readonly (readonly OutageSpan<string>[])[];
  /**
   * For each group of components in the backtest, the logged outages from which the start or end of the
   * observation period was inferred. The period contains them by construction, so the test treats them as
   * fixed rather than random.
   */
  readonly given: readonly (readonly OutageSpan<string>[])[];
  /** The log entries that name one of the scenario's planned changes, such as a deployment. */
  readonly changes: readonly (Period & { readonly name: string })[];
  readonly notes: readonly string[];
}

/** The longest observation period that is accepted, in seconds. */
const PERIOD_MAX = 100 * YEAR;

/** Maps `log` onto the components of `model`. Throws a UsageError if the log has no data about them. */
export function mapOutageLogToModel(
  model: Model,
  log: ParsedOutageLog,
  coverage: OutageLogCoverageOptions,
): MappedOutageLog {
  const allSubjects = backtestSubjectsOf(model);
  const specified = coverage.of && backtestSubjectsNamed(allSubjects, coverage.of);
  const isEmpty = componentNamesInOutageLog(log).length === 0;
  if (isEmpty && specified === undefined)
    throw new UsageError(
      "the log has no outages, so it does not show what it covers; specify that with --of",
    );
  const renamed = outageLogNameTranslator(coverage.names);
  const outages = outagesByComponent(log, isEmpty ? () => undefined : partOf(model, log, specified, renamed));
  const findChange = componentIndexFinder(model.changes.map(({ name }) => name));
  const changeOf = new Map(
    outages.unknown.map((name) => [name, model.changes[findChange(renamed(name)) ?? -1]]),
  );
  const unknown = outages.unknown.filter((name) => changeOf.get(name) === undefined);
  if (outages.byPart.size === 0 && !isEmpty) {
    const advice =
      "specify --of hosts if they are all hosts, or map each name, as in --name esx07=prod/esx-07";
    throw new UsageError(
      `none of the names in the log matches the scenario: ${quoteFirstNames(outages.unknown)}; ${advice}`,
    );
  }
  const subjects = subjectsIn(specified ?? allSubjects, outages, specified !== undefined);
  const { period, counted } = periodOf(log, coverage, outages, subjects);
  const view = viewOf(log, coverage, subjects, outages.watched, period, counted);
  if ([...view.parts.values()].every(({ periods }) => periods.length === 0))
    throw new UsageError(
      "no component of the scenario has an up sample in the observation period; check --from, --until and --of",
    );
  const onClock = clockOf(log, period);
  const spans = [...outages.byPart].flatMap(([part, partOutages]) =>
    partOutages.map(({ start, end, cause, isEndGuessed }) => ({
      part,
      start: onClock(start),
      end: onClock(end),
      cause,
      ...(isEndGuessed && coverage.missingEnd === "unknown" && { isEndGuessed }),
    })),
  );
  const everything = { from: period.from, until: period.until + (coverage.until === undefined ? 1 : 0) };
  const observed = outagesAsLogged(
    spans,
    viewOf(log, coverage, subjects, outages.watched, period, everything),
  );
  const coversAll = specified !== undefined || outages.watched !== undefined;
  if (!coversAll && observed.every(({ length }) => length === 0))
    throw new UsageError(
      "--from, --until and --shortest exclude every outage in the log; to test a period without outages, use --of to specify what the log covers",
    );
  const isGiven = ({ start }: OutageSpan<string>) =>
    start + period.from < counted.from || start + period.from >= counted.until;
  return {
    period,
    subjects,
    coversAll,
    view,
    hasOpenEnds: spans.some(({ end }) => end === Infinity),
    withPlanned: coverage.planned ?? log.isSampled,
    unnoticed: coverage.shortest - view.shortest,
    outages: observed,
    given: observed.map((subjectOutages) => subjectOutages.filter(isGiven)),
    changes: log.entries.flatMap(({ part, start, end }) => {
      const [name, from] = [changeOf.get(part)?.name, start - period.from];
      return name === undefined ? [] : [{ name, from, until: end === Infinity ? from : end - period.from }];
    }),
    notes: [
      ...futurePeriodNotes(period.until),
      ...log.notes,
      ...outages.notes,
      ...unobservedTimeNotes(log, outages, period),
      ...(log.isSampled ? log.assumed : []),
      ...(unknown.length > 0
        ? [`Ignored names that are not in the scenario (map them with --name): ${quoteFirstNames(unknown)}.`]
        : []),
      ...(counted.from > period.from || counted.until < period.until ? [INFERRED_PERIOD_NOTE] : []),
    ],
  };
}

const INFERRED_PERIOD_NOTE =
  "The observation period was inferred from the outages in the log. Specify --from and --until to include the time before the first outage and after the last.";

/**
 * Returns a function that maps a name in the outage log to a component number. If the scenario knows none of
 * the names and the user chose exactly one group of components (`specified`), the names are assigned to that
 * group's components in order. The backtest pools the outages of a group, so it does not matter which name
 * goes to which component.
 */
function partOf(
  model: Model,
  log: ParsedOutageLog,
  specified: readonly BacktestSubject[] | undefined,
  renamed: (name: string) => string,
) {
  const byName = componentLookupFor(model);
  const find = (name: string) => byName(renamed(name));
  const names = componentNamesInOutageLog(log);
  const { name: subject = "", parts = [] } = specified?.length === 1 ? specified[0] : {};
  if (!log.columns.some(({ role }) => role === "part") && parts.length !== 1)
    throw new UsageError(
      "the log has no component column; specify the column with --part, or a single service with --of",
    );
  if (parts.length === 0 || names.some((name) => find(name) !== undefined)) return find;
  const spellings = canonicalHostNames(names);
  const assigned = new Map([...new Set(spellings.values())].map((name, i) => [name, parts[i]]));
  if (assigned.size > parts.length)
    throw new UsageError(
      `--of ${subject}: the log names ${assigned.size} components, but the scenario has only ${parts.length}`,
    );
  return (name: string) => assigned.get(spellings.get(name) ?? name);
}

/**
 * Restricts each subject (a group of components to test against the log) to its monitored components, if
 * those are known. Groups of instances are dropped unless the user specified them or the log mentions an
 * instance. Every host failure also takes instances down, so a log that mentions no instance evidently does
 * not cover instances.
 */
function subjectsIn(
  subjects: readonly BacktestSubject[],
  { byPart, watched }: GroupedComponentOutages<number>,
  areSpecified: boolean,
): BacktestSubject[] {
  const hasInstances = subjects.some(
    ({ kind, parts }) => kind === "instance" && parts.some((part) => byPart.has(part)),
  );
  const left = subjects
    .filter(({ kind }) => areSpecified || hasInstances || kind !== "instance")
    .map((subject) => ({ ...subject, parts: subject.parts.filter((part) => watched?.has(part) ?? true) }))
    .filter(({ parts }) => parts.length > 0);
  if (left.length === 0) throw new UsageError("--of: the log has no samples for the specified components");
  return left;
}

/**
 * Returns two time ranges. `period` is the time that the log covers, and `counted` is the part of `period` in
 * which the backtest counts outages. A period that is inferred from the first and last outages always
 * contains both, so only the time between those two outages is counted.
 */
function periodOf(
  log: ParsedOutageLog,
  specified: Partial<Period>,
  { byPart, watched }: GroupedComponentOutages<number>,
  subjects: readonly BacktestSubject[],
) {
  const starts = subjects
    .flatMap(({ parts }) => parts.flatMap((part) => byPart.get(part) ?? []))
    .map(({ start }) => start)
    .filter((start) => start >= (specified.from ?? start) && start <= (specified.until ?? start))
    .sort((a, b) => a - b);
  const known =
    watched === undefined
      ? specified
      : { from: specified.from ?? log.first, until: specified.until ?? log.last };
  const period = { from: known.from ?? starts[0], until: known.until ?? log.last };
  const margin = Math.max(SAME_FAILURE_WINDOW, log.resolution);
  const counted = {
    from: known.from ?? starts[0] + margin,
    until: known.until ?? starts[starts.length - 1] - SAME_FAILURE_WINDOW + 1,
  };
  if (!(counted.from < counted.until)) {
    const has = `the log runs from ${formatUtcTime(log.first)} to ${formatUtcTime(log.last)}`;
    throw new UsageError(`the observation period is empty or unknown (${has}); specify --from and --until`);
  }
  if (period.until - period.from > PERIOD_MAX)
    throw new UsageError(
      `the observation period starts at ${formatUtcTime(period.from)} and is longer than 100 years; specify a later --from`,
    );
  return { period, counted };
}

/**
 * Returns a function that converts a timestamp to the time since the start of `period`, rounded to the log's
 * resolution (such as whole days). Rounding is needed because daylight saving time makes some days longer or
 * shorter, and because raw samples of different series are taken at different moments.
 */
function clockOf({ first, resolution }: ParsedOutageLog, period: Period): (time: number) => number {
  return (time) => first - period.from + resolution * Math.round((time - first) / resolution);
}

function viewOf(
  log: ParsedOutageLog,
  { shortest }: OutageLogCoverageOptions,
  subjects: readonly BacktestSubject[],
  watched: GroupedComponentOutages<number>["watched"],
  period: Period,
  counted: Period,
): OutageLogCoverage {
  const { first, resolution, isSampled } = log;
  const { from, until } = period;
  const onClock = clockOf(log, period);
  const bounds = {
    from: counted.from - from,
    until: Math.min(counted.until, watched ? until : Infinity) - from,
  };
  const parts = subjects.flatMap((group, subject) =>
    group.parts.map((part) => {
      const monitored = watched?.get(part)?.map((p) => ({ from: onClock(p.from), until: onClock(p.until) }));
      return [part, { subject, periods: clipPeriods(monitored ?? [bounds], bounds) }] as const;
    }),
  );
  return {
    subjects: subjects.length,
    parts: new Map(parts),
    isMonitored: watched !== undefined,
    until: until - from,
    // A log with dates but no times of day does not reveal how long an outage lasted, so no minimum duration
    // is applied to it.
    shortest: resolution === DAY && !isSampled ? 0 : shortest,
    origin: first - from,
    resolution,
  };
}
