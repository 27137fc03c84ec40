/**
 * Simulates the copy operations that rebuild replicas. Each data set has at most one copy operation at a
 * time, which involves several hosts. The operation's rate changes with its share of those hosts' network
 * links, and with the number of rebuilds that share each host's rebuild bandwidth.
 */
import { NONE } from "../../../kernel/none.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";
import type { MechanismContext } from "../context.ts";
import type { HostNetworkLinks } from "../links.ts";

export class RebuildCopyOperations {
  /** The number of active rebuild copies that involve each host. */
  readonly countAt: Int32Array;
  /**
   * For each host, the head of a linked list of the replica rebuilds that copy data from or to it. `nextAt`
   * holds the links. A rebuild has a separate list entry for each host that it involves.
   */
  readonly firstAt: Int32Array;
  readonly nextAt: Int32Array;
  /** For each endpoint (one host's end of a rebuild copy), the data set that is being copied. */
  readonly setOfEnd: Int32Array;

  private readonly context: MechanismContext;
  private readonly links: HostNetworkLinks;
  private readonly sets: ReplicatedDataSets;
  private readonly timer: number;
  /**
   * For each data set (unit of replication), where its entries start in `hostOfEnd`, the flat list of hosts
   * that take part in rebuilding lost replicas. The data set has `ends[set]` consecutive entries.
   */
  private readonly firstEnd: Int32Array;
  private readonly ends: Int32Array;
  private readonly hostOfEnd: Int32Array;
  /**
   * For each data set, the number of hosts across which its rebuild copy runs in parallel. The copy rate is
   * multiplied by this number.
   */
  private readonly width: Int32Array;
  private readonly incident: Int32Array;
  /**
   * For each data set (unit of replication) that is being rebuilt, the bytes that were left to copy at the
   * time `settledAt`. Since then, the copy has run at `rate` bytes per second.
   */
  private readonly remaining: Float64Array;
  private readonly settledAt: Float64Array;
  private readonly rate: Float64Array;

  /**
   * Creates the copy tracker, which calls `ended` when the rebuild copy of a data set completes, but not when
   * the copy is stopped.
   */
  constructor(
    context: MechanismContext,
    links: HostNetworkLinks,
    sets: ReplicatedDataSets,
    ended: (set: number) => void,
  ) {
    this.context = context;
    this.links = links;
    this.sets = sets;
    const { engine, model } = context;
    const { arrays } = engine;
    this.timer = engine.timers.block(sets.count, (set) => {
      this.stop(set);
      ended(set);
    });
    // The rebuild of a single volume involves a source and a target host, whereas the rebuild of a striped
    // data set may involve all its hosts.
    const maxEnds = sets.store.map((_, set) =>
      sets.isStriped[set] === 1 ? sets.firstReplica[set + 1] - sets.firstReplica[set] : 2,
    );
    this.firstEnd = new Int32Array(sets.count + 1);
    maxEnds.forEach((ends, set) => {
      this.firstEnd[set + 1] = this.firstEnd[set] + ends;
    });
    this.setOfEnd = Int32Array.from(maxEnds.flatMap((ends, set) => new Array<number>(ends).fill(set)));
    const ends = this.setOfEnd.length;
    this.countAt = arrays.int32(model.hosts.length);
    this.firstAt = arrays.int32(model.hosts.length).fill(NONE);
    this.nextAt = arrays.int32(ends);
    this.ends = arrays.int32(sets.count);
    this.hostOfEnd = arrays.int32(ends);
    this.width = arrays.int32(sets.count);
    this.incident = arrays.int32(sets.count);
    this.remaining = arrays.float64(sets.count);
    this.settledAt = arrays.float64(sets.count).fill(engine.start);
    this.rate = arrays.float64(sets.count);
    links.subscribe((host) => this.shareChanged(host));
  }

  /**
   * Registers `host` as a participant in the next rebuild copy of the replicated data numbered `set`. Call
   * this for each participating host before `begin` starts the copy.
   */
  addHost(set: number, host: number): void {
    this.hostOfEnd[this.firstEnd[set] + this.ends[set]++] = host;
  }

