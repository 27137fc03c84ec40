/**
 * Says when the next branch leaves the history under way, and with the failure of what. Each class of sources has a rhythm and random
 * numbers of its own, so that branches are the same whatever else can fail: variants are compared by the same failures.
 *
 * What can go wrong at certain moments only has no clock: there such a moment stands for the time from one such failure to the next,
 * times its odds. A branch leaves where it did not go wrong by itself, and stands for where it did as well.
 *
 * Branches that begin alike weigh alike. A path that weighs more leaves such failures to them: they leave it as often as such a
 * failure comes by itself, times what the path weighs over what they do; when one does come by itself, it is followed and does
 * not count. Where branches would be rarer than that, failures count as they come.
 */
import { NONE } from "../../kernel/none.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";
import { Episode, type IsSettled } from "./episode.ts";
import { type EvenNumbers, later, USES } from "./even-numbers.ts";
import { type BranchPlan, firstPlan, frequencyOf } from "./plan.ts";
import { IN_MAINTENANCE, situationAfter, situationCount, UNDISTURBED } from "./situations.ts";
import type { Sources } from "./sources.ts";

/** Branches may weigh so many times the path they leave: they are better spread than what comes by itself. */
const HEAVIEST = 2;

/** So many times as frequent is much more frequent. */
const MUCH = 10;

/**
 * Each time so many of a class were to be expected off a branch, they leave half as often: it was not known how long that can last.
 * Not when so many have left: that is sooner or later by chance, and for the time right after it no branch would stand.
 */
const AS_PLANNED = 8;

/** So many leave at a moment at most: it was not known how much the path there can weigh. */
const AT_ONCE = 4;

/** With what a branch begins. */
export interface Beginning {
  /** Class of the source that fails, and how many branches of it have left the path before. */
  readonly one: number;
  readonly count: number;
  /** In which situation; and what the branch weighs if the source is as likely to fail as on average. */
  readonly situation: number;
  readonly weight: number;
  /** Which source fails, and how long its repair takes: uniform over 0..1. */
  readonly source: number;
  readonly repair: number;
}

export class BranchClock implements Partial<Events> {
  readonly episode: Episode;
  private readonly context: Context;
  private readonly sources: Sources;
  private readonly timer: number;
  private readonly even: EvenNumbers;
  /** By class: branches until the next leaves, at most 1; how many leave in a second; how many have left. */
  private readonly left: Float64Array;
  private readonly rates: Float64Array;
  private readonly counts: Int32Array;
  /** By class: branches to be expected until they leave half as often, and the part of the planned ones that leaves. */
  private readonly untilHalved: Float64Array;
  private readonly parts: Float64Array;
  /** By class, the first of its even numbers. */
  private readonly members: Float64Array;
  private readonly repairs: Float64Array;
  /** By class: for how much time a moment stands at which it has a chance, s; 0 for what has a clock. */
  private readonly moments: Float64Array;
  /** Class of the next branch. Since when all that is so, s, and in which situation. */
  private readonly next: Int32Array;
  private readonly since: Float64Array;
  private readonly situation: Int32Array;
  /** Weight of the path since then; and by situation, time on paths so far, as often as they count, s. */
  private readonly weight: Float64Array;
  readonly exposure: Float64Array;
  /** Failures on this path of the rarest kind, and the class of the first of these. */
  private readonly failures: Int32Array;
  private readonly first: Int32Array;
  /** Since when the path does not count, s; infinite while it does. */
  private readonly idleFrom: Float64Array;
  /** Hosts that are being emptied or worked on. */
  private readonly out: Int32Array;
  private plan: BranchPlan;
  /** Branches that are to leave now: the simulation stops. */
  private due: Beginning[] = [];
  /** So it does when the branch under way is over. */
  isOver = false;
  /** No more branches leave in this replication. */
  isSpent = false;

