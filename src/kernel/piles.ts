/** By owner, members of which the last is taken first, each once however often it is put there. Part of the state; all in constant time. */
import type { StateArrays } from "./arrays.ts";
import { NONE } from "./none.ts";

/** What lies below a member that is on no pile. */
const OFF = -2;

export class Piles {
  private readonly top: Int32Array;
  private readonly below: Int32Array;

  /** A member has one owner. */
  constructor(arrays: StateArrays, owners: number, members: number) {
    this.top = arrays.int32(owners).fill(NONE);
    this.below = arrays.int32(members).fill(OFF);
  }

  put(owner: number, member: number): void {
    if (this.below[member] !== OFF) return;
    this.below[member] = this.top[owner];
    this.top[owner] = member;
  }

  /** Takes a member off the pile of an owner; -1 when there is none. */
  take(owner: number): number {
    const member = this.top[owner];
    if (member === NONE) return NONE;
    this.top[owner] = this.below[member];
    this.below[member] = OFF;
    return member;
  }
}
