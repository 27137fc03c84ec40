/**
 * The restart queues: one first-come, first-served list of instances for each cluster and priority. A parked
 * instance keeps its place, but `visit` passes over it.
 */

import type { StateArrays } from "../../../kernel/arrays.ts";
import { BitSet } from "../../../kernel/bit-set.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import { RESTART_PRIORITY_COUNT } from "../../state/phases.ts";

/** A list has this many slots for each of its possible members, so that it seldom needs compacting. */
const SLOTS_PER_INSTANCE = 2;

export class RestartQueues {
  private readonly listOf: Int32Array;
  /** The first slot of each list. A final entry holds the number of all slots. */
  private readonly firstSlot: Int32Array;
  /** For each list, the slot after its last member. Members that have left leave gaps before it. */
  private readonly endSlot: Int32Array;
  /** The number of queued instances in each cluster. */
  private readonly lengths: Int32Array;
  private readonly instanceAt: Int32Array;
  private readonly slotJournal: UndoJournal;
  private readonly slotOf: Int32Array;
  private readonly instanceJournal: UndoJournal;
  /** The slots of the instances that are not parked. */
  private readonly active: BitSet;

  /** `instances` gives the cluster of each instance, and a priority below `RESTART_PRIORITY_COUNT`. */
  constructor(
    arrays: StateArrays,
    clusters: number,
    instances: readonly Pick<InstanceGroup, "cluster" | "priority">[],
  ) {
    const lists = clusters * RESTART_PRIORITY_COUNT;
    this.listOf = Int32Array.from(
      instances,
      ({ cluster, priority }) => cluster * RESTART_PRIORITY_COUNT + priority,
    );
    this.firstSlot = new Int32Array(lists + 1);
    for (const list of this.listOf) this.firstSlot[list + 1] += SLOTS_PER_INSTANCE;
    for (let list = 0; list < lists; list++) this.firstSlot[list + 1] += this.firstSlot[list];
    this.endSlot = arrays.int32(lists);
    this.endSlot.set(this.firstSlot.subarray(0, lists));
    this.lengths = arrays.int32(clusters);
    this.slotJournal = arrays.journal(this.firstSlot[lists]);
    this.instanceAt = this.slotJournal.int32().fill(NONE);
    this.instanceJournal = arrays.journal(instances.length);
    this.slotOf = this.instanceJournal.int32().fill(NONE);
    this.active = new BitSet(this.firstSlot[lists], (length) => arrays.int32(length));
  }

  has(instance: number): boolean {
    return this.slotOf[instance] !== NONE;
  }

  isEmpty(cluster: number): boolean {
    return this.lengths[cluster] === 0;
  }

  /** Appends `instance`, which must not be queued already. */
  add(instance: number): void {
    const list = this.listOf[instance];
    if (this.endSlot[list] === this.firstSlot[list + 1]) this.compact(list);
    this.occupy(this.endSlot[list]++, instance, true);
    this.lengths[Math.floor(list / RESTART_PRIORITY_COUNT)]++;
  }

  /** Parks the queued `instance`. */
  park(instance: number): void {
    this.active.set(this.slotOf[instance], false);
  }

  /** Lets `visit` find `instance` again, if it is queued. */
  unpark(instance: number): void {
    if (this.has(instance)) this.active.set(this.slotOf[instance], true);
  }

  unparkAll(cluster: number): void {
    for (let list = cluster * RESTART_PRIORITY_COUNT; list < (cluster + 1) * RESTART_PRIORITY_COUNT; list++) {
      for (let slot = this.firstSlot[list]; slot < this.endSlot[list]; slot++)
        if (this.instanceAt[slot] !== NONE) this.active.set(slot, true);
    }
  }

  /**
   * Calls `leaves` for each queued instance of `cluster` that is not parked, highest priority first, and
   * removes those for which it returns true. Stops early once `isDone` returns true. An instance that joins a
   * list during the call for its last member is left to the next visit.
   */
  visit(cluster: number, leaves: (instance: number) => boolean, isDone?: () => boolean): void {
    const { active, endSlot } = this;
    for (let list = cluster * RESTART_PRIORITY_COUNT; list < (cluster + 1) * RESTART_PRIORITY_COUNT; list++) {
      let slot = active.next(this.firstSlot[list], endSlot[list]);
      while (slot !== NONE) {
        if (isDone?.()) return;
        const instance = this.instanceAt[slot];
        const isLast = slot === endSlot[list] - 1;
        const isLeaving = leaves(instance);
        // The call may have compacted the list.
        const after = this.slotOf[instance] + 1;
        if (isLeaving) this.remove(instance);
        slot = isLast ? NONE : active.next(after, endSlot[list]);
      }
    }
  }

  private remove(instance: number): void {
    const list = this.listOf[instance];
    this.vacate(this.slotOf[instance]);
    this.instanceJournal.changing(instance);
    this.slotOf[instance] = NONE;
    this.lengths[Math.floor(list / RESTART_PRIORITY_COUNT)]--;
    const { endSlot } = this;
    while (endSlot[list] > this.firstSlot[list] && this.instanceAt[endSlot[list] - 1] === NONE)
      endSlot[list]--;
  }

  /** Closes the gaps in `list`, and keeps its order. */
  private compact(list: number): void {
    let end = this.firstSlot[list];
    for (let slot = end; slot < this.endSlot[list]; slot++) {
      const instance = this.instanceAt[slot];
      if (instance === NONE) continue;
      const isActive = this.active.has(slot);
      this.vacate(slot);
      this.occupy(end++, instance, isActive);
    }
    this.endSlot[list] = end;
  }

  private occupy(slot: number, instance: number, isActive: boolean): void {
    this.slotJournal.changing(slot);
    this.instanceAt[slot] = instance;
    this.instanceJournal.changing(instance);
    this.slotOf[instance] = slot;
    this.active.set(slot, isActive);
  }

  private vacate(slot: number): void {
    this.slotJournal.changing(slot);
    this.instanceAt[slot] = NONE;
    this.active.set(slot, false);
  }
}
