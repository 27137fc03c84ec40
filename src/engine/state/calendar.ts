/** Tells when the recurring events of a replication are due. All times are in seconds. */
import type { Engine } from "../../kernel/engine.ts";
import type { Model } from "../../model/model.ts";
import { hasEarlierRollouts } from "../../model/start/rollouts.ts";

export class Calendar {
  private readonly model: Model;
  private readonly start: number;

  constructor(model: Model, engine: Engine) {
    this.model = model;
    this.start = engine.start;
  }

  /** Returns the time at which the first rollout of `change` is due, which may be in the default warm-up. */
  firstRollout(change: number): number {
    const { first, every } = this.model.changes[change];
    if (!hasEarlierRollouts(this.model.changes[change])) return first;
    return Math.max(this.start, first - every * Math.floor((first - this.start) / every));
  }

  /** Returns the time at which the first rollout of `change` after `time` is due. */
  rolloutAfter(change: number, time: number): number {
    const { first, every } = this.model.changes[change];
    return first + every * (1 + Math.floor((time - first) / every));
  }
}
