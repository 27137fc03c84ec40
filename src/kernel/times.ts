/** A large array of times, in seconds, that records each write in an undo log automatically. */
import type { UndoJournal } from "./journal.ts";

export class JournaledTimes {
  private readonly journal: UndoJournal;
  private readonly values: Float64Array;

  constructor(journal: UndoJournal, initial: number) {
    this.journal = journal;
    this.values = journal.float64().fill(initial);
  }

  of(index: number): number {
    return this.values[index];
  }

  set(index: number, time: number): void {
    this.journal.changing(index);
    this.values[index] = time;
  }
}
