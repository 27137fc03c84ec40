/**
 * What live migrations send from host to host, piece by piece. The rate of a transfer is the least of what it may use and
 * its part of the links (links.ts) at either end; when a flow begins or ends there, it goes on at a new rate from where
 * it is. A piece may be repeated over and over: that is no event until the rate changes.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Context } from "../context.ts";
import { type Links, unlimitedIfZero } from "../links.ts";

export class Transfers {
  /** By number of a transfer, also when it has just ended: bytes sent, and pieces that were sent again in full or in part. */
  readonly sent: Float64Array;
  readonly repeated: Int32Array;
  /** Bytes of the piece under way; what is left of it as of the last `settle`; when it began, s. */
  readonly piece: Float64Array;
  readonly remaining: Float64Array;
  readonly began: Float64Array;
  /** Bytes/s now. */
  readonly rate: Float64Array;

  private readonly context: Context;
  private readonly links: Links;
  private readonly due: (transfer: number, isSent: boolean) => void;
  private readonly timer: number;
  private readonly source: Int32Array;
  private readonly target: Int32Array;
  private readonly incident: Int32Array;
  private readonly most: Float64Array;
  private readonly repeats: Uint8Array;
  private readonly settledAt: Float64Array;
  /** When the piece will have been sent at the present rate, and when it must have been. */
  private readonly ends: Float64Array;
  private readonly limit: Float64Array;
  /** By host: of the transfers from it the one that is due first. The others have no timer, as all change their rate at once. */
  private readonly earliest: Int32Array;

  /** The transfers at each host as linked lists of their ends: 2 * transfer at the source, 2 * transfer + 1 at the target. */
  private readonly first: Int32Array;
  private readonly next: Int32Array;

  /** For `count` at once, numbered from 0. `due` is told when a piece has been sent, or when its time is up and it has not. */
  constructor(
    context: Context,
    links: Links,
    count: number,
    due: (transfer: number, isSent: boolean) => void,
  ) {
    this.context = context;
    this.links = links;
    this.due = due;
    const { model, engine } = context;
    const { arrays } = engine;
    this.timer = engine.timers.block(model.hosts.length, (host) => this.fired(this.earliest[host]));
    this.sent = arrays.float64(count);
    this.repeated = arrays.int32(count);
    this.piece = arrays.float64(count);
    this.remaining = arrays.float64(count);
    this.began = arrays.float64(count);
    this.rate = arrays.float64(count);
    this.source = arrays.int32(count);
    this.target = arrays.int32(count);
    this.incident = arrays.int32(count);
    this.most = arrays.float64(count);
    this.repeats = arrays.uint8(count);
    this.settledAt = arrays.float64(count);
    this.ends = arrays.float64(count);
    this.limit = arrays.float64(count);
    this.earliest = arrays.int32(model.hosts.length);
    this.first = arrays.int32(model.hosts.length).fill(NONE);
    this.next = arrays.int32(2 * count).fill(NONE);
    links.subscribe((host) => this.share(host));
  }

  /** Sends a first piece until `limit`, s, at `most` bytes/s (0: no limit); all it causes belongs to the current incident. */
  begin(transfer: number, source: number, target: number, most: number, bytes: number, limit: number): void {
    this.source[transfer] = source;
    this.target[transfer] = target;
    this.incident[transfer] = this.context.engine.queue.incident;
    this.most[transfer] = unlimitedIfZero(most);
    this.sent[transfer] = 0;
    this.repeated[transfer] = 0;
    this.set(transfer, bytes, limit);
    this.link(source, 2 * transfer);
    this.link(target, 2 * transfer + 1);
    // Its share is new to this transfer as to those it takes it from: it is told its rate with them.
    this.rate[transfer] = 0;
    this.ends[transfer] = Infinity;
    this.links.connect(source, target);
  }

  /** Sends the next piece. */
  send(transfer: number, bytes: number, limit: number): void {
    this.set(transfer, bytes, limit);
    this.foresee(transfer);
    this.schedule(this.source[transfer]);
  }

  /** Sends a piece again and again until the limit; when the rate changes, the one under way is the last. */
  repeat(transfer: number, bytes: number, limit: number): void {
    this.set(transfer, bytes, limit);
    this.repeats[transfer] = 1;
    this.foresee(transfer);
    this.schedule(this.source[transfer]);
  }

  /** Sends nothing until a time, s, but keeps its part of the links. */
  hold(transfer: number, until: number): void {
    this.limitTo(transfer, 0);
    this.send(transfer, Number.POSITIVE_INFINITY, until);
  }

  /** Whatever is sent next may use so many bytes/s, Infinity: what the links give. */
  limitTo(transfer: number, most: number): void {
    this.most[transfer] = most;
    this.rate[transfer] = this.fairRate(transfer);
  }

  /** Bytes/s at most `most` (0: no limit) between two hosts whose links nobody else uses. */
  rateAlone(source: number, target: number, most: number): number {
    return Math.min(unlimitedIfZero(most), this.links.capacity(source), this.links.capacity(target));
  }

  /** Books what has been sent so far. */
  settle(transfer: number): void {
    const { now } = this.context.engine.queue;
    const seconds = now - this.settledAt[transfer];
    this.settledAt[transfer] = now;
    if (seconds === 0) return;
    const most = this.rate[transfer] * seconds;
    const sent = this.repeats[transfer] === 1 ? most : Math.min(this.remaining[transfer], most);
    this.remaining[transfer] -= sent;
    this.sent[transfer] += sent;
    if (this.remaining[transfer] < 0) this.wrap(transfer);
  }

  /** Ends a transfer, done or not. */
  end(transfer: number): void {
    this.settle(transfer);
    this.unlink(this.source[transfer], 2 * transfer);
    this.unlink(this.target[transfer], 2 * transfer + 1);
    this.links.disconnect(this.source[transfer], this.target[transfer]);
  }

  private fired(transfer: number): void {
    const isSent = this.ends[transfer] <= this.limit[transfer];
    if (isSent) {
      this.sent[transfer] += this.remaining[transfer];
      this.remaining[transfer] = 0;
      this.settledAt[transfer] = this.context.engine.queue.now;
    } else this.settle(transfer);
    this.due(transfer, isSent);
  }

  private set(transfer: number, bytes: number, limit: number): void {
    const { now } = this.context.engine.queue;
    this.piece[transfer] = bytes;
    this.remaining[transfer] = bytes;
    this.began[transfer] = now;
    this.settledAt[transfer] = now;
    this.repeats[transfer] = 0;
    this.limit[transfer] = limit;
  }

  /** More than the piece was sent: finds out which repetition is under way, and how much is left of it. */
  private wrap(transfer: number): void {
    const bytes = this.piece[transfer];
    const again = Math.ceil(-this.remaining[transfer] / bytes);
    this.repeated[transfer] += again;
    this.remaining[transfer] = Math.max(0, this.remaining[transfer] + again * bytes);
    const { now } = this.context.engine.queue;
    this.began[transfer] = now - (bytes - this.remaining[transfer]) / this.rate[transfer];
  }

  /** Gives every transfer at a host its new rate, after booking what it has sent at the old one. */
  private share(host: number): void {
    for (let end = this.first[host]; end !== NONE; end = this.next[end]) {
      const transfer = end >> 1;
      const rate = this.fairRate(transfer);
      if (rate === this.rate[transfer]) continue;
      this.settle(transfer);
      this.rate[transfer] = rate;
      this.repeats[transfer] = 0;
      this.foresee(transfer);
      if (this.source[transfer] !== host) this.schedule(this.source[transfer]);
    }
    this.schedule(host);
  }

  private fairRate(transfer: number): number {
    return Math.min(
      this.most[transfer],
      this.links.share(this.source[transfer]),
      this.links.share(this.target[transfer]),
    );
  }

  /** When the piece will have been sent, from now on at the present rate. */
  private foresee(transfer: number): void {
    const { now } = this.context.engine.queue;
    this.ends[transfer] =
      this.repeats[transfer] === 1 ? Infinity : now + this.remaining[transfer] / this.rate[transfer];
  }

  /** Sets the timer of a host for the transfer from it that is due first; of equals for that which began first. */
  private schedule(host: number): void {
    const { queue } = this.context.engine;
    let at = Infinity;
    for (let end = this.first[host]; end !== NONE; end = this.next[end]) {
      const due = Math.min(this.ends[end >> 1], this.limit[end >> 1]);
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
    this.next[previous] = this.next[end];
  }
}
