/**
 * Common-cause failures: single events that make several components fail, at once or each after its own
 * delay. There are two models:
 * - Shocks (binomial failure rate) fail each component independently. Each is repaired on its own.
 * - Joint failures (beta factor, alpha factor, multiple Greek letter) fail a random subset of random size.
 *   The subset shares one repair, and the event cannot recur until that repair ends.
 *
 * An event either occurs spontaneously and opens a new incident, or is a cascade. A cascade starts when one
 * of its triggers (a given set of hosts, instances or domains) goes down, and belongs to that trigger's
 * incident. The cascade spares components that were already down. Its pending failures are canceled once all
 * its triggers are up again.
 */

import { isExponential, sample } from "../../../kernel/distributions.ts";
import { hazard } from "../../../kernel/hazard.ts";
import { NONE } from "../../../kernel/none.ts";
import {
  type CascadeTrigger,
  type CommonCause,
  isFailureOnDemand,
  type JointFailure,
} from "../../../model/common-causes.ts";
import {
  groupPositionsByKey,
  listIndexByPosition,
  type PackedLists,
  packLists,
} from "../../../model/lists.ts";
import { hasMemory } from "../../../model/start/lifetimes.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import { drawFailureOnDemand } from "../failure-on-demand.ts";
import type { IsUp } from "../is-up.ts";
import type { Failures } from "./failures.ts";
import { InitialAges } from "./initial-ages.ts";

/** A choice of victims that replaces the natural draw for some of the processes of a common cause. */
export interface AimedVictims {
  /** Positions in `CommonCause.processes`, of which exactly `hits` are to fail. */
  readonly relevant: readonly number[];
  readonly hits: number;
  /** For a joint failure, the number of all its victims. */
  readonly size: number;
}

export class CommonCauses implements Mechanism {
  /** Importance sampling sets this to choose the victims of an event. */
  aim = (_cause: number): AimedVictims | undefined => undefined;
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  private readonly isUp: IsUp;
  private readonly clockTimer: number;
  private readonly occurredAt: Float64Array;
  private readonly triggerTimer: number;
  private readonly hitTimer: number;
  private readonly streams: Int32Array;
  private readonly repairStreams: Int32Array;
  /**
   * The random number streams that decide which components a common cause fails. Each cause has one stream
   * per component failure mode that it can trigger, so that adding a host does not change the draws of the
   * other hosts.
   */
  private readonly hitStreams: readonly Int32Array[];
  private readonly spreadStreams: readonly Int32Array[];
  /**
   * For each common cause that fails a random subset of its components together, the random stream that draws
   * the size of the subset.
   */
  private readonly hitCountStream: Int32Array;
  /**
   * Scratch space for the common causes that trigger a random subset of their possible failures. It holds one
   * uniform draw for each cause and possible failure. `sorted` holds the same draws in ascending order.
   */
  private readonly drawn: readonly Float64Array[];
  private readonly sorted: readonly Float64Array[];
  /**
   * For each common cause, the index of its first entry in `hitCause` and `hitTime`. Those arrays have one
   * entry for each delayed failure that a cause can schedule.
   */
  private readonly firstHit: Int32Array;
  private readonly hitCause: Int32Array;
  /**
   * For each failure that a common cause has scheduled to occur after a delay, the time at which it is due,
   * in seconds.
   */
  private readonly hitTime: Float64Array;
  /**
   * For each trigger (a component whose loss starts a cascading failure), the index of the common cause that
   * it starts. The triggers of all cascades share one numbering.
   */
  private readonly triggerCause: Int32Array;
  /** For each trigger of a cascading failure, 1 while the triggering component is down. */
  private readonly isDown: Uint8Array;
  private readonly triggersOf: PackedLists;
  /**
   * For each component, the time at which it last went down, in seconds. Empty if the model has no cascading
   * failures.
   */
  private readonly wentDownAt: Float64Array;
  /** For each common cause, the time at which it last occurred, in seconds. */
  private readonly firedAt: Float64Array;
  /** For each common cause of failures, the ID of the incident to which its latest occurrence belongs. */
  private readonly firedIn: Int32Array;
  /** For each common cause, the number of its triggering components that are down. */
  private readonly triggersDown: Int32Array;

