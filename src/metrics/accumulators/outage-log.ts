/**
 * Outages of one service, one by one: when they began, how long they lasted, and in which replication. Beyond a limit those of
 * the first replications that fit stand for all: replications are independent, so they are as good a sample, and what
 * is estimated from so many is known well enough.
 */
import { NONE } from "../../kernel/none.ts";
import { Numbers } from "./numbers.ts";

/** Outages kept of one service, 48 bytes each. */
const OUTAGES_MAX = 200_000;

export class OutageLog {
  /** From the end of the warm-up on, s. */
  readonly starts = new Numbers();
  /** s; up to the horizon when it cut the outage off. */
  readonly durations = new Numbers();
  /** 1 when seen to its end, 0 when the horizon cut it off. */
  readonly ended = new Numbers();
  /** Which of the replications kept it is from, counted from 0. */
  readonly histories = new Numbers();
  /** How often something like it happens in a replication: 1 unless it is from a branch. */
  readonly weights = new Numbers();
  /** Number of its branch within its replication, -1 in the ordinary history. */
  readonly branches = new Numbers();
  readonly warmUp: number;
  readonly #outagesMax: number;
  #replications = 0;
  #isKept = true;

  /** `warmUp` is when the observed part of each replication begins, s. */
  constructor(warmUp: number, outagesMax = OUTAGES_MAX) {
    this.warmUp = warmUp;
    this.#outagesMax = outagesMax;
  }

  get length(): number {
    return this.durations.length;
  }

  /** Replications whose outages are kept, those without any included. */
  get replications(): number {
    return this.#replications;
  }

  /** Another replication, whose outages, so many, come right after. */
  addReplication(outages: number): void {
    this.#isKept &&= this.length + outages <= this.#outagesMax;
    if (this.#isKept) this.#replications++;
  }

  /** An outage of the replication added last; `start` is simulated time, s. */
  addOutage(start: number, duration: number, isCensored: boolean, weight = 1, branch = NONE): void {
    if (!this.#isKept) return;
    this.starts.push(start - this.warmUp);
    this.durations.push(duration);
    this.ended.push(isCensored ? 0 : 1);
    this.histories.push(this.#replications - 1);
    this.weights.push(weight);
    this.branches.push(branch);
  }
}
