/** Scripted fault injection: failures and maintenance that a scenario schedules for fixed times. */
import type { Dependent } from "./dependents.ts";
import type { Part } from "./services.ts";

/** One scripted failure or maintenance event, which takes place at a fixed time and opens one incident. */
export interface ScriptedEvent {
  /** The time of the event, in seconds. */
  readonly at: number;
  /** The cause of the incident, as an index into `Model.causes`. */
  readonly cause: number;
  /** The component or cluster that the results name as the place where this scripted event occurred. */
  readonly part: Part | { readonly kind: "cluster"; readonly index: number };
  /**
   * The failure processes (each one failure mode of one component) that the scripted event triggers. They
   * exist only for this event, and their repair time is the event's duration.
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
  /**
   * The dependencies along which this scripted fault, such as a partition or slowdown, can spread to hosts
   * and other failure domains.
   */
  readonly paths: readonly ImpairmentPath[];
}

export interface ImpairmentPath extends Dependent {
  /**
   * If this dependency belongs to a host, the index in `Model.processes` of the host failure that a scripted
   * fault, such as a partition, causes through it. That failure lasts as long as the dependency is affected,
   * and needs no repair crew.
   */
  readonly process?: number;
}