  constructor(context: Context, sources: Sources, even: EvenNumbers, isSettled: IsSettled) {
    this.context = context;
    this.even = even;
    this.sources = sources;
    this.plan = firstPlan(sources.classes, context.model.horizon);
    const { engine } = context;
    this.episode = new Episode(context, isSettled, () => this.whole());
    context.path.weightChanged = () => this.changed();
    this.timer = engine.timers.block(1, () => this.clockedDue());
    const { classes } = sources;
    this.left = engine.arrays.float64(classes.length);
    this.rates = engine.arrays.float64(classes.length);
    this.counts = engine.arrays.int32(classes.length);
    this.untilHalved = engine.arrays.float64(classes.length);
    this.parts = engine.arrays.float64(classes.length);
    this.members = engine.arrays.float64(classes.length);
    this.repairs = engine.arrays.float64(classes.length);
    this.next = engine.arrays.int32(1);
    this.since = engine.arrays.float64(1);
    this.situation = engine.arrays.int32(1);
    this.weight = engine.arrays.float64(1);
    this.moments = Float64Array.from(classes, ({ odds = 0, rate }) => odds / rate);
    this.exposure = engine.counts.float64(situationCount(classes.length) * classes.length);
    this.failures = engine.arrays.int32(1);
    this.first = engine.arrays.int32(1);
    this.idleFrom = engine.arrays.float64(1).fill(Infinity);
    this.out = engine.arrays.int32(1);
  }

  /** A replication begins; so have its even numbers. */
  begin(plan: BranchPlan): void {
    this.plan = plan;
    this.isSpent = false;
    this.leave();
    this.drawRhythms();
    this.changed();
  }

  /** The first branch of each class leaves somewhere on the way to where the second would. */
  private drawRhythms(): void {
    for (let one = 0; one < this.left.length; one++) {
      this.left[one] = this.even.draw(one, USES.leaving);
      this.members[one] = this.even.draw(one, USES.member);
      this.repairs[one] = this.even.draw(one, USES.repair);
    }
    this.counts.fill(0);
    this.untilHalved.fill(this.context.path.branch === NONE ? Infinity : AS_PLANNED);
    this.parts.fill(1);
  }

  /** Since when the path does not count, as branches stand for what is going on, s; infinite if it does. */
  get idleSince(): number {
    return this.idleFrom[0];
  }

  private situationNow(): number {
    if (this.failures[0] > 0)
      return situationAfter(this.failures[0], this.first[0], this.sources.classes.length);
    return this.out[0] > 0 ? IN_MAINTENANCE : UNDISTURBED;
  }

  get isDue(): boolean {
    return this.due.length > 0;
  }

  /** The branches that are due. */
  takeDue(): readonly Beginning[] {
    const due = this.due;
    this.due = [];
    return due;
  }

  /** The next of a class leaves when as many failures as a branch stands for have been expected again. */
  private clockedDue(): void {
    this.settle();
    const [one] = this.next;
    if (this.untilHalved[one] < this.left[one]) this.halve(one);
    else {
      const member = later(this.members[one], this.counts[one], USES.member);
      this.left[one] = 0;
      this.beginWith(one, this.sources.memberAt(one, member), this.weightOf(one));
    }
    this.schedule();
  }

  private halve(one: number): void {
    this.parts[one] /= 2;
    this.untilHalved[one] = AS_PLANNED;
  }

  private beginWith(one: number, source: number, weight: number): void {
    const [situation] = this.situation;
    const count = this.counts[one]++;
    const repair = later(this.repairs[one], count, USES.repair);
    this.left[one]++;
    this.due.push({ one, count, situation, weight, source, repair });
  }

  /** Branches leave at once, before anything else happens: see `moments`. */
  sourceSpared(source: number): void {
    const one = this.sources.classOf[source];
    if (one < 0) return;
    const { weight } = this.context.path;
    const time = weight * this.moments[one];
    this.exposure[this.situation[0] * this.left.length + one] += time;
    if (!this.areForced(one, weight)) return;
    const frequency = Math.min(this.frequencyOf(one), AT_ONCE / time);
    this.left[one] -= time * frequency;
    while (this.left[one] <= 0) this.beginWith(one, source, this.sources.classes[one].rate / frequency);
    this.untilHalved[one] -= time * frequency;
    if (this.untilHalved[one] <= 0) this.halve(one);
  }

