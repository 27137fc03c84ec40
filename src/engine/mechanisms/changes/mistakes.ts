/**
 * Operator error during a change: what was worked on does not come back, or the work hits the wrong one, and something else fails
 * when it begins. Each mistake is an incident of its own.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Mistake } from "../../../model/changes.ts";
import { type Lists, listsBy } from "../../../model/lists.ts";
import type { Context } from "../context.ts";
import type { Failures } from "../failures/failures.ts";
import { isHit } from "../is-hit.ts";
import type { IsUp } from "../is-up.ts";

export class Mistakes {
  private readonly context: Context;
  private readonly failures: Failures;
  private readonly isUp: IsUp;
  /** By part: those that can be made with it. */
  private readonly mistakesAt: Lists;
  private readonly timer: number;
  /** By mistake: whether it is made, and which of several it hits. */
  private readonly stream: Int32Array;
  private readonly hitStream: Int32Array;

  constructor(context: Context, failures: Failures, isUp: IsUp) {
    this.context = context;
    this.failures = failures;
    this.isUp = isUp;
    const { model, engine, parts } = context;
    const { mistakes } = model;
    this.mistakesAt = listsBy(
      parts.count,
      mistakes.map((one) => parts.ownerOf(one)),
    );
    this.timer = engine.timers.block(mistakes.length, (mistake) => this.happen(mistake));
    this.stream = Int32Array.from(mistakes, ({ name }) => engine.stream(`${name}|mistake`));
    this.hitStream = Int32Array.from(mistakes, ({ name }) => engine.stream(`${name}|mistaken for`));
  }

  /** A part has been taken out of service to be worked on. */
  workBegan(change: number, part: number): void {
    this.draw(change, part, "another");
  }

  /** A part is being put back; what it does by itself at this instant comes after the mistake. */
  workDone(change: number, part: number): void {
    this.draw(change, part, "itself");
  }

  /** Makes a mistake now. What fails at once does so before anything else at this instant. */
  make(mistake: number): void {
    const { queue } = this.context.engine;
    const delay = this.delay(mistake);
    if (delay === 0) this.happen(mistake);
    else queue.schedule(this.timer + mistake, queue.now + delay);
  }

  /** Whether a mistake was made from which nothing has failed yet. */
  get isAnyPending(): boolean {
    const { queue } = this.context.engine;
    return this.stream.some((_, mistake) => queue.isPending(this.timer + mistake));
  }

  private draw(change: number, part: number, of: Mistake["of"]): void {
    const { model, engine, sources } = this.context;
    const { queue, streams } = engine;
    const { start, items } = this.mistakesAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const mistake = items[i];
      const one = model.mistakes[mistake];
      if (one.change !== change || one.of !== of) continue;
      const drawn = streams.uniform(this.stream[mistake]);
      const isMade = isHit(this.context, sources.firstMistake + mistake, one.probability, drawn);
      const delay = this.delay(mistake);
      if (isMade) queue.schedule(this.timer + mistake, queue.now + delay);
    }
  }

  /** From the work to what fails by a mistake, s. */
  private delay(mistake: number): number {
    const { model, engine } = this.context;
    const { after } = model.mistakes[mistake];
    return after === undefined ? 0 : sample(after, engine.streams, this.stream[mistake]);
  }

  private happen(mistake: number): void {
    const { model, parts, events } = this.context;
    const { of, cause, processes } = model.mistakes[mistake];
    const process = of === "itself" ? processes[0] : this.another(mistake);
    if (process === NONE) return;
    events.incidentOpened(cause, parts.ownerOf(model.processes[process]));
    this.failures.strike(process);
  }

  /** The process of one of the others that are up, any of them alike; or NONE. */
  private another(mistake: number): number {
    const { model, engine, parts } = this.context;
    const meant = parts.ownerOf(model.mistakes[mistake]);
    const possible = model.mistakes[mistake].processes.filter((process) => {
      const part = parts.ownerOf(model.processes[process]);
      return part !== meant && this.isUp(part);
    });
    return possible[Math.floor(engine.streams.uniform(this.hitStream[mistake]) * possible.length)] ?? NONE;
  }
}
