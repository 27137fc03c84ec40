/**
 * A set of LIFO stacks of integers, one per owner (such as a cluster), stored in the simulation's state
 * arrays. Pushing an integer that is already on a stack has no effect. All operations take constant time.
 */

import type { StateArrays } from "./arrays.ts";
import type { UndoJournal } from "./journal.ts";
import { NONE } from "./none.ts";

/** The value of `below[i]`, the link to the next element down, while the integer i is not on any stack. */
const UNSTACKED = -2;

export class StackSet {
  private readonly top: Int32Array;
  private readonly below: Int32Array;
  private readonly journal: UndoJournal;

  /**
   * Creates a set of empty stacks of integers. `owners` is the number of stacks, which are numbered from 0.
   * `members` is the number of possible values, which also start at 0. Each value belongs to one stack and
   * must never be pushed onto another.
   */
  constructor(arrays: StateArrays, owners: number, members: number) {
    this.top = arrays.int32(owners).fill(NONE);
    this.journal = arrays.journal(members);
    this.below = this.journal.int32().fill(UNSTACKED);
  }

  push(owner: number, member: number): void {
    if (this.below[member] !== UNSTACKED) return;
    this.journal.changing(member);
    this.below[member] = this.top[owner];
    this.top[owner] = member;
  }

  /**
   * Removes and returns the top item of the stack with the index `owner`, or returns -1 if that stack is
   * empty.
   */
  pop(owner: number): number {
    const member = this.top[owner];
    if (member === NONE) return NONE;
    this.top[owner] = this.below[member];
    this.journal.changing(member);
    this.below[member] = UNSTACKED;
    return member;
  }
}
