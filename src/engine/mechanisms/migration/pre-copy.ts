/**
 * Copying the memory of running instances: rounds of iterative pre-copy, then stop-and-copy (Clark et al., "Live
 * migration of virtual machines", NSDI 2005). Round 0 sends all memory, each next round what was dirtied during the one
 * before, at most the writable working set; when the rest can be sent within the pause aimed at, the guest is paused
 * and the rest is sent. Time counts from the first byte; the set-up before it is migration.ts's.
 *
 * What a platform does when that does not come to an end is its policy: slow the guest, give up, or go on until a time is
 * up, and then give up, pause the guest for the rest, or let it run at the target and fetch the rest there (post-copy).
 */
import { Piles } from "../../../kernel/piles.ts";
import type { Cluster } from "../../../model/clusters.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import type { MigrationPolicy } from "../../../model/policies/migration.ts";
import type { Context } from "../context.ts";
import { type Links, unlimitedIfZero } from "../links.ts";
import {
  COMPLETED,
  type MigrationOutcome,
  NOT_CONVERGING,
  SWITCHOVER_TOO_LONG,
  TIMED_OUT,
} from "./outcomes.ts";
import { Transfers } from "./transfers.ts";

const IDLE = 0;
const COPYING = 1;
/** The guest stands still while the rest is sent. */
const PAUSED = 2;
/** The guest stands still while it is handed over to run at the target without the rest. */
const HANDING_OVER = 3;
/** The guest runs at the target and fetches the rest. */
const FETCHING = 4;

/**
 * A round that sends more than this part of the round before makes no progress. Just below 1, since the time a round
 * took is known to rounding only, and so that no copy takes more than some thousands of rounds.
 */
const NO_PROGRESS = 0.999;
/** A guest that is slowed dirties this part of what is sent meanwhile. Assumption; half is where QEMU starts to throttle. */
const SLOWED = 0.5;
/**
 * QEMU's auto-converge (migration/options.c, migration/ram.c migration_trigger_throttle): each time two rounds have
 * dirtied more than this part of what they sent, a larger percentage of the guest's CPU time is taken.
 */
const THROTTLE_TRIGGER = 0.5;
const THROTTLE_ROUNDS = 2;
const THROTTLE_INITIAL = 20;
const THROTTLE_INCREMENT = 10;
const THROTTLE_MOST = 99;
/** Bytes not worth another round whatever the pause aimed at. */
const PAGE = 4096;
/** A pause after a timeout that will be longer than this, s, is an interruption to clients. Assumption. */
const NOTICED = 1;

/** Who runs migrations and is told how copies go. */
export interface CopyListener {
  /** A copy completed or failed by itself, with the pause of the guest in s; not told if abandoned. */
  copyEnded(instance: number, outcome: MigrationOutcome, pause: number): void;
  /** The guest runs at the target after a pause, s, but part of its memory is still at the source. */
  runsAtTarget(instance: number, pause: number): void;
}

export class PreCopy {
  private readonly context: Context;
  private readonly listener: CopyListener;
  private readonly transfers: Transfers;

  /** Copies under way are few, and have numbers of their own: the free ones, that of each instance's last copy, and back. */
  private readonly free: Piles;
  private readonly copyOf: Int32Array;
  private readonly instance: Int32Array;
  /** All else is by copy. */
  private readonly stage: Uint8Array;
  private readonly rounds: Int32Array;
  /** When the copy must have ended, s. */
  private readonly timeout: Float64Array;
  /** 1 once the guest has been slowed; the percentage of CPU time taken from it, and the rounds that call for more. */
  private readonly slowed: Uint8Array;
  private readonly throttle: Uint8Array;
  private readonly dirtyRounds: Uint8Array;
  /** Bytes to fetch after the hand-over, and how long that took, s. */
  private readonly rest: Float64Array;
  private readonly handOver: Float64Array;

  constructor(context: Context, links: Links, listener: CopyListener) {
    this.context = context;
    this.listener = listener;
    const { arrays } = context.engine;
    const copies = context.model.clusters.reduce((sum, cluster) => sum + mostAtOnce(cluster), 0);
    this.transfers = new Transfers(context, links, copies, (copy, isSent) => this.due(copy, isSent));
    this.free = new Piles(arrays, 1, copies);
    for (let copy = copies - 1; copy >= 0; copy--) this.free.put(0, copy);
    this.copyOf = arrays.int32(context.model.instances.length);
    this.instance = arrays.int32(copies);
    this.stage = arrays.uint8(copies);
    this.rounds = arrays.int32(copies);
    this.timeout = arrays.float64(copies);
    this.slowed = arrays.uint8(copies);
    this.throttle = arrays.uint8(copies);
    this.dirtyRounds = arrays.uint8(copies);
    this.rest = arrays.float64(copies);
    this.handOver = arrays.float64(copies);
  }

