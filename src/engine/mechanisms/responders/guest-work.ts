/**
 * Queues the manual work on guests. Each member of a team does one task at a time, in any of the team's
 * clusters. A task is either a bulk action, which starts or resets a batch of guests in one cluster, or the
 * repair of one stuck guest. Bulk actions go first, and higher restart priorities before lower ones.
 */

import { sample } from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import { RESTART_PRIORITY_COUNT } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "./responders.ts";

/**
 * The task code for starting a guest that is powered off. A responder starts a batch of guests and then
 * watches them, so the start takes effect at the beginning of the task.
 */
export const START_GUEST_TASK = 1;
/**
 * The code of the task of resetting a hung guest. A responder examines a batch of guests before resetting
 * them, so the reset takes effect at the end of the task.
 */
export const RESET_GUEST_TASK = 2;
/**
 * The base code of the task of repairing a guest that got stuck while starting. The task's code is this value
 * plus the index of the cause in `startFailures`.
 */
export const FIX_GUEST_TASK = 3;
const NO_WORK = 0;

/**
 * The number of queues per team. Each restart priority has one queue for bulk actions and one for stuck
 * guests.
 */
const QUEUES = 2 * RESTART_PRIORITY_COUNT;

export class GuestTaskQueues {
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly taken: (instance: number, until: number) => void;
  private readonly dispatchTimer: number;
  /**
   * The index of the first in a block of timers, one per responder. Each is pending while its responder is
   * busy.
   */
  private readonly busyTimer: number;
  /** For each team, the index of its first responder. A final entry holds the total number. */
  private readonly firstResponder: Int32Array;
  /** For each team, the instances for which it is responsible. */
  private readonly instancesOf: readonly number[][];
  private readonly durationStream: Int32Array;
  private readonly orderStream: Int32Array;
  /**
   * For each instance, the code of the task that it is queued for, such as `START_GUEST_TASK`, or `NO_WORK`.
   */
  private readonly work: Uint8Array;
  /** The number of instances in each queue, indexed by `team * QUEUES + queue`. */
  private readonly lengths: Int32Array;
  /** For each responder, the stuck guest that the responder is repairing, or `NONE`. */
  private readonly fixing: Int32Array;
  private readonly journal: UndoJournal;

