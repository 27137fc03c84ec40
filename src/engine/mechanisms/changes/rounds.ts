/**
 * Rounds of changes: when one is due it waits for its hours, and then goes through its stages one after the other, with a pause
 * between them. However many fall due while one is under way, one follows it; a round that has not begun takes them along.
 */
import { NONE } from "../../../kernel/none.ts";
import { nextOpen } from "../../../model/hours.ts";
import type { Context } from "../context.ts";

/** Works through the stage of a change, both by number, and then says `stageEnded`. */
export interface Worker {
  beginStage(change: number, stage: number): void;
  /** Nothing more is begun. */
  stopStage(change: number, stage: number): void;
}

export class Rounds {
  private readonly context: Context;
  private readonly onHosts: Worker;
  private readonly onOthers: Worker;
  private readonly dueTimer: number;
  private readonly openTimer: number;
  private readonly stageTimer: number;
  /** By change: the stage that is under way or next, NONE between rounds; 1 when another round is due; 1 when this one is stopped. */
  private readonly stage: Int32Array;
  private readonly isDue: Uint8Array;
  private readonly isStopped: Uint8Array;

  constructor(context: Context, onHosts: Worker, onOthers: Worker) {
    this.context = context;
    this.onHosts = onHosts;
    this.onOthers = onOthers;
    const { timers, arrays } = context.engine;
    const count = context.model.changes.length;
    this.dueTimer = timers.block(count, (change) => this.fallsDue(change));
    this.openTimer = timers.block(count, (change) => this.beginIfDue(change));
    this.stageTimer = timers.block(count, (change) =>
      this.worker(change).beginStage(change, this.stage[change]),
    );
    this.stage = arrays.int32(count).fill(NONE);
    this.isDue = arrays.uint8(count);
    this.isStopped = arrays.uint8(count);
  }

  start(): void {
    const { model, engine } = this.context;
    model.changes.forEach(({ every, first, stages }, change) => {
      if (every < Infinity && stages.length > 0) engine.queue.schedule(this.dueTimer + change, first);
    });
  }

  stageEnded(change: number): void {
    const { model, engine } = this.context;
    const { stages, pause } = model.changes[change];
    if (++this.stage[change] === stages.length || this.isStopped[change] === 1) this.end(change);
    else engine.queue.schedule(this.stageTimer + change, engine.queue.now + pause);
  }

  /** The round under way, if any, goes no further. */
  stop(change: number): void {
    if (this.stage[change] === NONE) return;
    const { queue } = this.context.engine;
    this.isStopped[change] = 1;
    if (queue.isPending(this.stageTimer + change)) this.end(change);
    else this.worker(change).stopStage(change, this.stage[change]);
  }

  private fallsDue(change: number): void {
    const { model, engine } = this.context;
    engine.queue.schedule(this.dueTimer + change, engine.queue.now + model.changes[change].every);
    this.isDue[change] = 1;
    this.beginIfDue(change);
  }

  private beginIfDue(change: number): void {
    if (this.isDue[change] === 0 || this.stage[change] !== NONE) return;
    const { model, engine, events } = this.context;
    const { queue } = engine;
    const open = nextOpen(model.changes[change].hours, queue.now);
    if (open > queue.now) {
      queue.schedule(this.openTimer + change, open);
      return;
    }
    this.isDue[change] = 0;
    this.isStopped[change] = 0;
    this.stage[change] = 0;
    events.roundBegan(change);
    // After its flaws have been drawn.
    queue.schedule(this.stageTimer + change, queue.now);
  }

  private end(change: number): void {
    const { engine, events } = this.context;
    engine.queue.cancel(this.stageTimer + change);
    this.stage[change] = NONE;
    events.roundEnded(change);
    this.beginIfDue(change);
  }

  private worker(change: number): Worker {
    const { kind } = this.context.model.changes[change].stages[this.stage[change]];
    return kind === "host" ? this.onHosts : this.onOthers;
  }
}
