/** The state of a simulated site at one moment, and how it changes: plain data that can be sent, compared and drawn. */

/** What can be said of a part in a word. Domains, quorum groups and services are up or down. */
export const CONDITIONS = [
  // In service.
  "up",
  "slow",
  "isolated",
  "emptying",
  "migrating",
  // Out of service, from here on.
  "down",
  "booting",
  "maintenance",
  "absent",
  "cut-off",
  "stalled",
  // Of instances only: off on purpose; lost, and nobody has acted on it; waiting for its turn, a host, a person.
  "off",
  "lost",
  "queued",
  "stranded",
  "needs-people",
  "starting",
] as const;

export type Condition = (typeof CONDITIONS)[number];

export interface Moment {
  /** By part, as `Parts` numbers them: index into CONDITIONS. */
  readonly conditions: Uint8Array;
  /** By part: the host that an instance is on, or was on last; -1 for one that never ran, and for other parts. */
  readonly hosts: Int32Array;
}

/** A row for each time that a part became otherwise, in order. */
export interface MomentChanges extends Moment {
  /** s */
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