  /** Starts copying; all it causes belongs to the current incident. */
  begin(instance: number, source: number, target: number): void {
    const copy = this.free.take(0);
    this.copyOf[instance] = copy;
    this.instance[copy] = instance;
    const { now } = this.context.engine.queue;
    const { memory } = this.groupOf(copy);
    const { streamBandwidth, timeoutPerByte, timeoutLeastMemory } = this.policyOf(copy);
    const counted = Math.max(memory, timeoutLeastMemory);
    this.stage[copy] = COPYING;
    this.rounds[copy] = 1;
    this.timeout[copy] = counted > 0 ? now + timeoutPerByte * counted : Infinity;
    this.slowed[copy] = 0;
    this.throttle[copy] = 0;
    this.dirtyRounds[copy] = 0;
    this.transfers.begin(copy, source, target, streamBandwidth, memory, this.timeout[copy]);
  }

  /** Stops a copy whose migration has failed. */
  abandon(instance: number): void {
    if (this.stageOf(instance) !== IDLE) this.stop(this.copyOf[instance]);
  }

  /** Rounds before the pause (round 0 included) of a copy that is under way, or has just ended. */
  roundsOf(instance: number): number {
    const copy = this.copyOf[instance];
    return this.rounds[copy] + this.transfers.repeated[copy];
  }

  /** Bytes sent by such a copy. */
  transferredBy(instance: number): number {
    return this.transfers.sent[this.copyOf[instance]];
  }

  /** How long the guest has been paused for its copy, s; 0 before. */
  pauseOf(instance: number): number {
    const copy = this.copyOf[instance];
    const stage = this.stageOf(instance);
    if (stage === FETCHING) return this.handOver[copy];
    if (stage !== PAUSED && stage !== HANDING_OVER) return 0;
    return this.context.engine.queue.now - this.transfers.began[copy];
  }

  /** Seconds to copy an instance's memory between two hosts that copy nothing else; pause included. */
  expectedSeconds(instance: number, source: number, target: number): number {
    const group = this.context.state.groupOf(instance);
    const { streamBandwidth } = this.context.model.clusters[group.cluster].migration;
    return secondsAt(this.transfers.rateAlone(source, target, streamBandwidth), group);
  }

  /** The least of these in a cluster. */
  leastSeconds(cluster: number): number {
    const { model } = this.context;
    const { hosts, migration } = model.clusters[cluster];
    const link = hosts.reduce(
      (most, host) => Math.max(most, unlimitedIfZero(model.hosts[host].bandwidth)),
      0,
    );
    const rate = Math.min(link, unlimitedIfZero(migration.streamBandwidth));
    const groups = model.groups.filter((group) => group.cluster === cluster);
    return groups.reduce((least, group) => Math.min(least, secondsAt(rate, group)), Infinity);
  }

  private stageOf(instance: number): number {
    const copy = this.copyOf[instance];
    return this.instance[copy] === instance ? this.stage[copy] : IDLE;
  }

  /** What was to be sent has been, or its time is up. */
  private due(copy: number, isSent: boolean): void {
    const stage = this.stage[copy];
    if (stage === HANDING_OVER) this.runAtTarget(copy);
    else if (stage === FETCHING) this.end(copy, COMPLETED);
    else if (stage === PAUSED) this.end(copy, isSent ? COMPLETED : SWITCHOVER_TOO_LONG);
    else if (isSent) this.roundSent(copy);
    else this.timeUp(copy);
  }

  /** Pauses the guest if the rest fits, else sends it in one more round, unless the policy gives up. */
  private roundSent(copy: number): void {
    const { downtimeTarget, whenNotConverging } = this.policyOf(copy);
    const { piece, rate } = this.transfers;
    const sent = piece[copy];
    const dirtied = this.dirtiedSoFar(copy);
    if (dirtied <= PAGE || dirtied / rate[copy] <= downtimeTarget) {
      this.pause(copy, dirtied);
      return;
    }
    const isProgress = dirtied <= NO_PROGRESS * sent || this.slowed[copy] === 1;
    if (whenNotConverging === "throttle") this.considerThrottling(copy, dirtied, sent);
    if (whenNotConverging === "slow-guest" && !isProgress) this.slowed[copy] = 1;
    if (whenNotConverging === "abort" && !isProgress) this.end(copy, NOT_CONVERGING);
    else this.nextRound(copy, dirtied);
  }

  /** Sends what was dirtied. When every round is going to be like this one, only the timeout ends them, and they are one event. */
  private nextRound(copy: number, bytes: number): void {
    const timeout = this.timeout[copy];
    this.rounds[copy]++;
    if (this.isSteady(copy, bytes)) this.transfers.repeat(copy, bytes, timeout);
    else this.transfers.send(copy, bytes, timeout);
  }

  private isSteady(copy: number, bytes: number): boolean {
    const { whenNotConverging } = this.policyOf(copy);
    const goesOn = whenNotConverging === "throttle" && this.throttle[copy] === THROTTLE_MOST;
    if (!goesOn && whenNotConverging !== "go-on") return false;
    const next = this.dirtied(copy, bytes / this.transfers.rate[copy]);
    return Math.abs(next - bytes) <= (1 - NO_PROGRESS) * bytes;
  }

