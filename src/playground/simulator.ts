/** All that the page asks of a thread. Each thread has one scenario; it records a history of it, or works on its answer. */
import { simulatorsOf } from "../../workers/simulators.ts";
import {
  type ReplicationBatch,
  ReplicationError,
  type ReplicationRunner,
  type ReplicationTask,
} from "../../workers/task.ts";
import { WorldsSimulator } from "../../workers/worlds.ts";
import type { Act } from "../analysis/live/acts.ts";
import { asText } from "../analysis/live/as-text.ts";
import { knobsOf } from "../analysis/live/knobs.ts";
import { onPlatform } from "../analysis/live/other-platform.ts";
import { Recorder } from "../analysis/live/recorder.ts";
import { type Answer, sharpen } from "../analysis/live/sharpen.ts";
import type { History } from "../analysis/replay/history.ts";
import { PLATFORM_NAMES } from "../catalog/platforms/index.ts";
import type { Model } from "../model/model.ts";
import type { Written } from "../model/unknowns.ts";
import { compile } from "../scenario/compile/compile.ts";
import { type Resolved, readScenario } from "../scenario/load/load.ts";

/** A scenario, perhaps on another platform than it says. */
export interface Design extends Written {
  readonly platform?: string;
}

export class Simulator {
  readonly #resolved: Resolved;
  readonly #model: Model;
  readonly #leftOut: readonly string[];
  readonly #run: ReturnType<typeof simulatorsOf>;
  #recorder!: Recorder;

  /** ScenarioError for a design that is not right. */
  constructor(design: Design) {
    const { written, leftOut } =
      design.platform === undefined ? { written: design, leftOut: [] } : onPlatform(design, design.platform);
    this.#leftOut = leftOut;
    this.#resolved = readScenario(written);
    this.#model = compile(this.#resolved);
    this.#run = simulatorsOf({ models: [this.#model], migrations: false }, WorldsSimulator);
  }

  /** Comes before the three that follow, which are those of `Recorder`. */
  begin(history: History) {
    const model = this.#model;
    this.#recorder = new Recorder(model, history);
    const own = model.clusters.find(({ instances }) => instances.length > 0)?.platform;
    return {
      ...this.#recorder.opening,
      model,
      knobs: knobsOf(this.#resolved),
      variants: this.#resolved.variants,
      /** Others that it can be tried on. */
      platforms: own === undefined ? [] : PLATFORM_NAMES.filter((name) => name !== own),
      platform: own,
      leftOut: this.#leftOut,
    };
  }

  setActs(acts: readonly Act[]): void {
    this.#recorder.setActs(acts);
  }

  record(...asked: Parameters<Recorder["record"]>) {
    return this.#recorder.record(...asked);
  }

  lookAhead(...asked: Parameters<Recorder["lookAhead"]>) {
    return this.#recorder.lookAhead(...asked);
  }

  asText(acts: readonly Act[]) {
    return asText(this.#resolved, acts);
  }

  /** Leads the work on the answer, which `run` shares out among so many threads. */
  sharpen(
    seed: string,
    workers: number,
    run: ReplicationRunner["run"],
    tell: (answer: Answer) => void,
  ): Promise<void> {
    return sharpen({ workers, run }, this.#model, seed, tell);
  }

  run(task: ReplicationTask): ReplicationBatch {
    const result = this.#run({ ...task, model: 0 });
    if (!result.ok) throw new ReplicationError(`replication ${result.replication} failed: ${result.message}`);
    return result.value;
  }
}
