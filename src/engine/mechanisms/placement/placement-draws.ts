/**
 * Resets a simulation to the initial placement of a replication, in which the scheduler breaks ties at
 * random. One random placement (a draw) can leave an instance without a host, although a different draw would
 * place it. An administrator would have resolved that before going into production, so such a draw is
 * rejected and repeated.
 */
import type { StateArraysSnapshot } from "../../../kernel/arrays.ts";
import type { Model } from "../../../model/model.ts";
import { type HostOrderKey, hostOrderKey } from "../../state/host-ranks.ts";
import type { MechanismContext } from "../context.ts";
import { type InitialPlacementDependencies, placeAllInstances } from "./initial-placement.ts";

/**
 * The maximum number of random placements that a replication tries before it uses the best known placement.
 */
const ATTEMPTS = 16;
/**
 * The maximum number of random placements that `findFallback` tries. It tries them only if the placement that
 * takes the hosts in scenario order has a nonzero penalty.
 */
const SEARCH_ATTEMPTS = 32;

interface SavedPlacement {
  readonly arrays: StateArraysSnapshot;
  /** The result of `placeAllInstances`, which is 0 if every instance is where the scenario wants it. */
  readonly penalty: number;
}

export class InitialPlacementSampler {
  private readonly context: MechanismContext;
  private readonly placers: InitialPlacementDependencies;
  /** The state before any instance is placed, or undefined if every replication has the same placement. */
  private readonly empty: StateArraysSnapshot | undefined;
  private readonly listed: SavedPlacement;
  private fallback: SavedPlacement | undefined;

  /**
   * Places the instances, breaking ties in favor of the host that the scenario lists first. `Engine.seal`
   * must have been called already.
   */
  constructor(context: MechanismContext, placers: InitialPlacementDependencies) {
    this.context = context;
    this.placers = placers;
    const { arrays } = context.engine;
    const empty = context.model.instances.length > 0 ? arrays.snapshot() : undefined;
    const penalty = placeAllInstances(context, placers);
    this.listed = { penalty, arrays: arrays.snapshot() };
    this.empty = penalty === 0 && isPlacementFixed(context.model) ? undefined : empty;
  }

  /**
   * Whether each replication draws its own placement. It does unless the scenario fixes the whole placement
   * and every instance fits on its specified host.
   */
  get isDrawn(): boolean {
    return this.empty !== undefined;
  }

  /** Resets the state to the placement in which ties go to the host that is listed first. */
  resetToListed(): void {
    this.context.engine.arrays.restore(this.listed.arrays);
  }

  /** Resets the state to the placement and the host ranks of `replication`. */
  resetTo(seed: string, replication: number): void {
    const { state, engine } = this.context;
    const ranks = hostOrderKey(seed, replication);
    if (this.empty === undefined) this.resetToListed();
    else {
      this.fallback ??= this.findFallback(this.empty);
      const { fallback } = this;
      if (this.place(this.empty, ranks) <= fallback.penalty) return;
      let fits = false;
      for (let attempt = 1; attempt < ATTEMPTS && !fits; attempt++)
        fits = this.place(this.empty, hostOrderKey(seed, replication, attempt)) <= fallback.penalty;
      if (!fits) engine.arrays.restore(fallback.arrays);
    }
    state.rankHosts(ranks);
  }

  /**
   * Tries the hosts in scenario order and in a fixed series of random orders, and returns the best placement.
   * The returned `penalty` is the highest that a replication accepts. It is 0 if a perfect placement was
   * found, and otherwise the lower quartile of the random placements' penalties. Requiring the lowest penalty
   * would give most replications the same placement.
   */
  private findFallback(empty: StateArraysSnapshot): SavedPlacement {
    let best = this.listed;
    const penalties: number[] = [];
    for (let attempt = 0; attempt < SEARCH_ATTEMPTS && best.penalty > 0; attempt++) {
      const penalty = this.place(empty, hostOrderKey("search", 0, attempt));
      penalties.push(penalty);
      if (penalty < best.penalty) best = { penalty, arrays: this.context.engine.arrays.snapshot() };
    }
    if (best.penalty === 0) return best;
    return { ...best, penalty: penalties.sort((a, b) => a - b)[SEARCH_ATTEMPTS / 4] };
  }

  /**
   * Places all instances with the host order `ranks`. Returns the penalty that `placeAllInstances` computes
   * for misplaced and unplaced instances.
   */
  private place(empty: StateArraysSnapshot, ranks: HostOrderKey): number {
    this.context.engine.arrays.restore(empty);
    this.context.state.rankHosts(ranks);
    return placeAllInstances(this.context, this.placers);
  }
}

/** Returns whether the scenario names the host of every instance, and leaves no failover host to choose. */
export function isPlacementFixed({ instances, clusters }: Model): boolean {
  return (
    instances.every(({ beginsOn }) => beginsOn?.length === 1) &&
    clusters.every(({ admission }) => admission.policy !== "dedicated")
  );
}
