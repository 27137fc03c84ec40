/** A log in the terms of a model: which of its parts were looked at, when, and what was seen. */

import type { Model } from "../../model/model.ts";
import { formatMoment } from "../../text/format/moment.ts";
import { hostSpellings } from "../../text/host-names.ts";
import { type Span, seen, TOGETHER, type View } from "../../text/logs/figures.ts";
import type { Log, Period } from "../../text/logs/log.ts";
import { namesIn, type Outages, outagesByPart } from "../../text/logs/outages.ts";
import { partFinder, renaming } from "../../text/logs/part-names.ts";
import { someQuoted } from "../../text/logs/problems.ts";
import { DAY, YEAR } from "../../text/units.ts";
import { UsageError } from "../../usage-error.ts";
import { partsByName, type Subject, subjectsCalled, subjectsOf } from "./subjects.ts";

/** What a person can say of what a log holds. */
export interface Coverage extends Partial<Period> {
  /** What it is a log of; unless given, of what it names. */
  readonly of?: readonly string[];
  /** What the scenario calls otherwise. */
  readonly names: Readonly<Record<string, string>>;
  /** Shorter outages are not in it for sure, s. */
  readonly shortest: number;
  /** Whether it has what was out for planned work; a monitor's has unless given. */
  readonly planned?: boolean;
}

export interface Observation {
  /** s since 1970; all other times are from its beginning. */
  readonly period: Period;
  readonly subjects: readonly Subject[];
  /** The log is known to be of all `subjects`, so that it says something of one by not naming it. */
  readonly isOfAll: boolean;
  readonly view: View;
  readonly withPlanned: boolean;
  /** What is shorter left no entry, s, where the clock of the log is too coarse to tell. */
  readonly unnoticed: number;
  /** By subject: its outages, and those of them by which the period is known. */
  readonly outages: readonly (readonly Span<string>[])[];
  readonly given: readonly (readonly Span<string>[])[];
  /** Rows that name a change of the scenario, such as its deployments. */
  readonly changes: readonly (Period & { readonly name: string })[];
  readonly notes: readonly string[];
}

/** s */
const PERIOD_MAX = 100 * YEAR;

/** UsageError when the log says nothing of the model. */
export function observe(model: Model, log: Log, coverage: Coverage): Observation {
  const all = subjectsOf(model);
  const told = coverage.of && subjectsCalled(all, coverage.of);
  const renamed = renaming(coverage.names);
  const outages = outagesByPart(log, partOf(model, log, told, renamed));
  const findChange = partFinder(model.changes.map(({ name }) => name));
  const changeOf = new Map(
    outages.unknown.map((name) => [name, model.changes[findChange(renamed(name)) ?? -1]]),
  );
  const unknown = outages.unknown.filter((name) => changeOf.get(name) === undefined);
  if (outages.byPart.size === 0) {
    const remedy =
      "specify --of hosts if they are all hosts, or map each name, as in --name esx07=prod/esx-07";
    throw new UsageError(
      `none of the names in the log matches the scenario: ${someQuoted(outages.unknown)}; ${remedy}`,
    );
  }
  const subjects = subjectsIn(told ?? all, outages, told !== undefined);
  const { period, counted } = periodOf(log, coverage, outages, subjects);
  const view = viewOf(log, coverage, subjects, outages.watched, period, counted);
  // Days are not all as long where clocks are put forward.
  const onClock = (time: number) =>
    view.origin + view.resolution * Math.round((time - period.from - view.origin) / view.resolution);
  const spans = [...outages.byPart].flatMap(([part, own]) =>
    own.map(({ start, end, cause }) => ({ part, start: onClock(start), end: onClock(end), cause })),
  );
  const everything = { from: period.from, until: period.until + (coverage.until === undefined ? 1 : 0) };
  const observed = seen(spans, viewOf(log, coverage, subjects, outages.watched, period, everything));
  const isOfAll = told !== undefined || outages.watched !== undefined;
  if (!isOfAll && observed.every(({ length }) => length === 0))
    throw new UsageError(
      "--from, --until and --shortest exclude every outage in the log; to test a period without outages, use --of to specify what the log covers",
    );
  const isGiven = ({ start }: Span<string>) =>
    start + period.from < counted.from || start + period.from >= counted.until;
  return {
    period,
    subjects,
    isOfAll,
    view,
    withPlanned: coverage.planned ?? log.isSampled,
    unnoticed: coverage.shortest - view.shortest,
    outages: observed,
    given: observed.map((own) => own.filter(isGiven)),
    changes: log.entries.flatMap(({ part, start, end }) => {
      const [name, from] = [changeOf.get(part)?.name, start - period.from];
      return name === undefined ? [] : [{ name, from, until: end === Infinity ? from : end - period.from }];
    }),
    notes: [
      ...log.notes,
      ...outages.notes,
      ...(unknown.length > 0
        ? [`Ignored names that are not in the scenario (map them with --name): ${someQuoted(unknown)}.`]
        : []),
      ...(counted.from > period.from || counted.until < period.until ? [BY_OUTAGES] : []),
    ],
  };
}

