/** Defines the state in which each replication begins. */
import type { Model } from "../model.ts";

/**
 * A "settled" replication describes a typical year of a site that has run for a long time. A "new" one
 * describes the first year: all components are new and healthy at time 0.
 */
export const INITIAL_STATES = ["settled", "new"] as const;
export type InitialState = (typeof INITIAL_STATES)[number];

export interface ReplicationStart {
  readonly state: InitialState;
}

export const NEW_START: ReplicationStart = { state: "new" };

/** Returns a copy of `model` whose replications begin new and healthy. */
export function startingNew(model: Model): Model {
  return { ...model, start: NEW_START };
}
