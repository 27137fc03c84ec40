/**
 * The restart queues: one first-come, first-served linked list of instances for each cluster and priority.
 */

import type { StateArrays } from "../../../kernel/arrays.ts";
import { NONE } from "../../../kernel/none.ts";
import { QueueSet } from "../../../kernel/queue-set.ts";
import { RESTART_PRIORITY_COUNT } from "../../state/phases.ts";

export class RestartQueues {
  private readonly queues: QueueSet;

  constructor(arrays: StateArrays, clusters: number, instances: number) {
    this.queues = new QueueSet(arrays, clusters * RESTART_PRIORITY_COUNT, instances);
  }

  has(instance: number): boolean {
    return this.queues.has(instance);
  }

  isEmpty(cluster: number): boolean {
    return (
      this.queues.owners.next(cluster * RESTART_PRIORITY_COUNT, (cluster + 1) * RESTART_PRIORITY_COUNT) ===
      NONE
    );
  }

  /**
   * Appends `instance`, which must not be queued already. `priority` must be below `RESTART_PRIORITY_COUNT`.
   */
  add(instance: number, cluster: number, priority: number): void {
    this.queues.add(instance, cluster * RESTART_PRIORITY_COUNT + priority);
  }

  /**
   * Calls `leaves` for each queued instance of `cluster`, highest priority first, and removes those for which
   * it returns true. Stops early once `isDone` returns true.
   */
  visit(cluster: number, leaves: (instance: number) => boolean, isDone?: () => boolean): void {
    for (let list = cluster * RESTART_PRIORITY_COUNT; list < (cluster + 1) * RESTART_PRIORITY_COUNT; list++) {
      for (let instance = this.queues.first[list]; instance !== NONE; ) {
        if (isDone?.()) return;
        const next = this.queues.next[instance];
        if (leaves(instance)) this.queues.remove(instance);
        instance = next;
      }
    }
  }
}