  constructor(context: MechanismContext, failures: Failures, isUp: IsUp) {
    this.context = context;
    this.failures = failures;
    this.isUp = isUp;
    const { model, engine, parts } = context;
    const { timers, arrays } = engine;
    const causes = model.commonCauses;
    this.clockTimer = timers.initiatingEvents(causes.length, (cause) => {
      context.events.sourceFailing(context.sources.firstCommonCause + cause);
      this.occur(cause);
    });
    this.occurredAt = arrays.float64(causes.length);
    this.streams = Int32Array.from(causes, ({ name }) => engine.stream(`${name}|interval`));
    this.repairStreams = Int32Array.from(causes, ({ name, jointFailure }) =>
      jointFailure === undefined ? NONE : engine.stream(`${name}|repair`),
    );
    const streams = ({ name, processes }: CommonCause, purpose: string) =>
      Int32Array.from(processes, (process) =>
        engine.stream(`${name}|${purpose}|${model.processes[process].name}`),
      );
    this.hitStreams = causes.map((cause) => streams(cause, "hit"));
    this.spreadStreams = causes.map((cause) =>
      cause.spread === undefined ? new Int32Array(0) : streams(cause, "spread"),
    );
    this.hitCountStream = Int32Array.from(causes, ({ name, jointFailure }) =>
      jointFailure === undefined ? NONE : engine.stream(`${name}|number`),
    );
    const scratch = () => causes.map(({ processes }) => new Float64Array(processes.length));
    this.drawn = scratch();
    this.sorted = scratch();

    const delayed = packLists(causes.map(({ processes, spread }) => (spread === undefined ? [] : processes)));
    this.firstHit = delayed.start;
    this.hitCause = listIndexByPosition(delayed);
    this.hitTimer = timers.block(delayed.items.length, (hit) => this.applyDelayedHit(hit));
    this.hitTime = arrays.float64(delayed.items.length);

    const triggers = packLists(
      causes.map(
        ({ trigger }) => trigger?.subjects.map((index) => parts.of({ kind: trigger.owner, index })) ?? [],
      ),
    );
    this.triggerCause = listIndexByPosition(triggers);
    this.triggerTimer = timers.block(triggers.items.length, (trigger) =>
      this.fire(this.triggerCause[trigger]),
    );
    this.isDown = arrays.uint8(triggers.items.length);
    this.triggersDown = arrays.int32(causes.length);
    this.firedAt = arrays.float64(causes.length);
    this.firedIn = arrays.int32(causes.length);
    this.wentDownAt = arrays.float64(triggers.items.length > 0 ? parts.count : 0).fill(-Infinity);
    this.triggersOf = groupPositionsByKey(parts.count, triggers.items);
  }

  start(): void {
    const { model, start } = this.context;
    for (const [cause, { interval }] of model.commonCauses.entries()) {
      if (start.state === "settled" && hasMemory({ lifetime: interval })) this.resume(cause);
      else this.schedule(cause);
    }
  }

  /** Begins in the middle of an interval. */
  private resume(cause: number): void {
    const { model, engine } = this.context;
    const members = [{ lifetime: model.commonCauses[cause].interval }];
    const { since, lengths } = new InitialAges(this.context).draw({ members }, this.streams[cause]);
    this.occurredAt[cause] = since;
    engine.queue.schedule(this.clockTimer + cause, Math.max(engine.start, since + lengths[0]));
  }

  redrawMemorylessClocks(): void {
    for (const [cause, { interval }] of this.context.model.commonCauses.entries())
      if (isExponential(interval)) this.schedule(cause);
  }

  /**
   * Called when the component `part` goes down or comes back up. Starts or cancels the cascading failures
   * that it triggers. A host that is still running, but cut off from the network, does not count as down
   * here.
   */
  partChanged(part: number, up: boolean): void {
    if (this.wentDownAt.length === 0) return;
    if (up) this.cameBack(part);
    else this.wentDown(part);
  }

  private schedule(cause: number): void {
    const { model, engine } = this.context;
    const interval = sample(model.commonCauses[cause].interval, engine.streams, this.streams[cause]);
    this.occurredAt[cause] = engine.queue.now;
    engine.queue.schedule(this.clockTimer + cause, engine.queue.now + interval);
  }

