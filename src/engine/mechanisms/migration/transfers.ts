/**
 * Simulates the network transfers of live migrations. A transfer sends a series of chunks, such as one per
 * round of copying the guest's changed memory. Its rate is the minimum of its own limit and its fair share of
 * the links at both ends (links.ts). The rate is recomputed whenever other traffic on those links starts or
 * ends. It is 0 while the transfer is stalled, because one of its hosts has lost its network.
 *
 * A guest that rewrites its memory as fast as it is copied makes every round the same size. `repeat`
 * simulates such rounds without an event for each.
 */
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import { type HostNetworkLinks, unlimitedIfZero } from "../links.ts";

export class MigrationTransfers {
  /**
   * The bytes that each transfer has sent. After a transfer ends, its total remains here until `begin` reuses
   * the index.
   */
  readonly sent: Float64Array;
  /**
   * For each transfer, the number of memory-copy rounds that `repeat` has added after the first one. Rounds
   * repeat when the guest rewrites its memory as fast as it is copied.
   */
  readonly repeated: Int32Array;
  /** The size of each transfer's current chunk, in bytes. */
  readonly chunk: Float64Array;
  /**
   * The bytes of each transfer's current chunk that were still unsent when the method `settle` last updated
   * the transfer's progress.
   */
  readonly remaining: Float64Array;
  /** For each transfer, the simulated time, in seconds, at which it began to send its current chunk. */
  readonly began: Float64Array;
  /** The current rate of each transfer, in bytes per second. */
  readonly rate: Float64Array;

  private readonly context: MechanismContext;
  private readonly links: HostNetworkLinks;
  private readonly due: (transfer: number, isSent: boolean) => void;
  private readonly timer: number;
  private readonly source: Int32Array;
  private readonly target: Int32Array;
  private readonly incident: Int32Array;
  private readonly maxRate: Float64Array;
  private readonly repeats: Uint8Array;
  private readonly stalled: Uint8Array;
  private readonly settledAt: Float64Array;
  /**
   * For each transfer, the time in seconds at which its current chunk will be complete if its rate does not
   * change. It is Infinity while the rate is 0 or the chunk repeats.
   */
  private readonly ends: Float64Array;
  /**
   * For each transfer, the deadline of its current chunk of data, such as one round of copying the guest's
   * memory. It is a simulated time in seconds. If the chunk is still incomplete then, `due` is called with
   * `isSent` false.
   */
  private readonly deadline: Float64Array;
  /**
   * For each host, its outgoing transfer that is due first. Only that transfer has a timer, because all
   * transfers at a host change their rates together.
   */
  private readonly earliest: Int32Array;

  /**
   * For each host, the head of a linked list of transfer endpoints, which continues in `next`. A transfer's
   * endpoint is 2 * transfer at its source and 2 * transfer + 1 at its target.
   */
  private readonly first: Int32Array;
  private readonly next: Int32Array;
  /** The undo log of the arrays that are indexed by transfer. */
  private readonly journal: UndoJournal;
  /** The undo log of `next`. */
  private readonly linkJournal: UndoJournal;

  /**
   * Allocates the state for `count` concurrent network transfers, numbered from 0. `due` is called when a
   * transfer has sent its current chunk of data, or has reached its deadline without doing so.
   */
  constructor(
    context: MechanismContext,
    links: HostNetworkLinks,
    count: number,
    due: (transfer: number, isSent: boolean) => void,
  ) {
    this.context = context;
    this.links = links;
    this.due = due;
    const { model, engine } = context;
    const { arrays } = engine;
    this.timer = engine.timers.block(model.hosts.length, (host) => this.fired(this.earliest[host]));
    this.journal = arrays.journal(count);
    this.sent = this.journal.float64();
    this.repeated = this.journal.int32();
    this.chunk = this.journal.float64();
    this.remaining = this.journal.float64();
    this.began = this.journal.float64();
    this.rate = this.journal.float64();
    this.source = this.journal.int32();
    this.target = this.journal.int32();
    this.incident = this.journal.int32();
    this.maxRate = this.journal.float64();
    this.repeats = this.journal.uint8();
    this.stalled = this.journal.uint8();
    this.settledAt = this.journal.float64();
    this.ends = this.journal.float64();
    this.deadline = this.journal.float64();
    this.earliest = arrays.int32(model.hosts.length);
    this.first = arrays.int32(model.hosts.length).fill(NONE);
    this.linkJournal = arrays.journal(2 * count);
    this.next = this.linkJournal.int32().fill(NONE);
    links.subscribe((host) => this.updateRates(host));
  }

