/**
 * An episode: from a failure until nothing that it made fail or took down is failed or down, and all that was redundant is so
 * again. Further failures may join it; others come and go meanwhile. When exactly it ends is free, as long as it depends on
 * nothing that is still to come.
 */
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";

/** Whether all that works in the background is done: it is looked at again after a while if not. */
export type IsSettled = () => boolean;

/** Incidents that can join; of more it is not waited for the end. */
const INCIDENTS_MAX = 16;

/** Until the next look: this part of how long the episode has lasted, and so many seconds at least. */
const LOOK_AFTER = 0.1;
const LOOK_AFTER_LEAST = 60;

export class Episode implements Partial<Events> {
  private readonly context: Context;
  private readonly isSettled: IsSettled;
  private readonly onEnd: () => void;
  private readonly timer: number;
  private readonly isUnderWay: Uint8Array;
  /** Incidents that belong to it, and how many. 1 when the next does. */
  private readonly incidents: Int32Array;
  private readonly count: Int32Array;
  private readonly isNextOurs: Uint8Array;
  /** Causes whose incidents open a while after they were drawn. */
  private readonly lateCauses: ReadonlySet<number>;
  private readonly since: Float64Array;
  /** By part, then by failure process: 1 for what is to become well again; and how many there are. */
  private readonly isHurt: Uint8Array;
  private readonly hurt: Int32Array;

  constructor(context: Context, isSettled: IsSettled, onEnd: () => void) {
    this.context = context;
    this.isSettled = isSettled;
    this.onEnd = onEnd;
    const { model, engine, parts } = context;
    this.timer = engine.timers.block(1, () => this.look());
    this.isUnderWay = engine.arrays.uint8(1);
    this.incidents = engine.arrays.int32(INCIDENTS_MAX);
    this.count = engine.arrays.int32(1);
    this.isNextOurs = engine.arrays.uint8(1);
    this.lateCauses = new Set([...model.flaws, ...model.mistakes].map(({ cause }) => cause));
    this.since = engine.arrays.float64(1);
    this.isHurt = engine.arrays.uint8(parts.count + model.processes.length);
    this.hurt = engine.arrays.int32(1);
  }

  /** What fails next belongs to it; if none is under way, one begins with it. */
  join(): void {
    const { queue } = this.context.engine;
    this.isNextOurs[0] = 1;
    if (this.isUnderWay[0] === 0) {
      this.isUnderWay[0] = 1;
      this.since[0] = queue.now;
    }
    // It may hurt nothing.
    queue.schedule(this.timer, queue.now);
  }

  incidentOpened(cause: number): void {
    const isLate = this.isUnderWay[0] === 1 && this.lateCauses.has(cause);
    if (this.isNextOurs[0] === 0 && !isLate) return;
    this.isNextOurs[0] = 0;
    if (this.count[0] < INCIDENTS_MAX) this.incidents[this.count[0]++] = this.context.engine.queue.incident;
  }

  partChanged(part: number, up: boolean): void {
    this.set(part, up);
  }

  processFailed(process: number): void {
    this.set(this.context.parts.count + process, false);
  }

  processRepaired(process: number): void {
    this.set(this.context.parts.count + process, true);
  }

  private set(index: number, isWell: boolean): void {
    if (this.isUnderWay[0] === 0 || (this.isHurt[index] === 0) === isWell) return;
    if (!isWell && !this.isOurs(this.context.engine.queue.incident)) return;
    this.isHurt[index] = isWell ? 0 : 1;
    this.hurt[0] += isWell ? -1 : 1;
    // All that happens at this instant comes first.
    const { queue } = this.context.engine;
    if (this.hurt[0] === 0) queue.schedule(this.timer, queue.now);
  }

  private isOurs(incident: number): boolean {
    for (let i = 0; i < this.count[0]; i++) if (this.incidents[i] === incident) return true;
    return false;
  }

  private look(): void {
    if (this.hurt[0] > 0) return;
    const { queue } = this.context.engine;
    if (!this.isSettled()) {
      const lasted = queue.now - this.since[0];
      queue.schedule(this.timer, queue.now + Math.max(LOOK_AFTER_LEAST, LOOK_AFTER * lasted));
      return;
    }
    this.isUnderWay[0] = 0;
    this.count[0] = 0;
    this.onEnd();
  }
}
