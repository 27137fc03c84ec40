/** The timers of one primary role, and the random stream from which their durations are drawn. */
import { type Distribution, sample } from "../../../kernel/distributions.ts";
import type { Engine } from "../../../kernel/engine.ts";

/** The timer that ends a failover, switchover, repair or restore. */
export const ROLE_STEP_TIMER = 0;
/** Fires when responders arrive. */
export const RESPONDER_ARRIVAL_TIMER = 1;
/** The timer that demotes a primary whose lease has expired after it lost its leader lock. */
export const LEASE_EXPIRY_TIMER = 2;
/** The timer that moves the primary role back to the first member. */
export const FAILBACK_TIMER = 3;
/**
 * The timer that makes a standby promote itself while it is cut off from a working primary, which causes a
 * split brain.
 */
export const SPLIT_BRAIN_TIMER = 4;
/** Fires when an empty standby has finished copying the data from the primary. */
export const STANDBY_REFILL_TIMER = 5;
/** The timer that stops a former primary that is cut off from the network but still running. */
export const ISOLATED_PRIMARY_STOP_TIMER = 6;
/** Fires when a primary that had stopped itself can serve again. */
export const PRIMARY_RESTART_TIMER = 7;
/** The number of timers that each primary role has. */
export const TIMERS_PER_ROLE = 8;

export class PrimaryRoleTimers {
  private readonly engine: Engine;
  private readonly first: number;
  private readonly stream: number;

  /** Wraps the `TIMERS_PER_ROLE` timers from `first` onward, which belong to the service named `service`. */
  constructor(engine: Engine, first: number, service: string) {
    this.engine = engine;
    this.first = first;
    this.stream = engine.stream(`${service}|failover`);
  }

  /** Returns the engine's index of the timer `kind`. */
  indexOf(kind: number): number {
    return this.first + kind;
  }

  isRunning(kind: number): boolean {
    return this.engine.queue.isPending(this.first + kind);
  }

  /** Starts the timer `kind`, to fire `duration` after the time `from`, but not in the past. */
  start(kind: number, duration: Distribution | number, from = this.engine.queue.now): void {
    const { queue, streams } = this.engine;
    const seconds = typeof duration === "number" ? duration : sample(duration, streams, this.stream);
    queue.schedule(this.first + kind, Math.max(queue.now, from + seconds));
  }

  stop(kind: number): void {
    this.engine.queue.cancel(this.first + kind);
  }

  /** If `isDue` is true, starts the timer `kind` unless it is already running. Otherwise stops it. */
  runWhile(kind: number, isDue: boolean, duration: Distribution | number): void {
    if (!isDue) this.stop(kind);
    else if (!this.isRunning(kind)) this.start(kind, duration);
  }

  /** Returns one of `choices` at random. */
  pick(choices: readonly number[]): number {
    return choices[Math.floor(this.engine.streams.uniform(this.stream) * choices.length)];
  }

  /** Returns true with the given probability. */
  happens(chance: number): boolean {
    return this.engine.streams.uniform(this.stream) < chance;
  }
}
