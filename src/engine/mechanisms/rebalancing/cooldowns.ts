/**
 * The time for which OpenShift's descheduler leaves a VM alone after a migration, whatever its reason or
 * outcome (plugin KubevirtMigrationAware). It is the policy's `cooldown`, or the migration's duration if that
 * is longer. It doubles with each further migration within the window, up to a limit.
 */
import type { JournaledTimes } from "../../../kernel/times.ts";
import type { MechanismContext } from "../context.ts";

/** The plugin's defaults for the window and for the longest cooldown, in seconds (defaults.go). */
const WINDOW = 48 * 3600;
const COOLDOWN_MAX = 6 * 3600;
/** The length of each VM's migration history. Seven doublings take any cooldown from 3 min to the maximum. */
const HISTORY_LENGTH = 8;

export class MigrationCooldowns {
  private readonly context: MechanismContext;
  /** For each instance, the times at which its last `HISTORY_LENGTH` migrations ended, latest first. */
  private readonly endedAt: JournaledTimes;
  private readonly cooledAt: JournaledTimes;

  constructor(context: MechanismContext) {
    const { model, engine } = context;
    this.context = context;
    const isUsed = model.clusters.some(({ rebalancing }) => rebalancing.enabled && rebalancing.cooldown);
    const instances = isUsed ? model.instances.length : 0;
    this.endedAt = engine.arrays.times(HISTORY_LENGTH * instances, -Infinity);
    this.cooledAt = engine.arrays.times(instances, -Infinity);
  }

  /** Returns the first cooldown in the cluster of `instance` in seconds, or 0 if there are no cooldowns. */
  firstOf(instance: number): number {
    const { model, state } = this.context;
    const { enabled, cooldown = 0 } = model.clusters[state.clusterOf(instance)].rebalancing;
    return enabled ? cooldown : 0;
  }

  /** Returns the time until which `instance` is not evicted. */
  endOf(instance: number): number {
    return this.firstOf(instance) === 0 ? -Infinity : this.cooledAt.of(instance);
  }

  migrationEnded(instance: number, started: number): void {
    const first = this.firstOf(instance);
    if (first === 0) return;
    const { endedAt } = this;
    const { now } = this.context.engine.queue;
    const row = HISTORY_LENGTH * instance;
    for (let i = HISTORY_LENGTH - 1; i > 0; i--) endedAt.set(row + i, endedAt.of(row + i - 1));
    endedAt.set(row, now);
    // The cooldown is doubled i - 1 times once the i-th earlier migration has left the window.
    let seconds = Math.max(first, now - started);
    let end = now + COOLDOWN_MAX;
    for (let i = 1; i < HISTORY_LENGTH; i++, seconds *= 2)
      end = Math.min(end, Math.max(now + seconds, endedAt.of(row + i) + WINDOW));
    this.cooledAt.set(instance, end);
  }

  /** Forgets the migrations of a stopped VM, because the plugin tracks each running instance separately. */
  instanceLost(instance: number): void {
    if (this.endOf(instance) === -Infinity) return;
    for (let i = 0; i < HISTORY_LENGTH; i++) this.endedAt.set(HISTORY_LENGTH * instance + i, -Infinity);
    this.cooledAt.set(instance, -Infinity);
  }
}
