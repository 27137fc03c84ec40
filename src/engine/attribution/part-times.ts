/**
 * For how long each part was itself failed: from its failure until it is repaired, whatever it took down and is not back by
 * then. A common cause, or a cluster, is while anything is that it made fail. Only observed time counts, from the end of the
 * warm-up to the horizon, as often as the path on which the part is repaired.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import type { Times } from "../../kernel/times.ts";
import { partNames } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Path } from "../state/path.ts";

export class PartTimes {
  private readonly engine: Engine;
  private readonly warmUp: number;
  private readonly path: Path;
  /** By part: what of it is failed now; since when there is anything; time until then, s. */
  private readonly reasons: Int32Array;
  private readonly since: Times;
  private readonly time: Float64Array;

  constructor({ model, engine, path }: Context) {
    this.engine = engine;
    this.warmUp = model.warmUp;
    const parts = partNames(model).length;
    this.reasons = engine.arrays.int32(parts);
    this.since = engine.arrays.times(parts);
    this.time = engine.counts.float64(parts);
    this.path = path;
  }

  /** One more reason for a part to count as failed; -1 is nothing. */
  began(part: number): void {
    if (part === NONE) return;
    if (this.reasons[part]++ === 0) this.since.set(part, this.engine.queue.now);
  }

  ended(part: number): void {
    if (part === NONE) return;
    if (--this.reasons[part] === 0) this.time[part] += this.path.weight * this.sinceThen(part);
  }

  isFailed(part: number): boolean {
    return this.reasons[part] > 0;
  }

  /** The horizon is reached: it ends what is failed. */
  cutOff(): void {
    for (let part = 0; part < this.reasons.length; part++) {
      if (this.reasons[part] === 0) continue;
      this.reasons[part] = 1;
      this.ended(part);
    }
  }

  /** Observed time in which a part was failed, up to its last repair or the horizon, s. */
  failedTime(part: number): number {
    return this.time[part];
  }

  private sinceThen(part: number): number {
    const from = Math.max(this.since.of(part), this.warmUp);
    return Math.max(0, this.engine.queue.now - from);
  }
}
