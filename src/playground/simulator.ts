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
import { editedText, withOverridesInText } from "../analysis/interactive/edited-text.ts";
import { type ExportedYaml, exportYaml } from "../analysis/interactive/export-yaml.ts";
import type { InjectedFault } from "../analysis/interactive/injected-faults.ts";
import { refineLiveResult } from "../analysis/interactive/live-estimate.ts";
import { platformChoicesOf, translatedTo } from "../analysis/interactive/other-platform.ts";
import { PlaybackRecorder } from "../analysis/interactive/recorder.ts";
import { type ComparedRun, studyWarnings } from "../analysis/study/warnings.ts";
import type { Model } from "../model/model.ts";
import type { ReloadableScenario } from "../model/uncertainty/uncertain-parameters.ts";
import { type RunAtAGlance, runAtAGlance } from "../report/views/run/glance.ts";
import type { SamplePath } from "../runner/replay/sample-path.ts";
import { describeScenario } from "../runner/stored/described-scenario.ts";
import { compile } from "../scenario/compile/compile.ts";
import { type ResolvedScenario, readScenario, readWithPatch } from "../scenario/load/load.ts";
import { type Problem, ScenarioError } from "../scenario/load/problems.ts";
import { siteCapacity } from "../warnings/unequal-capacity.ts";
import { automaticRecoveryOf } from "../warnings/unequal-recovery.ts";

/** A scenario for the playground. If `platform` is set, the scenario is translated to it. */
export interface PlaygroundDesign extends ReloadableScenario {
  readonly platform?: string;
  /** Whether random failures and the scenario's script are disabled, so that only injected faults occur. */
  readonly isQuiet?: boolean;
}

/** The text of a scenario after an edit, or the problems that the edit would cause. */
export type EditOutcome = { readonly text: string } | { readonly problems: readonly Problem[] };

export class PlaygroundSimulator {
  readonly #resolved: ResolvedScenario;
  readonly #model: Model;
  readonly #simulators: DesignSimulators;
  #recorder!: PlaybackRecorder;

  /** Compiles `design`. Throws a ScenarioError if it is invalid. */
  constructor(design: PlaygroundDesign) {
    const own = readWithPatch(design, design.isQuiet ? { only: "script", script: null } : {});
    [this.#resolved, this.#model] =
      design.platform === undefined ? [own, compile(own)] : translatedTo(design.platform, own);
    this.#simulators = new DesignSimulators({ model: this.#model });
  }

  /** Returns the problems of `design`. An error loses them on its way from a worker to the page. */
  static problemsOf(design: PlaygroundDesign): readonly Problem[] {
    try {
      new PlaygroundSimulator(design);
      return [];
    } catch (error) {
      if (error instanceof ScenarioError) return error.problems;
      throw error;
    }
  }

  /** Writes `changes`, which are new values by path, and any overrides into the text of `scenario`. */
  static edit(scenario: ReloadableScenario, changes: ReloadableScenario["overrides"]): EditOutcome {
    try {
      const merged = withOverridesInText(scenario);
      const text = Object.keys(changes).length === 0 ? merged.text : editedText(merged, changes);
      compile(readScenario({ ...merged, text }));
      return { text };
    } catch (error) {
      if (error instanceof ScenarioError) return { problems: error.problems };
      throw error;
    }
  }

  /**
   * Starts recording one simulated timeline (`samplePath`) and returns the initial data for the page. Call
   * this before `setFaults`, `record` and `lookAhead`, which delegate to the `PlaybackRecorder`.
   */
  begin(samplePath: SamplePath) {
    const model = this.#model;
    this.#recorder = new PlaybackRecorder(model, samplePath);
    return {
      ...this.#recorder.opening,
      model,
      settings: editableSettingsOf(this.#resolved),
      variants: this.#resolved.variants,
      ...platformChoicesOf(model),
      /** What decides whether a comparison with another design is fair. */
      equipment: { capacity: siteCapacity(model), automatic_recovery: automaticRecoveryOf(model) },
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

  exportYaml(faults: readonly InjectedFault[]): ExportedYaml {
    return exportYaml(this.#resolved, this.#model, faults);
  }

  /** Returns the warnings that `quorate compare` has about the fairness of comparing `runs`. */
  comparisonWarnings(runs: readonly ComparedRun[]): string[] {
    return studyWarnings(runs).map(({ message }) => message);
  }

  /**
   * Returns the result that `quorate run` would give, and passes intermediate ones to `onEstimate`. `run`
   * distributes the replications over `workers` threads.
   */
  async refineEstimate(
    seed: string,
    workers: number,
    run: ReplicationRunner["run"],
    onEstimate: (estimate: RunAtAGlance) => void,
  ): Promise<RunAtAGlance> {
    const [resolved, model] = [this.#resolved, this.#model];
    const scenario = describeScenario(resolved, model, { file: resolved.source.fileName, sha256: "" });
    const final = await refineLiveResult({ workers, run }, { scenario, model, resolved }, seed, (result) =>
      onEstimate(runAtAGlance(result)),
    );
    return runAtAGlance(final);
  }

  run(task: ReplicationTask): ReplicationBatch {
    const result = this.#simulators.run(task, ParameterSampleSimulator);
    if (!result.ok) throw new ReplicationError(`replication ${result.replication} failed: ${result.message}`);
    return result.value;
  }
}
