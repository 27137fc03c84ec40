/**
 * The visible state of all components at one moment, and its changes over time. It is plain data, so it can
 * be sent between threads, compared and drawn.
 */

/**
 * The conditions that a component can be in. Failure domains, quorum groups and services are only ever up or
 * down.
 */
export const COMPONENT_CONDITIONS = [
  // A component counts as in service if it is "up", "slow", "isolated", "emptying" or "migrating".
  "up",
  "slow",
  "isolated",
  "emptying",
  "migrating",
  // A component counts as out of service if it is "down", "booting", "maintenance", "absent", "cut-off" or
  // "stalled".
  "down",
  "booting",
  "maintenance",
  "absent",
  "cut-off",
  "stalled",
  // The remaining conditions apply only to instances:
  // - "off": powered off deliberately.
  // - "lost": failed and not yet acted on.
  // - "queued": queued for restart.
  // - "stranded": waiting for a host.
  // - "needs-people": waiting for a person to intervene.
  // - "starting": starting up.
  // - "starved": starved of CPU or memory.
  "off",
  "lost",
  "queued",
  "stranded",
  "needs-people",
  "starting",
  "starved",
] as const;

export type ComponentCondition = (typeof COMPONENT_CONDITIONS)[number];

/** The condition (such as up or down) of every component, and the host of every instance, at one moment. */
export interface SiteMoment {
  /**
   * The condition of each component, such as up or down, as an index into `COMPONENT_CONDITIONS`. The array
   * is indexed by the component numbers that `ComponentNumbering` assigns.
   */
  readonly conditions: Uint8Array;
  /**
   * One entry for each component, indexed like `conditions`:
   * - For an instance: its current or most recent host, or -1 if it has never run.
   * - For a service with a primary: the component that is, or last was, the primary.
   * - For any other component: -1.
   */
  readonly hosts: Int32Array;
}

/** A columnar log with one row for each change of a component's condition or host, in time order. */
export interface SiteMomentChanges extends SiteMoment {
  /** The time of each change, in seconds. */
  readonly times: Float64Array;
  readonly parts: Int32Array;
}

export function conditionOf({ conditions }: SiteMoment, part: number): ComponentCondition {
  return COMPONENT_CONDITIONS[conditions[part]];
}

const DOWN = COMPONENT_CONDITIONS.indexOf("down");

export function isComponentServing({ conditions }: SiteMoment, part: number): boolean {
  return conditions[part] < DOWN;
}
