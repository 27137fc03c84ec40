/**
 * Simulates KubeVirt migrations whose target pod fits on no node. Until it times out, such a migration counts
 * against the concurrent-migration limits of its source host and its cluster, so other VMs must wait
 * (watch/migration/migration.go, `findRunningMigrations`).
 */
import { NONE } from "../../../kernel/none.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { MigrationQueue } from "./migration-queue.ts";

export class UnschedulableMigrations implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly slots: MigrationQueue;
  private readonly timer: number;
  /**
   * For each instance, the source host on which its unschedulable migration holds a migration slot, or -1.
   */
  private readonly sourceOf: Int32Array;

  constructor(context: MechanismContext, slots: MigrationQueue) {
    this.context = context;
    this.slots = slots;
    const { model, engine } = context;
    const count = model.clusters.some(({ migration }) => migration.pendingTimeout)
      ? model.instances.length
      : 0;
    this.timer = engine.timers.block(count, (instance) => this.end(instance));
    this.sourceOf = engine.arrays.int32(count).fill(NONE);
  }

  /**
   * Makes `instance`, which no host can take, hold a migration slot until `pendingTimeout` expires. Does
   * nothing if the platform has no such timeout or no slot is free.
   */
  begin(instance: number): void {
    const { model, state, engine, events } = this.context;
    const { pendingTimeout } = model.clusters[state.clusterOf(instance)].migration;
    const source = state.hostOf[instance];
    if (!pendingTimeout || this.sourceOf[instance] !== NONE || !this.slots.takeSlot(source)) return;
    this.sourceOf[instance] = source;
    engine.queue.schedule(this.timer + instance, engine.queue.now + pendingTimeout);
    events.noted("migration unschedulable", instance);
  }

  /** Frees the slot of `instance`, if it holds one. */
  end(instance: number): void {
    const source = this.sourceOf.length === 0 ? NONE : this.sourceOf[instance];
    if (source === NONE) return;
    this.sourceOf[instance] = NONE;
    this.context.engine.queue.cancel(this.timer + instance);
    this.slots.freeSlot(source);
  }
}
