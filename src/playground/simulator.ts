/**
 * Defines the interface between the playground page and its web workers. Each worker has one scenario, and
 * either records one replication or estimates the scenario's availability.
 */

import { ParameterSampleSimulator } from "../../workers/parameter-samples.ts";
import { DesignSimulators } from "../../workers/simulators.ts";
import {
  type ReplicationBatch,
  ReplicationError,
  type ReplicationRunner,
  type ReplicationTask,
} from "../../workers/task.ts";
import { editableSettingsOf } from "../analysis/interactive/editable-settings.ts";
import { exportYaml } from "../analysis/interactive/export-yaml.ts";
import type { InjectedFault } from "../analysis/interactive/injected-faults.ts";
import { type LiveEstimate, refineLiveEstimate } from "../analysis/interactive/live-estimate.ts";
import {
  clustersAbleToChangePlatform,
  moveScenarioToPlatform,
} from "../analysis/interactive/other-platform.ts";
import { PlaybackRecorder } from "../analysis/interactive/recorder.ts";
import { MACHINE_PLATFORM_NAMES } from "../catalog/platforms/index.ts";
import type { Model } from "../model/model.ts";
import type { ReloadableScenario } from "../model/uncertainty/uncertain-parameters.ts";
import type { SamplePath } from "../runner/replay/sample-path.ts";
import { compile } from "../scenario/compile/compile.ts";
import { type ResolvedScenario, readScenario } from "../scenario/load/load.ts";

/** A scenario for the playground. If `platform` is set, it overrides the scenario's own platform. */
export interface PlaygroundDesign extends ReloadableScenario {
  readonly platform?: string;
}

export class PlaygroundSimulator {
  readonly #resolved: ResolvedScenario;
  readonly #model: Model;
  readonly #leftOut: readonly string[];
  readonly #converted: readonly string[];
  readonly #simulators: DesignSimulators;
  #recorder!: PlaybackRecorder;

  /** Compiles `design`. Throws a ScenarioError if it is invalid. */
  constructor(design: PlaygroundDesign) {
    const { written, leftOut, converted } =
      design.platform === undefined
        ? { written: design, leftOut: [], converted: [] }
        : moveScenarioToPlatform(design, design.platform);
    this.#leftOut = leftOut;
    this.#converted = converted;
    this.#resolved = readScenario(written);
    this.#model = compile(this.#resolved);
    this.#simulators = new DesignSimulators({ model: this.#model });
  }

  /**
   * Starts recording one simulated timeline (`samplePath`) and returns the initial data for the page. Call
   * this before `setFaults`, `record` and `lookAhead`, which delegate to the `PlaybackRecorder`.
   */
  begin(samplePath: SamplePath) {
    const model = this.#model;
    this.#recorder = new PlaybackRecorder(model, samplePath);
    const currentPlatform = clustersAbleToChangePlatform(model).at(0)?.platform;
    return {
      ...this.#recorder.opening,
      model,
      settings: editableSettingsOf(this.#resolved),
      variants: this.#resolved.variants,
      /** The other platforms on which the scenario can be tried. */
      platforms:
        currentPlatform === undefined
          ? []
          : MACHINE_PLATFORM_NAMES.filter((name) => name !== currentPlatform),
      platform: currentPlatform,
      leftOut: this.#leftOut,
      converted: this.#converted,
    };
  }

  setFaults(faults: readonly InjectedFault[]): void {
    this.#recorder.setFaults(faults);
  }

  record(...args: Parameters<PlaybackRecorder["record"]>) {
    return this.#recorder.record(...args);
  }

  lookAhead(...args: Parameters<PlaybackRecorder["lookAhead"]>) {
    return this.#recorder.lookAhead(...args);
  }

  exportYaml(faults: readonly InjectedFault[]) {
    return exportYaml(this.#resolved, this.#model, faults);
  }

  /**
   * Estimates availability with more and more replications, and passes each new estimate to `onEstimate`.
   * `run` distributes the replications over `workers` threads.
   */
  refineEstimate(
    seed: string,
    workers: number,
    run: ReplicationRunner["run"],
    onEstimate: (estimate: LiveEstimate) => void,
  ): Promise<void> {
    return refineLiveEstimate({ workers, run }, this.#model, seed, onEstimate);
  }

  run(task: ReplicationTask): ReplicationBatch {
    const result = this.#simulators.run(task, ParameterSampleSimulator);
    if (!result.ok) throw new ReplicationError(`replication ${result.replication} failed: ${result.message}`);
    return result.value;
  }
}