  /**
   * Starts a storage rebuild that copies `bytes` over the hosts added with `addHost`. `set` is the index of
   * the volume or striped datastore to rebuild. If `inParts` is true, each host reads and writes an equal
   * share in parallel. Otherwise all bytes pass through every host.
   */
  begin(set: number, bytes: number, inParts: boolean, incident: number): void {
    const first = this.firstEnd[set];
    const end = first + this.ends[set];
    this.width[set] = inParts ? this.ends[set] : 1;
    this.incident[set] = incident;
    this.remaining[set] = bytes;
    this.settledAt[set] = this.context.engine.queue.now;
    // Joining a host's network link recomputes the rates of all rebuilds listed for that host. This rebuild
    // has no rate yet, so join the links first and add it to the lists afterward.
    for (let at = first; at < end; at++) {
      this.countAt[this.hostOfEnd[at]]++;
      this.links.join(this.hostOfEnd[at]);
    }
    for (let at = first; at < end; at++) this.link(at);
    this.rate[set] = this.fairRate(set);
    this.scheduleEnd(set);
  }

  /**
   * Returns whether data is being transferred right now to rebuild a replica of `set`, the index of a volume
   * or striped datastore.
   */
  isCopying(set: number): boolean {
    return this.ends[set] > 0;
  }

  /**
   * Stops the copy that is rebuilding a replica of the data set with index `set`. Returns the number of bytes
   * that were left to copy.
   */
  stop(set: number): number {
    this.settle(set);
    this.context.engine.queue.cancel(this.timer + set);
    const first = this.firstEnd[set];
    const end = first + this.ends[set];
    this.ends[set] = 0;
    for (let at = first; at < end; at++) this.unlink(at);
    for (let at = first; at < end; at++) {
      this.countAt[this.hostOfEnd[at]]--;
      this.links.leave(this.hostOfEnd[at]);
    }
    return this.remaining[set];
  }

  /**
   * Recomputes the transfer rate of every storage rebuild that uses `host`, after crediting the bytes that
   * each has copied at its old rate.
   */
  private shareChanged(host: number): void {
    for (let end = this.firstAt[host]; end !== NONE; end = this.nextAt[end]) {
      const set = this.setOfEnd[end];
      const rate = this.fairRate(set);
      if (rate === this.rate[set]) continue;
      this.settle(set);
      this.rate[set] = rate;
      this.scheduleEnd(set);
    }
  }

  private fairRate(set: number): number {
    const { rebuildBandwidth } = this.sets.store[set];
    const first = this.firstEnd[set];
    const end = first + this.ends[set];
    let slowest = Number.POSITIVE_INFINITY;
    for (let at = first; at < end; at++) {
      const host = this.hostOfEnd[at];
      slowest = Math.min(slowest, rebuildBandwidth / this.countAt[host], this.links.share(host));
    }
    return slowest * this.width[set];
  }

  private settle(set: number): void {
    const { now } = this.context.engine.queue;
    const seconds = now - this.settledAt[set];
    this.settledAt[set] = now;
    if (seconds > 0) this.remaining[set] = Math.max(0, this.remaining[set] - this.rate[set] * seconds);
  }

  private scheduleEnd(set: number): void {
    const { queue } = this.context.engine;
    const current = queue.incident;
    queue.incident = this.incident[set];
    queue.schedule(this.timer + set, queue.now + this.remaining[set] / this.rate[set]);
    queue.incident = current;
  }

  private link(end: number): void {
    const host = this.hostOfEnd[end];
    this.nextAt[end] = this.firstAt[host];
    this.firstAt[host] = end;
  }

  private unlink(end: number): void {
    const host = this.hostOfEnd[end];
    if (this.firstAt[host] === end) {
      this.firstAt[host] = this.nextAt[end];
      return;
    }
    let previous = this.firstAt[host];
    while (this.nextAt[previous] !== end) previous = this.nextAt[previous];
    this.nextAt[previous] = this.nextAt[end];
  }
}
