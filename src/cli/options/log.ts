/** The options for reading an outage log, which `fit`, `backtest` and `calibrate` share. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Period, RowCondition } from "../../scenario/logs/log.ts";
import type { OutageLogTableOptions } from "../../scenario/logs/table.ts";
import {
  DATE_ORDERS,
  impliedDateOrder,
  type OutageLogTimestamp,
  parseLoggedTimestamp,
} from "../../scenario/logs/times.ts";
import {
  TIME_ZONE_EXAMPLES,
  type TimeZone,
  timeZoneNamed,
  UTC,
  zonedTimeToEpoch,
} from "../../scenario/logs/zones.ts";
import { UsageError } from "../../usage-error.ts";
import { parseDuration, parseUnitOfTime } from "./values.ts";

export interface OutageLogArguments
  extends Pick<
    OutageLogTableOptions,
    "start" | "end" | "duration" | "unit" | "part" | "zone" | "dates" | "step" | "where" | "missingEnd"
  > {
  readonly from?: OutageLogTimestamp;
  readonly until?: OutageLogTimestamp;
}

/**
 * Adds the log options to `command`. `fromHelp` is the help text of `--from`, whose meaning varies by
 * command, and `missingEnd` is the default of `--missing-end`.
 */
export function addOutageLogOptions(command: Command, fromHelp: string, missingEnd = "ongoing"): Command {
  return command
    .option("--from <time>", fromHelp, parseMoment)
    .option("--until <time>", "end of the observation period (default: last time in the log)", parseMoment)
    .option("--start <column>", "column with the start time of each outage, or the time of each event")
    .option("--end <column>", "column with the end time")
    .addOption(
      new Option(
        "--missing-end <meaning>",
        "whether an outage without an end is ongoing or of unknown duration",
      )
        .choices(["ongoing", "unknown"])
        .default(missingEnd),
    )
    .option(
      "--where <column=values>",
      "keep only such rows, as in severity=major,critical; != drops them (repeatable)",
      addCondition,
    )
    .option("--duration <column>", "column with the duration of each outage")
    .option(
      "-u, --unit <unit>",
      "unit of durations and times that are plain numbers: s, min, h, d or y",
      parseUnitOfTime,
    )
    .option("--part <column>", "column or Prometheus label that names the component")
    .option("--step <duration>", "step of the Prometheus query (default: inferred)", parseDuration)
    .option("--zone <zone>", "time zone of times that have none (default: UTC)", parseZone)
    .addOption(
      new Option("--dates <order>", "read 03/01 as March 1 (us) or January 3 (european)").choices(
        DATE_ORDERS,
      ),
    );
}

/**
 * The options that say which components and services an outage log covers, how it names them, and the
 * shortest outage that counts.
 */
export interface OutageLogCoverageArguments {
  readonly of?: readonly string[];
  readonly name?: Readonly<Record<string, string>>;
  readonly shortest: number;
}

/** Adds the options that relate a log to a scenario. */
export function addOutageLogCoverageOptions(command: Command, ofHelp: string): Command {
  return command
    .option("--of <names>", ofHelp, parseNames)
    .option("--name <theirs=ours>", "map a name in the log to a name in the scenario (repeatable)", addName)
    .addOption(
      new Option("--shortest <duration>", "ignore outages shorter than this")
        .argParser(parseDuration)
        .default(60, "1min"),
    );
}

export function outageLogOptionsOf(options: OutageLogArguments): OutageLogTableOptions {
  const { start, end, duration, unit, part, zone, dates, step, where, missingEnd } = options;
  return {
    namedBy: "command",
    start,
    end,
    duration,
    unit,
    part,
    zone,
    dates,
    step,
    where,
    missingEnd,
    period: outageLogPeriodOf(options),
  };
}

/** Returns the times of `--from` and `--until`, where they were given, in seconds since the Unix epoch. */
export function outageLogPeriodOf({ zone = UTC, ...bounds }: OutageLogArguments): Partial<Period> {
  const [from, until] = [bounds.from, bounds.until].map((time) => time && zonedTimeToEpoch(time, zone));
  if (from !== undefined && until !== undefined && until <= from)
    throw new UsageError("--until must be later than --from");
  return { from, until };
}

function parseMoment(text: string): OutageLogTimestamp {
  const order = impliedDateOrder(text) ?? "us";
  // Reject a bare year such as 2026, which would be read as a Unix timestamp.
  const time = order === "either" || /^\d{4}$/.test(text) ? undefined : parseLoggedTimestamp(text, order);
  if (time === undefined)
    throw new InvalidArgumentError("Use a date or time such as 2026-03-01 or 2026-03-01T12:00Z.");
  return time;
}

function parseZone(text: string): TimeZone {
  const zone = timeZoneNamed(text);
  if (zone === undefined) throw new InvalidArgumentError(`Use a time zone such as ${TIME_ZONE_EXAMPLES}.`);
  return zone;
}

function parseNames(text: string): string[] {
  return text.split(",").map((name) => name.trim());
}

function addName(text: string, names: Readonly<Record<string, string>> = {}): Record<string, string> {
  const at = text.lastIndexOf("=");
  if (at < 1 || at === text.length - 1)
    throw new InvalidArgumentError("Use LOG_NAME=SCENARIO_NAME, such as esx07=prod/esx-07.");
  return { ...names, [text.slice(0, at).trim()]: text.slice(at + 1).trim() };
}

function addCondition(text: string, conditions: readonly RowCondition[] = []): RowCondition[] {
  const [, column, operator, values] = /^(.+?)(!=|==?)(.*)$/.exec(text) ?? [];
  if (column === undefined) throw new InvalidArgumentError("Use COLUMN=VALUE, such as severity=outage.");
  return [...conditions, { column: column.trim(), values: parseNames(values), isNegated: operator === "!=" }];
}
