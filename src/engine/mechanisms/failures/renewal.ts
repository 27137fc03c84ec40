/**
 * Software rejuvenation: restarts the lifetimes of aging software. A lifetime that restarts renew is paused
 * while its component is not running, and begins again whenever the component starts. Some lifetimes are also
 * renewed by a live migration, and others only by one particular change. Stopping a crashed guest also clears
 * its crash.
 */
import { NONE } from "../../../kernel/none.ts";
import { type Lists, listsBy } from "../../../model/lists.ts";
import type { Context, Mechanism } from "../context.ts";
import type { Failures } from "./failures.ts";

export class Renewal implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: Context;
  private readonly failures: Failures;
  /** For each part, its processes that can be renewed or that model a guest crash. */
  private readonly processesOf: Lists;
  /**
   * For each change, the processes that it renews although it does not work on their components. They are
   * renewed when a rollout ends.
   */
  private readonly renewedByRollout: Lists;

  constructor(context: Context, failures: Failures) {
    this.context = context;
    this.failures = failures;
    const { model, parts } = context;
    const owners = model.processes.map((process) =>
      process.renewed !== undefined || process.resetBy !== undefined ? parts.ownerOf(process) : NONE,
    );
    this.processesOf = listsBy(parts.count, owners);
    const workedOn = model.changes.map(
      ({ stages }) =>
        new Set(stages.flatMap(({ kind, subjects }) => subjects.map((index) => parts.of({ kind, index })))),
    );
    const changes = model.processes.map(({ renewed }, process) =>
      typeof renewed === "number" && !workedOn[renewed].has(owners[process]) ? renewed : NONE,
    );
    this.renewedByRollout = listsBy(model.changes.length, changes);
  }

  rolloutEnded(change: number): void {
    const { start, items } = this.renewedByRollout;
    for (let i = start[change]; i < start[change + 1]; i++) this.failures.renew(items[i]);
  }

  /**
   * Clears the guest crashes of a part that has stopped running, and pauses the lifetimes that a restart
   * renews.
   */
  stopped(part: number): void {
    const { start, items } = this.processesOf;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const { renewed, resetBy } = this.context.model.processes[items[i]];
      if (resetBy !== undefined) this.failures.repairNow(items[i]);
      if (typeof renewed === "string") this.failures.stopClock(items[i]);
    }
  }

  /**
   * Restarts the lifetimes of `part` that are renewed by the event `by`: a start, a migration, or the change
   * with that index.
   */
  renew(part: number, by: "restart" | "migration" | number): void {
    const { start, items } = this.processesOf;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const { renewed } = this.context.model.processes[items[i]];
      if (renewed === by || (renewed === "migration" && by === "restart")) this.failures.renew(items[i]);
    }
  }
}