const BY_OUTAGES =
  "The observation period was inferred from the outages in the log. Specify --from and --until to include the time before the first outage and after the last.";

/**
 * What finds the parts of a log. If the scenario knows none of its names, and it is said to be of one subject, they are dealt out to
 * the parts of that: these are counted together, so it does not matter which is which.
 */
function partOf(
  model: Model,
  log: Log,
  told: readonly Subject[] | undefined,
  renamed: (name: string) => string,
) {
  const byName = partsByName(model);
  const find = (name: string) => byName(renamed(name));
  const names = namesIn(log);
  const { name: subject = "", parts = [] } = told?.length === 1 ? told[0] : {};
  if (!log.columns.some(({ role }) => role === "part") && parts.length !== 1)
    throw new UsageError(
      "the log has no component column; specify the column with --part, or a single service with --of",
    );
  if (parts.length === 0 || names.some((name) => find(name) !== undefined)) return find;
  const spellings = hostSpellings(names);
  const dealt = new Map([...new Set(spellings.values())].map((name, i) => [name, parts[i]]));
  if (dealt.size > parts.length)
    throw new UsageError(
      `--of ${subject}: the log names ${dealt.size} components, but the scenario has only ${parts.length}`,
    );
  return (name: string) => dealt.get(spellings.get(name) ?? name);
}

/** Each with the parts that were watched, if that is known. Instances only of a log that has any: they are lost with every host. */
function subjectsIn(
  subjects: readonly Subject[],
  { byPart, watched }: Outages<number>,
  areTold: boolean,
): Subject[] {
  const hasInstances = subjects.some(
    ({ kind, parts }) => kind === "instance" && parts.some((one) => byPart.has(one)),
  );
  const left = subjects
    .filter(({ kind }) => areTold || hasInstances || kind !== "instance")
    .map((subject) => ({ ...subject, parts: subject.parts.filter((part) => watched?.has(part) ?? true) }))
    .filter(({ parts }) => parts.length > 0);
  if (left.length === 0) throw new UsageError("--of: the log has no samples for the specified components");
  return left;
}

/**
 * The period, and the part of it in which outages may or may not have begun. Where only its first and last outages tell the period,
 * these were bound to be in it: what is tested is what lies between them.
 */
function periodOf(
  log: Log,
  told: Partial<Period>,
  { byPart, watched }: Outages<number>,
  subjects: readonly Subject[],
) {
  const starts = subjects
    .flatMap(({ parts }) => parts.flatMap((part) => byPart.get(part) ?? []))
    .map(({ start }) => start)
    .filter((start) => start >= (told.from ?? start) && start <= (told.until ?? start))
    .sort((a, b) => a - b);
  const known =
    watched === undefined ? told : { from: told.from ?? log.first, until: told.until ?? log.last };
  const period = { from: known.from ?? starts[0], until: known.until ?? log.last };
  const margin = Math.max(TOGETHER, log.resolution);
  const counted = {
    from: known.from ?? starts[0] + margin,
    until: known.until ?? starts[starts.length - 1] - TOGETHER + 1,
  };
  if (!(counted.from < counted.until)) {
    const has = `the log runs from ${formatMoment(log.first)} to ${formatMoment(log.last)}`;
    throw new UsageError(`the observation period is empty or unknown (${has}); specify --from and --until`);
  }
  if (period.until - period.from > PERIOD_MAX)
    throw new UsageError(
      `the observation period starts at ${formatMoment(period.from)} and is longer than 100 years; specify a later --from`,
    );
  return { period, counted };
}

function viewOf(
  { first, resolution, isSampled }: Log,
  { shortest }: Coverage,
  subjects: readonly Subject[],
  watched: Outages<number>["watched"],
  { from, until }: Period,
  counted: Period,
): View {
  const parts = subjects.flatMap((own, subject) =>
    own.parts.map((part) => {
      const times = watched?.get(part) ?? counted;
      const [begin, end] = [Math.max(times.from, counted.from), Math.min(times.until, counted.until)];
      return [part, { subject, from: begin - from, until: end - from }] as const;
    }),
  );
  return {
    subjects: subjects.length,
    parts: new Map(parts),
    until: until - from,
    // Dates alone do not tell what was short.
    shortest: resolution === DAY && !isSampled ? 0 : shortest,
    origin: first - from,
    resolution,
  };
}
