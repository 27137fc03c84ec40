/** By owner, members in the order in which they came; each is in the queue of one owner at most. Part of the state; all in constant time. */
import type { StateArrays } from "./arrays.ts";
import { Bits } from "./bits.ts";
import { NONE } from "./none.ts";

export class Queues {
  /** By owner, its first member; by member, the one after it; or -1. */
  readonly first: Int32Array;
  readonly next: Int32Array;
  /** Those whose queue is not empty. */
  readonly owners: Bits;
  private readonly last: Int32Array;
  private readonly previous: Int32Array;
  private readonly ownerOf: Int32Array;
  private readonly length: Int32Array;

  constructor(arrays: StateArrays, owners: number, members: number) {
    this.first = arrays.int32(owners).fill(NONE);
    this.last = arrays.int32(owners).fill(NONE);
    this.next = arrays.int32(members);
    this.previous = arrays.int32(members);
    this.ownerOf = arrays.int32(members).fill(NONE);
    this.length = arrays.int32(owners);
    this.owners = new Bits(owners, (length) => arrays.int32(length));
  }

  lengthAt(owner: number): number {
    return this.length[owner];
  }

  has(member: number): boolean {
    return this.ownerOf[member] !== NONE;
  }

  /** Puts a member that is in no queue at the end of that of an owner. */
  add(member: number, owner: number): void {
    const last = this.last[owner];
    this.ownerOf[member] = owner;
    this.previous[member] = last;
    this.next[member] = NONE;
    if (last === NONE) this.first[owner] = member;
    else this.next[last] = member;
    this.last[owner] = member;
    this.length[owner]++;
    this.owners.set(owner, true);
  }

  /** Takes a member out of its queue, if it is in one. */
  remove(member: number): void {
    const owner = this.ownerOf[member];
    if (owner === NONE) return;
    const previous = this.previous[member];
    const next = this.next[member];
    if (previous === NONE) this.first[owner] = next;
    else this.next[previous] = next;
    if (next === NONE) this.last[owner] = previous;
    else this.previous[next] = previous;
    this.ownerOf[member] = NONE;
    this.length[owner]--;
    this.owners.set(owner, this.length[owner] > 0);
  }
}
