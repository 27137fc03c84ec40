/** Reads the recorded outages of a script from their log. */
import type { Log } from "../../text/logs/log.ts";
import { LogError } from "../../text/logs/problems.ts";
import { readLog } from "../../text/logs/read.ts";
import { momentOf, UTC, zoneCalled } from "../../text/logs/zones.ts";
import type { Finding } from "../schema/given.ts";
import type { OutageRecord as Given } from "../schema/script.ts";

export interface OutageRecord {
  /** That of its file. */
  readonly name: string;
  readonly given: Given;
  readonly log: Log;
  /** When it was kept, in the times of the log, s. */
  readonly from: number;
  readonly until: number;
}

/** The record, or what is wrong with the text of its file. */
export function readOutages(given: Given, text: string): OutageRecord | Finding[] {
  const { file, part, start, end, dates } = given;
  const wrong = (message: string): Finding => ({ path: ["script", "file"], message: `${file}:${message}` });
  const zone = given.zone === undefined ? undefined : zoneCalled(given.zone);
  let log: Log;
  try {
    log = readLog(text, { namedBy: "scenario", part, start, end, zone, dates });
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    return error.problems.map(({ line, column, message }) => wrong(`${line}:${column} ${message}`));
  }
  if (!log.columns.some(({ role }) => role === "part"))
    return [
      wrong(
        '1:1 no column has a usual name for the failed component ("host", "cmdb_ci"); specify the column with part: NAME',
      ),
    ];
  return {
    name: file.slice(file.lastIndexOf("/") + 1).replace(/\.(csv|json)$/, ""),
    given,
    log,
    from: given.from === undefined ? log.first : momentOf(given.from, zone ?? UTC),
    until: given.until === undefined ? log.last : momentOf(given.until, zone ?? UTC),
  };
}
