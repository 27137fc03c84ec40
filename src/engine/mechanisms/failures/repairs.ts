/**
 * Simulates the repair of a failed component. The failure is noticed immediately, after a delay, or at the
 * next periodic test. The repair starts once a member of the repair crew is free and has arrived. Failed
 * services, and repairs that fix several failures at once, bypass the crew's queue.
 */

import { type Distribution, isNever, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { JournaledTimes } from "../../../kernel/times.ts";
import { isNoticedLate } from "../../../model/failures.ts";
import type { MechanismContext } from "../context.ts";
import { RepairCrews } from "../responders/repair-crews.ts";
import type { Responders } from "../responders/responders.ts";

export class Repairs {
  /** For each failure process (one failure mode of one component), the incident in which it last failed. */
  readonly incident: Int32Array;
  /**
   * For each failure process (one way in which a component can fail), the duration of its next repair in
   * seconds, or NaN to draw it at random.
   */
  readonly presetDuration: JournaledTimes;
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly crews: RepairCrews;
  private readonly repaired: (process: number) => void;
  private readonly noticeTimer: number;
  private readonly beginTimer: number;
  private readonly endTimer: number;
  private readonly repair: readonly Distribution[];
  /** For each failure process (one failure mode of one component), the crew that repairs it, or `NONE`. */
  private readonly crew: Int32Array;
  /**
   * For each failure process, the crew in whose queue its repairs wait, or `NONE` if they bypass the queue.
   */
  private readonly queue: Int32Array;
  /**
   * For each failure mode of each component, 1 if waiting for the repair staff is reported as a separate
   * event. That is the case for instances and services. For hardware, the wait is reported as part of the
   * repair.
   */
  private readonly isWaitReported: Uint8Array;
  private readonly repairStream: Int32Array;
  /**
   * For each failure process (one way in which a component can fail), the random number stream that draws how
   * long a failure goes unnoticed. It is `NONE` if failures are noticed at once.
   */
  private readonly noticeStream: Int32Array;
  private readonly unnoticed: Uint8Array;
  /**
   * For each failure process, the start time and duration of its current repair, in seconds. They are kept
   * only if some crew relies on monitoring to be alerted, because a failure or recovery of the monitoring can
   * then change when a repair starts.
   */
  private readonly planned?: { readonly start: JournaledTimes; readonly duration: JournaledTimes };

  /** Creates the repair mechanism, which calls `repaired` at the end of each repair. */
  constructor(context: MechanismContext, responders: Responders, repaired: (process: number) => void) {
    this.context = context;
    this.responders = responders;
    this.repaired = repaired;
    const { model, engine, events } = context;
    const { processes } = model;
    const { timers, arrays } = engine;
    const count = processes.length;
    this.crews = new RepairCrews(model, engine);
    this.repair = processes.map(({ repair }) => repair);
    this.crew = Int32Array.from(processes, ({ crew }) => crew);
    this.queue = Int32Array.from(processes, ({ owner, repair, crew }) =>
      owner === "service" || isNever(repair) ? NONE : crew,
    );
    this.isWaitReported = Uint8Array.from(processes, ({ owner }) =>
      owner === "service" || owner === "instance" ? 1 : 0,
    );
    this.endTimer = timers.block(count, (process) => this.end(process));
    this.noticeTimer = timers.block(processes.findLastIndex(isNoticedLate) + 1, (process) =>
      this.notice(process),
    );
    this.beginTimer = timers.block(this.isWaitReported.lastIndexOf(1) + 1, (process) =>
      events.repairBegan(process),
    );
    this.repairStream = Int32Array.from(processes, ({ name }) => engine.stream(`${name}|repair`));
    this.noticeStream = Int32Array.from(processes, (process) =>
      isNoticedLate(process) ? engine.stream(`${process.name}|noticed`) : NONE,
    );
    this.incident = arrays.int32(count);
    this.presetDuration = arrays.times(count, Number.NaN);
    this.unnoticed = arrays.uint8(count);
    if (model.crews.some(({ alarms }) => alarms !== undefined)) {
      this.planned = { start: arrays.times(count, -Infinity), duration: arrays.times(count) };
      responders.onArrivalsChanged(() => this.reschedule());
    }
  }

  /**
   * Requests the repair of a failure that has just occurred. `process` identifies what failed, as an index
   * into `Model.processes`. A hidden failure is passed to a repair crew only once it is noticed.
   */
  request(process: number): void {
    if (this.noticeStream[process] === NONE) this.assignToCrew(process);
    else this.hide(process);
  }

  isUnnoticed(process: number): boolean {
    return this.unnoticed[process] === 1;
  }

  /**
   * Schedules a hidden failure to be noticed after `delay` seconds, or at the next periodic test if that is
   * sooner. `process` is the index of the failure mode of one component.
   */
  noticeAfter(process: number, delay: number): void {
    const { queue } = this.context.engine;
    const { tested = Infinity } = this.context.model.processes[process];
    const test = this.context.calendar.multipleAfter(tested, queue.now);
    queue.schedule(this.noticeTimer + process, Math.min(queue.now + delay, test));
  }

  /**
   * Marks an undetected failure as noticed and hands it to its repair crew. `process` identifies the
   * component and its failure mode.
   */
  notice(process: number): void {
    this.reveal(process);
    this.assignToCrew(process);
  }

  /**
   * Schedules the rollback that ends a failure caused by a bad change, and marks the failure as noticed.
   * `process` identifies the component and failure mode, which must not have a repair time of its own. The
   * rollback starts at `from` and takes `duration`, both in seconds.
   */
  rollBack(process: number, from: number, duration: number): void {
    this.reveal(process);
    this.schedule(process, from, duration);
  }

  /**
   * Schedules a failure to end at `time`, in seconds, without a repair crew. `process` is the index of the
   * failure mode of one component, such as the crash of one host.
   */
  endAt(process: number, time: number): void {
    const { queue } = this.context.engine;
    const { incident } = queue;
    queue.incident = this.incident[process];
    queue.schedule(this.endTimer + process, time);
    queue.incident = incident;
  }

  /**
   * Ends a failure whose component has been replaced. If the repair is still waiting in a crew's queue, it
   * stays there and takes no time when its turn comes.
   */
  abandon(process: number): void {
    const { queue } = this.context.engine;
    if (this.unnoticed[process] === 1 && this.queue[process] !== NONE) this.notice(process);
    if (this.queue[process] !== NONE && !queue.isPending(this.endTimer + process))
      this.presetDuration.set(process, 0);
    else {
      queue.cancel(this.beginTimer + process);
      this.endAt(process, queue.now);
    }
  }

  private hide(process: number): void {
    const { model, engine, events } = this.context;
    const { queue, streams } = engine;
    const { noticed } = model.processes[process];
    const delay = noticed === undefined ? Infinity : sample(noticed, streams, this.noticeStream[process]);
    this.unnoticed[process] = 1;
    queue.incident = this.incident[process];
    this.noticeAfter(process, delay);
    events.faultHidden(process);
  }

  private reveal(process: number): void {
    const { engine, events } = this.context;
    this.clearUnnoticed(process);
    engine.queue.incident = this.incident[process];
    events.faultNoticed(process);
  }

  private clearUnnoticed(process: number): void {
    this.unnoticed[process] = 0;
    this.context.engine.queue.cancel(this.noticeTimer + process);
  }

  private assignToCrew(process: number): void {
    const crew = this.queue[process];
    if (crew === NONE || this.crews.take(crew, process)) this.begin(process);
  }

  private begin(process: number): void {
    const { queue, streams } = this.context.engine;
    const drawn = sample(this.repair[process], streams, this.repairStream[process]);
    const preset = this.presetDuration.of(process);
    this.presetDuration.set(process, Number.NaN);
    queue.incident = this.incident[process];
    const from = this.responders.repairFrom(this.crew[process], queue.incident, queue.now);
    const duration = Number.isNaN(preset) ? drawn : preset;
    this.planned?.start.set(process, from);
    this.planned?.duration.set(process, duration);
    this.schedule(process, from, duration);
  }

  /** Reschedules each repair that has not begun, after the arrival time of its crew has changed. */
  private reschedule(): void {
    const { planned } = this;
    if (planned === undefined) return;
    const { queue } = this.context.engine;
    const { incident, now } = queue;
    for (let process = 0; process < this.crew.length; process++) {
      if (planned.start.of(process) < now) continue;
      queue.incident = this.incident[process];
      const from = this.responders.repairFrom(this.crew[process], queue.incident, now);
      if (from === planned.start.of(process)) continue;
      planned.start.set(process, from);
      if (this.isWaitReported[process] === 1) queue.schedule(this.beginTimer + process, from);
      this.schedule(process, from, planned.duration.of(process));
    }
    queue.incident = incident;
  }

  private schedule(process: number, from: number, duration: number): void {
    const { engine, events } = this.context;
    if (from > engine.queue.now && this.isWaitReported[process] === 1) {
      events.repairAwaited(process);
      engine.queue.schedule(this.beginTimer + process, from);
    }
    // An infinite `duration` means that no repair will end this failure. The failure may still have a fixed
    // end time, set by `endAt`, so leave the timer unchanged.
    if (duration < Infinity) engine.queue.schedule(this.endTimer + process, from + duration);
  }

  private end(process: number): void {
    if (this.unnoticed[process] === 1) this.clearUnnoticed(process);
    this.planned?.start.set(process, -Infinity);
    this.repaired(process);
    const crew = this.queue[process];
    if (crew === NONE) return;
    const next = this.crews.free(crew);
    if (next !== NONE) this.begin(next);
  }
}
