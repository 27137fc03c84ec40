/** What can be said of a log, the same for `fit` and `backtest`. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { LogOptions, Period } from "../../text/logs/log.ts";
import { DATE_ORDERS, type LogTime, orderOf, parseTime } from "../../text/logs/times.ts";
import { momentOf, UTC, ZONE_EXAMPLES, type Zone, zoneCalled } from "../../text/logs/zones.ts";
import { UsageError } from "../../usage-error.ts";

export interface LogArguments extends Pick<LogOptions, "start" | "end" | "part" | "zone" | "dates"> {
  readonly from?: LogTime;
  readonly until?: LogTime;
}

/** `from` is what the beginning means to the command. */
export function addLogOptions(command: Command, from: string): Command {
  return command
    .option("--from <time>", from, parseMoment)
    .option("--until <time>", "end of the observation period (default: last time in the log)", parseMoment)
    .option("--start <column>", "column with the start time of each outage")
    .option("--end <column>", "column with the end time; an empty cell means ongoing")
    .option("--part <column>", "column or Prometheus label that names the component")
    .option("--zone <zone>", "time zone of times that have none (default: UTC)", parseZone)
    .addOption(
      new Option("--dates <order>", "read 03/01 as March 1 (us) or January 3 (european)").choices(
        DATE_ORDERS,
      ),
    );
}

export function logOptionsOf({ start, end, part, zone, dates }: LogArguments): LogOptions {
  return { namedBy: "command", start, end, part, zone, dates };
}

/** The ends that were told, s since 1970. */
export function periodOf({ zone = UTC, ...told }: LogArguments): Partial<Period> {
  const [from, until] = [told.from, told.until].map((time) => time && momentOf(time, zone));
  if (from !== undefined && until !== undefined && until <= from)
    throw new UsageError("--until must be later than --from");
  return { from, until };
}

function parseMoment(text: string): LogTime {
  const order = orderOf(text) ?? "us";
  // A year alone would be so many seconds.
  const time = order === "either" || /^\d{4}$/.test(text) ? undefined : parseTime(text, order);
  if (time === undefined)
    throw new InvalidArgumentError("Use a date or time such as 2026-03-01 or 2026-03-01T12:00Z.");
  return time;
}

function parseZone(text: string): Zone {
  const zone = zoneCalled(text);
  if (zone === undefined) throw new InvalidArgumentError(`Use a time zone such as ${ZONE_EXAMPLES}.`);
  return zone;
}
