/**
 * Planned changes, such as patching, which are rolled out to one group of components (a stage) at a time, and
 * the ways in which a rollout can go wrong.
 */
import type { Distribution } from "../kernel/distributions.ts";
import type { FailureOwnerKind } from "./failures.ts";
import type { WeeklySchedule } from "./hours.ts";
import type { MaintenancePolicy } from "./policies/maintenance.ts";

/** A recurring piece of planned work. Each execution of it is a rollout. */
export interface PlannedChange {
  readonly name: string;
  /** The interval between rollouts, in seconds, or Infinity if there are none. */
  readonly every: number;
  /** The time at which the first rollout from time 0 on is due without a calendar offset, in seconds. */
  readonly first: number;
  /** Set if the scenario states `first`. */
  readonly isDated?: true;
  /** The maintenance window, if any. Work starts only within these hours, but may continue past them. */
  readonly hours?: WeeklySchedule;
  readonly stages: readonly RolloutStage[];
  /**
   * The delay between finishing one stage (group of components) of a rollout and starting the next, in
   * seconds.
   */
  readonly pause: number;
  /** The maximum number of components in one lane of a stage that are out of service at the same time. */
  readonly atOnce: number;
  /**
   * The time for which each component being worked on is out of service, in seconds. By default, hosts take
   * their platform's maintenance time, instances only restart, and failure domains and services keep running.
   */
  readonly takes?: Distribution;
  /** Overrides the cluster's policy for a host that cannot be drained. */
  readonly whenBlocked?: MaintenancePolicy["whenBlocked"];
}

/**
 * One stage of a rollout: components of one kind, in the order in which they are worked on. The instances
 * of a stage all belong to one cluster. Its hosts can belong to several, which are worked on side by side.
 */
export interface RolloutStage {
  readonly kind: FailureOwnerKind;
  /**
   * The components that this stage of the rollout works on, as indices among the components of the stage's
   * `kind`.
   */
  readonly subjects: readonly number[];
  /**
   * For each component in `subjects`, the index of the failure mode that simulates its planned downtime
   * during this stage of the rollout. Present only if the stage takes failure domains or services out of
   * service.
   */
  readonly work?: readonly number[];
}

/**
 * A defect that a rollout may carry, such as a bad patch, which makes the components that receive it fail.
 */
export interface RolloutDefect {
  /** The unique name of this defect, which seeds its random number streams. */
  readonly name: string;
  /** The change whose rollouts can be bad, as an index into `Model.changes`. */
  readonly change: number;
  /** The probability that a rollout is bad. */
  readonly probability: number;
  /** The cause to which the failures are attributed, as an index into `Model.causes`. */
  readonly cause: number;
  /**
   * The failures that the defective change can trigger, one for each component that receives the change, as
   * indices into `Model.processes`.
   */
  readonly processes: readonly number[];
  /**
   * How long the defect stays harmless after the first component has received it, in seconds. It is drawn
   * once per rollout, for all components. By default, the defect is active at once.
   */
  readonly dormant?: Distribution;
  /**
   * The delay from the moment when a component has the active defect until it fails, in seconds. It is drawn
   * for each component. If the sampled delay is infinite, the component is unharmed.
   */
  readonly after: Distribution;
  /** The delay between the first failure and the moment when the rollout is stopped, in seconds. */
  readonly noticed: Distribution;
  /**
   * How long it takes to roll back a defective change, in seconds. One rollback restores all components that
   * the change broke, except for hosts, which are repaired one by one.
   */
  readonly rollback: Distribution;
  /** The crew that performs the rollback, as an index into `Model.crews`, or -1 if it starts immediately. */
  readonly crew: number;
}

/** An error that an operator can make while applying a change to one component. */
export interface OperatorError {
  /** A unique name, from which the random streams of the operator error are derived. */
  readonly name: string;
  /**
   * The planned change, such as a patch rollout, during which the operator can make this mistake. It is an
   * index into `Model.changes`.
   */
  readonly change: number;
  /**
   * The kind of component that the operator is working on, such as a host. The next field, `subject`, says
   * which one, by its index among the components of that kind.
   */
  readonly owner: FailureOwnerKind;
  readonly subject: number;
  /** The probability of this operator error each time a planned change works on the component. */
  readonly probability: number;
  /**
   * The delay, in seconds, between the planned work in which an operator makes the error and the resulting
   * failure. By default, the failure is immediate.
   */
  readonly after?: Distribution;
  /** The cause to which the failure is attributed, as an index into `Model.causes`. */
  readonly cause: number;
  /**
   * Which component the operator error breaks. With "itself", the component that was worked on, or its
   * service, fails when the work ends. With "another", one of the failures listed in `processes` is chosen
   * uniformly at random and occurs when the work begins.
   */
  readonly of: "itself" | "another";
  /**
   * The failures that the operator error can trigger, as indices into `Model.processes`. Each is one failure
   * mode of one component.
   */
  readonly processes: readonly number[];
}
