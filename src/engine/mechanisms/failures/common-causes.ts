/**
 * Common causes: events that fail many failure processes, all at one instant or each after a delay of its own. What was hit
 * is then repaired process by process, or all by one repair: then the event is a failure of its own, as in fault trees, that does not
 * come again before it is repaired, whatever else has failed. Which are hit is drawn for each with a probability, or as many as are drawn first.
 *
 * An event comes on its own clock and opens an incident; or it follows when a host, instance or domain goes down, belongs to the
 * incident of that, and hits only what is still up, or goes down with it. If what went down is back before a delay has run out, that part is
 * spared. With several things that can set it off, all must be back.
 */

import { sample } from "../../../kernel/distributions.ts";
import { hazard } from "../../../kernel/hazard.ts";
import { NONE } from "../../../kernel/none.ts";
import { type AsOne, type CommonCause, isOnDemand, type Trigger } from "../../../model/common-causes.ts";
import { flatten, type Lists, listsBy, ownersOf } from "../../../model/lists.ts";
import { HOST_UP } from "../../state/state.ts";
import type { Context } from "../context.ts";
import { isHit } from "../is-hit.ts";
import type { IsUp } from "../is-up.ts";
import type { Failures } from "./failures.ts";

export class CommonCauses {
  private readonly context: Context;
  private readonly failures: Failures;
  private readonly isUp: IsUp;
  private readonly clockTimer: number;
  private readonly occurredAt: Float64Array;
  private readonly triggerTimer: number;
  private readonly hitTimer: number;
  private readonly streams: Int32Array;
  private readonly repairStreams: Int32Array;
  /** Streams per cause and process, so that adding a host leaves the luck of the others alone. */
  private readonly hitStreams: readonly Int32Array[];
  private readonly spreadStreams: readonly Int32Array[];
  /** Of causes that hit a drawn number: the stream of the number, and what the processes have drawn. */
  private readonly numberStream: Int32Array;
  private readonly drawn: readonly Float64Array[];
  private readonly sorted: readonly Float64Array[];
  /** Causes' processes that are hit after a delay are numbered through all causes; of each, the time it will be hit. */
  private readonly firstHit: Int32Array;
  private readonly hitCause: Int32Array;
  private readonly hitTime: Float64Array;
  /** Things that set off causes, numbered through all causes: their cause, and 1 while they are down. */
  private readonly triggerCause: Int32Array;
  private readonly isDown: Uint8Array;
  private readonly triggersOf: Lists;
  /** By part, if anything is set off: when it last went down, s. By cause: when it last struck, s, and in which incident. */
  private readonly wentDownAt: Float64Array;
  private readonly struckAt: Float64Array;
  private readonly struckIn: Int32Array;
  /** By cause: how many of the things that set it off are down. */
  private readonly down: Int32Array;

  constructor(context: Context, failures: Failures, isUp: IsUp) {
    this.context = context;
    this.failures = failures;
    this.isUp = isUp;
    const { model, engine, parts } = context;
    const { timers, arrays } = engine;
    const causes = model.commonCauses;
    this.clockTimer = timers.troubles(causes.length, (cause) => {
      context.events.sourceFailing(context.sources.firstCommonCause + cause);
      this.occur(cause);
    });
    this.occurredAt = arrays.float64(causes.length);
    this.streams = Int32Array.from(causes, ({ name }) => engine.stream(`${name}|interval`));
    this.repairStreams = Int32Array.from(causes, ({ name, asOne }) =>
      asOne === undefined ? NONE : engine.stream(`${name}|repair`),
    );
    const streams = ({ name, processes }: CommonCause, purpose: string) =>
      Int32Array.from(processes, (process) =>
        engine.stream(`${name}|${purpose}|${model.processes[process].name}`),
      );
    this.hitStreams = causes.map((cause) => streams(cause, "hit"));
    this.spreadStreams = causes.map((cause) =>
      cause.spread === undefined ? new Int32Array(0) : streams(cause, "spread"),
    );
    this.numberStream = Int32Array.from(causes, ({ name, asOne }) =>
      asOne === undefined ? NONE : engine.stream(`${name}|number`),
    );
    const scratch = () =>
      causes.map(({ processes, asOne }) => new Float64Array(asOne === undefined ? 0 : processes.length));
    this.drawn = scratch();
    this.sorted = scratch();

    const delayed = flatten(causes.map(({ processes, spread }) => (spread === undefined ? [] : processes)));
    this.firstHit = delayed.start;
    this.hitCause = ownersOf(delayed);
    this.hitTimer = timers.block(delayed.items.length, (hit) => this.reach(hit));
    this.hitTime = arrays.float64(delayed.items.length);

    const triggers = flatten(
      causes.map(
        ({ trigger }) => trigger?.subjects.map((index) => parts.of({ kind: trigger.owner, index })) ?? [],
      ),
    );
    this.triggerCause = ownersOf(triggers);
    this.triggerTimer = timers.block(triggers.items.length, (trigger) =>
      this.hit(this.triggerCause[trigger]),
    );
    this.isDown = arrays.uint8(triggers.items.length);
    this.down = arrays.int32(causes.length);
    this.struckAt = arrays.float64(causes.length);
    this.struckIn = arrays.int32(causes.length);
    this.wentDownAt = arrays.float64(triggers.items.length > 0 ? parts.count : 0).fill(NONE);
    this.triggersOf = listsBy(parts.count, triggers.items);
  }

  start(): void {
    for (let cause = 0; cause < this.streams.length; cause++) this.schedule(cause);
  }

  /** A host is lost or back; another part is unavailable or not. */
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

  /** Whether an event is still to reach something. */
  get isSpreading(): boolean {
    const { queue } = this.context.engine;
    return this.hitTime.some((_, hit) => queue.isPending(this.hitTimer + hit));
  }

