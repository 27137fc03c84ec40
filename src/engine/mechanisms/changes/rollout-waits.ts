/**
 * Tracks what each rollout is waiting for, so that `rolloutWaiting` is emitted once per wait and not at every
 * check.
 */
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { MaintenanceObstacle } from "./obstacles.ts";

export class RolloutWaitTracker {
  private readonly context: MechanismContext;
  /** For each change, the obstacle that is blocking its rollout, or `NONE`. */
  private readonly obstacle: Int32Array;
  /** For each change, the component or cluster that its blocked rollout is waiting to update. */
  private readonly target: Int32Array;

  constructor(context: MechanismContext) {
    this.context = context;
    const { length } = context.model.changes;
    this.obstacle = context.engine.arrays.int32(length).fill(NONE);
    this.target = context.engine.arrays.int32(length);
  }

  isWaitingFor(change: number, obstacle: MaintenanceObstacle): boolean {
    return this.obstacle[change] === obstacle;
  }

  /**
   * Records that the rollout of `change` cannot yet update `target` because of `obstacle`, and emits
   * `rolloutWaiting`. `blocker` is the component responsible, or `NONE`.
   */
  begin(change: number, target: number, obstacle: MaintenanceObstacle, blocker: number): void {
    this.obstacle[change] = obstacle;
    this.target[change] = target;
    this.context.events.rolloutWaiting(change, target, obstacle, blocker);
  }

  /** Ends the wait of the rollout of `change`, if it is waiting. */
  end(change: number): void {
    if (this.obstacle[change] === NONE) return;
    this.obstacle[change] = NONE;
    this.context.events.rolloutWaitEnded(change, this.target[change]);
  }
}
