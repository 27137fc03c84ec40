/** A time, s, for each of many things, of which a branch changes few: the way back to a mark is a note of each change. */
import type { Memory } from "./memory.ts";

export class Times {
  private readonly values: Float64Array;
  /** Thing and earlier time of each change under a mark; where the notes of each mark begin. */
  private notes = new Float64Array(256);
  private length = 0;
  private readonly marks: number[] = [];

  constructor(memory: Memory, things: number, atFirst: number) {
    this.values = memory.float64(things).fill(atFirst);
  }

  of(thing: number): number {
    return this.values[thing];
  }

  set(thing: number, time: number): void {
    if (this.marks.length > 0) this.note(thing);
    this.values[thing] = time;
  }

  mark(): void {
    this.marks.push(this.length);
  }

  goBack(): void {
    const { notes, values } = this;
    const first = this.marks.pop() ?? 0;
    for (let at = this.length - 2; at >= first; at -= 2) values[notes[at] | 0] = notes[at + 1];
    this.length = first;
  }

  private note(thing: number): void {
    if (this.length === this.notes.length) {
      const grown = new Float64Array(2 * this.length);
      grown.set(this.notes);
      this.notes = grown;
    }
    this.notes[this.length++] = thing;
    this.notes[this.length++] = this.values[thing];
  }
}
