/**
 * Bad changes: a rollout may carry a defect, which makes each component that receives it fail after a delay.
 * Some time after the first failure, the defect is noticed. The rollout then stops and pending failures are
 * canceled. Responders roll back the failed components together, but repair hosts individually. Applying the
 * change to a component again replaces the bad version.
 *
 * A defect can be dormant at first, until a trigger such as peak load activates it on all components that
 * have it. Nobody knows of a dormant defect, so later rollouts do not remove it.
 *
 * All failures of a bad rollout form one incident, which opens when the first of those failures is scheduled.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import {
  groupPositionsByKey,
  listIndexByPosition,
  type PackedLists,
  packLists,
} from "../../../model/lists.ts";
import type { ComponentFilter, Mechanism, MechanismContext } from "../context.ts";
import { drawFailureOnDemand } from "../failure-on-demand.ts";
import type { Failures } from "../failures/failures.ts";
import type { Responders } from "../responders/responders.ts";

export class BadChanges implements Mechanism {
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  private readonly responders: Responders;
  /**
   * The ID of the first timer in a block with one timer per bad change (a possible defect of a rollout). When
   * a timer fires, it draws whether the new rollout has that defect.
   */
  private readonly drawTimer: number;
  private readonly noticeTimer: number;
  private readonly rolloutStream: Int32Array;
  private readonly noticeStream: Int32Array;
  /** For each defect that a rollout can have, 1 while the current rollout has it. */
  private readonly isBad: Uint8Array;
  /**
   * For each possible defect of a rollout, the incident opened for the latest rollout that had the defect, or
   * `NONE` if none has been opened yet.
   */
  private readonly incident: Int32Array;
  /**
   * For each possible defect of a rollout, the failure modes that the defect can trigger, such as a crash of
   * one particular host. The code calls each listed failure mode a "victim", and identifies it by its index
   * in `victims.items`.
   */
  private readonly victims: PackedLists;
  /**
   * For each component, its failure modes that a defective rollout can trigger. Each is given as an index
   * into `victims.items`.
   */
  private readonly victimsAt: PackedLists;
  /**
   * For each entry of `victims.items` (a failure mode that a rollout's defect can trigger), the index of that
   * defect in `Model.badChanges`.
   */
  private readonly badChangeOf: Int32Array;
  private readonly failTimer: number;
  private readonly afterStream: Int32Array;
  /**
   * The ID of the first in a block of timers, one per possible defect. Each timer activates its dormant
   * defect when it fires.
   */
  private readonly triggerTimer: number;
  private readonly dormantStream: Int32Array;
  /**
   * For each possible defect, how long it stays dormant in the current rollout, in seconds. It is 0 if the
   * defect is never dormant or has been triggered.
   */
  private readonly dormantFor: Float64Array;
  /** For each entry of `victims.items`, 1 while its component has the dormant defect. */
  private readonly isCarrier: Uint8Array;

  constructor(context: MechanismContext, failures: Failures, responders: Responders) {
    this.context = context;
    this.failures = failures;
    this.responders = responders;
    const { model, engine, parts } = context;
    const { badChanges, processes } = model;
    const { timers, arrays } = engine;
    this.drawTimer = timers.initiatingEvents(badChanges.length, (badChange) => this.draw(badChange));
    this.noticeTimer = timers.block(badChanges.length, (badChange) => this.noticed(badChange));
    this.rolloutStream = Int32Array.from(badChanges, ({ name }) => engine.stream(`${name}|flaw`));
    this.noticeStream = Int32Array.from(badChanges, ({ name }) => engine.stream(`${name}|flaw noticed`));
    this.isBad = arrays.uint8(badChanges.length);
    this.incident = arrays.int32(badChanges.length).fill(NONE);
    this.victims = packLists(badChanges.map((badChange) => badChange.processes));
    const { items } = this.victims;
    this.victimsAt = groupPositionsByKey(
      parts.count,
      items.map((process) => parts.ownerOf(processes[process])),
    );
    this.badChangeOf = listIndexByPosition(this.victims);
    this.failTimer = timers.block(items.length, (victim) => this.fail(victim));
    this.afterStream = items.map((process) => engine.stream(`${processes[process].name}|after`));
    this.triggerTimer = timers.block(badChanges.length, (badChange) => this.trigger(badChange));
    this.dormantStream = Int32Array.from(badChanges, ({ name, dormant }) =>
      dormant === undefined ? NONE : engine.stream(`${name}|dormant`),
    );
    this.dormantFor = arrays.float64(badChanges.length);
    this.isCarrier = arrays.uint8(items.length);
  }

  /**
   * Schedules the random draws that decide whether the new rollout of `change` is defective. A change can
   * have several possible defects, and each gets one draw. Each draw is a separate event, so that importance
   * sampling can copy the simulation right after it and force the defect in the copy.
   */
  rolloutBegan(change: number): void {
    const { model, engine } = this.context;
    model.badChanges.forEach((definition, badChange) => {
      if (definition.change === change) engine.queue.schedule(this.drawTimer + badChange, engine.queue.now);
    });
  }

  rolloutEnded(change: number): void {
    this.context.model.badChanges.forEach((definition, badChange) => {
      if (definition.change === change) this.isBad[badChange] = 0;
    });
  }

  /** Marks the rollout that is starting as having the defect `badChange`. */
  activate(badChange: number): void {
    this.isBad[badChange] = 1;
    this.incident[badChange] = NONE;
  }

  /**
   * Returns whether a defective rollout is in progress, a defect is dormant, or a delayed failure is still
   * pending.
   */
  hasUnfinishedWork(isIncluded: ComponentFilter): boolean {
    const { model, engine, parts } = this.context;
    const { badChangeOf, isBad, isCarrier } = this;
    for (let victim = 0; victim < badChangeOf.length; victim++) {
      const isAtRisk = isBad[badChangeOf[victim]] === 1 || isCarrier[victim] === 1;
      if (!isAtRisk && !engine.queue.isPending(this.failTimer + victim)) continue;
      if (isIncluded(parts.ownerOf(model.processes[this.victims.items[victim]]))) return true;
    }
    return false;
  }

  /**
   * Cancels the pending failures that earlier rollouts of `change` scheduled for the component `part`,
   * because the new rollout replaces the defective version.
   */
  workBegan(change: number, part: number): void {
    const { model, engine } = this.context;
    const { start, items } = this.victimsAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      if (model.badChanges[this.badChangeOf[items[i]]].change === change)
        engine.queue.cancel(this.failTimer + items[i]);
    }
  }

  /**
   * Schedules the failure of the component `part` if the rollout that it has just received is defective. The
   * delay is drawn for good rollouts too, to keep the random streams aligned.
   */
  changeApplied(change: number, part: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const { start, items } = this.victimsAt;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const victim = items[i];
      const badChange = this.badChangeOf[victim];
      if (model.badChanges[badChange].change !== change) continue;
      const delay = sample(model.badChanges[badChange].after, streams, this.afterStream[victim]);
      if (this.isBad[badChange] === 0) continue;
      const dormantFor = this.dormantFor[badChange];
      if (dormantFor === 0) this.scheduleFailure(victim, delay);
      else if (dormantFor < Infinity) {
        this.isCarrier[victim] = 1;
        const timer = this.triggerTimer + badChange;
        // If an earlier rollout already scheduled the trigger of this dormant defect, keep that trigger time.
        if (!queue.isPending(timer)) queue.schedule(timer, queue.now + dormantFor);
      }
    }
  }

  /** Activates the dormant defect `badChange` on every component that has received it. */
  private trigger(badChange: number): void {
    const { model, engine } = this.context;
    const { start } = this.victims;
    this.dormantFor[badChange] = 0;
    this.incident[badChange] = NONE;
    for (let victim = start[badChange]; victim < start[badChange + 1]; victim++) {
      if (this.isCarrier[victim] === 0) continue;
      this.isCarrier[victim] = 0;
      const delay = sample(model.badChanges[badChange].after, engine.streams, this.afterStream[victim]);
      this.scheduleFailure(victim, delay);
    }
  }

  private scheduleFailure(victim: number, delay: number): void {
    if (delay === Infinity) return;
    const { model, engine, parts } = this.context;
    this.enterIncident(this.badChangeOf[victim], parts.ownerOf(model.processes[this.victims.items[victim]]));
    engine.queue.schedule(this.failTimer + victim, engine.queue.now + delay);
  }

  private draw(badChange: number): void {
    const { model, engine, sources } = this.context;
    const { dormant } = model.badChanges[badChange];
    if (dormant !== undefined)
      this.dormantFor[badChange] = sample(dormant, engine.streams, this.dormantStream[badChange]);
    const drawn = engine.streams.uniform(this.rolloutStream[badChange]);
    if (
      drawFailureOnDemand(
        this.context,
        sources.firstBadChange + badChange,
        model.badChanges[badChange].probability,
        drawn,
      )
    )
      this.activate(badChange);
  }

  /**
   * Attributes the events that follow to the incident of the defect `badChange`. The first call opens that
   * incident and records its root cause. If the failing component `part` is a host or instance, the root
   * cause is its cluster, because the first component to fail is no more at fault than the rest. Otherwise,
   * the root cause is `part`.
   */
  private enterIncident(badChange: number, part: number): void {
    const { model, engine, state, parts, events } = this.context;
    const { firstInstance, firstDomain, firstCluster } = parts;
    const { cause } = model.badChanges[badChange];
    if (this.incident[badChange] !== NONE) engine.queue.incident = this.incident[badChange];
    else if (part < firstInstance) events.incidentOpened(cause, firstCluster + model.hosts[part].cluster);
    else if (part < firstDomain)
      events.incidentOpened(cause, firstCluster + state.clusterOf(part - firstInstance));
    else events.incidentOpened(cause, part);
    this.incident[badChange] = engine.queue.incident;
  }

  private fail(victim: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const badChange = this.badChangeOf[victim];
    if (!queue.isPending(this.noticeTimer + badChange)) {
      const delay = sample(model.badChanges[badChange].noticed, streams, this.noticeStream[badChange]);
      queue.schedule(this.noticeTimer + badChange, queue.now + delay);
    }
    this.failures.inject(this.victims.items[victim]);
  }

  private noticed(badChange: number): void {
    const { model, engine, events } = this.context;
    const { start } = this.victims;
    for (let victim = start[badChange]; victim < start[badChange + 1]; victim++)
      engine.queue.cancel(this.failTimer + victim);
    this.rollBack(badChange);
    if (this.isBad[badChange] === 0) return;
    this.isBad[badChange] = 0;
    events.changeWithdrawn(model.badChanges[badChange].change);
  }

  private rollBack(badChange: number): void {
    const { model, engine, path } = this.context;
    const { processes, rollback, crew } = model.badChanges[badChange];
    const { repairs } = this.failures;
    const failed = processes.filter((process) => repairs.isUnnoticed(process));
    if (failed.length === 0) return;
    const duration = path.duration(rollback, engine.streams, this.noticeStream[badChange]);
    const from = this.responders.repairFrom(crew, engine.queue.incident, engine.queue.now);
    for (const process of failed) repairs.rollBack(process, from, duration);
  }
}
