/**
 * The restart queues: one first-come, first-served linked list of instances for each cluster and priority.
 */

import type { StateArrays } from "../../../kernel/arrays.ts";
import type { Journal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import { RESTART_PRIORITIES } from "../../state/phases.ts";

export class WaitingList {
  private readonly first: Int32Array;
  private readonly last: Int32Array;
  private readonly next: Int32Array;
  private readonly isWaiting: Uint8Array;
  /** The undo log of `next` and `isWaiting`. */
  private readonly journal: Journal;

  constructor(arrays: StateArrays, clusters: number, instances: number) {
    this.first = arrays.int32(clusters * RESTART_PRIORITIES).fill(NONE);
    this.last = arrays.int32(clusters * RESTART_PRIORITIES).fill(NONE);
    this.journal = arrays.journal(instances);
    this.next = this.journal.int32().fill(NONE);
    this.isWaiting = this.journal.uint8();
  }

  has(instance: number): boolean {
    return this.isWaiting[instance] === 1;
  }

  isEmpty(cluster: number): boolean {
    for (let priority = 0; priority < RESTART_PRIORITIES; priority++) {
      if (this.first[cluster * RESTART_PRIORITIES + priority] !== NONE) return false;
    }
    return true;
  }

  /** Appends `instance`, which must not be queued already. `priority` must be below `RESTART_PRIORITIES`. */
  add(instance: number, cluster: number, priority: number): void {
    const list = cluster * RESTART_PRIORITIES + priority;
    this.journal.changing(instance);
    this.isWaiting[instance] = 1;
    this.next[instance] = NONE;
    if (this.first[list] === NONE) this.first[list] = instance;
    else {
      this.journal.changing(this.last[list]);
      this.next[this.last[list]] = instance;
    }
    this.last[list] = instance;
  }

  /**
   * Calls `leaves` for each queued instance of `cluster`, highest priority first, and removes those for which
   * it returns true. Stops early once `isDone` returns true.
   */
  visit(cluster: number, leaves: (instance: number) => boolean, isDone?: () => boolean): void {
    for (let list = cluster * RESTART_PRIORITIES; list < (cluster + 1) * RESTART_PRIORITIES; list++) {
      let previous = NONE;
      let instance = this.first[list];
      while (instance !== NONE) {
        if (isDone?.()) return;
        const next = this.next[instance];
        if (leaves(instance)) {
          this.journal.changing(instance);
          this.isWaiting[instance] = 0;
          if (previous === NONE) this.first[list] = next;
          else {
            this.journal.changing(previous);
            this.next[previous] = next;
          }
        } else previous = instance;
        instance = next;
      }
      this.last[list] = previous;
    }
  }
}
