/**
 * Software rejuvenation: resets the time to failure of aging software. A failure mode that a restart resets,
 * such as a memory leak, is inactive while its component is not running, and draws a new time to failure at
 * each start. Some failure modes are also reset by a live migration, and others only by the rollout of one
 * particular change. Stopping a crashed guest also clears its crash.
 */
import { NONE } from "../../../kernel/none.ts";
import { groupPositionsByKey, type PackedLists } from "../../../model/lists.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Failures } from "./failures.ts";

/** Resets the time to failure of aging software when its component is restarted, migrated or updated. */
export class SoftwareRejuvenation implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  /**
   * For each component, the failure modes that an action such as a restart can reset (indices into
   * `model.processes`). Stopping a guest clears its crash. A restart, migration or rollout can also undo
   * software aging, such as a memory leak.
   */
  private readonly processesOf: PackedLists;
  /**
   * For each planned change, such as an upgrade, the failure modes that become as good as new when the whole
   * rollout ends (indices into `model.processes`). It omits the modes of components that the rollout itself
   * updates, such as the upgraded hosts, because `renew` resets those as each component is updated.
   */
  private readonly renewedByRollout: PackedLists;

  constructor(context: MechanismContext, failures: Failures) {
    this.context = context;
    this.failures = failures;
    const { model, parts } = context;
    const owners = model.processes.map((process) =>
      process.renewed !== undefined || process.resetBy !== undefined || process.endsWithPod
        ? parts.ownerOf(process)
        : NONE,
    );
    this.processesOf = groupPositionsByKey(parts.count, owners);
    const workedOn = model.changes.map(
      ({ stages }) =>
        new Set(stages.flatMap(({ kind, subjects }) => subjects.map((index) => parts.of({ kind, index })))),
    );
    const changes = model.processes.map(({ renewed }, process) =>
      typeof renewed === "number" && !workedOn[renewed].has(owners[process]) ? renewed : NONE,
    );
    this.renewedByRollout = groupPositionsByKey(model.changes.length, changes);
  }

  rolloutEnded(change: number): void {
    const { start, items } = this.renewedByRollout;
    for (let i = start[change]; i < start[change + 1]; i++) this.failures.renew(items[i]);
  }

  /**
   * Handles a component that has stopped running: clears any guest crash, and stops its software-aging
   * failure processes, which start again from age zero when the component restarts.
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
   * Handles a change of the pod of the replica `part`. Ends each of the replica's failures that lasts only as
   * long as the pod (`endsWithPod`).
   */
  podChanged(part: number): void {
    const { start, items } = this.processesOf;
    for (let i = start[part]; i < start[part + 1]; i++)
      if (this.context.model.processes[items[i]].endsWithPod) this.failures.repairNow(items[i]);
  }

  /**
   * Makes the component `part` as good as new for each failure mode that the action `by` resets, so that the
   * mode's age starts again at 0. `by` is a restart, a live migration, or the index of a planned change that
   * was applied.
   */
  renew(part: number, by: "restart" | "migration" | number): void {
    const { start, items } = this.processesOf;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const { renewed } = this.context.model.processes[items[i]];
      if (renewed === by || (renewed === "migration" && by === "restart")) this.failures.renew(items[i]);
    }
  }
}
