/** Shares worker threads among the scenarios of a batch, so that they do not start once per scenario. */
import type { Model } from "../../model/model.ts";
import type { RunnerOptions } from "../../runner/options.ts";
import { type PooledRunner, ReplicationPool } from "../../runner/pool/replication-pool.ts";

/**
 * The maximum number of scenarios that one pool serves. Each thread keeps a simulation for each of them, so
 * this limits the memory of a large batch.
 */
const MODELS_MAX = 32;

interface PooledScenario {
  readonly model: Model;
  readonly options: Pick<RunnerOptions, "workers" | "migrations">;
}

/**
 * The worker threads that the scenarios of a batch share. The scenarios must start in order, and the owner
 * must call `close`.
 */
export class SharedWorkers {
  readonly #scenarios: readonly PooledScenario[];
  readonly #signal: AbortSignal | undefined;
  readonly #overlap: number;
  #served: readonly PooledScenario[] = [];
  #pool: ReplicationPool | undefined;
  /** One promise for each job that uses the current pool. These promises never reject. */
  #uses: Promise<unknown>[] = [];
  /**
   * Resolves once the most recent call of `use` has obtained its runner. The next call waits for this
   * promise.
   */
  #turn: Promise<unknown> = Promise.resolve();

  /** `overlap` is the maximum number of scenarios that run at a time. */
  constructor(scenarios: readonly PooledScenario[], signal: AbortSignal | undefined, overlap = 1) {
    this.#scenarios = scenarios;
    this.#signal = signal;
    this.#overlap = overlap;
  }

  /**
   * Calls `work` with the runner for `scenario`. If the scenario needs a new pool of threads, it first waits
   * for all work on the current pool to end.
   */
  async use<T>(scenario: PooledScenario, work: (runner: PooledRunner) => Promise<T>): Promise<T> {
    const started = this.#turn.then(async () => {
      const pool = await this.#poolFor(scenario);
      const value = work(pool.runner(this.#served.indexOf(scenario)));
      this.#uses.push(value.catch(() => {}));
      return { value };
    });
    this.#turn = started.catch(() => {});
    return (await started).value;
  }

  async close(): Promise<void> {
    await this.#pool?.close();
    this.#pool = undefined;
  }

  /**
   * Returns a pool that serves `scenario`. If the current pool does not, it is replaced by one for `scenario`
   * and the scenarios that follow.
   */
  async #poolFor(scenario: PooledScenario): Promise<ReplicationPool> {
    if (this.#pool !== undefined && this.#served.includes(scenario)) return this.#pool;
    await Promise.all(this.#uses.splice(0));
    await this.close();
    const { workers, migrations } = scenario.options;
    this.#served = this.#scenarios
      .slice(this.#scenarios.indexOf(scenario))
      .filter(({ options }) => options.migrations === migrations)
      .slice(0, MODELS_MAX);
    const setup = { models: this.#served.map(({ model }) => model), migrations, overlap: this.#overlap };
    this.#pool = new ReplicationPool(setup, { workers, signal: this.#signal });
    return this.#pool;
  }
}
