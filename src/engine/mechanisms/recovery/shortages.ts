/**
 * What the instances in a cluster's queue lack, so that not all are tried in vain at each change. After the loss of a zone thousands wait
 * for a host, and after an outage of an array thousands of guests are reset one after the other.
 *
 * Instances are of a kind if they reserve the same and are under the same rules: what one finds, all would.
 */
import { numbered } from "../../../model/lists.ts";
import type { Context } from "../context.ts";

/** What one lacks, as bits: whatever holds for all in a queue is the AND of them. */
export const OTHER = 0;
/** Nothing but people who are free. */
export const PEOPLE = 1;
/** Nothing but a host, which may have room and be busy with other starts. */
export const HOST = 2;
/** The same, and it is known to be stranded. */
export const ROOM = HOST | 4;
const ANYTHING = PEOPLE | ROOM;

export class Shortages {
  private readonly context: Context;
  private readonly kindOf: Int32Array;
  /** By cluster, as of the last visit of its queue: what all lacked, of how many kinds they were, and its `hostChanges`. */
  private readonly lack: Uint8Array;
  private readonly kinds: Int32Array;
  private readonly hostChanges: Int32Array;

  // The visit under way: what is still known of the one before; kinds that stay, each marked with the visit's number.
  private cluster = 0;
  private lackBefore = OTHER;
  private kindsBefore = 0;
  private visit = 0;
  private readonly staysIn: Float64Array;
  // Since the last start: kinds that found no host, each marked with that start's number, and what they lacked.
  private start = 0;
  private failed = 0;
  private isAnyStranded = false;
  private readonly failedAfter: Float64Array;
  private readonly found: Uint8Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine, state } = context;
    const { start, items } = state.rules.of;
    const ofGroup = model.groups.map(({ cpuClass, numaBound, hugePages }, group) =>
      [state.totals.claimOf[group], cpuClass, numaBound, hugePages].join(),
    );
    this.kindOf = numbered(
      model.instances.map(
        ({ group }, one) => `${ofGroup[group]} ${items.subarray(start[one], start[one + 1]).join()}`,
      ),
    );
    this.lack = engine.arrays.uint8(model.clusters.length);
    this.kinds = engine.arrays.int32(model.clusters.length);
    this.hostChanges = engine.arrays.int32(model.clusters.length);
    const kinds = new Set(this.kindOf).size;
    this.staysIn = new Float64Array(kinds);
    this.failedAfter = new Float64Array(kinds);
    this.found = new Uint8Array(kinds);
  }

  /** An instance that is in the queue, or comes into it, may lack something else than before. */
  changed(instance: number): void {
    this.lack[this.context.state.clusterOf(instance)] = OTHER;
  }

  /** The queue of a cluster is visited. */
  begin(cluster: number): void {
    const changes = this.context.state.totals.hostChanges[cluster];
    this.cluster = cluster;
    this.lackBefore = this.hostChanges[cluster] === changes ? this.lack[cluster] : OTHER;
    this.kindsBefore = this.kinds[cluster];
    this.hostChanges[cluster] = changes;
    this.lack[cluster] = ANYTHING;
    this.kinds[cluster] = 0;
    this.visit++;
    this.left();
  }

  /** One has left it: what others found before may hold no more. */
  left(): void {
    this.start++;
    this.failed = 0;
    this.isAnyStranded = false;
  }

  stays(instance: number, lack: number): void {
    const kind = this.kindOf[instance];
    this.lack[this.cluster] &= lack;
    if (this.staysIn[kind] !== this.visit) this.kinds[this.cluster]++;
    this.staysIn[kind] = this.visit;
  }

  /** An instance has found no host: it lacks HOST or ROOM. */
  foundNone(instance: number, lack: number): void {
    const kind = this.kindOf[instance];
    this.failedAfter[kind] = this.start;
    this.found[kind] = lack;
    this.failed++;
    this.isAnyStranded ||= lack === ROOM;
  }

  /** What another of its kind has just found lacking; OTHER if none has. */
  knownOf(instance: number): number {
    const kind = this.kindOf[instance];
    return this.failedAfter[kind] === this.start ? this.found[kind] : OTHER;
  }

  /** Whether the visit may end here, as trying the rest of the queue would change nothing. */
  isRestInVain(arePeopleBusy: boolean): boolean {
    const before = this.lackBefore;
    const needed = this.isAnyStranded ? ROOM : HOST;
    const isInVain =
      before === PEOPLE ? arePeopleBusy : this.failed >= this.kindsBefore && (before & needed) === needed;
    if (!isInVain) return false;
    this.lack[this.cluster] &= before;
    this.kinds[this.cluster] = this.kindsBefore;
    return true;
  }
}