  /**
   * Starts a network transfer that sends `bytes` at up to `maxRate` bytes per second (0 for no limit). The
   * `due` callback runs when they are sent, or at the time `deadline` in seconds if that comes first. The
   * caller can then `send` more or `end` the transfer. The transfer's events belong to the current incident.
   */
  begin(
    transfer: number,
    source: number,
    target: number,
    maxRate: number,
    bytes: number,
    deadline: number,
  ): void {
    this.journal.changing(transfer);
    this.source[transfer] = source;
    this.target[transfer] = target;
    this.incident[transfer] = this.context.engine.queue.incident;
    this.maxRate[transfer] = unlimitedIfZero(maxRate);
    this.stalled[transfer] = this.areConnected(transfer) ? 0 : 1;
    this.sent[transfer] = 0;
    this.repeated[transfer] = 0;
    this.startChunk(transfer, bytes, deadline);
    this.link(source, 2 * transfer);
    this.link(target, 2 * transfer + 1);
    // Start at rate 0. `links.connect` then sets the rate of this transfer, along with the rates of the other
    // transfers on the same links.
    this.rate[transfer] = 0;
    this.ends[transfer] = Infinity;
    this.links.connect(source, target);
  }

  isStalled(transfer: number): boolean {
    return this.stalled[transfer] === 1;
  }

  /**
   * Stalls `transfer` if one of its hosts has lost its network, and otherwise resumes it. Returns whether its
   * state has changed.
   */
  updateStall(transfer: number): boolean {
    if (this.areConnected(transfer) !== this.isStalled(transfer)) return false;
    this.journal.changing(transfer);
    this.stalled[transfer] ^= 1;
    this.updateRates(this.source[transfer]);
    return true;
  }

  private areConnected(transfer: number): boolean {
    const { state } = this.context;
    return state.isConnected(this.source[transfer]) && state.isConnected(this.target[transfer]);
  }

  /**
   * Starts sending the next chunk, of `bytes` bytes. If it is still incomplete at the time `deadline`, in
   * seconds, `due` is called with `isSent` false.
   */
  send(transfer: number, bytes: number, deadline: number): void {
    this.startChunk(transfer, bytes, deadline);
    this.updateEndTime(transfer);
    this.schedule(this.source[transfer]);
  }

  /**
   * Makes `transfer` send a chunk of `bytes` bytes over and over until the time `deadline`. If the transfer
   * rate changes, it stops repeating after the chunk in progress.
   */
  repeat(transfer: number, bytes: number, deadline: number): void {
    this.startChunk(transfer, bytes, deadline);
    this.journal.changing(transfer);
    this.repeats[transfer] = 1;
    this.updateEndTime(transfer);
    this.schedule(this.source[transfer]);
  }

  /**
   * Makes `transfer` stop repeating once its current chunk is sent, and sets the deadline of that chunk to
   * the time `deadline`.
   */
  finish(transfer: number, deadline: number): void {
    this.journal.changing(transfer);
    this.repeats[transfer] = 0;
    this.deadline[transfer] = deadline;
    this.updateEndTime(transfer);
    this.schedule(this.source[transfer]);
  }

  /** Suspends `transfer` until the time `until` in seconds. It keeps its share of the links meanwhile. */
  hold(transfer: number, until: number): void {
    this.limitTo(transfer, 0);
    this.send(transfer, Number.POSITIVE_INFINITY, until);
  }

  /**
   * Limits the following chunks of `transfer` to `maxRate` bytes per second. With Infinity, only the links
   * limit them.
   */
  limitTo(transfer: number, maxRate: number): void {
    this.journal.changing(transfer);
    this.maxRate[transfer] = maxRate;
    this.rate[transfer] = this.fairRate(transfer);
  }

  /**
   * Returns the rate between two hosts with otherwise idle links, in bytes per second, capped at `maxRate` (0
   * for no limit).
   */
  rateAlone(source: number, target: number, maxRate: number): number {
    return Math.min(unlimitedIfZero(maxRate), this.links.capacity(source), this.links.capacity(target));
  }

  /** Updates the sent and remaining bytes of `transfer` to the current time. */
  settle(transfer: number): void {
    const { now } = this.context.engine.queue;
    const seconds = now - this.settledAt[transfer];
    this.journal.changing(transfer);
    this.settledAt[transfer] = now;
    if (seconds === 0) return;
    const sendable = this.rate[transfer] * seconds;
    const sent = this.repeats[transfer] === 1 ? sendable : Math.min(this.remaining[transfer], sendable);
    this.remaining[transfer] -= sent;
    this.sent[transfer] += sent;
    if (this.remaining[transfer] < 0) this.wrap(transfer);
  }

