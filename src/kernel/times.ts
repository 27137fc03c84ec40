/**
 * A large array of times, in seconds, with an undo log for rolling back to a savepoint. An
 * importance-sampling branch changes few entries, so logging each change is cheaper than copying the whole
 * array at every savepoint.
 */
import type { Arena } from "./arena.ts";

export class Times {
  private readonly values: Float64Array;
  /**
   * The undo log, which holds an (index, old time) pair for each change made while a mark (savepoint) is set.
   */
  private log = new Float64Array(256);
  private length = 0;
  /** For each open mark (savepoint), the offset in `log` at which its records begin. */
  private readonly marks: number[] = [];

  constructor(arena: Arena, count: number, initial: number) {
    this.values = arena.float64(count).fill(initial);
  }

  of(index: number): number {
    return this.values[index];
  }

  set(index: number, time: number): void {
    if (this.marks.length > 0) this.saveEntry(index);
    this.values[index] = time;
  }

  mark(): void {
    this.marks.push(this.length);
  }

  rollBack(): void {
    const { log, values } = this;
    const first = this.marks.pop() ?? 0;
    for (let at = this.length - 2; at >= first; at -= 2) values[log[at] | 0] = log[at + 1];
    this.length = first;
  }

  private saveEntry(index: number): void {
    if (this.length === this.log.length) {
      const grown = new Float64Array(2 * this.length);
      grown.set(this.log);
      this.log = grown;
    }
    this.log[this.length++] = index;
    this.log[this.length++] = this.values[index];
  }
}
