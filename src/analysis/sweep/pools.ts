/** Provides the worker threads on which a sweep runs its pilots and its replications. */
import { concurrentPilotCount } from "../../runner/method.ts";
import { OutagePrescanCache } from "../../runner/pool/outage-prescans.ts";
import { type PooledRunner, ReplicationPool } from "../../runner/pool/replication-pool.ts";
import type { WorkerPoolOptions } from "../../runner/pool/worker-pool.ts";
import type { CompiledDesign, PlannedSweep, SweepRunOptions } from "./outcome.ts";

/**
 * The number of designs whose models and simulations are in memory together. Each group of this size needs a
 * new thread pool, which takes about 200 ms to start.
 */
export const DESIGNS_PER_WORKER_POOL = 32;

/**
 * Design points of the same structure share one scan for possible outages (a prescan) if their models'
 * durations differ by less than this factor.
 */
const PRESCAN_DURATION_RATIO = 1.5;

/**
 * The size limit for the young generation of each thread's heap, in MB. Building one simulation after another
 * makes V8 grow the young generation to its limit, although a running simulation allocates little.
 */
const YOUNG_GENERATION_MB = 12;

export interface DesignWithRunner extends CompiledDesign {
  readonly runner: PooledRunner;
}

interface DesignsInPool {
  readonly pool: ReplicationPool;
  readonly designs: readonly DesignWithRunner[];
}

/**
 * The worker pools of a sweep. A sweep that fits into one pool keeps that pool from the pilots to the last
 * replication, because new threads would repeat the JIT compilation and allocate more memory.
 */
export class SweepPools {
  readonly #sweep: Pick<PlannedSweep, "designOf" | "candidates">;
  readonly #options: WorkerPoolOptions;
  readonly #prescans = new OutagePrescanCache(PRESCAN_DURATION_RATIO);
  readonly #keptModels: number;
  #kept: DesignsInPool | undefined;

  constructor(
    sweep: Pick<PlannedSweep, "designOf" | "candidates">,
    { workers, signal, select }: WorkerPoolOptions & Pick<SweepRunOptions, "select">,
  ) {
    this.#sweep = sweep;
    this.#options = { workers, signal, youngGenerationMb: YOUNG_GENERATION_MB };
    // With `--select`, threads keep the simulations of all designs, because every stage revisits them. Other
    // sweeps need to keep only as many as there are concurrent pilots.
    this.#keptModels = select === undefined ? concurrentPilotCount(workers) : Infinity;
  }

  /**
   * Calls `work` with the compiled design and the runner of each of `points`. The runners are valid only
   * until `work` finishes.
   */
  async use<T>(
    points: readonly number[],
    work: (designs: readonly DesignWithRunner[]) => Promise<T>,
  ): Promise<T> {
    const { candidates } = this.#sweep;
    if (candidates.length <= DESIGNS_PER_WORKER_POOL) {
      this.#kept ??= this.#open([...candidates.keys()]);
      const { designs } = this.#kept;
      return work(points.map((point) => designs[point]));
    }
    const { pool, designs } = this.#open(points);
    try {
      return await work(designs);
    } finally {
      await pool.close();
    }
  }

  async close(): Promise<void> {
    const kept = this.#kept;
    this.#kept = undefined;
    await kept?.pool.close();
  }

  #open(points: readonly number[]): DesignsInPool {
    const compiled = points.map((point) => this.#sweep.designOf(point));
    const models = compiled.map(({ model }) => model);
    const pool = new ReplicationPool(
      { models, migrations: false, keptModels: this.#keptModels },
      this.#options,
      this.#prescans,
    );
    return { pool, designs: compiled.map((design, i) => ({ ...design, runner: pool.runner(i) })) };
  }
}
