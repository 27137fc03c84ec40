/**
 * What hosts and domains lack at a moment: the requirements that are unmet, and felt. All hosts of a rack have the same requirements,
 * so it is worked out once for all that do.
 */
import type { Requirement } from "../../model/domains.ts";
import type { Effect } from "../../model/effects.ts";
import type { Context } from "../mechanisms/context.ts";

/** Effects that make a host, and all on it, unavailable. */
export const UNREACHABLE: ReadonlySet<Effect> = new Set<Effect>(["down", "cut-off", "partition"]);
/** Effects that take the storage of what runs on a host. */
export const STALLED: ReadonlySet<Effect> = new Set<Effect>(["stall"]);

export interface Lack {
  readonly requirements: readonly Requirement[];
  /** Their domains (parts) that are down: of all of them, of those that make a host unreachable, and that take its storage. */
  readonly domains: readonly number[];
  readonly unreachable: readonly number[];
  readonly stalled: readonly number[];
}

const NOTHING: Lack = { requirements: [], domains: [], unreachable: [], stalled: [] };

/** Of those whose requirements are alike. */
interface Alike {
  readonly requirements: readonly Requirement[];
  /** The number of the first in `isFelt`. */
  readonly first: number;
  moment: number;
  lack: Lack;
}

export class Lacks {
  private readonly firstDomain: number;
  private readonly up: Uint8Array;
  /** By host and domain (parts). */
  private readonly alike: Alike[];
  /** By requirement that is felt late: 1 when it is. Whoever has such a one is like no other. */
  private readonly isFelt: Uint8Array;

  /** `up` says by part whether it is available. */
  constructor({ model, engine, parts }: Context, up: Uint8Array) {
    this.firstDomain = parts.firstDomain;
    this.up = up;
    const known = new Map<string | number, Alike>();
    let count = 0;
    this.alike = Array.from({ length: parts.firstQuorum }, (_, part) => {
      const { requirements = [] } = model.hosts[part] ?? model.domains[part - parts.firstDomain] ?? {};
      const key = requirements.some(({ after }) => after !== undefined)
        ? part
        : requirements.map(({ effect, need, domains }) => `${effect} ${need} ${domains}`).join();
      let alike = known.get(key);
      if (alike === undefined) {
        alike = { requirements, first: count, moment: -1, lack: NOTHING };
        known.set(key, alike);
        count += requirements.length;
      }
      return alike;
    });
    this.isFelt = engine.arrays.uint8(count);
  }

  /** The requirement at a position among those of a part, which is felt late, is so from now on, or no more. */
  setFelt(part: number, position: number, isFelt: boolean): void {
    this.isFelt[this.alike[part].first + position] = isFelt ? 1 : 0;
  }

  /** Of a host or domain (a part); nothing may have changed since it was last asked at the same moment. */
  of(part: number, moment: number): Lack {
    const alike = this.alike[part];
    if (alike.moment !== moment) {
      alike.moment = moment;
      alike.lack = this.lackOf(alike);
    }
    return alike.lack;
  }

  private lackOf({ requirements: all, first }: Alike): Lack {
    const requirements: Requirement[] = [];
    const domains: number[] = [];
    const unreachable: number[] = [];
    const stalled: number[] = [];
    for (let position = 0; position < all.length; position++) {
      const requirement = all[position];
      if (this.isMet(requirement)) continue;
      if (requirement.after !== undefined && this.isFelt[first + position] === 0) continue;
      requirements.push(requirement);
      for (const domain of requirement.domains) {
        const part = this.firstDomain + domain;
        if (this.up[part] === 1) continue;
        domains.push(part);
        if (UNREACHABLE.has(requirement.effect)) unreachable.push(part);
        if (STALLED.has(requirement.effect)) stalled.push(part);
      }
    }
    return requirements.length === 0 ? NOTHING : { requirements, domains, unreachable, stalled };
  }

  private isMet({ need, domains }: Requirement): boolean {
    let up = 0;
    for (const domain of domains) up += this.up[this.firstDomain + domain];
    return up >= need;
  }
}
