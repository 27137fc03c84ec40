/**
 * The queues of the repair crews. A crew of size c works on up to c failures at a time, and further failures
 * wait, first come, first served.
 */

import type { Engine } from "../../../kernel/engine.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";

export class RepairCrews {
  private readonly model: Model;
  private readonly busy: Int32Array;
  private readonly first: Int32Array;
  private readonly last: Int32Array;
  private readonly next: Int32Array;
  private readonly journal: UndoJournal;

  constructor(model: Model, { arrays }: Engine) {
    this.model = model;
    this.busy = arrays.int32(model.crews.length);
    this.first = arrays.int32(model.crews.length).fill(NONE);
    this.last = arrays.int32(model.crews.length).fill(NONE);
    this.journal = arrays.journal(model.processes.length);
    this.next = this.journal.int32().fill(NONE);
  }

  /**
   * Assigns a repairer from `crew` to a failure and returns true. If all repairers are busy, queues the
   * failure and returns false. `process` identifies what failed, as an index into `Model.processes`.
   */
  take(crew: number, process: number): boolean {
    if (this.busy[crew] < this.model.crews[crew].size) {
      this.busy[crew]++;
      return true;
    }
    if (this.first[crew] === NONE) this.first[crew] = process;
    else {
      this.journal.changing(this.last[crew]);
      this.next[this.last[crew]] = process;
    }
    this.last[crew] = process;
    this.journal.changing(process);
    this.next[process] = NONE;
    return false;
  }

  /**
   * Releases a member of `crew` after a repair. Returns the queued failure to repair next, as an index into
   * `model.processes`, or -1.
   */
  free(crew: number): number {
    const process = this.first[crew];
    if (process === NONE) this.busy[crew]--;
    else this.first[crew] = this.next[process];
    return process;
  }
}
