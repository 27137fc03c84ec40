/**
 * Defines what a mechanism receives in its constructor (`MechanismContext`) and what it must implement
 * (`Mechanism`). A mechanism is a class that simulates one aspect of the platform, such as migration.
 */

import type { Engine } from "../../kernel/engine.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import type { FailureSourceNumbers } from "../../model/source-numbers.ts";
import type { ReplicationStart } from "../../model/start/start.ts";
import type { Calendar } from "../state/calendar.ts";
import type { FailureOnDemandChances } from "../state/chances.ts";
import type { CurrentSamplePath } from "../state/path.ts";
import type { ClusterState } from "../state/state.ts";
import type { Events } from "./events.ts";

/** The model, state and engine facilities that all mechanisms of one simulation share. */
export interface MechanismContext {
  readonly model: Model;
  /** How replications begin. Mechanisms read it here, because a failure test overrides that of the model. */
  readonly start: ReplicationStart;
  readonly engine: Engine;
  readonly calendar: Calendar;
  readonly state: ClusterState;
  readonly parts: ComponentNumbering;
  readonly sources: FailureSourceNumbers;
  /**
   * The history being simulated and its importance-sampling weight. The history is either the nominal path or
   * a branch with a forced failure.
   */
  readonly path: CurrentSamplePath;
  readonly chances: FailureOnDemandChances;
  /** The event dispatcher, through which a mechanism announces what has happened. */
  readonly events: Events;
}

/** A predicate that selects components by index, such as those that `hasUnfinishedWork` should consider. */
export type ComponentFilter = (part: number) => boolean;

/** A class that simulates one aspect of the platform, such as migration. */
export interface Mechanism {
  /**
   * Returns whether a failure has left work that outlasts the recovery of all affected components, such as
   * restoring redundancy or delivering a delayed failure. An importance-sampling branch runs until no
   * mechanism has such work. A mechanism that never has any sets this property to `false`. The function may
   * ignore work on a component that `isIncluded` rejects. It must ignore that component's work if routine
   * operations can cause the same work.
   */
  readonly hasUnfinishedWork: ((isIncluded: ComponentFilter) => boolean) | false;
}
