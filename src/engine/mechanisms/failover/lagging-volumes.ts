/**
 * Finds the writes that an instance loses on a datastore with asynchronous replication. The instance's latest
 * writes exist only on its own host, so they are lost if the instance fails there and starts on another host.
 * Unreplicated writes accumulate while no second replica can be reached.
 */
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { Volumes } from "../storage/volumes.ts";
import { RecoveryPointTracker } from "./recovery-points.ts";

export class UnreplicatedWriteFinder {
  private readonly context: MechanismContext;
  private readonly volumes: Volumes;
  private readonly points: RecoveryPointTracker;
  /**
   * Maps each instance on an asynchronously replicated datastore to the index of its volume's remote copy in
   * `points` and in the arrays below.
   */
  private readonly copyOf: ReadonlyMap<number, number>;
  /** For each remote copy, the host on which the volume's instance failed, or -1. */
  private readonly lostOn: Int32Array;
  /** For each remote copy, how far it lagged behind when its instance became unavailable, in seconds. */
  private readonly age: Float64Array;
  /** For each copy, the time at which its instance was last shut down gracefully, in seconds. */
  private readonly stoppedAt: Float64Array;

  constructor(context: MechanismContext, volumes: Volumes) {
    this.volumes = volumes;
    this.context = context;
    const { model, engine, state } = context;
    const copies = model.instances.flatMap(({ name }, instance) => {
      const store = model.stores[state.groupOf(instance).store];
      const replication = store?.kind === "replicated" ? store.replication : undefined;
      return replication === undefined ? [] : [{ name: `${name}|volume`, replication, instance }];
    });
    this.points = new RecoveryPointTracker(engine, copies);
    this.copyOf = new Map(copies.map(({ instance }, copy) => [instance, copy]));
    this.lostOn = engine.arrays.int32(copies.length).fill(NONE);
    this.age = engine.arrays.float64(copies.length);
    this.stoppedAt = engine.arrays.float64(copies.length).fill(-Infinity);
  }

  start(): void {
    this.points.start();
  }

  /**
   * Starts or stops the replication of each volume, which runs only while at least two of its replicas are
   * serving.
   */
  replicasChanged(): void {
    const { replicas } = this.volumes;
    const { firstReplica, firstWitness } = replicas.sets;
    for (const [instance, copy] of this.copyOf) {
      const set = this.volumes.dataSetOf(instance);
      let serving = 0;
      for (let replica = firstReplica[set]; replica < firstWitness[set]; replica++)
        if (replicas.serves(replica)) serving++;
      this.points.setRunning(copy, serving >= 2);
    }
  }

  instanceStopping(instance: number): void {
    const copy = this.copyOf.get(instance);
    if (copy !== undefined) this.stoppedAt[copy] = this.context.engine.queue.now;
  }

  availabilityChanged(instance: number, up: boolean): void {
    const copy = this.copyOf.get(instance);
    if (copy === undefined) return;
    const { engine, state } = this.context;
    const { now } = engine.queue;
    this.lostOn[copy] = up || this.stoppedAt[copy] === now ? NONE : state.hostOf[instance];
    if (!up) this.age[copy] = now - this.points.pointOf(copy);
  }

  /**
   * Returns the seconds of writes that `instance` loses because it is starting on a different host from the
   * one where it failed, or 0 if it loses none. Each loss is returned only once.
   */
  takeLoss(instance: number): number {
    const copy = this.copyOf.get(instance);
    if (copy === undefined || [NONE, this.context.state.hostOf[instance]].includes(this.lostOn[copy]))
      return 0;
    this.lostOn[copy] = NONE;
    return this.age[copy];
  }
}
