/** Defines the state in which each replication begins. */

import { DAY } from "../hours.ts";

/** The oldest placement that a scenario can ask for, in seconds. */
export const PLACEMENT_AGE_MAX = 100 * 365 * DAY;

/**
 * A "settled" replication describes a typical year of a site that has run for a long time. A "new" one
 * describes the first year: all components are new and healthy at time 0.
 */
export const INITIAL_STATES = ["settled", "new"] as const;
type InitialState = (typeof INITIAL_STATES)[number];

export interface ReplicationStart {
  readonly state: InitialState;
  /** The length of the default warm-up, which ends at time 0, in seconds. */
  readonly warmUp: number;
  /** The age that placements are to have at time 0, in seconds, until `settling` has been decided. */
  readonly placementAge?: number;
  /** The time for which placements age before the default warm-up, in seconds. */
  readonly settling?: number;
  /** Set if the longest default warm-up is too short for something. */
  readonly unsettled?: UnsettledCause;
  readonly tails?: readonly HeavyTail[];
}

/** A root cause whose very longest repairs outlast the default warm-up. */
export interface HeavyTail {
  readonly cause: number;
  /** The share of its long-run downtime that the observed time lacks. */
  readonly missing: number;
}

export interface UnsettledCause {
  /** The name of the root cause, change or repair queue that needs the longest warm-up. */
  readonly name: string;
  /** The warm-up that it needs, in seconds. */
  readonly needs: number;
  /** A cautious estimate of the share of its long-run harm that the observed time lacks. */
  readonly missing: number;
  /** The components that it, or anything else that outlasts the warm-up, takes down. */
  readonly parts: readonly number[];
  /** Set if a repair queue is still growing. It can then cause outages of a kind that the run never sees. */
  readonly hasQueue: boolean;
}

export const NEW_START: ReplicationStart = { state: "new", warmUp: 0 };

/** Returns a copy of `model` whose replications begin new and healthy. */
export function startingNew<Model extends { readonly start: ReplicationStart }>(model: Model): Model {
  return { ...model, start: NEW_START };
}

/** Returns the time at which each replication begins, in seconds. It is 0 or negative. */
export function firstInstantOf({ warmUp, settling = 0 }: ReplicationStart): number {
  return 0 - (warmUp + settling);
}

/** Returns a copy of `model` whose placements age for `settling` seconds, which may be 0. */
export function withSettling<Model extends { readonly start: ReplicationStart }>(
  model: Model,
  settling: number,
): Model {
  const { placementAge: _placementAge, ...start } = model.start;
  return { ...model, start: { ...start, settling } };
}
