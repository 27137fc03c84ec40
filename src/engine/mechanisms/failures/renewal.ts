/**
 * What makes software young again. A lifetime that a restart renews stands still while its owner does not run, and begins anew when
 * that starts, for whatever reason; some are renewed by a migration as well, others by one change only. A guest that has crashed
 * is cured by being stopped.
 */
import { NONE } from "../../../kernel/none.ts";
import { type Lists, listsBy } from "../../../model/lists.ts";
import type { Context } from "../context.ts";
import type { Failures } from "./failures.ts";

export class Renewal {
  private readonly context: Context;
  private readonly failures: Failures;
  /** By part: its processes that any of this concerns. */
  private readonly processesOf: Lists;
  /** By change: those that it renews without working on their owners. */
  private readonly ofRound: Lists;

  constructor(context: Context, failures: Failures) {
    this.context = context;
    this.failures = failures;
    const { model, parts } = context;
    const owners = model.processes.map((one) =>
      one.renewed !== undefined || one.resetBy !== undefined ? parts.ownerOf(one) : NONE,
    );
    this.processesOf = listsBy(parts.count, owners);
    const workedOn = model.changes.map(
      ({ stages }) =>
        new Set(stages.flatMap(({ kind, subjects }) => subjects.map((index) => parts.of({ kind, index })))),
    );
    const changes = model.processes.map(({ renewed }, process) =>
      typeof renewed === "number" && !workedOn[renewed].has(owners[process]) ? renewed : NONE,
    );
    this.ofRound = listsBy(model.changes.length, changes);
  }

  roundEnded(change: number): void {
    const { start, items } = this.ofRound;
    for (let i = start[change]; i < start[change + 1]; i++) this.failures.renew(items[i]);
  }

  stopped(part: number): void {
    const { start, items } = this.processesOf;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const { renewed, resetBy } = this.context.model.processes[items[i]];
      if (resetBy !== undefined) this.failures.mend(items[i]);
      if (typeof renewed === "string") this.failures.stopClock(items[i]);
    }
  }

  /** A part has started, was migrated, or got a change, by its number. */
  renew(part: number, by: "restart" | "migration" | number): void {
    const { start, items } = this.processesOf;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const { renewed } = this.context.model.processes[items[i]];
      if (renewed === by || (renewed === "migration" && by === "restart")) this.failures.renew(items[i]);
    }
  }
}
