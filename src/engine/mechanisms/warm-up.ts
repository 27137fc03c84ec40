/**
 * Simulates the default warm-up with random streams of its own. From time 0 on, designs therefore draw the
 * same numbers, however long their warm-ups were.
 */
import { NONE } from "../../kernel/none.ts";
import type { Mechanism, MechanismContext } from "./context.ts";

/** Returns the seed of all that is drawn before time 0. */
export function warmUpSeedOf(seed: string): string {
  return `${seed}|warm-up`;
}

export class DefaultWarmUp implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly timer: number;
  private seed = "";
  private replication = 0;

  constructor(context: MechanismContext) {
    this.context = context;
    this.timer = context.engine.timers.block(1, () => this.end());
  }

  /** Call this before any other timer is set for time 0, so that the warm-up ends first. */
  start(seed: string, replication: number): void {
    const { start, queue, streams } = this.context.engine;
    if (start === 0) return;
    this.seed = seed;
    this.replication = replication;
    streams.reseed(warmUpSeedOf(seed), replication);
    queue.schedule(this.timer, 0);
  }

  private end(): void {
    const { engine, path, events } = this.context;
    if (path.branch === NONE) engine.streams.reseed(this.seed, this.replication);
    events.warmUpEnded();
  }
}
