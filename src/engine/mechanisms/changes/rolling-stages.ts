/**
 * Runs the rollout stages that update instances, failure domains or services in place. An instance is shut
 * down gracefully and restarted, after a drain if it is a Kubernetes node. A domain or service is down while
 * the work lasts. A component that is already down when its turn comes is skipped.
 *
 * `atOnce` works like maxUnavailable in Kubernetes: the next update starts only while fewer than `atOnce`
 * components are down. A stage counts the components that it updates and their redundant peers, such as the
 * other router of a pair. Faults that nobody has noticed do not count.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { isSoftwareStage } from "../../../model/causes/infrastructure.ts";
import { nextTimeWithinHours } from "../../../model/hours.ts";
import { builtInCauseIndex } from "../../../model/parts.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Failures } from "../failures/failures.ts";
import type { HiddenFaultRevealer } from "../failures/hidden-faults.ts";
import type { IsUp } from "../is-up.ts";
import type { PlannedDrains } from "../kubernetes/planned-drains.ts";
import type { RestartCoordinator } from "../recovery/restart.ts";
import { COMPONENT_DOWN } from "./obstacles.ts";
import { RolloutWaitTracker } from "./rollout-waits.ts";
import type { StageRunner } from "./rollouts.ts";
import { atOnceLimitPeersByStage } from "./stage-peers.ts";

interface RollingStagesDeps {
  readonly failures: Failures;
  readonly hiddenFaults: HiddenFaultRevealer;
  readonly restart: RestartCoordinator;
  readonly isUp: IsUp;
  readonly drains: PlannedDrains | undefined;
}

export class InPlaceStageRunner implements Mechanism, StageRunner {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly deps: RollingStagesDeps;
  private readonly nextTimer: number;
  private readonly openTimer: number;
  /**
   * The components to which `atOnce` applies, by change (such as an upgrade) and rollout stage. The next
   * update starts only while fewer than `atOnce` of these components are down.
   */
  private readonly partsOf: readonly (readonly ReadonlySet<number>[])[];
  private readonly stream: Int32Array;
  /**
   * For each change, the index of the rollout stage that this class is running, or `NONE` if it is running
   * none.
   */
  private readonly stage: Int32Array;
  /**
   * For each change, the number of components in the current rollout stage whose update has been started or
   * skipped.
   */
  private readonly begun: Int32Array;
  /**
   * For each change, the number of components that its rollout has taken out of service and that are not back
   * yet.
   */
  private readonly busy: Int32Array;
  /**
   * For each change, how many of the current stage's components in `partsOf` (its targets and their redundant
   * peers) are down, for any reason.
   */
  private readonly down: Int32Array;
  /** For each component, the change whose rollout is working on it, or `NONE`. */
  private readonly outFor: Int32Array;
  /**
   * The ID of the first in a block of timers, one per component. Each fires when a rollout finishes its work
   * on that component.
   */
  private readonly backTimer: number;
  private readonly waits: RolloutWaitTracker;

  constructor(context: MechanismContext, deps: RollingStagesDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine, parts } = context;
    const { timers, arrays } = engine;
    const isUsed = model.changes.some(({ stages }) => stages.some(({ kind }) => kind !== "host"));
    const changes = isUsed ? model.changes : [];
    this.nextTimer = timers.block(changes.length, (change) => this.next(change));
    this.openTimer = timers.block(changes.length, (change) => this.next(change));
    this.backTimer = timers.block(isUsed ? parts.count : 0, (part) => this.done(part));
    this.partsOf = isUsed ? atOnceLimitPeersByStage(model, parts) : [];
    this.waits = new RolloutWaitTracker(context);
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
    for (const part of this.partsOf[change][stage]) if (!this.deps.isUp(part)) this.down[change]++;
    this.next(change);
  }

  stopStage(change: number, stage: number): void {
    const { kind, subjects } = this.context.model.changes[change].stages[stage];
    if (kind === "instance")
      for (const vm of subjects.slice(this.begun[change])) this.deps.drains?.cancel(vm);
    this.begun[change] = subjects.length;
    this.waits.end(change);
    this.wake(change);
  }

  /** Continues the rollouts that may be waiting for the drain of a node. */
  wakeAll(): void {
    for (let change = 0; change < this.stage.length; change++)
      if (this.stage[change] !== NONE) this.wake(change);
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

  /**
   * Starts updating the next component of the current rollout stage if allowed, or ends the stage once all
   * are done. Only one update starts per simulation event, so that each has a separate chance of an operator
   * error.
   */
  private next(change: number): void {
    const stage = this.stage[change];
    if (stage === NONE) return;
    const { model, engine, events } = this.context;
    const { hours, atOnce, stages } = model.changes[change];
    const parts = this.partsOf[change][stage];
    this.deps.hiddenFaults.inspectDependencies(parts);
    if (this.begun[change] === stages[stage].subjects.length) {
      if (this.busy[change] > 0) return;
      this.stage[change] = NONE;
      events.stageEnded(change);
      return;
    }
    const down = this.down[change] - this.deps.hiddenFaults.countAmong(parts);
    if (Math.max(down, this.busy[change]) >= atOnce) {
      if (this.busy[change] === 0) this.wait(change);
      return;
    }
    this.waits.end(change);
    const open = nextTimeWithinHours(hours, engine.queue.now);
    const { drains } = this.deps;
    const { kind, subjects } = stages[stage];
    const mayBeNode = drains !== undefined && kind === "instance";
    if (open > engine.queue.now && !(mayBeNode && drains.isDraining(subjects[this.begun[change]])))
      engine.queue.schedule(this.openTimer + change, open);
    else if (!mayBeNode) this.begin(change, this.begun[change]++);
    else
      this.beginAfterDrain(
        change,
        drains,
        open > engine.queue.now ? 0 : atOnce - Math.max(down, this.busy[change]),
      );
  }

  /**
   * Starts draining the Kubernetes nodes among the next `count` instances of the stage. Then updates the
   * first of those instances if it may be stopped now, or skips it if its drain has timed out.
   */
  private beginAfterDrain(change: number, drains: PlannedDrains, count: number): void {
    const { model, parts, events } = this.context;
    const { stages, whenBlocked } = model.changes[change];
    const { subjects } = stages[this.stage[change]];
    const isUp = (vm: number): boolean => this.deps.isUp(parts.firstInstance + vm);
    for (const vm of subjects.slice(this.begun[change], this.begun[change] + count)) {
      if (!drains.needsDrain(vm) || !isUp(vm)) continue;
      events.incidentOpened(builtInCauseIndex(model, "rollout"), parts.firstInstance + vm);
      drains.drainVm(vm);
    }
    const vm = subjects[this.begun[change]];
    if (!isUp(vm)) drains.cancel(vm);
    const outcome = isUp(vm) ? drains.prepareToStop(vm, whenBlocked === "power-off") : "drained";
    if (outcome === "drained") this.begin(change, this.begun[change]++);
    else if (outcome === "timed-out") {
      this.begun[change]++;
      this.wake(change);
    }
  }

  /**
   * Records that the rollout of `change` is waiting for a down component that the rollout did not take down
   * itself.
   */
  private wait(change: number): void {
    if (this.waits.isWaitingFor(change, COMPONENT_DOWN)) return;
    const { model, parts } = this.context;
    const { kind, subjects } = model.changes[change].stages[this.stage[change]];
    const target = parts.of({ kind, index: subjects[this.begun[change]] });
    for (const part of this.partsOf[change][this.stage[change]]) {
      if (this.deps.isUp(part)) continue;
      this.waits.begin(change, target, COMPONENT_DOWN, part);
      return;
    }
  }

  private begin(change: number, position: number): void {
    const { model, engine, parts, events } = this.context;
    const { failures, hiddenFaults, restart, isUp } = this.deps;
    const { stages, takes } = model.changes[change];
    const stage = stages[this.stage[change]];
    const subject = stage.subjects[position];
    const part = parts.of({ kind: stage.kind, index: subject });
    const duration = takes === undefined ? 0 : sample(takes, engine.streams, this.stream[change]);
    // A component that is up but still marked in `outFor` has only just returned from another rollout's work.
    // Record that work as finished before this rollout starts its own.
    if (this.outFor[part] !== NONE && isUp(part)) this.done(part);
    if (isUp(part)) {
      events.incidentOpened(
        builtInCauseIndex(model, isSoftwareStage(stage) ? "rollout" : "maintenance"),
        part,
      );
      this.outFor[part] = change;
      this.busy[change]++;
      if (stage.kind === "instance") restart.reboot(subject, duration);
      else if (stage.work !== undefined) failures.injectFor(stage.work[position], duration);
      else engine.queue.schedule(this.backTimer + part, engine.queue.now);
      events.workBegan(change, part);
    } else hiddenFaults.inspect(part);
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

  /**
   * Schedules a check of whether the rollout can update its next component, after the events that are already
   * queued for this instant.
   */
  private wake(change: number): void {
    const { queue } = this.context.engine;
    queue.schedule(this.nextTimer + change, queue.now);
  }
}