  /** Events per second to be expected of a cause now, by its own clock; its interval must have a hazard. */
  hazard(cause: number): number {
    const { model, engine } = this.context;
    return hazard(model.commonCauses[cause].interval, engine.queue.now - this.occurredAt[cause]);
  }

  /** A cause strikes now, and its clock begins anew. */
  occur(cause: number): void {
    const { model, parts, events } = this.context;
    this.schedule(cause);
    events.incidentOpened(model.commonCauses[cause].cause, parts.firstCommonCause + cause);
    this.hit(cause);
  }

  /** What follows waits until all that happens at this instant has happened: many things may be going down at once. */
  private wentDown(part: number): void {
    const { start, items } = this.triggersOf;
    const { queue } = this.context.engine;
    this.wentDownAt[part] = queue.now;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const trigger = items[i];
      if (this.isDown[trigger] === 1) continue;
      this.isDown[trigger] = 1;
      const cause = this.triggerCause[trigger];
      if (this.down[cause]++ > 0 && this.context.model.commonCauses[cause].trigger?.isOnce) continue;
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
      if (--this.down[cause] === 0) this.spare(cause);
    }
  }

  /** Whatever set it off is back. */
  private spare(cause: number): void {
    for (let hit = this.firstHit[cause]; hit < this.firstHit[cause + 1]; hit++) {
      this.context.engine.queue.cancel(this.hitTimer + hit);
    }
  }

  /** An event: everybody draws, whether it matters or not, so that in every variant it is the same draw. */
  private hit(cause: number): void {
    const { model, engine } = this.context;
    const { processes, probability, asOne, spread } = model.commonCauses[cause];
    this.struckAt[cause] = engine.queue.now;
    this.struckIn[cause] = engine.queue.incident;
    if (asOne !== undefined) {
      this.failAsOne(cause, asOne);
      return;
    }
    if (isOnDemand(model.commonCauses[cause])) {
      const source = this.context.sources.firstOnDemand + cause;
      const drawn = engine.streams.uniform(this.hitStreams[cause][0]);
      if (isHit(this.context, source, probability, drawn)) this.failOnDemand(cause);
      return;
    }
    for (let i = 0; i < processes.length; i++) {
      const isStruck = engine.streams.uniform(this.hitStreams[cause][i]) < probability;
      if (spread === undefined) {
        if (isStruck) this.fail(cause, processes[i]);
        continue;
      }
      const delay = sample(spread, engine.streams, this.spreadStreams[cause][i]);
      if (isStruck) this.hitLater(this.firstHit[cause] + i, engine.queue.now + delay);
    }
  }

  /** The one process of a cause that has just been set off fails. */
  failOnDemand(cause: number): void {
    this.context.engine.queue.incident = this.struckIn[cause];
    this.fail(cause, this.context.model.commonCauses[cause].processes[0]);
  }

  /** So many as are drawn fail, and are repaired, together. */
  private failAsOne(cause: number, { weights, noticed, repair }: AsOne): void {
    const { model, engine } = this.context;
    const { processes } = model.commonCauses[cause];
    const most = this.drawNumber(cause, weights);
    const drawn = this.drawn[cause];
    const duration = sample(repair, engine.streams, this.repairStreams[cause]);
    const delay = noticed && sample(noticed, engine.streams, this.repairStreams[cause]);
    const isNew = processes.some((process, i) => drawn[i] <= most && !this.failures.isFailed(process));
    if (!isNew) return;
    for (let i = 0; i < processes.length; i++) {
      if (drawn[i] <= most) this.failures.strikeWithOthers(processes[i], duration, delay);
    }
  }

  /** Draws how many processes are hit and a number for each; those up to the number returned are hit. */
  private drawNumber(cause: number, weights: readonly number[]): number {
    const { streams } = this.context.engine;
    const drawn = this.drawn[cause];
    const sorted = this.sorted[cause];
    for (let i = 0; i < drawn.length; i++) drawn[i] = streams.uniform(this.hitStreams[cause][i]);
    sorted.set(drawn);
    sorted.sort();
    let total = 0;
    for (let i = 0; i < weights.length; i++) total += weights[i];
    let left = total * streams.uniform(this.numberStream[cause]);
    let number = 0;
    while (number < weights.length - 1 && left >= weights[number]) left -= weights[number++];
    return sorted[number];
  }

  /** Of two events that reach a part, the first to reach it counts. */
  private hitLater(hit: number, time: number): void {
    const { queue } = this.context.engine;
    if (queue.isPending(this.hitTimer + hit) && this.hitTime[hit] <= time) return;
    this.hitTime[hit] = time;
    queue.schedule(this.hitTimer + hit, time);
  }

  private reach(hit: number): void {
    const cause = this.hitCause[hit];
    this.fail(cause, this.context.model.commonCauses[cause].processes[hit - this.firstHit[cause]]);
  }

  private fail(cause: number, process: number): void {
    const { trigger } = this.context.model.commonCauses[cause];
    if (trigger === undefined || this.isInReach(process, cause, trigger)) this.failures.strike(process);
  }

  /** Whether what a process is of is up, or went down with what set off the cause; not one of those that set each other off. */
  private isInReach(process: number, cause: number, trigger: Trigger): boolean {
    const { model, state, parts } = this.context;
    const { owner, subject } = model.processes[process];
    const part = parts.ownerOf(model.processes[process]);
    const isUp = owner === "host" ? state.hostPhase[part] === HOST_UP : this.isUp(part);
    if (isUp || this.wentDownAt[part] < this.struckAt[cause]) return isUp;
    return owner !== trigger.owner || !trigger.subjects.includes(subject);
  }
}
