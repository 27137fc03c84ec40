/**
 * Tracks the outages that importance sampling does not force: host maintenance, planned work on any other
 * component, scripts, traces, and frequent failures that cannot be forced. Failures during them are sampled
 * in the stratum `MAINTENANCE_STRATUM`.
 */

import { FIXED } from "../../../kernel/distributions.ts";
import { plannedCauses, scriptedCauses } from "../../../model/causes/planned-work.ts";
import { nextTimeWithinHours } from "../../../model/hours.ts";
import { DAY } from "../../../text/units.ts";
import type { MechanismContext } from "../../mechanisms/context.ts";
import { Listener } from "../../mechanisms/dispatcher.ts";
import { hasRedundancyAcrossClusters, sectorsOf } from "./sectors/sectors.ts";
import { type FailureClass, forcibleFailureClasses } from "./sources/source-classes.ts";
import { isScheduledClass, unforcedFailureClasses } from "./sources/unforced-classes.ts";

/**
 * Sets the lead time, which is the period before a scripted event that already counts as a scheduled outage.
 * The lead time and `most` are in seconds.
 * lead time = min(`repairs` * typical repair time, `most`)
 */
const SCRIPTED_EVENT_LEAD_TIME = { repairs: 3, most: 7 * DAY };
/**
 * The largest lead time of planned work, as a share of its interval. A failure that lasts longer meets the
 * work often enough by chance.
 */
const WORK_LEAD_TIME_SHARE_MAX = 0.02;

/** A callback for the start (1) or the end (-1) of a scheduled outage that concerns `sectors`. */
type OutageCounter = (sectors: readonly number[], change: 1 | -1) => void;

export class ScheduledOutageTracker extends Listener {
  private readonly context: MechanismContext;
  private readonly causeOf: (incident: number) => number;
  private readonly count: OutageCounter;
  private readonly causes: ReadonlySet<number>;
  private readonly sectorsOfPart: readonly (readonly number[])[];
  /**
   * Holds 1 for each component or failure process that is in a scheduled outage. The components come first.
   */
  private readonly isOut: Uint8Array;
  /**
   * The index of the first timer in a block that has two timers per scripted event. One starts the event's
   * lead time (see `leadTime`), and the other ends it.
   */
  private readonly timer: number;
  /** Like `timer`, with two timers per change for the lead time of its next stage. */
  private readonly workTimer: number;
  /** For each change, the sectors in which its work can begin despite a failure. */
  private readonly sectorsOfWork: readonly (readonly number[])[];
  /** For each change, 1 during the lead time of a stage. */
  private readonly isWorkNear: Uint8Array;
  private readonly lead: number;

  constructor(context: MechanismContext, causeOf: (incident: number) => number, count: OutageCounter) {
    super();
    const { model, engine, parts } = context;
    this.context = context;
    this.causeOf = causeOf;
    this.count = count;
    const frequent = unforcedFailureClasses(model)
      .filter(isScheduledClass)
      .map(({ name }) => model.causes.indexOf(name));
    const periodic = model.processes.flatMap(({ lifetime, cause }) =>
      lifetime.kind === FIXED && lifetime.a < (model.start.state === "new" ? model.horizon : Infinity)
        ? cause
        : [],
    );
    this.causes = new Set([...plannedCauses(model), ...scriptedCauses(model), ...frequent, ...periodic]);
    this.sectorsOfPart = sectorsOf(model).ofPart;
    this.isOut = engine.arrays.uint8(parts.count + model.processes.length);
    this.timer = engine.timers.block(2 * model.script.length, (timer) => {
      const { part } = model.script[timer >> 1];
      const subject = part.kind === "cluster" ? parts.firstCluster + part.index : parts.of(part);
      count(this.sectorsOfPart[subject], timer % 2 === 0 ? 1 : -1);
    });
    this.lead = leadTime(forcibleFailureClasses(model));
    // Work on hosts waits for the failed hosts of its own cluster, but not for those of another.
    const includesHosts = hasRedundancyAcrossClusters(model);
    this.sectorsOfWork = model.changes.map(({ stages }) => {
      const targets = stages
        .filter(({ kind, work }) => work !== undefined || (includesHosts && kind === "host"))
        .flatMap(({ kind, subjects }) => subjects.map((index) => parts.of({ kind, index })));
      return [...new Set(targets.flatMap((part) => this.sectorsOfPart[part]))];
    });
    this.isWorkNear = engine.arrays.uint8(model.changes.length);
    this.workTimer = engine.timers.block(2 * model.changes.length, (timer) =>
      this.setWorkNear(timer >> 1, timer % 2 === 0),
    );
  }

