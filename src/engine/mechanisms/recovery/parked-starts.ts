/**
 * Parks the instances in a restart queue that wait for their storage or for the management plane, so that
 * scans skip them until the instance or the conditions of its cluster change.
 *
 * A failed attempt also affects others: it attributes the elapsed downtime of the group's services, and lets
 * the responders to its incident look for hosts. Among the instances of a group that have the same blocker,
 * the first in the queue therefore stays active. It is called their leader.
 */

import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { RestartQueues } from "./waiting-list.ts";

/**
 * Why an attempt has failed. For missing storage, it is the incident in which the instance was lost. It is
 * `NOBODY_MAY_START`, or else `NONE` if the instance has left the queue or must be tried in every scan.
 */
export type StartBlocker = number;

/** The blocker of an instance that neither the platform nor responders may start now. */
export const NOBODY_MAY_START: StartBlocker = -2;

export class ParkedStarts {
  private readonly waiting: RestartQueues;
  private readonly groupOf: Int32Array;
  /** For each cluster, the conditions of its last scan. */
  private readonly conditions: Uint8Array;
  /** For each leader, the blocker of the instances that are parked behind it. It is `NONE` for others. */
  private readonly leads: Int32Array;
  private readonly journal: UndoJournal;

  // These fields hold the possible leaders that the current scan has met, in one linked list per group.
  private cluster = NONE;
  private scan = 0;
  private readonly scannedIn: Float64Array;
  private readonly firstMet: Int32Array;
  private readonly nextMet: Int32Array;
  private readonly blockerOf: Int32Array;

  constructor({ model, engine }: MechanismContext, waiting: RestartQueues) {
    const { instances, groups, clusters } = model;
    this.waiting = waiting;
    this.groupOf = Int32Array.from(instances, ({ group }) => group);
    this.conditions = engine.arrays.uint8(clusters.length);
    this.journal = engine.arrays.journal(instances.length);
    this.leads = this.journal.int32().fill(NONE);
    this.scannedIn = new Float64Array(groups.length);
    this.firstMet = new Int32Array(groups.length);
    this.nextMet = new Int32Array(instances.length);
    this.blockerOf = new Int32Array(instances.length);
  }

  /** Begins a scan. `conditions` has one bit for each fact about `cluster` on which a blocker depends. */
  begin(cluster: number, conditions: number): void {
    this.cluster = cluster;
    this.scan++;
    if (conditions !== this.conditions[cluster]) this.waiting.unparkAll(cluster);
    this.conditions[cluster] = conditions;
  }

  /** Records the outcome of an attempt to start `instance`, and parks the instance if it has a leader. */
  attempted(instance: number, blocker: StartBlocker): void {
    if (this.leads[instance] !== NONE && this.leads[instance] !== blocker) {
      this.setLeads(instance, NONE);
      this.waiting.unparkAll(this.cluster);
    }
    if (blocker === NONE) return;
    const leader = this.leaderFor(instance, blocker);
    if (leader === instance) return;
    this.setLeads(leader, blocker);
    this.setLeads(instance, NONE);
    this.waiting.park(instance);
  }

  /** Returns the first instance of this scan with the group of `instance` and the same `blocker`. */
  private leaderFor(instance: number, blocker: StartBlocker): number {
    const group = this.groupOf[instance];
    const first = this.scannedIn[group] === this.scan ? this.firstMet[group] : NONE;
    for (let met = first; met !== NONE; met = this.nextMet[met])
      if (this.blockerOf[met] === blocker) return met;
    this.scannedIn[group] = this.scan;
    this.firstMet[group] = instance;
    this.nextMet[instance] = first;
    this.blockerOf[instance] = blocker;
    return instance;
  }

  private setLeads(instance: number, blocker: StartBlocker): void {
    if (this.leads[instance] === blocker) return;
    this.journal.changing(instance);
    this.leads[instance] = blocker;
  }
}
