/** Failure domains: what hosts, and other domains, are in and need. */
import type { Distribution } from "../kernel/distributions.ts";
import type { Effect, Slowness } from "./effects.ts";

/** At least `need` of `domains` must be up, or `effect` strikes whoever has the requirement. */
export interface Requirement {
  readonly effect: Effect;
  readonly need: number;
  readonly domains: readonly number[];
  /** The owner stands in the domain, rather than only needing it. */
  readonly isIn?: true;
  /** How long it may be unmet before the effect strikes, s; not at all unless given. */
  readonly after?: Distribution;
  /** Domains by which that is so, if any: it strikes as soon as all of them have failed themselves. */
  readonly batteries?: readonly number[];
  /** What runs on a host is shut down in good order before it strikes. */
  readonly inOrder?: true;
  /** What of that was used up is back after so many times as long; at once unless given. */
  readonly recharge?: number;
  /** With the effect "slow". */
  readonly slow?: Slowness;
}

export interface Domain {
  readonly name: string;
  readonly level: string;
  /** A site, room, rack or the like, rather than something that supplies hosts. */
  readonly isPlace?: true;
  readonly effect: Effect;
  /** From having what it needs again to working, s; at once unless given. */
  readonly start?: Distribution;
  /** Domains this one is in; any unmet requirement makes this domain fail too. */
  readonly requirements: readonly Requirement[];
}