  /**
   * `taken` is called when a responder begins work on an instance. Its argument `until` is the time from
   * which the instance may start, in seconds.
   */
  constructor(
    context: MechanismContext,
    responders: Responders,
    taken: (instance: number, until: number) => void,
  ) {
    this.context = context;
    this.responders = responders;
    this.taken = taken;
    const { model, engine } = context;
    const { teams } = responders;
    const instancesOf = teams.map((): number[] => []);
    model.instances.forEach(({ group }, instance) => {
      instancesOf[responders.teamOfGroup[group]].push(instance);
    });
    this.instancesOf = instancesOf;
    const teamOf: number[] = [];
    this.firstResponder = new Int32Array(teams.length + 1);
    teams.forEach(({ size }, team) => {
      for (let i = Math.min(size, instancesOf[team].length); i > 0; i--) teamOf.push(team);
      this.firstResponder[team + 1] = teamOf.length;
    });
    this.dispatchTimer = engine.timers.block(teams.length, (team) => this.dispatch(team));
    this.busyTimer = engine.timers.block(teamOf.length, (responder) => {
      this.fixing[responder] = NONE;
      this.wake(teamOf[responder]);
    });
    this.durationStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|reset`));
    this.orderStream = Int32Array.from(teams, ({ name }) => engine.stream(`${name}|order of work`));
    this.journal = engine.arrays.journal(model.instances.length);
    this.work = this.journal.uint8();
    this.lengths = engine.arrays.int32(teams.length * QUEUES);
    this.fixing = engine.arrays.int32(teamOf.length).fill(NONE);
  }

  /**
   * Queues `instance` for `work`, which is `START_GUEST_TASK`, `RESET_GUEST_TASK`, or `FIX_GUEST_TASK` plus
   * the index of a cause.
   */
  add(instance: number, work: number): void {
    const team = this.teamOf(instance);
    this.journal.changing(instance);
    this.work[instance] = work;
    this.lengths[team * QUEUES + this.queueOf(instance)]++;
    this.wake(team);
  }

  /** Removes `instance` from its queue, or frees the responder who is repairing it. */
  cancel(instance: number): void {
    const team = this.teamOf(instance);
    if (this.work[instance] !== NO_WORK) this.remove(instance, team);
    const responder = this.fixing.indexOf(instance);
    if (responder === NONE) return;
    this.fixing[responder] = NONE;
    this.context.engine.queue.cancel(this.busyTimer + responder);
    this.wake(team);
  }

  teamOf(instance: number): number {
    return this.responders.teamOfGroup[this.context.model.instances[instance].group];
  }

  /**
   * Schedules the assignment of tasks to the responders of `team`. If the team is on duty, the assignment
   * follows the other events of this instant. Otherwise it waits for the next shift.
   */
  private wake(team: number): void {
    const { queue } = this.context.engine;
    if (this.firstQueue(team) === NONE || queue.isPending(this.dispatchTimer + team)) return;
    queue.schedule(this.dispatchTimer + team, this.responders.onDutyFrom(team, queue.now));
  }

  private dispatch(team: number): void {
    const { queue } = this.context.engine;
    for (let responder = this.firstResponder[team]; responder < this.firstResponder[team + 1]; responder++) {
      if (queue.isPending(this.busyTimer + responder)) continue;
      const first = this.firstQueue(team);
      if (first === NONE) return;
      const end = this.takeTask(team, first, responder);
      // `end` is Infinity if the guest can never be repaired. The responder then abandons it and takes the
      // next task.
      queue.schedule(this.busyTimer + responder, end === Infinity ? queue.now : end);
    }
  }

  /**
   * Gives `responder` a task from the queue whose index is `first`, and returns the time at which the task
   * ends. The search for an instance starts at a random position, so that the order in the scenario favors no
   * host or group.
   */
  private takeTask(team: number, first: number, responder: number): number {
    const { model, engine, state } = this.context;
    const instances = this.instancesOf[team];
    const count = instances.length;
    let at = Math.floor(engine.streams.uniform(this.orderStream[team]) * count);
    while (!this.isIn(instances[at], first)) at = (at + 1) % count;
    const leader = instances[at];
    const { cluster, startFailures } = state.groupOf(leader);
    const { reset, batchSize } = model.clusters[cluster].recovery;
    const cause = this.work[leader] - FIX_GUEST_TASK;
    const { now } = engine.queue;
    const takes = cause < 0 ? reset : startFailures[cause].repair;
    const end = now + sample(takes, engine.streams, this.durationStream[leader]);
    if (cause >= 0) this.fixing[responder] = leader;
    let room = cause < 0 ? batchSize : 1;
    for (let queue = first; room > 0 && (queue === first || queue < RESTART_PRIORITY_COUNT); queue++) {
      for (let i = 0; i < count && room > 0 && this.lengths[team * QUEUES + queue] > 0; i++) {
        const instance = instances[(at + i) % count];
        if (!this.isIn(instance, queue) || state.clusterOf(instance) !== cluster) continue;
        const until = this.work[instance] === START_GUEST_TASK ? now : end;
        this.remove(instance, team);
        this.taken(instance, until);
        room--;
      }
    }
    return end;
  }

  private remove(instance: number, team: number): void {
    this.lengths[team * QUEUES + this.queueOf(instance)]--;
    this.journal.changing(instance);
    this.work[instance] = NO_WORK;
  }

  private firstQueue(team: number): number {
    for (let queue = 0; queue < QUEUES; queue++) if (this.lengths[team * QUEUES + queue] > 0) return queue;
    return NONE;
  }

  private isIn(instance: number, queue: number): boolean {
    return this.work[instance] !== NO_WORK && this.queueOf(instance) === queue;
  }

  private queueOf(instance: number): number {
    const { priority } = this.context.state.groupOf(instance);
    return this.work[instance] >= FIX_GUEST_TASK ? RESTART_PRIORITY_COUNT + priority : priority;
  }
}
