/**
 * A set of sorted linked lists of integers, one per owner (such as a host), stored in the simulation's state
 * arrays. A list holds the few items that need attention, such as incoming migrations, so that callers do not
 * have to scan all items. Adding or removing an item takes time linear in the length of its list.
 */

import type { StateArrays } from "./arrays.ts";
import type { UndoJournal } from "./journal.ts";
import { NONE } from "./none.ts";

export class SortedListSet {
  private readonly heads: Int32Array;
  private readonly links: Int32Array;
  private readonly counts: Int32Array;
  private readonly memberJournal: UndoJournal;
  private readonly ownerJournal: UndoJournal;

  /**
   * Creates empty lists; `owners` is their number. The lists hold integers from 0 to `members` - 1, and each
   * integer is in at most one list at a time.
   */
  constructor(arrays: StateArrays, owners: number, members: number) {
    this.ownerJournal = arrays.journal(owners);
    this.heads = this.ownerJournal.int32().fill(NONE);
    this.memberJournal = arrays.journal(members);
    this.links = this.memberJournal.int32().fill(NONE);
    this.counts = this.ownerJournal.int32();
  }

  /** Returns the number of members in the list of `owner`. */
  count(owner: number): number {
    return this.counts[owner];
  }

  /** Returns the smallest member of the list with the index `owner`, or -1 if that list is empty. */
  first(owner: number): number {
    return this.heads[owner];
  }

  /** Returns the member that follows `member` in its list, or -1 at the end. */
  next(member: number): number {
    return this.links[member];
  }

  /**
   * Returns a copy of the list with index `owner`. The copy is safe to iterate over while the list changes.
   */
  toArray(owner: number): number[] {
    const members: number[] = [];
    for (let member = this.heads[owner]; member !== NONE; member = this.links[member]) members.push(member);
    return members;
  }

  /** Inserts `member` into the sorted list with the index `owner`. The member must not be in any list yet. */
  add(owner: number, member: number): void {
    const before = this.before(owner, member);
    this.memberJournal.changing(member);
    this.links[member] = before === NONE ? this.heads[owner] : this.links[before];
    this.link(owner, before, member);
    this.ownerJournal.changing(owner);
    this.counts[owner]++;
  }

  /** Removes `member`, which must be in the list of `owner`. */
  remove(owner: number, member: number): void {
    this.link(owner, this.before(owner, member), this.links[member]);
    this.memberJournal.changing(member);
    this.links[member] = NONE;
    this.ownerJournal.changing(owner);
    this.counts[owner]--;
  }

  /** Returns the largest member below `member` in the list of `owner`, or -1 if there is none. */
  private before(owner: number, member: number): number {
    let before = NONE;
    for (let other = this.heads[owner]; other !== NONE && other < member; other = this.links[other])
      before = other;
    return before;
  }

  private link(owner: number, before: number, member: number): void {
    if (before === NONE) {
      this.ownerJournal.changing(owner);
      this.heads[owner] = member;
    } else {
      this.memberJournal.changing(before);
      this.links[before] = member;
    }
  }
}
