/**
 * Tracks volumes that need a manual repair, called a salvage, after all their replicas were unreachable at
 * the same time. Such a volume stays unavailable after its replicas return, until responders repair it.
 */
import { mean, sample } from "../../../kernel/distributions.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";

/** The value of `lostAt` for a data set that has a reachable replica. */
const NEVER = -Infinity;

export class VolumeSalvageTracker {
  /** For each data set (a volume or a striped datastore), 1 while it waits for its salvage. */
  readonly isAwaited: Uint8Array;
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly sets: ReplicatedDataSets;
  private readonly timer: number;
  /** For each datastore, the random stream of its salvages. */
  private readonly stream: Int32Array;
  /**
   * For each data set, the time in seconds at which it lost its last reachable replica. `incident` holds the
   * incident that caused the loss.
   */
  private readonly lostAt: Float64Array;
  private readonly incident: Int32Array;
  /** The number of data sets that wait for a salvage, in a one-element array. */
  private readonly count: Int32Array;

  /** Creates the tracker, which calls `salvaged` with each data set that responders have repaired. */
  constructor(
    context: MechanismContext,
    responders: Responders,
    sets: ReplicatedDataSets,
    salvaged: (set: number) => void,
  ) {
    this.context = context;
    this.responders = responders;
    this.sets = sets;
    const { model, engine, events } = context;
    this.timer = engine.timers.block(sets.count, (set) => {
      this.cancel(set);
      const { start, items } = sets.instances;
      for (let i = start[set]; i < start[set + 1]; i++) events.noted("volume salvaged", items[i]);
      salvaged(set);
    });
    this.stream = Int32Array.from(model.stores, ({ name }) => engine.stream(`${name}|salvage`));
    this.isAwaited = engine.arrays.uint8(sets.count);
    this.lostAt = engine.arrays.float64(sets.count).fill(NEVER);
    this.incident = engine.arrays.int32(sets.count);
    this.count = engine.arrays.int32(1);
  }

  get isAnyAwaited(): boolean {
    return this.count[0] > 0;
  }

  /**
   * Records the time and incident at which some part of data set `set` was left with no reachable, up-to-date
   * replica.
   */
  allReplicasMissing(set: number): void {
    if (this.lostAt[set] !== NEVER || this.isAwaited[set] === 1) return;
    const { queue } = this.context.engine;
    this.lostAt[set] = queue.now;
    this.incident[set] = queue.incident;
  }

  /**
   * Records that the data set `set` has enough replicas to be available. If all its replicas had been missing
   * for longer than the datastore's mean I/O pause (`pause`), a random draw decides whether the data set
   * needs a salvage.
   */
  replicasSuffice(set: number): void {
    const lostAt = this.lostAt[set];
    if (lostAt === NEVER) return;
    this.lostAt[set] = NEVER;
    const { engine, events } = this.context;
    const { queue, streams } = engine;
    const { name, cluster, pause, salvageChance, salvage } = this.sets.store[set];
    const stream = this.stream[this.sets.storeIndex[set]];
    if (queue.now - lostAt <= mean(pause)) return;
    if (streams.uniform(stream) >= this.context.chances.of(salvageChance, name, "salvage of")) return;
    this.isAwaited[set] = 1;
    this.count[0]++;
    const current = queue.incident;
    queue.incident = this.incident[set];
    const { start, items } = this.sets.instances;
    for (let i = start[set]; i < start[set + 1]; i++) events.noted("salvage needed", items[i]);
    const from = this.responders.taskFrom(cluster, queue.incident, lostAt);
    queue.schedule(this.timer + set, from + sample(salvage, streams, stream));
    queue.incident = current;
  }

  /**
   * Stops waiting for a salvage of the data set `set`, because it has been salvaged or will be restored from
   * backup.
   */
  cancel(set: number): void {
    this.count[0] -= this.isAwaited[set];
    this.isAwaited[set] = 0;
    this.lostAt[set] = NEVER;
    this.context.engine.queue.cancel(this.timer + set);
  }
}
