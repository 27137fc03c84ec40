/** The format-independent representation of an outage log. Times are in seconds since the Unix epoch. */
import type { OutageLogPathOrigin } from "./problems.ts";
import type { DateOrder } from "./times.ts";
import type { TimeZone } from "./zones.ts";

export interface ParsedOutageLog {
  /**
   * The outages, sorted by start time. The list can be empty only if the log records its monitored periods in
   * `watched`, or if the reader was given a `period`.
   */
  readonly entries: readonly OutageLogEntry[];
  /** The columns from which the start, end, component and cause were read. */
  readonly columns: readonly OutageLogColumn[];
  /** `first` and `last` are the earliest and the latest time in the log, in seconds since the Unix epoch. */
  readonly first: number;
  readonly last: number;
  /** The granularity of the log's timestamps, in seconds. */
  readonly resolution: number;
  /**
   * True if the log consists of periodic samples from a monitoring system, so that it includes planned
   * downtime. False if it holds only what someone recorded as an incident.
   */
  readonly isSampled: boolean;
  /**
   * The periods in which monitoring saw each component up and down, keyed by component name. Components that
   * never failed are included. Most log formats lack this information.
   */
  readonly watched?: ReadonlyMap<string, UpAndDownPeriods>;
  /**
   * Messages about skipped rows and open outages. The next field, `assumed`, lists the assumptions made in
   * parsing the log. If a scenario gave the log's path, the only text that either list quotes from the log is
   * column and component names.
   */
  readonly notes: readonly string[];
  readonly assumed: readonly string[];
}

export interface Period {
  readonly from: number;
  readonly until: number;
}

/** The sorted periods in which a component was seen up and seen down. All other time is unobserved. */
export interface UpAndDownPeriods {
  readonly up: readonly Period[];
  readonly down: readonly Period[];
}

export interface OutageLogEntry {
  /** The name of the component as the log spells it, or an empty string if the log names no components. */
  readonly part: string;
  readonly start: number;
  /** The end of the outage in seconds since the Unix epoch, or Infinity if it is still open. */
  readonly end: number;
  /** The root cause of the outage, or an empty string if the log gives none. */
  readonly cause: string;
  /** True if the duration is unknown, so that `end` is an estimate from the log's median duration. */
  readonly isEndGuessed?: true;
}

export interface OutageLogColumn {
  readonly role: string;
  readonly name: string;
  /** True if the column was detected from its name rather than specified by the user. */
  readonly isGuessed: boolean;
}

/**
 * The options for reading an outage log. `namedBy` says whether the log's path came from the command line or
 * a scenario. The other options are detected or have a default if omitted.
 */
export interface OutageLogOptions {
  readonly namedBy: OutageLogPathOrigin;
  /**
   * The name of the log column (or Prometheus label) that identifies the component. `start`, `end` and
   * `cause` name the other columns to read.
   */
  readonly part?: string;
  readonly start?: string;
  readonly end?: string;
  readonly cause?: string;
  /** The time zone of timestamps that do not specify one. */
  readonly zone?: TimeZone;
  readonly dates?: DateOrder;
  /** The step of the Prometheus range query, in seconds. */
  readonly step?: number;
  /** If true, a row that names no host counts as an outage of the service that it names. */
  readonly withServices?: boolean;
  readonly where?: readonly RowCondition[];
  /**
   * Whether an outage without an end time is still ongoing or has an unknown duration. The default is
   * "ongoing".
   */
  readonly missingEnd?: "ongoing" | "unknown";
  /** The observation period. If both `from` and `until` are given, a log without outages is valid. */
  readonly period?: Partial<Period>;
}

/** Keeps the rows whose `column` has one of `values`, ignoring case, or drops them if `isNegated`. */
export interface RowCondition {
  readonly column: string;
  readonly values: readonly string[];
  readonly isNegated: boolean;
}
