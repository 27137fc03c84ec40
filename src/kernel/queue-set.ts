/**
 * A set of FIFO queues of integers, stored in the simulation's state arrays. A queue's index is called its
 * owner, and a queued integer is a member. A member is in at most one queue at a time. All operations take
 * constant time.
 */

import type { StateArrays } from "./arrays.ts";
import { BitSet } from "./bit-set.ts";
import type { UndoJournal } from "./journal.ts";
import { NONE } from "./none.ts";

export class QueueSet {
  /** For each queue, its first member, or -1 if the queue is empty. */
  readonly first: Int32Array;
  /** For each queued member, the member behind it, or -1 at the end of the queue. */
  readonly next: Int32Array;
  /** The indexes of the queues that are not empty. */
  readonly owners: BitSet;
  private readonly last: Int32Array;
  private readonly previous: Int32Array;
  private readonly ownerOf: Int32Array;
  private readonly length: Int32Array;
  /** The undo log of the arrays that are indexed by member. */
  private readonly journal: UndoJournal;

  constructor(arrays: StateArrays, owners: number, members: number) {
    this.first = arrays.int32(owners).fill(NONE);
    this.last = arrays.int32(owners).fill(NONE);
    this.journal = arrays.journal(members);
    this.next = this.journal.int32();
    this.previous = this.journal.int32();
    this.ownerOf = this.journal.int32().fill(NONE);
    this.length = arrays.int32(owners);
    this.owners = new BitSet(owners, (length) => arrays.int32(length));
  }

  lengthAt(owner: number): number {
    return this.length[owner];
  }

  has(member: number): boolean {
    return this.ownerOf[member] !== NONE;
  }

  /** Appends the item `member` to queue number `owner`. The item must not already be in any queue. */
  add(member: number, owner: number): void {
    const last = this.last[owner];
    this.journal.changing(member);
    this.ownerOf[member] = owner;
    this.previous[member] = last;
    this.next[member] = NONE;
    if (last === NONE) this.first[owner] = member;
    else {
      this.journal.changing(last);
      this.next[last] = member;
    }
    this.last[owner] = member;
    this.length[owner]++;
    this.owners.set(owner, true);
  }

  /** Removes `member` from its queue. Does nothing if it is not queued. */
  remove(member: number): void {
    const owner = this.ownerOf[member];
    if (owner === NONE) return;
    const previous = this.previous[member];
    const next = this.next[member];
    if (previous === NONE) this.first[owner] = next;
    else {
      this.journal.changing(previous);
      this.next[previous] = next;
    }
    if (next === NONE) this.last[owner] = previous;
    else {
      this.journal.changing(next);
      this.previous[next] = previous;
    }
    this.journal.changing(member);
    this.ownerOf[member] = NONE;
    this.length[owner]--;
    this.owners.set(owner, this.length[owner] > 0);
  }
}
