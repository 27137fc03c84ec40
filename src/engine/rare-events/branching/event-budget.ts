/**
 * Limits the events of a replication and its branches. Without a limit, branches would multiply endlessly in
 * models where something is nearly always failed.
 */

/** The branches may cost `base` events, plus `perNominalEvent` times the events of the nominal path. */
const EVENT_LIMIT = { base: 500_000, perNominalEvent: 10 };
/**
 * The branches of a small model normally cost a tenth of the limit or less. Once they have used the share
 * `from` of its base, they are thinned so that they use the share `to` by the horizon.
 */
const PACING = { from: 0.25, to: 0.8 };
/**
 * The share of the limit that one tree may use: a branch of the nominal path with all its nested branches. A
 * state that the pilot hardly saw has high frequencies, so a branch that stays in it starts a burst. The
 * share is an assumption.
 */
const TREE_SHARE_MAX = 0.5;

export class EventBudget {
  /** Whether the replication has used the whole limit. It then starts no more branches. */
  isExhausted = false;
  /** The factor on all planned frequencies with which the budget lasts until the horizon. */
  pace = 1;
  private readonly start: number;
  private readonly horizon: number;
  /** The use of the budget at the latest call of `adaptPace`, and what it would be without thinning. */
  private used = 0;
  private unthinned = 0;
  /** The events before the current tree, or Infinity on the nominal path. */
  private beforeTree = Infinity;

  /** Branches can start from the time `start` until `horizon`. */
  constructor(start: number, horizon: number) {
    this.start = start;
    this.horizon = horizon;
  }

  beginTree(events: number): void {
    this.beforeTree = events;
  }

  /** Ends the current tree. A burst predicts nothing about later costs, so it does not count for the pace. */
  endTree(events: number, nominalEvents: number): void {
    if (this.isBurst(events, nominalEvents)) this.used += events - this.beforeTree;
    this.beforeTree = Infinity;
  }

  /**
   * Returns whether the current path must start no more branches. `events` includes the `nominalEvents` and
   * the cost of copying the state.
   */
  isSpent(events: number, nominalEvents: number): boolean {
    this.isExhausted ||= events > limitAfter(nominalEvents);
    return this.isExhausted || this.isBurst(events, nominalEvents);
  }

  private isBurst(events: number, nominalEvents: number): boolean {
    return events - this.beforeTree > TREE_SHARE_MAX * limitAfter(nominalEvents);
  }

  /**
   * Sets `pace` from the cost so far, and returns whether it has changed. A budget that ran out early would
   * leave the rest of the time to chance, and so lose its rare outages in nearly every replication.
   */
  adaptPace(events: number, nominalEvents: number, now: number): boolean {
    const used = events - EVENT_LIMIT.perNominalEvent * nominalEvents;
    this.unthinned += (used - this.used) / this.pace;
    this.used = used;
    const before = this.pace;
    if (before === 1 && used < PACING.from * EVENT_LIMIT.base) return false;
    const needed = (this.unthinned * (this.horizon - now)) / (now - this.start);
    const left = Math.max(PACING.to * EVENT_LIMIT.base - used, (EVENT_LIMIT.base - used) / 2, 1);
    this.pace = needed > left ? left / needed : 1;
    return this.pace !== before;
  }
}

function limitAfter(nominalEvents: number): number {
  return EVENT_LIMIT.base + EVENT_LIMIT.perNominalEvent * nominalEvents;
}
