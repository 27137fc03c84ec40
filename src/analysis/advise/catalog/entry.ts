/** Declares what an entry of the catalog of changes must provide. */
import type { ChangeInstructions, ChangeKind } from "../advice.ts";
import type { Patch } from "../patch.ts";
import type { CatalogDesignView } from "./site.ts";

/** One kind of change, such as adding a replica, with the function that proposes it for a design. */
export interface ChangeCatalogEntry {
  readonly id: string;
  /** A generic title for the change, in the imperative, such as "Add VMs to pools". */
  readonly title: string;
  readonly kind: ChangeKind;
  /**
   * Set if the change also affects downtime from the services' own faults and releases, and not only from the
   * platform.
   */
  readonly actsOnSoftware?: true;
  /** Set if the saving arises only in some initial placements, so that screening needs more replications. */
  readonly dependsOnPlacement?: true;
  /**
   * Set if the change is a single operational practice, so it is always tried on all its subjects together.
   */
  readonly isJoint?: true;
  /**
   * Set if each subject is a Kubernetes workload, so that individual workloads can be dropped from a combined
   * change.
   */
  readonly isPerWorkload?: true;
  /** What the change needs in order to be safe. It is shown in every output format of the advice. */
  readonly precondition?: string;
  /** The preconditions and costs that the simulation does not capture, in complete sentences. */
  readonly sideEffects: string;
  /** Returns the ways in which the change applies to `site`. */
  propose(site: CatalogDesignView): readonly ChangeProposal[];
}

/** A change that an entry proposes for one cluster, group, team or service. */
export interface ChangeProposal {
  /** The name of the cluster, group, team or service that changes. */
  readonly subject: string;
  /** Distinguishes several proposals of an entry for the same subject. */
  readonly option?: string;
  /** The title of the change for this subject, in the imperative. */
  readonly title: string;
  /** The kind of this change, if it differs from the `kind` of the catalog entry that proposes it. */
  readonly kind?: ChangeKind;
  readonly patch: Patch;
  readonly setting: ChangeInstructions;
  /** Set if the change is safe only if the subject keeps no local state, which its owner must confirm. */
  readonly assumesNoState?: boolean;
  /** An additional safety precondition that applies only to this subject. */
  readonly precondition?: string;
  /**
   * An event that the change makes worse. It is set only if the scenario does not already model that event.
   */
  readonly hazard?: HazardScript;
}

/** An event that a change makes worse, as a script to simulate with and without the change. */
export interface HazardScript {
  /** The event as a clause, such as "a rack loses its management network for 20 min". */
  readonly event: string;
  /** Examples of the event, as lines of a scenario's `script` without their times. */
  readonly lines: readonly Readonly<Record<string, string>>[];
  /** Set if the event can occur only once the change is made, such as an automatic reset of a healthy VM. */
  readonly isFalseAlarm?: true;
}
