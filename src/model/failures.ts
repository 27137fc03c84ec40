/** What fails and is repaired on its own clock. */
import type { Distribution } from "../kernel/distributions.ts";
import type { Effect, Slowness } from "./effects.ts";
import type { Hours } from "./hours.ts";

/** What can fail. */
export type Owner = "host" | "instance" | "domain" | "service";

/** Something that fails and is repaired on its own clock, in series with everything else its owner needs. */
export interface FailureProcess {
  /** Unique: owner and process, e.g. "prod/host-03 hardware". Keys its random streams. */
  readonly name: string;
  readonly owner: Owner;
  readonly subject: number;
  /** Index into `Model.causes`. */
  readonly cause: number;
  /** Operating time from repair to the next failure, s; with `age`, from new to the first failure. */
  readonly lifetime: Distribution;
  /** Its age at time 0, s: the (piecewise) hazard goes with the calendar and no repair makes it new. */
  readonly age?: number;
  /** From the end of the lifetime, when it has aged, to the failure, s; at once unless given. */
  readonly aged?: Distribution;
  /** What makes the lifetime begin anew besides a repair: each start of its owner; that and each migration; or a change, by its index. */
  readonly renewed?: "restart" | "migration" | number;
  /** Of a host or domain: probability of a failure each time its power returns, and how long after, s; at once unless given. */
  readonly atStart?: { readonly chance: number; readonly after?: Distribution };
  /** From the failure until it is noticed, s; and time between tests, from 0 on, that find it, as does the need. At once without either. */
  readonly noticed?: Distribution;
  readonly tested?: number;
  /** Of a guest that crashes, and has no repair: who resets it once that is noticed. */
  readonly resetBy?: "platform" | "people";
  /** Hands-on repair time, s. */
  readonly repair: Distribution;
  /** Index into `Model.crews`, or -1: repair starts at once. */
  readonly crew: number;
  /** What a failure does to a host; down unless given. */
  readonly effect?: Effect;
  /** With the effect "slow". */
  readonly slow?: Slowness;
  /** Probability that a failure destroys the disks in the host, or in the hosts that the domain takes down. */
  readonly diskLoss: number;
  /** Of a domain: the probability that such a failure destroys the disks of one given host; 1 by default. */
  readonly diskLossPerHost?: number;
  /** Failures of a host that are announced beforehand. */
  readonly warning?: Warning;
}

export function isNoticedLate({ noticed, tested }: FailureProcess): boolean {
  return noticed !== undefined || tested !== undefined;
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
  /** When they are at work; always unless given. At other times their response is `onCall`, s; without that only their hours count. */
  readonly hours?: Hours;
  readonly onCall?: Distribution;
  /** The service that tells them; while it is down they hear of a failure so much later, s. */
  readonly alarms?: { readonly service: number; readonly otherwise: Distribution };
}
