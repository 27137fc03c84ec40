/** What fails and is repaired on its own clock. */
import type { Distribution } from "../kernel/distributions.ts";
import type { Effect, Slowness } from "./effects.ts";

/** Something that fails and is repaired on its own clock, in series with everything else its owner needs. */
export interface FailureProcess {
  /** Unique: owner and process, e.g. "prod/host-03 hardware". Keys its random streams. */
  readonly name: string;
  readonly owner: "host" | "instance" | "domain";
  readonly subject: number;
  /** Index into `Model.causes`. */
  readonly cause: number;
  /** Operating time from repair to the next failure, s; with `age`, from new to the first failure. */
  readonly lifetime: Distribution;
  /** Its age at time 0, s: the (piecewise) hazard goes with the calendar and no repair makes it new. */
  readonly age?: number;
  /** Of a host: probability of a failure each time its power returns, and how long after, s; at once unless given. */
  readonly atStart?: { readonly chance: number; readonly after?: Distribution };
  /** Hands-on repair time, s. */
  readonly repair: Distribution;
  /** Index into `Model.crews`, or -1: repair starts at once. */
  readonly crew: number;
  /** What a failure does to a host; down unless given. */
  readonly effect?: Effect;
  /** With the effect "slow". */
  readonly slow?: Slowness;
  /** Probability that a failure destroys the disks in the host. */
  readonly diskLoss: number;
  /** Failures of a host that are announced beforehand. */
  readonly warning?: Warning;
}

export interface Warning {
  /** Share of the failures that are announced. */
  readonly share: number;
  /** From the warning to the failure, s; at most what is left of the lifetime. */
  readonly ahead: Distribution;
  readonly isSevere: boolean;
}

export interface Crew {
  readonly name: string;
  readonly size: number;
  /** From hearing of a failure to being there, s; unless given the times of their repairs include it. */
  readonly response?: Distribution;
  /** The service that tells them; while it is down they hear of a failure so much later, s. */
  readonly alarms?: { readonly service: number; readonly otherwise: Distribution };
}
