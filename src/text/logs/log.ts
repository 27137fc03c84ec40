/** A log of outages, whatever wrote it. Times in s since 1970. */
import type { NamedBy } from "./problems.ts";
import type { DateOrder } from "./times.ts";
import type { Zone } from "./zones.ts";

export interface Log {
  /** At least one, unless parts are `watched`; in the order of their starts. */
  readonly entries: readonly Entry[];
  /** What was read from where. */
  readonly columns: readonly Column[];
  /** The earliest and the latest time in it. */
  readonly first: number;
  readonly last: number;
  /** Its times are whole multiples of this, s. */
  readonly resolution: number;
  /** It is what a monitor saw each time it looked, planned work included; else it is what somebody took for an incident. */
  readonly isSampled: boolean;
  /** By name: when parts were looked at, those that never failed too. Few logs know. */
  readonly watched?: ReadonlyMap<string, Period>;
  /** What was skipped or has no end; and what was taken for granted. Neither quotes the file. */
  readonly notes: readonly string[];
  readonly assumed: readonly string[];
}

export interface Period {
  readonly from: number;
  readonly until: number;
}

export interface Entry {
  /** As it is spelled there; empty in a log that names no parts. */
  readonly part: string;
  readonly start: number;
  /** Infinity: it is still open. */
  readonly end: number;
  /** Empty unless the log says. */
  readonly cause: string;
}

export interface Column {
  readonly role: string;
  readonly name: string;
  /** Found by its name rather than told. */
  readonly isGuessed: boolean;
}

/** What a person can say of a log; all but who named it is found out otherwise. */
export interface LogOptions {
  readonly namedBy: NamedBy;
  /** Names of columns; `part` is a label of Prometheus too. */
  readonly part?: string;
  readonly start?: string;
  readonly end?: string;
  readonly cause?: string;
  /** Of times that do not say theirs. */
  readonly zone?: Zone;
  readonly dates?: DateOrder;
  /** A row without a host is of the service that it names. */
  readonly withServices?: boolean;
}

/** `3 rows` */
export function counted(count: number, one: string, several = `${one}s`): string {
  return `${count.toLocaleString("en-US")} ${count === 1 ? one : several}`;
}

/** From the earlier beginning to the later end. */
export function spanning(one: Period, other: Period = one): Period {
  return { from: Math.min(one.from, other.from), until: Math.max(one.until, other.until) };
}
