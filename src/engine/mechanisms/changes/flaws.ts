/**
 * Flaws: what a round of a change brings can be bad. What got it then fails, some time after. Some time after the first has failed it
 * is noticed: the round is stopped, what has not failed yet is spared, and people roll the rest back, all at once; hosts that are down
 * need a repair each. What is worked on again has the newer version. All failures of a bad round are one incident, which begins with the
 * first that is going to fail.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { flatten, type Lists, listsBy, ownersOf } from "../../../model/lists.ts";
import type { Context } from "../context.ts";
import type { Failures } from "../failures/failures.ts";
import { isHit } from "../is-hit.ts";
import type { Responders } from "../responders.ts";

export class Flaws {
  private readonly context: Context;
  private readonly failures: Failures;
  private readonly responders: Responders;
  /** By flaw. */
  private readonly drawTimer: number;
  private readonly noticeTimer: number;
  private readonly roundStream: Int32Array;
  private readonly noticeStream: Int32Array;
  /** 1 while the round under way has it; its incident, or NONE. */
  private readonly isBad: Uint8Array;
  private readonly incident: Int32Array;
  /** Victims are the processes of all flaws, numbered through: by flaw, and by part. */
  private readonly victims: Lists;
  private readonly victimsAt: Lists;
  /** By victim. */
  private readonly flawOf: Int32Array;
  private readonly failTimer: number;
  private readonly afterStream: Int32Array;

  constructor(context: Context, failures: Failures, responders: Responders) {
    this.context = context;
    this.failures = failures;
    this.responders = responders;
    const { model, engine, parts } = context;
    const { flaws, processes } = model;
    const { timers, arrays } = engine;
    this.drawTimer = timers.troubles(flaws.length, (flaw) => this.draw(flaw));
    this.noticeTimer = timers.block(flaws.length, (flaw) => this.noticed(flaw));
    this.roundStream = Int32Array.from(flaws, ({ name }) => engine.stream(`${name}|flaw`));
    this.noticeStream = Int32Array.from(flaws, ({ name }) => engine.stream(`${name}|flaw noticed`));
    this.isBad = arrays.uint8(flaws.length);
    this.incident = arrays.int32(flaws.length).fill(NONE);
    this.victims = flatten(flaws.map((flaw) => flaw.processes));
    const { items } = this.victims;
    this.victimsAt = listsBy(
      parts.count,
      items.map((process) => parts.ownerOf(processes[process])),
    );
    this.flawOf = ownersOf(this.victims);
    this.failTimer = timers.block(items.length, (victim) => this.fail(victim));
    this.afterStream = items.map((process) => engine.stream(`${processes[process].name}|after`));
  }

  /** Each flaw is drawn in an event of its own, after which a branch can leave. */
  roundBegan(change: number): void {
    const { model, engine } = this.context;
    model.flaws.forEach((one, flaw) => {
      if (one.change === change) engine.queue.schedule(this.drawTimer + flaw, engine.queue.now);
    });
  }

  roundEnded(change: number): void {
    this.context.model.flaws.forEach((one, flaw) => {
      if (one.change === change) this.isBad[flaw] = 0;
    });
  }

  /** The round that begins has this flaw. */
  spoil(flaw: number): void {
    this.isBad[flaw] = 1;
    this.incident[flaw] = NONE;
  }

  /** Whether something may still fail by a bad round. */
  get isAnyPending(): boolean {
    const { queue } = this.context.engine;
    return (
      this.isBad.includes(1) || this.flawOf.some((_, victim) => queue.isPending(this.failTimer + victim))
    );
  }

  /** What a part has got of a change by now is being replaced. */
  workBegan(change: number, part: number): void {
    const { model, engine } = this.context;
    const { start, items } = this.victimsAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      if (model.flaws[this.flawOf[items[i]]].change === change)
        engine.queue.cancel(this.failTimer + items[i]);
    }
  }

  /** A part is back with what the round under way brings. It draws its luck in good rounds too. */
  changeApplied(change: number, part: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const { start, items } = this.victimsAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const victim = items[i];
      const flaw = this.flawOf[victim];
      if (model.flaws[flaw].change !== change) continue;
      const delay = sample(model.flaws[flaw].after, streams, this.afterStream[victim]);
      if (this.isBad[flaw] === 0 || delay === Infinity) continue;
      this.enterIncident(flaw, part);
      queue.schedule(this.failTimer + victim, queue.now + delay);
    }
  }

  private draw(flaw: number): void {
    const { model, engine, sources } = this.context;
    const drawn = engine.streams.uniform(this.roundStream[flaw]);
    if (isHit(this.context, sources.firstFlaw + flaw, model.flaws[flaw].probability, drawn)) this.spoil(flaw);
  }

  /** Makes the incident of a bad round current. Among hosts and instances it is their cluster's: the first is no more at fault than the others. */
  private enterIncident(flaw: number, part: number): void {
    const { model, engine, state, parts, events } = this.context;
    const { firstInstance, firstDomain, firstCluster } = parts;
    const { cause } = model.flaws[flaw];
    if (this.incident[flaw] !== NONE) engine.queue.incident = this.incident[flaw];
    else if (part < firstInstance) events.incidentOpened(cause, firstCluster + model.hosts[part].cluster);
    else if (part < firstDomain)
      events.incidentOpened(cause, firstCluster + state.clusterOf(part - firstInstance));
    else events.incidentOpened(cause, part);
    this.incident[flaw] = engine.queue.incident;
  }

  private fail(victim: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const flaw = this.flawOf[victim];
    if (!queue.isPending(this.noticeTimer + flaw)) {
      const delay = sample(model.flaws[flaw].noticed, streams, this.noticeStream[flaw]);
      queue.schedule(this.noticeTimer + flaw, queue.now + delay);
    }
    this.failures.strike(this.victims.items[victim]);
  }

  private noticed(flaw: number): void {
    const { model, engine, events } = this.context;
    const { start } = this.victims;
    for (let victim = start[flaw]; victim < start[flaw + 1]; victim++)
      engine.queue.cancel(this.failTimer + victim);
    this.rollBack(flaw);
    if (this.isBad[flaw] === 0) return;
    this.isBad[flaw] = 0;
    events.changeWithdrawn(model.flaws[flaw].change);
  }

  private rollBack(flaw: number): void {
    const { model, engine, path } = this.context;
    const { processes, rollback, crew } = model.flaws[flaw];
    const { repairs } = this.failures;
    const failed = processes.filter((process) => repairs.isUnnoticed(process));
    if (failed.length === 0) return;
    const duration = path.duration(rollback, engine.streams, this.noticeStream[flaw]);
    const from = this.responders.repairFrom(crew, engine.queue.incident, engine.queue.now);
    for (const process of failed) repairs.rollBack(process, from, duration);
  }
}
