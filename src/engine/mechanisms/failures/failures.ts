/**
 * Failure processes: each alternates between working for a lifetime and being failed until it is repaired, on a clock
 * of its own that only renewal.ts stops. Its owner (a host, an instance, a domain or a service) is down while any of its processes
 * is failed; a process of a host may have another effect. Lifetimes and repair times come from streams of the process,
 * so a process fails at the same moments in every variant that contains it.
 *
 * A process can fail with some probability as its host or domain gets its power back, or some time after: some machines do not start again.
 *
 * A process of a host can announce some of its failures: a warning comes a while before the failure, or at the
 * beginning of the lifetime if that is shorter. A failure by a common cause comes without any.
 */

import { type Distribution, sample, sampleFromAge } from "../../../kernel/distributions.ts";
import { hazard } from "../../../kernel/hazard.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Times } from "../../../kernel/times.ts";
import { type FailureProcess, isNoticedLate } from "../../../model/failures.ts";
import { type Lists, listsBy } from "../../../model/lists.ts";
import { RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import { isHit } from "../is-hit.ts";
import type { Responders } from "../responders.ts";
import { Repairs } from "./repairs.ts";

export class Failures {
  readonly repairs: Repairs;
  private readonly context: Context;
  private readonly failTimer: number;
  private readonly warningTimer: number;
  /** Of what may fail when power returns: it fails some time later. */
  private readonly lateTimer: number;
  private readonly lifetime: readonly Distribution[];
  private readonly aged: readonly (Distribution | undefined)[];
  /** Age at time 0 of what ages, which a host that joins later has when it joins; NaN for what a repair makes new. */
  private readonly age: Float64Array;
  private readonly subject: Int32Array;
  /** As a part. */
  private readonly owner: Int32Array;
  private readonly ofPart: Lists;
  private readonly isOfHost: Uint8Array;
  private readonly lifetimeStream: Int32Array;
  private readonly diskStream: Int32Array;
  private readonly warningStream: Int32Array;
  /** Processes of each part that may fail when its power returns. */
  private readonly atStart: Lists;
  private readonly startStream: Int32Array;
  private readonly failed: Uint8Array;
  /** 1 while a failure of the process is announced. */
  private readonly isAnnounced: Uint8Array;
  /** When a failure of a given time ends, s. */
  private readonly givenEnd: Times;
  /** When the lifetime under way began, s; NaN while the clock stands still. */
  private readonly livesSince: Times;

  constructor(context: Context, responders: Responders) {
    this.context = context;
    const { model, engine } = context;
    const { timers } = engine;
    const count = model.processes.length;
    this.repairs = new Repairs(context, responders, (process) => this.repaired(process));
    this.failTimer = engine.timers.troubles(count, (process) => this.lifeEnded(process));
    this.warningTimer = engine.timers.troubles(count, (process) => this.warn(process));
    this.lifetime = model.processes.map(({ lifetime }) => lifetime);
    this.aged = model.processes.map(({ aged }) => aged);
    this.age = Float64Array.from(model.processes, ({ owner, subject, age = Number.NaN }) =>
      owner === "host" ? age - (model.hosts[subject].joins ?? 0) : age,
    );
    this.subject = Int32Array.from(model.processes, ({ subject }) => subject);
    this.owner = Int32Array.from(model.processes, (process) => context.parts.ownerOf(process));
    this.ofPart = listsBy(context.parts.count, this.owner);
    this.isOfHost = Uint8Array.from(model.processes, ({ owner }) => (owner === "host" ? 1 : 0));
    const streams = (purpose: string, isUsed: (process: FailureProcess) => boolean) =>
      Int32Array.from(model.processes, (one) =>
        isUsed(one) ? engine.stream(`${one.name}|${purpose}`) : NONE,
      );
    this.lifetimeStream = streams("lifetime", () => true);
    this.diskStream = streams("disk", ({ diskLoss }) => diskLoss > 0);
    this.warningStream = streams("warning", ({ warning }) => warning !== undefined);
    this.atStart = listsBy(
      context.parts.count,
      model.processes.map(({ atStart }, process) => (atStart === undefined ? NONE : this.owner[process])),
    );
    this.lateTimer = timers.block(this.atStart.items.length, (i) => this.strike(this.atStart.items[i]));
    this.startStream = streams("at start", ({ atStart }) => atStart !== undefined);
    this.failed = engine.arrays.uint8(count);
    this.isAnnounced = engine.arrays.uint8(count);
    this.givenEnd = engine.arrays.times(count);
    this.livesSince = engine.arrays.times(count);
  }

  start(): void {
    for (let process = 0; process < this.failed.length; process++) {
      if (this.isOfHost[process] === 0 || this.isThere(process)) this.scheduleFailure(process);
    }
  }

  /** A host is there from now on; so its clocks begin. */
  hostJoined(host: number): void {
    const { start, items } = this.ofPart;
    for (let i = start[host]; i < start[host + 1]; i++) this.scheduleFailure(items[i]);
  }

  /** A host or domain has its power back: everything that may fail then draws, whatever becomes of it. */
  powerReturned(part: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const { start, items } = this.atStart;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const process = items[i];
      const { chance = 0, after } = model.processes[process].atStart ?? {};
      const isHit = streams.uniform(this.startStream[process]) < chance;
      const delay = after === undefined ? 0 : sample(after, streams, this.startStream[process]);
      if (isHit && delay === 0) this.strike(process);
      else if (isHit) queue.schedule(this.lateTimer + i, queue.now + delay);
    }
  }

  /** Whether something is still to fail because power came back. */
  get isAnyLate(): boolean {
    const { queue } = this.context.engine;
    return this.atStart.items.some((_, i) => queue.isPending(this.lateTimer + i));
  }

  isFailed(process: number): boolean {
    return this.failed[process] === 1;
  }

  /** Failures per second to be expected of a process now, by its own clock; its lifetime must have a hazard. */
  hazard(process: number): number {
    if (this.failed[process] === 1 || !this.isThere(process) || this.standsStill(process)) return 0;
    const { now } = this.context.engine.queue;
    const age = this.age[process];
    return hazard(this.lifetime[process], Number.isNaN(age) ? now - this.livesSince.of(process) : age + now);
  }

  /** Fails a process, unless it is failed, as if its clock had run out; its repair takes so long, s, or is drawn if that is NaN. */
  failNow(process: number, repair: number): void {
    if (this.failed[process] === 1) return;
    const { queue } = this.context.engine;
    queue.cancel(this.failTimer + process);
    this.repairs.given.set(process, repair);
    this.fail(process);
  }

  /** Fails a process at once, as a part of the current incident; one that is failed already, or not yet there, stays so. */
  strike(process: number): void {
    if (this.failed[process] === 1 || !this.isThere(process)) return;
    const { queue } = this.context.engine;
    queue.cancel(this.failTimer + process);
    queue.cancel(this.warningTimer + process);
    this.break(process);
  }

  /**
   * Fails a process for a given time, s, as a part of the current incident; it must be one that nothing repairs of itself.
   * One that is failed already stays so until the later of both ends.
   */
  strikeFor(process: number, duration: number): void {
    this.strikeUntil(process, this.context.engine.queue.now + duration);
  }

  /** The same until a given time, s. */
  strikeUntil(process: number, end: number): void {
    if (this.failed[process] === 1 && end <= this.givenEnd.of(process)) return;
    this.givenEnd.set(process, end);
    this.strike(process);
    if (this.failed[process] === 1) this.repairs.endAt(process, end);
  }

  /** Fails a process that has one repair with others, which takes so long, s, once it is noticed, after `delay` s, and people are there. */
  strikeWithOthers(process: number, repair: number, delay?: number): void {
    const one = this.context.model.processes[process];
    if (!isNoticedLate(one) && one.crew === NONE) this.strikeFor(process, repair);
    else if (this.failed[process] === 0) {
      this.repairs.given.set(process, repair);
      this.strike(process);
      if (delay !== undefined && this.isFailed(process)) this.repairs.noticeAfter(process, delay);
    }
  }

  /** Ends at this instant a failure that nothing repairs of itself. */
  mend(process: number): void {
    if (this.failed[process] === 0) return;
    const { now } = this.context.engine.queue;
    this.givenEnd.set(process, now);
    this.repairs.endAt(process, now);
  }

  /** Until `renew`. */
  stopClock(process: number): void {
    const { queue } = this.context.engine;
    this.livesSince.set(process, Number.NaN);
    queue.cancel(this.failTimer + process);
    queue.cancel(this.warningTimer + process);
    this.endWarning(process);
  }

  /** A new lifetime begins: now, or with the repair of what is failed. */
  renew(process: number): void {
    this.stopClock(process);
    this.livesSince.set(process, this.context.engine.queue.now);
    if (this.failed[process] === 0) this.scheduleFailure(process);
  }

  private standsStill(process: number): boolean {
    return Number.isNaN(this.livesSince.of(process));
  }

  /** False for a process of a host that has not joined its cluster yet, and for the crash of a guest that does not run. */
  private isThere(process: number): boolean {
    const { model, state } = this.context;
    if (this.isOfHost[process] === 1) return state.hasJoined(this.subject[process]);
    return model.processes[process].resetBy === undefined || state.phase[this.subject[process]] === RUNNING;
  }

  private scheduleFailure(process: number): void {
    if (this.standsStill(process)) return;
    const { queue } = this.context.engine;
    this.livesSince.set(process, queue.now);
    const lifetime = this.sampleLifetime(process);
    // First the warning, so that it comes first also when it comes in the same instant.
    if (this.warningStream[process] !== NONE) this.scheduleWarning(process, lifetime);
    queue.schedule(this.failTimer + process, queue.now + lifetime);
  }

  private sampleLifetime(process: number): number {
    const { queue, streams } = this.context.engine;
    const lifetime = this.lifetime[process];
    const stream = this.lifetimeStream[process];
    const age = this.age[process];
    if (!Number.isNaN(age)) return sampleFromAge(lifetime, age + queue.now, streams, stream);
    const aged = this.aged[process];
    return sample(lifetime, streams, stream) + (aged === undefined ? 0 : sample(aged, streams, stream));
  }

  /** Draws whether the failure at the end of a lifetime is announced, and how long before, whatever becomes of it. */
  private scheduleWarning(process: number, lifetime: number): void {
    const { model, engine } = this.context;
    const { warning } = model.processes[process];
    if (warning === undefined) return;
    const { queue, streams } = engine;
    const stream = this.warningStream[process];
    const isAnnounced = streams.uniform(stream) < warning.share;
    const ahead = Math.min(lifetime, sample(warning.ahead, streams, stream));
    if (isAnnounced) queue.schedule(this.warningTimer + process, queue.now + (lifetime - ahead));
  }

  private warn(process: number): void {
    const { model, state, events } = this.context;
    const { warning } = model.processes[process];
    const host = this.subject[process];
    if (warning === undefined) return;
    this.isAnnounced[process] = 1;
    state.announced[host]++;
    events.hostDegraded(host, warning.isSevere);
  }

  /** What was announced has happened. */
  private endWarning(process: number): void {
    if (this.isAnnounced[process] === 0) return;
    this.isAnnounced[process] = 0;
    this.context.state.announced[this.subject[process]]--;
  }

  private lifeEnded(process: number): void {
    if (this.isOfHost[process] === 0 && !this.isThere(process)) {
      this.scheduleFailure(process);
      return;
    }
    this.context.events.sourceFailing(process);
    this.fail(process);
  }

  private fail(process: number): void {
    const { model, events } = this.context;
    events.incidentOpened(model.processes[process].cause, this.owner[process]);
    this.break(process);
  }

  private break(process: number): void {
    const { engine, events } = this.context;
    this.failed[process] = 1;
    this.endWarning(process);
    this.repairs.incident[process] = engine.queue.incident;
    events.processFailed(process);
    if (this.diskStream[process] !== NONE) this.drawDiskLoss(process);
    this.repairs.request(process);
  }

  private drawDiskLoss(process: number): void {
    const { model, engine, sources } = this.context;
    const { diskLoss } = model.processes[process];
    const drawn = engine.streams.uniform(this.diskStream[process]);
    if (isHit(this.context, sources.firstDiskLoss + process, diskLoss, drawn)) this.loseDisks(process);
  }

  /** The failure that is under way destroys the disks of its host, or of the hosts that its domain takes down. */
  loseDisks(process: number): void {
    const { engine, events } = this.context;
    engine.queue.incident = this.repairs.incident[process];
    if (this.isOfHost[process] === 1) events.disksLost(this.subject[process]);
    else events.domainDestroyed(process);
  }

  private repaired(process: number): void {
    const { events } = this.context;
    this.failed[process] = 0;
    this.scheduleFailure(process);
    events.processRepaired(process);
  }
}
