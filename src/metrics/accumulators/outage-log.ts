/**
 * Stores the individual outages of one service. Once a limit is reached, the outages of later replications
 * are dropped. Replications are independent, so the first ones are an equally valid sample, and the limit is
 * large enough for precise estimates.
 */
import { NONE } from "../../kernel/none.ts";
import { NumberList } from "./number-list.ts";
import type { ChainedOutage } from "./outage-chains.ts";

/** The maximum number of outages stored per service. Each takes 56 bytes. */
const OUTAGES_MAX = 200_000;

/** The time, in seconds, during which an outage was due only to planned work. */
export interface PlannedDowntime {
  readonly total: number;
  /** The part of `total` that passed before a failure contributed to the outage. */
  readonly atStart: number;
}

export const NO_PLANNED_DOWNTIME: PlannedDowntime = { total: 0, atStart: 0 };

export class SimulatedOutageStore {
  /** The start of each outage, in seconds since the end of the warm-up. */
  readonly starts = new NumberList();
  /** The duration of each outage in seconds, up to the horizon if the outage is censored. */
  readonly durations = new NumberList();
  /** For each outage, 1 if it ended before the horizon and 0 if it is censored. */
  readonly ended = new NumberList();
  /** The index of each outage's replication among the stored replications, from 0. */
  readonly replicationIndexes = new NumberList();
  /** The weight of each outage: its expected occurrences per replication, which is 1 in plain Monte Carlo. */
  readonly weights = new NumberList();
  /**
   * For each outage, the number of its branch within the replication, or -1 if it occurred on the nominal
   * path.
   */
  readonly branches = new NumberList();
  /**
   * For each outage, the index in this log of the previous outage in its chain (see `ChainedOutage`), or -1
   * if there is none.
   */
  readonly previous = new NumberList();
  /** The indexes of the outages that began before the observed time, whose durations are unknown. */
  readonly earlier = new Set<number>();
  /** Whether an episode of outages keeps others from starting while it lasts. */
  blocksEpisodes = true;
  readonly warmUp: number;
  readonly #outagesMax: number;
  /**
   * Maps the index of an outage to the time during which it was due only to planned work. Outages without
   * such time have no entry.
   */
  readonly #planned = new Map<number, PlannedDowntime>();
  #replications = 0;
  readonly #replicationsMin: number;
  #isKept = true;
  /** The thinning factor of the latest replication: only one in every `#stride` outage chains is stored. */
  #stride = 1;

  /**
   * `warmUp` is the time at which observation begins in each replication, in seconds. If `replicationsMin` is
   * given, only a reweighted sample of the outages in branches is stored. Roughly `replicationsMin` or more
   * replications then fit within the limit of `outagesMax` outages.
   */
  constructor(warmUp: number, outagesMax = OUTAGES_MAX, replicationsMin = 0) {
    this.#replicationsMin = replicationsMin;
    this.warmUp = warmUp;
    this.#outagesMax = outagesMax;
  }

  get length(): number {
    return this.durations.length;
  }

  /** The number of replications whose outages are stored, including those without an outage. */
  get replications(): number {
    return this.#replications;
  }

  plannedOf(outage: number): PlannedDowntime {
    return this.#planned.get(outage) ?? NO_PLANNED_DOWNTIME;
  }

  /** Starts the next replication. `outages` is the number of `addOutage` calls that will follow for it. */
  addReplication(outages: number): void {
    this.#stride = Math.max(1, Math.ceil((outages * this.#replicationsMin) / this.#outagesMax));
    this.#isKept &&= this.length + outages / this.#stride <= this.#outagesMax;
    if (this.#isKept) this.#replications++;
  }

  /** Adds an outage to the latest replication. `start` is in seconds since the start of the replication. */
  addOutage(
    start: number,
    duration: number,
    isCensored: boolean,
    weight = 1,
    branch = NONE,
    planned = NO_PLANNED_DOWNTIME,
    chained?: ChainedOutage,
    beganEarlier = false,
  ): void {
    const stride = branch === NONE ? 1 : this.#stride;
    if (!this.#isKept || ((chained?.firstBranch ?? branch) + this.#replications) % stride !== 0) return;
    if (chained !== undefined) chained.index = this.length;
    if (beganEarlier) this.earlier.add(this.length);
    this.previous.push(chained?.previous?.index ?? NONE);
    if (planned.total > 0) this.#planned.set(this.length, planned);
    this.starts.push(start - this.warmUp);
    this.durations.push(duration);
    this.ended.push(isCensored ? 0 : 1);
    this.replicationIndexes.push(this.#replications - 1);
    this.weights.push(weight * stride);
    this.branches.push(branch);
  }
}