  /**
   * Schedules the start and end of a lead period before each scripted event and first rollout, for a new
   * replication. That period counts as a scheduled outage, because a failure that begins in it may still be
   * unrepaired when the event occurs.
   */
  begin(): void {
    const { model, engine, calendar } = this.context;
    for (const change of model.changes.keys()) this.expectRollout(change, calendar.firstRollout(change));
    model.script.forEach(({ at }, event) => {
      engine.queue.schedule(this.timer + 2 * event, Math.max(engine.start, at - this.lead));
      engine.queue.schedule(this.timer + 2 * event + 1, at);
    });
  }

  override stageEnded(change: number): void {
    const { model, engine } = this.context;
    this.expectWork(change, engine.queue.now + model.changes[change].pause);
  }

  override rolloutEnded(change: number): void {
    const { engine, calendar } = this.context;
    this.expectRollout(change, calendar.rolloutAfter(change, engine.queue.now));
  }

  private expectRollout(change: number, due: number): void {
    const { every, hours } = this.context.model.changes[change];
    if (every < Infinity) this.expectWork(change, nextTimeWithinHours(hours, due));
  }

  /** Schedules the lead time of work that begins at `time`. */
  private expectWork(change: number, time: number): void {
    if (this.sectorsOfWork[change].length === 0) return;
    const { model, engine } = this.context;
    const lead = Math.min(this.lead, WORK_LEAD_TIME_SHARE_MAX * model.changes[change].every);
    this.setWorkNear(change, false);
    engine.queue.schedule(this.workTimer + 2 * change, Math.max(engine.queue.now, time - lead));
    engine.queue.schedule(this.workTimer + 2 * change + 1, time);
  }

  private setWorkNear(change: number, isNear: boolean): void {
    if (this.isWorkNear[change] === Number(isNear)) return;
    this.isWorkNear[change] = Number(isNear);
    this.count(this.sectorsOfWork[change], isNear ? 1 : -1);
  }

  override maintenanceBegan(host: number): void {
    this.count(this.sectorsOfPart[host], 1);
  }

  override maintenanceEnded(host: number): void {
    this.count(this.sectorsOfPart[host], -1);
  }

  override partChanged(part: number, up: boolean): void {
    if (this.changes(part, !up)) this.count(this.sectorsOfPart[part], up ? -1 : 1);
  }

  override processFailed(process: number): void {
    this.processChanged(process, true);
  }

  override processRepaired(process: number): void {
    this.processChanged(process, false);
  }

  private processChanged(process: number, isFailed: boolean): void {
    const { model, parts } = this.context;
    if (this.changes(parts.count + process, isFailed))
      this.count(this.sectorsOfPart[parts.ownerOf(model.processes[process])], isFailed ? 1 : -1);
  }

  /**
   * Sets `isOut[index]` to `isDown`, and returns whether the entry changed. The start of an outage is ignored
   * unless the current incident has one of the scheduled `causes`.
   */
  private changes(index: number, isDown: boolean): boolean {
    if (this.isOut[index] === Number(isDown)) return false;
    if (isDown && !this.causes.has(this.causeOf(this.context.engine.queue.incident))) return false;
    this.isOut[index] = Number(isDown);
    return true;
  }
}

/**
 * Returns the lead time of scripted events, in seconds. Most failures that are still in progress when a
 * scripted event occurs began at most this long before the event.
 */
function leadTime(classes: readonly FailureClass[]): number {
  const timed = classes.filter(({ odds }) => odds === undefined);
  const share = timed.reduce((sum, { rate, lasts }) => sum + rate * lasts, 0);
  const lasts = timed.reduce((sum, { rate, lasts }) => sum + rate * lasts * lasts, 0) / share;
  return Math.min(SCRIPTED_EVENT_LEAD_TIME.repairs * lasts || 0, SCRIPTED_EVENT_LEAD_TIME.most);
}
