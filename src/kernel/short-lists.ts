/**
 * By owner, its few members that something is done with, in ascending order: so nobody has to look at all members for them. Part of the
 * state. Adding or removing one costs a pass over the list.
 */
import type { StateArrays } from "./arrays.ts";
import { NONE } from "./none.ts";

export class ShortLists {
  private readonly heads: Int32Array;
  private readonly links: Int32Array;
  private readonly counts: Int32Array;

  /** A member is in the list of one owner at a time. */
  constructor(arrays: StateArrays, owners: number, members: number) {
    this.heads = arrays.int32(owners).fill(NONE);
    this.links = arrays.int32(members).fill(NONE);
    this.counts = arrays.int32(owners);
  }

  /** How many members are in the list of an owner. */
  count(owner: number): number {
    return this.counts[owner];
  }

  /** The first member in the list of an owner, or -1. */
  first(owner: number): number {
    return this.heads[owner];
  }

  /** The one after a member, or -1. */
  next(member: number): number {
    return this.links[member];
  }

  /** The members of an owner as they are now, for whoever changes the list on the way. */
  all(owner: number): number[] {
    const members: number[] = [];
    for (let one = this.heads[owner]; one !== NONE; one = this.links[one]) members.push(one);
    return members;
  }

  /** Must not be in a list yet. */
  add(owner: number, member: number): void {
    const before = this.before(owner, member);
    this.links[member] = before === NONE ? this.heads[owner] : this.links[before];
    this.link(owner, before, member);
    this.counts[owner]++;
  }

  /** Must be in the list of this owner. */
  remove(owner: number, member: number): void {
    this.link(owner, this.before(owner, member), this.links[member]);
    this.links[member] = NONE;
    this.counts[owner]--;
  }

  /** The last one below a member, or -1. */
  private before(owner: number, member: number): number {
    let before = NONE;
    for (let one = this.heads[owner]; one !== NONE && one < member; one = this.links[one]) before = one;
    return before;
  }

  private link(owner: number, before: number, member: number): void {
    if (before === NONE) this.heads[owner] = member;
    else this.links[before] = member;
  }
}
