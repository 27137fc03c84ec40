/** Defines the data that `quorate play` embeds in the playground page as JSON. */

import type { ReloadableScenario } from "../model/uncertainty/uncertain-parameters.ts";
import type { SamplePath } from "../runner/replay/sample-path.ts";

/**
 * A scenario that the playground page can open, with the simulated timeline (sample path) and the time at
 * which playback starts.
 */
export interface InitialView {
  readonly name: string;
  readonly written: ReloadableScenario;
  /** Replaces these parts of `written`, if it overrides settings. The page edits only the text. */
  readonly merged?: Pick<ReloadableScenario, "text" | "overrides">;
  readonly history: SamplePath;
  /** The simulated time at which the page opens, in seconds. */
  readonly at: number;
  /** A sentence that explains why this timeline was chosen, if it is the worst case of a run. */
  readonly why?: string;
  /**
   * A warning to show if the timeline comes from saved results that another version of the simulation engine
   * produced.
   */
  readonly warning?: string;
}

export interface PlaygroundPageData {
  readonly openings: readonly InitialView[];
  /** The bundled source code of worker.ts. */
  readonly worker: string;
}
