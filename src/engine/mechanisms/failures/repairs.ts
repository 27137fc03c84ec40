/**
 * From the failure of a process to its repair: it is noticed (at once, after a while, or by the next test), waits until one of its
 * crew is free and there, and takes its time. For a service that is down, and for what many have at once, people leave whatever else they do.
 */

import { type Distribution, isNever, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Times } from "../../../kernel/times.ts";
import { isNoticedLate } from "../../../model/failures.ts";
import type { Context } from "../context.ts";
import type { Responders } from "../responders.ts";
import { RepairCrews } from "./repair-crews.ts";

export class Repairs {
  /** By process: the incident it failed in; how long its next repair is to take, s, NaN where that is drawn. */
  readonly incident: Int32Array;
  readonly given: Times;
  private readonly context: Context;
  private readonly responders: Responders;
  private readonly crews: RepairCrews;
  private readonly repaired: (process: number) => void;
  private readonly noticeTimer: number;
  private readonly beginTimer: number;
  private readonly endTimer: number;
  private readonly repair: readonly Distribution[];
  /** Who repairs it, and in whose queue it waits; or NONE. */
  private readonly crew: Int32Array;
  private readonly queue: Int32Array;
  /** 1 where it is told that people are on their way: for hardware that is part of its repair. */
  private readonly isWaitTold: Uint8Array;
  private readonly repairStream: Int32Array;
  /** NONE for what is noticed at once. */
  private readonly noticeStream: Int32Array;
  private readonly unnoticed: Uint8Array;

  /** `repaired` is called at the end of each. */
  constructor(context: Context, responders: Responders, repaired: (process: number) => void) {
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
    this.isWaitTold = Uint8Array.from(processes, ({ owner }) =>
      owner === "service" || owner === "instance" ? 1 : 0,
    );
    this.endTimer = timers.block(count, (process) => this.end(process));
    this.noticeTimer = timers.block(processes.findLastIndex(isNoticedLate) + 1, (process) =>
      this.notice(process),
    );
    this.beginTimer = timers.block(this.isWaitTold.lastIndexOf(1) + 1, (process) =>
      events.repairBegan(process),
    );
    this.repairStream = Int32Array.from(processes, ({ name }) => engine.stream(`${name}|repair`));
    this.noticeStream = Int32Array.from(processes, (one) =>
      isNoticedLate(one) ? engine.stream(`${one.name}|noticed`) : NONE,
    );
    this.incident = arrays.int32(count);
    this.given = arrays.times(count, Number.NaN);
    this.unnoticed = arrays.uint8(count);
  }

  /** A process has failed. */
  request(process: number): void {
    if (this.noticeStream[process] === NONE) this.takeUp(process);
    else this.hide(process);
  }

  isUnnoticed(process: number): boolean {
    return this.unnoticed[process] === 1;
  }

  /** An unnoticed failure shows after so long, s, unless a test comes first. */
  noticeAfter(process: number, delay: number): void {
    const { queue } = this.context.engine;
    const { tested } = this.context.model.processes[process];
    const test = tested === undefined ? Infinity : (Math.floor(queue.now / tested) + 1) * tested;
    queue.schedule(this.noticeTimer + process, Math.min(queue.now + delay, test));
  }

  /** Somebody sees a failure that was unnoticed. */
  notice(process: number): void {
    this.reveal(process);
    this.takeUp(process);
  }

  /** The same, of one without a repair of its own: it is repaired from a time on, in so long; both in s. */
  rollBack(process: number, from: number, duration: number): void {
    this.reveal(process);
    this.schedule(process, from, duration);
  }

  /** A failure that nobody works on ends at a time, s. */
  endAt(process: number, time: number): void {
    const { queue } = this.context.engine;
    const { incident } = queue;
    queue.incident = this.incident[process];
    queue.schedule(this.endTimer + process, time);
    queue.incident = incident;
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
    this.forget(process);
    engine.queue.incident = this.incident[process];
    events.faultNoticed(process);
  }

  private forget(process: number): void {
    this.unnoticed[process] = 0;
    this.context.engine.queue.cancel(this.noticeTimer + process);
  }

  private takeUp(process: number): void {
    const crew = this.queue[process];
    if (crew === NONE || this.crews.take(crew, process)) this.begin(process);
  }

  private begin(process: number): void {
    const { queue, streams } = this.context.engine;
    const drawn = sample(this.repair[process], streams, this.repairStream[process]);
    const given = this.given.of(process);
    this.given.set(process, Number.NaN);
    queue.incident = this.incident[process];
    const from = this.responders.repairFrom(this.crew[process], queue.incident, queue.now);
    this.schedule(process, from, Number.isNaN(given) ? drawn : given);
  }

  private schedule(process: number, from: number, duration: number): void {
    const { engine, events } = this.context;
    if (from > engine.queue.now && this.isWaitTold[process] === 1) {
      events.repairAwaited(process);
      engine.queue.schedule(this.beginTimer + process, from);
    }
    // What has no repair of its own keeps the end that it was given.
    if (duration < Infinity) engine.queue.schedule(this.endTimer + process, from + duration);
  }

  private end(process: number): void {
    if (this.unnoticed[process] === 1) this.forget(process);
    this.repaired(process);
    const crew = this.queue[process];
    if (crew === NONE) return;
    const next = this.crews.free(crew);
    if (next !== NONE) this.begin(next);
  }
}