  private considerThrottling(copy: number, dirtied: number, sent: number): void {
    if (dirtied <= THROTTLE_TRIGGER * sent) return;
    this.dirtyRounds[copy]++;
    if (this.dirtyRounds[copy] < THROTTLE_ROUNDS) return;
    this.dirtyRounds[copy] = 0;
    const throttle = this.throttle[copy];
    this.throttle[copy] =
      throttle === 0 ? THROTTLE_INITIAL : Math.min(throttle + THROTTLE_INCREMENT, THROTTLE_MOST);
  }

  /** The time of the whole copy is up. */
  private timeUp(copy: number): void {
    const { timeoutAction } = this.policyOf(copy);
    if (timeoutAction === "abort") this.end(copy, TIMED_OUT);
    else if (timeoutAction === "pause") this.pauseForRest(copy);
    else this.handToTarget(copy);
  }

  private pause(copy: number, bytes: number): void {
    const { switchoverLimit } = this.policyOf(copy);
    this.stage[copy] = PAUSED;
    this.transfers.send(copy, bytes, this.context.engine.queue.now + switchoverLimit);
  }

  /** Pauses the guest for however long the rest takes; clients notice. */
  private pauseForRest(copy: number): void {
    const { state, events } = this.context;
    const rest = this.left(copy);
    this.pause(copy, rest);
    if (rest / this.transfers.rate[copy] <= NOTICED) return;
    state.paused[this.instance[copy]] = 1;
    events.instancePaused(this.instance[copy]);
  }

  /** Post-copy: the guest is paused for as long as the policy aims at, then runs at the target. */
  private handToTarget(copy: number): void {
    const { downtimeTarget } = this.policyOf(copy);
    this.rest[copy] = this.left(copy);
    this.stage[copy] = HANDING_OVER;
    this.transfers.hold(copy, this.context.engine.queue.now + downtimeTarget);
  }

  /** The rest is fetched without a limit of its own, as by QEMU (max-postcopy-bandwidth 0), and for as long as it takes. */
  private runAtTarget(copy: number): void {
    const pause = this.pauseOf(this.instance[copy]);
    this.handOver[copy] = pause;
    this.stage[copy] = FETCHING;
    this.transfers.limitTo(copy, Infinity);
    this.transfers.send(copy, this.rest[copy], Infinity);
    this.listener.runsAtTarget(this.instance[copy], pause);
  }

  /** Bytes that are not at the target: the rest of the round and what was dirtied meanwhile, counted once. */
  private left(copy: number): number {
    const { memory, workingSet } = this.groupOf(copy);
    const most = this.roundsOf(this.instance[copy]) === 1 ? memory : Math.min(workingSet, memory);
    return Math.min(this.transfers.remaining[copy] + this.dirtiedSoFar(copy), most);
  }

  private dirtiedSoFar(copy: number): number {
    return this.dirtied(copy, this.context.engine.queue.now - this.transfers.began[copy]);
  }

  /** What the guest dirties in so many seconds of the present round. */
  private dirtied(copy: number, seconds: number): number {
    const { memory, dirtyRate, workingSet } = this.groupOf(copy);
    const speed = 1 - this.throttle[copy] / 100;
    const dirtied = Math.min(dirtyRate * speed * seconds, workingSet, memory);
    if (this.slowed[copy] === 0) return dirtied;
    return Math.min(dirtied, SLOWED * this.transfers.piece[copy]);
  }

  private end(copy: number, outcome: MigrationOutcome): void {
    const pause = this.pauseOf(this.instance[copy]);
    this.stop(copy);
    this.listener.copyEnded(this.instance[copy], outcome, pause);
  }

  private stop(copy: number): void {
    const { state, events } = this.context;
    this.stage[copy] = IDLE;
    this.transfers.end(copy);
    this.free.put(0, copy);
    if (state.paused[this.instance[copy]] === 0) return;
    state.paused[this.instance[copy]] = 0;
    events.instancePaused(this.instance[copy]);
  }

  private policyOf(copy: number): MigrationPolicy {
    return this.context.model.clusters[this.groupOf(copy).cluster].migration;
  }

  private groupOf(copy: number): InstanceGroup {
    return this.context.state.groupOf(this.instance[copy]);
  }
}

/** The sum of the rounds at B bytes/s, M/B (1 + D/B + (D/B)^2 + ...), of a guest slowed if need be. */
function secondsAt(rate: number, { memory, dirtyRate }: InstanceGroup): number {
  return memory / (rate - Math.min(dirtyRate, SLOWED * rate));
}

/** No more migrations are ever under way in a cluster: each takes two hosts. */
function mostAtOnce({ hosts, instances, migration }: Cluster): number {
  if (!migration.enabled || hosts.length === 0) return 0;
  const { perCluster, perHost, perNetwork, outboundPerHost } = migration;
  const ofEachHost = Math.min(perHost / 2, perNetwork / 2, outboundPerHost);
  return Math.ceil(Math.min(instances.length, perCluster, hosts.length * ofEachHost));
}
