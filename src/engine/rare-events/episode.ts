/**
 * Detects the end of a failure episode: the time from a failure until every affected component is back and
 * redundancy is restored. Later failures can become part of the episode and prolong it, but unrelated ones do
 * not. The choice of end time does not bias the estimates, provided that it is a stopping time (it does not
 * depend on the future).
 */
import type { Context } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";

/**
 * Returns whether all background work, such as rebuilding replicas, is done. It is polled until it returns
 * true.
 */
export type IsSettled = () => boolean;

/**
 * The maximum number of incidents tracked per failure episode (the time from a failure to full recovery).
 * Further incidents do not delay the end of the episode.
 */
const INCIDENTS_MAX = 16;

/**
 * How long to wait before checking again whether the site has recovered from a failure, as a fraction of the
 * time since that failure.
 */
const POLL_FRACTION = 0.1;
/** The minimum delay until `isSettled` is polled again, in seconds. */
const MIN_POLL_SECONDS = 60;

export class Episode extends Listener {
  private readonly context: Context;
  private readonly isSettled: IsSettled;
  private readonly onEnd: () => void;
  private readonly timer: number;
  private readonly isActive: Uint8Array;
  /**
   * The incidents that must be resolved before the system counts as recovered from the current failure. Only
   * the first `count` entries are valid.
   */
  private readonly incidents: Int32Array;
  private readonly count: Int32Array;
  /**
   * A flag in a one-element array. It is 1 if the next new incident must be added to `incidents`. An incident
   * is one failure and its consequences. An episode groups overlapping incidents, and lasts until everything
   * has recovered.
   */
  private readonly claimsNextIncident: Uint8Array;
  /**
   * The incident causes that take effect after a delay: defective rollouts and operator errors. If such an
   * incident begins while the system is still recovering from a failure, it counts as part of that failure's
   * consequences.
   */
  private readonly lateCauses: ReadonlySet<number>;
  private readonly since: Float64Array;
  /**
   * Flags what must still recover before the current episode (the time from a failure to full recovery) can
   * end. There is one flag per component, followed by one per (component, failure mode) pair. A flag is 1
   * while its entry is down because of a failure in this episode.
   */
  private readonly isAffected: Uint8Array;
  /**
   * The number of flags set in `isAffected`, in a one-element array. It counts the components that are still
   * down, and the failures still unrepaired, because of the entries in `incidents`. The system does not count
   * as recovered until this is 0.
   */
  private readonly affectedCount: Int32Array;

  constructor(context: Context, isSettled: IsSettled, onEnd: () => void) {
    super();
    this.context = context;
    this.isSettled = isSettled;
    this.onEnd = onEnd;
    const { model, engine, parts } = context;
    this.timer = engine.timers.block(1, () => this.checkForEnd());
    this.isActive = engine.arrays.uint8(1);
    this.incidents = engine.arrays.int32(INCIDENTS_MAX);
    this.count = engine.arrays.int32(1);
    this.claimsNextIncident = engine.arrays.uint8(1);
    this.lateCauses = new Set([...model.badChanges, ...model.operatorErrors].map(({ cause }) => cause));
    this.since = engine.arrays.float64(1);
    this.isAffected = engine.arrays.uint8(parts.count + model.processes.length);
    this.affectedCount = engine.arrays.int32(1);
  }

  /**
   * Adds the upcoming incident to the current episode, or starts an episode if none is active. An episode is
   * the period from a failure until everything has recovered.
   */
  join(): void {
    const { queue } = this.context.engine;
    this.claimsNextIncident[0] = 1;
    if (this.isActive[0] === 0) {
      this.isActive[0] = 1;
      this.since[0] = queue.now;
    }
    // Check right away whether everything has recovered, because the failure may affect nothing.
    queue.schedule(this.timer, queue.now);
  }

  override incidentOpened(cause: number): void {
    const isLate = this.isActive[0] === 1 && this.lateCauses.has(cause);
    if (this.claimsNextIncident[0] === 0 && !isLate) return;
    this.claimsNextIncident[0] = 0;
    if (this.count[0] < INCIDENTS_MAX) this.incidents[this.count[0]++] = this.context.engine.queue.incident;
  }

  override partChanged(part: number, up: boolean): void {
    this.set(part, up);
  }

  override processFailed(process: number): void {
    this.set(this.context.parts.count + process, false);
  }

  override processRepaired(process: number): void {
    this.set(this.context.parts.count + process, true);
  }

  private set(index: number, isHealthy: boolean): void {
    if (this.isActive[0] === 0 || (this.isAffected[index] === 0) === isHealthy) return;
    if (!isHealthy && !this.includes(this.context.engine.queue.incident)) return;
    this.isAffected[index] = isHealthy ? 0 : 1;
    this.affectedCount[0] += isHealthy ? -1 : 1;
    // Defer the check for full recovery with a zero-delay timer, so that the other events of this instant run
    // first.
    const { queue } = this.context.engine;
    if (this.affectedCount[0] === 0) queue.schedule(this.timer, queue.now);
  }

  private includes(incident: number): boolean {
    for (let i = 0; i < this.count[0]; i++) if (this.incidents[i] === incident) return true;
    return false;
  }

  private checkForEnd(): void {
    if (this.affectedCount[0] > 0) return;
    const { queue } = this.context.engine;
    if (!this.isSettled()) {
      const lasted = queue.now - this.since[0];
      queue.schedule(this.timer, queue.now + Math.max(MIN_POLL_SECONDS, POLL_FRACTION * lasted));
      return;
    }
    this.isActive[0] = 0;
    this.count[0] = 0;
    this.onEnd();
  }
}
