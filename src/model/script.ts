/** Scripted fault injection: failures and maintenance that a scenario schedules for fixed times. */

import type { ScriptedKubernetesAction } from "./kubernetes.ts";
import type { ComponentRef } from "./services.ts";
import type { RequirementWithDependent } from "./structure/dependents.ts";

/** One scripted failure or maintenance event, which takes place at a fixed time and opens one incident. */
export interface ScriptedEvent {
  /** The time of the event, in seconds. */
  readonly at: number;
  /** The cause of the incident, as an index into `Model.causes`. */
  readonly cause: number;
  /** The component or cluster that the results name as the place where this scripted event occurred. */
  readonly part: ComponentRef | { readonly kind: "cluster"; readonly index: number };
  /**
   * The failure processes (each one failure mode of one component) that the scripted event triggers. Unless
   * `mode` is set, they exist only for this event, and their repair time is the event's duration.
   */
  readonly processes: readonly number[];
  /** The instances whose guests crash. */
  readonly instances: readonly number[];
  /** The hosts that start draining for maintenance. */
  readonly maintenance: readonly number[];
  /**
   * The time for which each drained host is out of service, in seconds. It overrides the platform's
   * maintenance time.
   */
  readonly work?: number;
  /**
   * The name of the failure mode that the event triggers. Set if `processes` are existing failure modes of
   * the components, rather than ones created for this event.
   */
  readonly mode?: string;
  readonly impairment?: ScriptedImpairment;
  /** What the event does through the API of a Kubernetes cluster. */
  readonly action?: ScriptedKubernetesAction;
}

/**
 * A scripted fault, such as a partition or slowdown, that leaves some failure domains up but affects the
 * hosts that depend on those domains.
 */
export interface ScriptedImpairment {
  readonly domains: readonly number[];
  /** The duration of the impairment, in seconds. */
  readonly duration: number;
  /** For a slowdown, the fraction of the bandwidth that remains. */
  readonly slowsTo?: number;
  /**
   * The dependencies along which this scripted fault, such as a partition or slowdown, can spread to hosts
   * and other failure domains.
   */
  readonly paths: readonly ImpairmentPath[];
}

export interface ImpairmentPath extends RequirementWithDependent {
  /**
   * The host failure that a scripted fault triggers when it spreads along this path, as an index into
   * `Model.processes`. It is unset if the path leads to a failure domain instead of a host. For example, a
   * partition of a switch spreads to a host that needs the switch. The host then stays failed as long as the
   * switch is affected, and needs no repair crew.
   */
  readonly process?: number;
}
