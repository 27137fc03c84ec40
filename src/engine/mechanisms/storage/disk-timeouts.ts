/**
 * Times out guests whose disk I/O has stalled. Each guest draws a new timeout for each stall, so a stall
 * harms a guest with the probability that its timeout is shorter than the stall. Most stalls are brief pauses
 * of many guests at once. The guests of a group that stall together therefore share one timer, and draw their
 * timeouts only if the stall outlasts the shortest possible timeout.
 */

import {
  type Distribution,
  EMPIRICAL,
  FIXED,
  MIXTURE,
  sample,
  UNIFORM,
} from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import type { JournaledTimes } from "../../../kernel/times.ts";
import { type PackedLists, packLists } from "../../../model/lists.ts";
import type { MechanismContext } from "../context.ts";

export class DiskTimeouts {
  private readonly context: MechanismContext;
  /** For each instance, the time at which its disk I/O stalled, in seconds. */
  private readonly since: JournaledTimes;
  private readonly timeoutTimer: number;
  private readonly drawTimer: number;
  // The following four fields have one entry per instance group.
  private readonly timeout: readonly Distribution[];
  private readonly shortest: Float64Array;
  private readonly stream: Int32Array;
  private readonly members: PackedLists;
  /**
   * For each instance, 1 while its I/O is stalled and its disk timeout has not been drawn yet. The timeout is
   * drawn when the timer of the instance's group fires.
   */
  private readonly isDeferred: Uint8Array;
  /** For each group, the number of instances whose draw is deferred. */
  private readonly deferred: Int32Array;
  /**
   * For each instance group, the time in seconds at which the instances that have `isDeferred` set began to
   * stall.
   */
  private readonly deferredAt: Float64Array;
  private readonly journal: UndoJournal;

  /** `since` holds the time at which each instance stalled. The caller keeps it up to date. */
  constructor(context: MechanismContext, since: JournaledTimes) {
    this.context = context;
    this.since = since;
    const { model, engine, events } = context;
    const { groups, instances, clusters } = model;
    this.timeoutTimer = engine.timers.block(instances.length, (instance) => events.guestHung(instance));
    this.drawTimer = engine.timers.block(groups.length, (group) => this.drawDeferred(group));
    this.timeout = groups.map(
      ({ cluster, diskTimeout }) => diskTimeout ?? clusters[cluster].recovery.diskTimeout,
    );
    this.shortest = Float64Array.from(this.timeout, lowerBoundOf);
    this.stream = Int32Array.from(groups, ({ name, cluster }) =>
      engine.stream(`${clusters[cluster].name}|${name}|disk timeout`),
    );
    const members: number[][] = groups.map(() => []);
    for (const [instance, { group }] of instances.entries()) members[group].push(instance);
    this.members = packLists(members);
    this.journal = engine.arrays.journal(instances.length);
    this.isDeferred = this.journal.uint8();
    this.deferred = engine.arrays.int32(groups.length);
    this.deferredAt = engine.arrays.float64(groups.length).fill(engine.start);
  }

  /** Starts the timeout of `instance`, whose I/O has just stalled. */
  start(instance: number): void {
    const { queue } = this.context.engine;
    const { group } = this.context.model.instances[instance];
    const shortest = this.shortest[group];
    if (shortest === Number.POSITIVE_INFINITY) return;
    const isFirst = this.deferred[group] === 0;
    if (
      shortest === 0 ||
      this.timeout[group].kind === FIXED ||
      !(isFirst || this.deferredAt[group] === queue.now)
    ) {
      this.draw(instance, group);
      return;
    }
    if (isFirst) {
      this.deferredAt[group] = queue.now;
      queue.schedule(this.drawTimer + group, queue.now + shortest);
    }
    this.deferred[group]++;
    this.journal.changing(instance);
    this.isDeferred[instance] = 1;
  }

  /** Cancels the timeout of `instance`, whose stall has ended. */
  cancel(instance: number): void {
    const { queue } = this.context.engine;
    if (this.isDeferred[instance] === 0) {
      queue.cancel(this.timeoutTimer + instance);
      return;
    }
    const { group } = this.context.model.instances[instance];
    this.journal.changing(instance);
    this.isDeferred[instance] = 0;
    if (--this.deferred[group] === 0) queue.cancel(this.drawTimer + group);
  }

  private drawDeferred(group: number): void {
    const { start, items } = this.members;
    this.deferred[group] = 0;
    for (let i = start[group]; i < start[group + 1]; i++) {
      if (this.isDeferred[items[i]] === 0) continue;
      this.journal.changing(items[i]);
      this.isDeferred[items[i]] = 0;
      this.draw(items[i], group);
    }
  }

  private draw(instance: number, group: number): void {
    const { queue, streams } = this.context.engine;
    const timeout = sample(this.timeout[group], streams, this.stream[group]);
    queue.schedule(this.timeoutTimer + instance, this.since.of(instance) + timeout);
  }
}

/** Returns a lower bound on the samples of the distribution. */
function lowerBoundOf({ kind, a, table, parts }: Distribution): number {
  if (kind === FIXED || kind === UNIFORM) return a;
  if (kind === EMPIRICAL) return table[0];
  return kind === MIXTURE ? Math.min(...parts.map(lowerBoundOf)) : 0;
}