  /** Returns whether any delayed failure from a common cause is still pending. */
  hasUnfinishedWork(): boolean {
    const { queue } = this.context.engine;
    return this.hitTime.some((_, hit) => queue.isPending(this.hitTimer + hit));
  }

  /**
   * Returns the current rate at which the common cause `cause` occurs spontaneously, per second. The
   * distribution of the time between its occurrences must have a hazard function.
   */
  hazard(cause: number): number {
    const { model, engine } = this.context;
    return hazard(model.commonCauses[cause].interval, engine.queue.now - this.occurredAt[cause]);
  }

  /**
   * Handles a spontaneous occurrence of the common cause `cause`, an event that can fail several components
   * together. Schedules the next occurrence, opens a new incident, and triggers the failures.
   */
  occur(cause: number): void {
    const { model, parts, events } = this.context;
    this.schedule(cause);
    events.incidentOpened(model.commonCauses[cause].cause, parts.firstCommonCause + cause);
    this.fire(cause);
  }

  /**
   * Schedules the cascading failures that the component `part` triggers. The cascades run after the other
   * events of this instant, because many components may be going down together.
   */
  private wentDown(part: number): void {
    const { start, items } = this.triggersOf;
    const { queue } = this.context.engine;
    this.wentDownAt[part] = queue.now;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const trigger = items[i];
      if (this.isDown[trigger] === 1) continue;
      this.isDown[trigger] = 1;
      const cause = this.triggerCause[trigger];
      if (this.triggersDown[cause]++ > 0 && this.context.model.commonCauses[cause].trigger?.isOnce) continue;
      queue.schedule(this.triggerTimer + trigger, queue.now);
    }
  }

  private cameBack(part: number): void {
    const { start, items } = this.triggersOf;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const trigger = items[i];
      if (this.isDown[trigger] === 0) continue;
      this.isDown[trigger] = 0;
      const cause = this.triggerCause[trigger];
      if (--this.triggersDown[cause] === 0) this.cancelDelayedHits(cause);
    }
  }

  /** Cancels the pending delayed failures of a cascade whose triggering components are all back up. */
  private cancelDelayedHits(cause: number): void {
    for (let hit = this.firstHit[cause]; hit < this.firstHit[cause + 1]; hit++) {
      this.context.engine.queue.cancel(this.hitTimer + hit);
    }
  }

  /**
   * Draws which of its possible failures the common cause `cause` triggers this time, and triggers them. Each
   * possible failure gets a draw even if the outcome cannot matter, so that all scenario variants see the
   * same draws (common random numbers).
   */
  private fire(cause: number): void {
    const { model, engine } = this.context;
    const { name, processes, probability, jointFailure, spread } = model.commonCauses[cause];
    this.firedAt[cause] = engine.queue.now;
    this.firedIn[cause] = engine.queue.incident;
    if (jointFailure !== undefined) {
      this.failJointly(cause, jointFailure);
      return;
    }
    if (isFailureOnDemand(model.commonCauses[cause])) {
      const source = this.context.sources.firstOnDemand + cause;
      const drawn = engine.streams.uniform(this.hitStreams[cause][0]);
      if (drawFailureOnDemand(this.context, source, probability, drawn)) this.failOnDemand(cause);
      return;
    }
    this.drawScores(cause);
    for (let i = 0; i < processes.length; i++) {
      const isSelected = this.drawn[cause][i] < this.context.chances.of(probability, name);
      if (spread === undefined) {
        if (isSelected) this.fail(cause, processes[i]);
        continue;
      }
      const delay = sample(spread, engine.streams, this.spreadStreams[cause][i]);
      if (isSelected) this.hitLater(this.firstHit[cause] + i, engine.queue.now + delay);
    }
  }

  /**
   * Triggers a failure on demand, such as a generator that does not start. It is modeled as the common cause
   * `cause`, which has a single failure process. The failure is attributed to the incident that created the
   * demand.
   */
  failOnDemand(cause: number): void {
    this.context.engine.queue.incident = this.firedIn[cause];
    this.fail(cause, this.context.model.commonCauses[cause].processes[0]);
  }

  /**
   * Triggers a random subset of the failures that the common cause `cause` can produce. They share one
   * repair, so they all take equally long to fix.
   */
  private failJointly(cause: number, { weights, noticed, repair }: JointFailure): void {
    const { model, engine } = this.context;
    const { processes } = model.commonCauses[cause];
    const threshold = this.drawThreshold(cause, weights);
    const drawn = this.drawn[cause];
    const duration = sample(repair, engine.streams, this.repairStreams[cause]);
    const delay = noticed && sample(noticed, engine.streams, this.repairStreams[cause]);
    const isNew = processes.some((process, i) => drawn[i] <= threshold && !this.failures.isFailed(process));
    if (!isNew) return;
    for (let i = 0; i < processes.length; i++) {
      if (drawn[i] <= threshold) this.failures.injectWithSharedRepair(processes[i], duration, delay);
    }
  }

  /**
   * Chooses a random subset of the failures that the common cause `cause` can trigger. The subset's size k is
   * drawn from `weights`. Each candidate failure gets a uniform random score in `this.drawn[cause]`. Returns
   * the k-th smallest score: the candidates with a score at or below it form the subset.
   */
  private drawThreshold(cause: number, weights: readonly number[]): number {
    const { streams } = this.context.engine;
    const sorted = this.sorted[cause];
    const aimed = this.drawScores(cause);
    sorted.set(this.drawn[cause]);
    sorted.sort();
    if (aimed !== undefined) return sorted[aimed.size - 1];
    let total = 0;
    for (let i = 0; i < weights.length; i++) total += weights[i];
    let left = total * streams.uniform(this.hitCountStream[cause]);
    let number = 0;
    while (number < weights.length - 1 && left >= weights[number]) left -= weights[number++];
    return sorted[number];
  }

  /**
   * Gives each process of `cause` a uniform score in `drawn`, of which the lowest fail. If the event is
   * aimed, the chosen relevant processes get scores below 0, and the other relevant ones above 1.
   */
  private drawScores(cause: number): AimedVictims | undefined {
    const { streams } = this.context.engine;
    const drawn = this.drawn[cause];
    for (let i = 0; i < drawn.length; i++) drawn[i] = streams.uniform(this.hitStreams[cause][i]);
    const aimed = this.aim(cause);
    if (aimed === undefined) return undefined;
    for (const [rank, i] of aimed.relevant.toSorted((a, b) => drawn[a] - drawn[b]).entries())
      drawn[i] += rank < aimed.hits ? -1 : 1;
    return aimed;
  }

  /**
   * Schedules one delayed failure from a common cause for `time`, in seconds. `hit` identifies the cause
   * together with the affected failure mode of one component. If that failure is already scheduled, the
   * earlier time wins.
   */
  private hitLater(hit: number, time: number): void {
    const { queue } = this.context.engine;
    if (queue.isPending(this.hitTimer + hit) && this.hitTime[hit] <= time) return;
    this.hitTime[hit] = time;
    queue.schedule(this.hitTimer + hit, time);
  }

  private applyDelayedHit(hit: number): void {
    const cause = this.hitCause[hit];
    this.fail(cause, this.context.model.commonCauses[cause].processes[hit - this.firstHit[cause]]);
  }

  private fail(cause: number, process: number): void {
    const { trigger } = this.context.model.commonCauses[cause];
    if (trigger === undefined || this.isInReach(process, cause, trigger)) this.failures.inject(process);
  }

  /**
   * Returns whether the cascade `cause` may trigger `process`, one failure mode of one component.
   * - If the component is up: yes.
   * - If it was already down before the cascade began: no.
   * - If it went down at or after the start of the cascade: yes, because a power surge, for example, can both
   *   shut down a host and damage it. However, the answer is no for the components that trigger the cascade,
   *   so that they do not fail each other in a loop.
   */
  private isInReach(process: number, cause: number, trigger: CascadeTrigger): boolean {
    const { model, state, parts } = this.context;
    const { owner, subject } = model.processes[process];
    const part = parts.ownerOf(model.processes[process]);
    const isUp = owner === "host" ? state.hostPhase[part] === HOST_UP : this.isUp(part);
    if (isUp || this.wentDownAt[part] < this.firedAt[cause]) return isUp;
    return owner !== trigger.owner || !trigger.subjects.includes(subject);
  }
}