  /** A branch begins, and so have its even numbers: a source of this class fails, and it weighs so much. */
  beginBranch(one: number, weight: number): void {
    this.settle();
    this.drawRhythms();
    this.enter(one, weight);
  }

  /** A source of this class fails on the path, which weighs so much from now on. */
  private enter(one: number, weight: number): void {
    this.settle();
    this.context.path.weight = weight;
    if (weight === 0) this.idleFrom[0] = Math.min(this.idleFrom[0], this.context.engine.queue.now);
    this.count(one);
    this.episode.join();
    this.schedule();
  }

  /** What is much more frequent than the rarest that has failed says little of what can follow: it happens anyway. */
  private count(one: number): void {
    const { classes } = this.sources;
    const first = this.failures[0] === 0 ? Infinity : classes[this.first[0]].rate;
    const { rate } = classes[one];
    if (rate * MUCH < first) {
      this.first[0] = one;
      this.failures[0] = 1;
    } else if (rate < first * MUCH) this.failures[0]++;
  }

  /** The branch is left, and all is as it was when it began. */
  leave(): void {
    this.due = [];
    this.isOver = false;
  }

  /** From now on failures count as they come. To be said on each path that goes on. */
  spent(): void {
    this.isSpent = true;
    this.changed();
  }

  sourceFailing(source: number): void {
    const one = this.sources.classOf[source];
    if (one < 0) return;
    const { weight } = this.context.path;
    this.enter(one, this.areForced(one, weight) ? 0 : weight);
  }

  /** Whether failures of a class are left to branches on a path of this weight. */
  private areForced(one: number, weight: number): boolean {
    return !this.isSpent && this.weightOf(one) < HEAVIEST * weight;
  }

  /** What branches with the failure of a source of this class weigh now. */
  private weightOf(one: number): number {
    return this.sources.classes[one].rate / this.frequencyOf(one);
  }

  /** Branches that leave a path of weight 1 in a second with the failure of a source of this class. */
  private frequencyOf(one: number): number {
    return this.parts[one] * frequencyOf(this.plan, this.situation[0], one);
  }

  maintenanceBegan(): void {
    if (this.out[0]++ === 0) this.changed();
  }

  maintenanceEnded(): void {
    if (--this.out[0] === 0) this.changed();
  }

  /** An episode is over: a branch with it; the ordinary history goes on and counts again. */
  private whole(): void {
    const { path } = this.context;
    if (path.branch >= 0) {
      this.isOver = true;
      return;
    }
    this.settle();
    path.weight = 1;
    this.idleFrom[0] = Infinity;
    this.failures[0] = 0;
    this.schedule();
  }

  /** Counts the time on this path up to now. */
  settle(): void {
    const { now } = this.context.engine.queue;
    const elapsed = now - this.since[0];
    if (elapsed === 0) return;
    const first = this.situation[0] * this.left.length;
    for (let one = 0; one < this.left.length; one++) {
      if (this.moments[one] > 0) continue;
      const expected = this.rates[one] * elapsed;
      this.left[one] = Math.max(0, this.left[one] - expected);
      this.untilHalved[one] = Math.max(0, this.untilHalved[one] - expected);
      this.exposure[first + one] += this.weight[0] * elapsed;
    }
    this.since[0] = now;
  }

  /** Situation or weight may be others: branches leave in another rhythm from now on. */
  private changed(): void {
    this.settle();
    this.schedule();
  }

  private schedule(): void {
    const { engine, path } = this.context;
    const { queue } = engine;
    this.situation[0] = this.situationNow();
    this.weight[0] = path.weight;
    let soonest = Infinity;
    for (let one = 0; one < this.rates.length; one++) {
      const isClocked = this.moments[one] === 0 && this.areForced(one, path.weight);
      const rate = isClocked ? path.weight * this.frequencyOf(one) : 0;
      this.rates[one] = rate;
      const wait = rate > 0 ? Math.min(this.left[one], this.untilHalved[one]) / rate : Infinity;
      if (wait < soonest) {
        soonest = wait;
        this.next[0] = one;
      }
    }
    if (soonest < Infinity) queue.schedule(this.timer, queue.now + soonest);
    else queue.cancel(this.timer);
  }
}