  /** Ends `transfer`, whether or not it is complete, and releases its share of the links. */
  end(transfer: number): void {
    this.settle(transfer);
    this.unlink(this.source[transfer], 2 * transfer);
    this.unlink(this.target[transfer], 2 * transfer + 1);
    this.links.disconnect(this.source[transfer], this.target[transfer]);
  }

  private fired(transfer: number): void {
    const isSent = this.ends[transfer] <= this.deadline[transfer];
    if (isSent) {
      this.journal.changing(transfer);
      this.sent[transfer] += this.remaining[transfer];
      this.remaining[transfer] = 0;
      this.settledAt[transfer] = this.context.engine.queue.now;
    } else this.settle(transfer);
    this.due(transfer, isSent);
  }

  private startChunk(transfer: number, bytes: number, deadline: number): void {
    const { now } = this.context.engine.queue;
    this.journal.changing(transfer);
    this.chunk[transfer] = bytes;
    this.remaining[transfer] = bytes;
    this.began[transfer] = now;
    this.settledAt[transfer] = now;
    this.repeats[transfer] = 0;
    this.deadline[transfer] = deadline;
  }

  /**
   * Counts the equal-sized memory-copy rounds that have passed without an event (see `repeat`). A negative
   * `remaining` means that the transfer has run past the end of a round. For example, with 100-byte rounds,
   * -250 means that 3 more rounds have started and the last has 50 bytes left.
   */
  private wrap(transfer: number): void {
    const bytes = this.chunk[transfer];
    const repetitions = Math.ceil(-this.remaining[transfer] / bytes);
    this.journal.changing(transfer);
    this.repeated[transfer] += repetitions;
    this.remaining[transfer] = Math.max(0, this.remaining[transfer] + repetitions * bytes);
    const { now } = this.context.engine.queue;
    this.began[transfer] = now - (bytes - this.remaining[transfer]) / this.rate[transfer];
  }

  /**
   * Recomputes the rate of every transfer at `host`, after accounting for what each has sent at its old rate.
   */
  private updateRates(host: number): void {
    for (let end = this.first[host]; end !== NONE; end = this.next[end]) {
      const transfer = end >> 1;
      const rate = this.fairRate(transfer);
      if (rate === this.rate[transfer]) continue;
      this.settle(transfer);
      this.journal.changing(transfer);
      this.rate[transfer] = rate;
      this.repeats[transfer] = 0;
      this.updateEndTime(transfer);
      if (this.source[transfer] !== host) this.schedule(this.source[transfer]);
    }
    this.schedule(host);
  }

  private fairRate(transfer: number): number {
    if (this.isStalled(transfer)) return 0;
    return Math.min(
      this.maxRate[transfer],
      this.links.share(this.source[transfer]),
      this.links.share(this.target[transfer]),
    );
  }

  /**
   * Updates the time at which the current chunk of `transfer` finishes sending, assuming that its rate stays
   * the same.
   */
  private updateEndTime(transfer: number): void {
    const { now } = this.context.engine.queue;
    this.journal.changing(transfer);
    const isEndless = this.repeats[transfer] === 1 || this.rate[transfer] === 0;
    this.ends[transfer] = isEndless ? Infinity : now + this.remaining[transfer] / this.rate[transfer];
  }

  /**
   * Schedules the timer of `host` for its outgoing transfer that is due first. Ties go to the oldest
   * transfer.
   */
  private schedule(host: number): void {
    const { queue } = this.context.engine;
    let at = Infinity;
    for (let end = this.first[host]; end !== NONE; end = this.next[end]) {
      const due = Math.min(this.ends[end >> 1], this.deadline[end >> 1]);
      if ((end & 1) === 1 || due > at) continue;
      at = due;
      this.earliest[host] = end >> 1;
    }
    if (at === Infinity) {
      queue.cancel(this.timer + host);
      return;
    }
    const current = queue.incident;
    queue.incident = this.incident[this.earliest[host]];
    queue.schedule(this.timer + host, at);
    queue.incident = current;
  }

  private link(host: number, end: number): void {
    this.linkJournal.changing(end);
    this.next[end] = this.first[host];
    this.first[host] = end;
  }

  private unlink(host: number, end: number): void {
    if (this.first[host] === end) {
      this.first[host] = this.next[end];
      return;
    }
    let previous = this.first[host];
    while (this.next[previous] !== end) previous = this.next[previous];
    this.linkJournal.changing(previous);
    this.next[previous] = this.next[end];
  }
}
