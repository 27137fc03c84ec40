/**
 * The visible state of all components at one moment, and its changes over time. It is plain data, so it can
 * be sent between threads, compared and drawn.
 */

/** The conditions that a part can be in. Domains, quorum groups and services are only ever up or down. */
export const CONDITIONS = [
  // A part in one of these conditions is in service.
  "up",
  "slow",
  "isolated",
  "emptying",
  "migrating",
  // A part in any of the following conditions is out of service.
  "down",
  "booting",
  "maintenance",
  "absent",
  "cut-off",
  "stalled",
  // These conditions apply only to instances. In order: powered off deliberately, lost and not yet acted on,
  // queued for restart, waiting for a host, waiting for a responder, and starting.
  "off",
  "lost",
  "queued",
  "stranded",
  "needs-people",
  "starting",
] as const;

export type Condition = (typeof CONDITIONS)[number];

/** The condition and location of every part at one moment. */
export interface Moment {
  /** For each part, numbered as in `Parts`, its condition as an index into `CONDITIONS`. */
  readonly conditions: Uint8Array;
  /**
   * For each instance, by part number, its current or most recent host. The entry is -1 for an instance that
   * has never run and for all other parts.
   */
  readonly hosts: Int32Array;
}

/** A columnar log with one row for each change of a part's condition or host, in time order. */
export interface MomentChanges extends Moment {
  /** The time of each change, in seconds. */
  readonly times: Float64Array;
  readonly parts: Int32Array;
}

export function conditionOf({ conditions }: Moment, part: number): Condition {
  return CONDITIONS[conditions[part]];
}

const DOWN = CONDITIONS.indexOf("down");

export function isInService({ conditions }: Moment, part: number): boolean {
  return conditions[part] < DOWN;
}
