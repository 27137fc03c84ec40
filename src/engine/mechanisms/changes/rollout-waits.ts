/**
 * Tracks what each rollout is waiting for, so that `rolloutWaiting` is emitted once per wait and not at every
 * check.
 */
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { MaintenanceObstacle } from "./obstacles.ts";

export class RolloutWaitTracker {
  private readonly context: MechanismContext;
  /** For each lane, the obstacle that is blocking it, or `NONE`. */
  private readonly obstacle: Int32Array;
  /** For each lane, the component or cluster that it is waiting to update. */
  private readonly target: Int32Array;
  /** For each change, the number of its lanes that are waiting. */
  private readonly waiting: Int32Array;

  /** `lanes` is the number of lanes of all changes. By default each change has one, with the same index. */
  constructor(context: MechanismContext, lanes = context.model.changes.length) {
    this.context = context;
    const { arrays } = context.engine;
    this.obstacle = arrays.int32(lanes).fill(NONE);
    this.target = arrays.int32(lanes);
    this.waiting = arrays.int32(context.model.changes.length);
  }

  isWaitingFor(lane: number, obstacle: MaintenanceObstacle): boolean {
    return this.obstacle[lane] === obstacle;
  }

  /**
   * Records that the rollout of `change` cannot yet update `target` because of `obstacle`, and emits
   * `rolloutWaiting`. `blocker` is the component responsible, or `NONE`.
   */
  begin(change: number, target: number, obstacle: MaintenanceObstacle, blocker: number, lane = change): void {
    if (this.obstacle[lane] === NONE) this.waiting[change]++;
    this.obstacle[lane] = obstacle;
    this.target[lane] = target;
    this.context.events.rolloutWaiting(change, target, obstacle, blocker);
  }

  /** Ends the wait of one lane, if it is waiting. The rollout waits until none of its lanes does. */
  end(change: number, lane = change): void {
    if (this.obstacle[lane] === NONE) return;
    this.obstacle[lane] = NONE;
    if (--this.waiting[change] === 0) this.context.events.rolloutWaitEnded(change, this.target[lane]);
  }
}
