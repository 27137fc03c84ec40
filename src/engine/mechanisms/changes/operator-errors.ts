/**
 * Simulates operator errors during a planned change. Either the component that was worked on fails to come
 * back, or the operator works on the wrong component, which fails when the work begins. Each error is a
 * separate incident.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { OperatorError } from "../../../model/changes.ts";
import { groupPositionsByKey, type PackedLists } from "../../../model/lists.ts";
import type { ComponentFilter, Mechanism, MechanismContext } from "../context.ts";
import { drawFailureOnDemand } from "../failure-on-demand.ts";
import type { Failures } from "../failures/failures.ts";
import type { IsUp } from "../is-up.ts";

export class OperatorErrors implements Mechanism {
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  private readonly isUp: IsUp;
  /** For each component, the operator errors that can occur while a rollout works on it. */
  private readonly errorsAt: PackedLists;
  private readonly timer: number;
  /** For each operator error, the random stream that decides whether it occurs, and after what delay. */
  private readonly stream: Int32Array;
  /**
   * For each kind of operator error, the random stream that chooses which component the operator takes down
   * by mistake.
   */
  private readonly hitStream: Int32Array;

  constructor(context: MechanismContext, failures: Failures, isUp: IsUp) {
    this.context = context;
    this.failures = failures;
    this.isUp = isUp;
    const { model, engine, parts } = context;
    const { operatorErrors } = model;
    this.errorsAt = groupPositionsByKey(
      parts.count,
      operatorErrors.map((definition) => parts.ownerOf(definition)),
    );
    this.timer = engine.timers.block(operatorErrors.length, (error) => this.injectFailure(error));
    this.stream = Int32Array.from(operatorErrors, ({ name }) => engine.stream(`${name}|mistake`));
    this.hitStream = Int32Array.from(operatorErrors, ({ name }) => engine.stream(`${name}|mistaken for`));
  }

  /** Draws whether the operator takes down the wrong component when work on the component `part` begins. */
  workBegan(change: number, part: number): void {
    this.draw(change, part, "another");
  }

  /**
   * Called when a rollout finishes working on the component `part`. Decides at random whether the operator
   * made an error that makes this component fail. If the error has no delay, the failure is scheduled for the
   * current instant, so the downtime continues without a break.
   */
  workDone(change: number, part: number): void {
    this.draw(change, part, "itself");
  }

  /**
   * Forces the operator error `error` to occur now. If the error takes effect without delay, the component
   * fails immediately, before any other event queued for this instant.
   */
  force(error: number): void {
    const { queue } = this.context.engine;
    const delay = this.delay(error);
    if (delay === 0) this.injectFailure(error);
    else queue.schedule(this.timer + error, queue.now + delay);
  }

  /** Returns whether an operator error has been made but its delayed failure has not occurred yet. */
  hasUnfinishedWork(isIncluded: ComponentFilter): boolean {
    const { model, engine, parts } = this.context;
    return model.operatorErrors.some(
      ({ processes }, error) =>
        engine.queue.isPending(this.timer + error) &&
        processes.some((process) => isIncluded(parts.ownerOf(model.processes[process]))),
    );
  }

  private draw(change: number, part: number, victim: OperatorError["of"]): void {
    const { model, engine, sources } = this.context;
    const { queue, streams } = engine;
    const { start, items } = this.errorsAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const error = items[i];
      const definition = model.operatorErrors[error];
      if (definition.change !== change || definition.of !== victim) continue;
      const drawn = streams.uniform(this.stream[error]);
      const isMade = drawFailureOnDemand(
        this.context,
        sources.firstOperatorError + error,
        definition.probability,
        drawn,
      );
      const delay = this.delay(error);
      if (isMade) queue.schedule(this.timer + error, queue.now + delay);
    }
  }

  /** Draws the delay between an operator error and the failure that it causes, in seconds. */
  private delay(error: number): number {
    const { model, engine } = this.context;
    const { after } = model.operatorErrors[error];
    return after === undefined ? 0 : sample(after, engine.streams, this.stream[error]);
  }

  private injectFailure(error: number): void {
    const { model, parts, events } = this.context;
    const { of, cause, processes } = model.operatorErrors[error];
    const process = of === "itself" ? processes[0] : this.chooseWrongTarget(error);
    if (process === NONE) return;
    events.incidentOpened(cause, parts.ownerOf(model.processes[process]));
    this.failures.inject(process);
  }

  /**
   * Chooses the component that an operator takes down by accident, uniformly among the candidates that are
   * up, except the intended one. Returns the index in `model.processes` of the failure to inject, or `NONE`
   * if no candidate qualifies.
   */
  private chooseWrongTarget(error: number): number {
    const { model, engine, parts } = this.context;
    const intended = parts.ownerOf(model.operatorErrors[error]);
    const candidates = model.operatorErrors[error].processes.filter((process) => {
      const part = parts.ownerOf(model.processes[process]);
      return part !== intended && this.isUp(part);
    });
    return candidates[Math.floor(engine.streams.uniform(this.hitStream[error]) * candidates.length)] ?? NONE;
  }
}
