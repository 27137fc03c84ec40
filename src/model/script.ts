/** Scripted fault injection: failures and maintenance that a scenario schedules for fixed times. */
import type { Dependent } from "./dependents.ts";
import type { Part } from "./services.ts";

/** One scripted failure or maintenance event, which takes place at a fixed time and opens one incident. */
export interface ScriptedEvent {
  /** The time of the event, in seconds. */
  readonly at: number;
  /** The cause of the incident, as an index into `Model.causes`. */
  readonly cause: number;
  /** The component or cluster to which the incident is attributed. */
  readonly part: Part | { readonly kind: "cluster"; readonly index: number };
  /**
   * The failure processes that the scripted event triggers. These processes exist only for this event, and
   * their repair time is the event's duration.
   */
  readonly processes: readonly number[];
  /** The instances whose guests crash. */
  readonly instances: readonly number[];
  /** The hosts that start draining for maintenance. */
  readonly maintenance: readonly number[];
  readonly impairment?: Impairment;
}

/**
 * A scripted fault, such as a partition or slowdown, that leaves some failure domains up but affects the
 * hosts that depend on those domains.
 */
export interface Impairment {
  readonly domains: readonly number[];
  /** The duration of the impairment, in seconds. */
  readonly duration: number;
  /** The dependencies of hosts and failure domains through which the impairment can propagate. */
  readonly paths: readonly ImpairmentPath[];
}

export interface ImpairmentPath extends Dependent {
  /**
   * If the dependent component is a host, the index of the failure process that models the effect on it. The
   * process stays failed for as long as this dependency is impaired, and needs no repair crew.
   */
  readonly process?: number;
}
