/** The contract of a mechanism: the context that its constructor receives, and what it must declare. */

import type { Engine } from "../../kernel/engine.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import type { SourceNumbers } from "../../model/source-numbers.ts";
import type { Path } from "../state/path.ts";
import type { ClusterState } from "../state/state.ts";
import type { Events } from "./events.ts";

export interface Context {
  readonly model: Model;
  readonly engine: Engine;
  readonly state: ClusterState;
  readonly parts: Parts;
  readonly sources: SourceNumbers;
  /** The sample path that is being simulated (the nominal path or a rare-event branch), and its weight. */
  readonly path: Path;
  /** The event dispatcher, through which a mechanism announces what has happened. */
  readonly events: Events;
}

export interface Mechanism {
  /**
   * Returns whether the mechanism has work that must prolong a failure episode even though every affected
   * component is back, such as lost redundancy to restore or a delayed failure to deliver. A rare-event branch
   * runs until no mechanism has any. It is `false` for a mechanism whose work never prolongs an episode.
   */
  readonly hasUnfinishedWork: (() => boolean) | false;
}
