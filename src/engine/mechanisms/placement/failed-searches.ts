/**
 * Remembers the searches for a host that have found none, so that they are not repeated in an unchanged
 * cluster. A blocked drain, for example, is retried every few minutes for days.
 */
import type { ClusterState } from "../../state/state.ts";
import type { PlacementOptions } from "./options.ts";

export class FailedSearches {
  private readonly state: ClusterState;
  /** For each instance, the `ClusterState.version` and the options of its latest failed search. */
  private readonly version: Float64Array;
  private readonly options: (PlacementOptions | undefined)[];

  constructor(state: ClusterState) {
    this.state = state;
    this.version = new Float64Array(state.hostOf.length);
    this.options = Array.from(state.hostOf, () => undefined);
  }

  has(instance: number, options: PlacementOptions): boolean {
    const { state } = this;
    return (
      this.options[instance] === options &&
      this.version[instance] === state.version[state.clusterOf(instance)]
    );
  }

  add(instance: number, options: PlacementOptions): void {
    this.options[instance] = options;
    this.version[instance] = this.state.version[this.state.clusterOf(instance)];
  }
}
