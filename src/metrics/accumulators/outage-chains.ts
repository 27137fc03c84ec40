/** Links the outages that follow one another after a forced failure, also across nested branches. */
import { NONE } from "../../kernel/none.ts";

/**
 * The numbers of an outage and of its predecessor in the chain, from the result columns `outage` and
 * `previous_outage`.
 */
export interface OutageChainLink {
  readonly outage: number;
  readonly previous: number;
}

/**
 * An outage in a branch. Its chain is the series of earlier outages that the same sample path has had during
 * the episode.
 */
export interface ChainedOutage {
  readonly previous: ChainedOutage | undefined;
  /** The branch of the first outage in the chain. */
  readonly firstBranch: number;
  /** The longest duration in the chain, including this outage, in seconds. */
  readonly longest: number;
  /** The position of the outage in the `SimulatedOutageStore`, or `NONE` if it is not stored. */
  index: number;
}

/** Links one service's outages into chains, within one replication. */
export class OutageChainBuilder {
  readonly #byNumber = new Map<number, ChainedOutage>();
  readonly #latestByBranch = new Map<number, ChainedOutage>();

  /**
   * Adds the next outage and links it to its predecessor. Rows from result formats before version 14 have no
   * `numbers`, so they are linked only within their own branch.
   */
  add(branch: number, duration: number, numbers?: OutageChainLink): ChainedOutage {
    const previous = this.#byNumber.get(numbers?.previous ?? NONE) ?? this.#latestByBranch.get(branch);
    const chained = {
      previous,
      firstBranch: previous?.firstBranch ?? branch,
      longest: Math.max(duration, previous?.longest ?? 0),
      index: NONE,
    };
    if (numbers !== undefined) this.#byNumber.set(numbers.outage, chained);
    this.#latestByBranch.set(branch, chained);
    return chained;
  }
}
