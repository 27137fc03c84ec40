/**
 * Stages of changes that work on instances, domains or services where they are. An instance is shut down in good order and started
 * again; the others are out for as long as the work takes. As in a rolling update of Kubernetes (maxUnavailable), the next is begun
 * while fewer than `atOnce` of the stage, or of its instances' group, are down, but for their hidden faults;
 * one that is down at its turn is left out.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Stage } from "../../../model/changes.ts";
import { nextOpen } from "../../../model/hours.ts";
import { isRollout } from "../../../model/infrastructure.ts";
import type { Model } from "../../../model/model.ts";
import { engineCause } from "../../../model/parts.ts";
import type { Context } from "../context.ts";
import type { Failures } from "../failures/failures.ts";
import type { HiddenFaults } from "../failures/hidden-faults.ts";
import type { IsUp } from "../is-up.ts";
import type { Restart } from "../recovery/restart.ts";
import type { Worker } from "./rounds.ts";

interface Uses {
  readonly failures: Failures;
  readonly hiddenFaults: HiddenFaults;
  readonly restart: Restart;
  readonly isUp: IsUp;
}

export class RollingStages implements Worker {
  private readonly context: Context;
  private readonly uses: Uses;
  private readonly nextTimer: number;
  private readonly openTimer: number;
  /** By change and stage: the parts that count as down. */
  private readonly partsOf: readonly (readonly ReadonlySet<number>[])[];
  private readonly stream: Int32Array;
  /** By change: its stage, or NONE; of that how many are begun, not back from the work yet, and down. */
  private readonly stage: Int32Array;
  private readonly begun: Int32Array;
  private readonly busy: Int32Array;
  private readonly down: Int32Array;
  /** By part: the change that it is not back from, or NONE; and a timer for when it is. */
  private readonly outFor: Int32Array;
  private readonly backTimer: number;

  constructor(context: Context, uses: Uses) {
    this.context = context;
    this.uses = uses;
    const { model, engine, parts } = context;
    const { timers, arrays } = engine;
    const isUsed = model.changes.some(({ stages }) => stages.some(({ kind }) => kind !== "host"));
    const changes = isUsed ? model.changes : [];
    this.nextTimer = timers.block(changes.length, (change) => this.next(change));
    this.openTimer = timers.block(changes.length, (change) => this.next(change));
    this.backTimer = timers.block(isUsed ? parts.count : 0, (part) => this.done(part));
    this.partsOf = changes.map(({ stages }) =>
      stages.map(
        (stage) => new Set(watchedIn(model, stage).map((index) => parts.of({ kind: stage.kind, index }))),
      ),
    );
    this.stream = Int32Array.from(changes, ({ name }) => engine.stream(`${name}|takes`));
    this.stage = arrays.int32(changes.length).fill(NONE);
    this.begun = arrays.int32(changes.length);
    this.busy = arrays.int32(changes.length);
    this.down = arrays.int32(changes.length);
    this.outFor = arrays.int32(isUsed ? parts.count : 0).fill(NONE);
  }

  beginStage(change: number, stage: number): void {
    this.stage[change] = stage;
    this.begun[change] = 0;
    this.down[change] = 0;
    for (const part of this.partsOf[change][stage]) if (!this.uses.isUp(part)) this.down[change]++;
    this.next(change);
  }

  stopStage(change: number, stage: number): void {
    this.begun[change] = this.context.model.changes[change].stages[stage].subjects.length;
    this.wake(change);
  }

  partChanged(part: number, up: boolean): void {
    const { queue } = this.context.engine;
    for (let change = 0; change < this.stage.length; change++) {
      const stage = this.stage[change];
      if (stage === NONE || !this.partsOf[change][stage].has(part)) continue;
      this.down[change] += up ? -1 : 1;
      if (up && this.outFor[part] === change) queue.schedule(this.backTimer + part, queue.now);
      else this.wake(change);
    }
  }

  /** One in an event, so that each has its own chance of a mistake. */
  private next(change: number): void {
    const stage = this.stage[change];
    if (stage === NONE) return;
    const { model, engine, events } = this.context;
    const { hours, atOnce, stages } = model.changes[change];
    const parts = this.partsOf[change][stage];
    this.uses.hiddenFaults.lookBehind(parts);
    if (this.begun[change] === stages[stage].subjects.length) {
      if (this.busy[change] > 0) return;
      this.stage[change] = NONE;
      events.stageEnded(change);
      return;
    }
    const down = this.down[change] - this.uses.hiddenFaults.countAmong(parts);
    if (Math.max(down, this.busy[change]) >= atOnce) return;
    const open = nextOpen(hours, engine.queue.now);
    if (open > engine.queue.now) engine.queue.schedule(this.openTimer + change, open);
    else this.begin(change, this.begun[change]++);
  }

  private begin(change: number, position: number): void {
    const { model, engine, parts, events } = this.context;
    const { failures, hiddenFaults, restart, isUp } = this.uses;
    const { stages, takes } = model.changes[change];
    const stage = stages[this.stage[change]];
    const subject = stage.subjects[position];
    const part = parts.of({ kind: stage.kind, index: subject });
    const duration = takes === undefined ? 0 : sample(takes, engine.streams, this.stream[change]);
    // Another change is done with it at this very instant.
    if (this.outFor[part] !== NONE && isUp(part)) this.done(part);
    if (isUp(part)) {
      events.incidentOpened(engineCause(model, isRollout(stage) ? "rollout" : "maintenance"), part);
      this.outFor[part] = change;
      this.busy[change]++;
      if (stage.kind === "instance") restart.reboot(subject, duration);
      else if (stage.work !== undefined) failures.strikeFor(stage.work[position], duration);
      else engine.queue.schedule(this.backTimer + part, engine.queue.now);
      events.workBegan(change, part);
    } else hiddenFaults.lookAt(part);
    this.wake(change);
  }

  private done(part: number): void {
    const { engine, events } = this.context;
    const change = this.outFor[part];
    engine.queue.cancel(this.backTimer + part);
    this.outFor[part] = NONE;
    this.busy[change]--;
    events.workDone(change, part);
    events.changeApplied(change, part);
    this.wake(change);
  }

  /** After all that is to happen at this instant so far. */
  private wake(change: number): void {
    const { queue } = this.context.engine;
    queue.schedule(this.nextTimer + change, queue.now);
  }
}

/** A canary that is down holds up the rest of its group. */
function watchedIn({ instances }: Model, { kind, subjects }: Stage): readonly number[] {
  if (kind !== "instance") return subjects;
  return [...instances.keys()].filter(
    (instance) => instances[instance].group === instances[subjects[0]].group,
  );
}
