/**
 * Computes the shortfall of each host and failure domain: the requirements, such as power or network, that it
 * currently lacks. A requirement with a grace period, such as power with a backup battery, counts only once
 * that period has run out. Components with identical requirements, such as the hosts of a rack, share one
 * cached result.
 */
import type { DomainRequirement } from "../../model/domains.ts";
import type { FailureEffect } from "../../model/effects.ts";
import type { MechanismContext } from "../mechanisms/context.ts";

/** The failure effects that make a host and all its instances unavailable. */
export const UNREACHABLE_EFFECTS: ReadonlySet<FailureEffect> = new Set<FailureEffect>([
  "down",
  "cut-off",
  "partition",
]);
/** The failure effects that stall the disk I/O of the instances on a host. */
export const STORAGE_STALL_EFFECTS: ReadonlySet<FailureEffect> = new Set<FailureEffect>(["stall"]);

/**
 * The unmet requirements of a host or domain, such as power, and the failure domains whose outage leaves them
 * unmet.
 */
export interface RequirementShortfall {
  readonly requirements: readonly DomainRequirement[];
  /** The component indexes of the failure domains that are down and leave one of `requirements` unmet. */
  readonly domains: readonly number[];
}

const NO_SHORTFALL: RequirementShortfall = { requirements: [], domains: [] };

/** The cache entry shared by all hosts and domains that have identical requirements. */
interface RequirementGroup {
  readonly requirements: readonly DomainRequirement[];
  /**
   * The index in `RequirementShortfallCache.isInEffect` of the flag for `requirements[0]`. The flags for the
   * other requirements follow in order.
   */
  readonly first: number;
  moment: number;
  shortfall: RequirementShortfall;
}

export class RequirementShortfallCache {
  private readonly firstDomain: number;
  private readonly up: Uint8Array;
  /**
   * For each host and failure domain, by component index, the cache entry that tells which of its
   * dependencies (such as power or network) are unmet. Components with identical dependencies share one
   * entry.
   */
  private readonly groupOf: RequirementGroup[];
  /**
   * For each requirement with a grace period, 1 if the requirement is unmet and the period has run out. For
   * example, power is lost and the backup battery is now empty. Each component with a grace period has its
   * own flags.
   */
  private readonly isInEffect: Uint8Array;

  /**
   * Creates the cache of which hosts and failure domains lack something that they depend on, such as power.
   * `up` holds 1 for each available component, and the caller keeps it up to date.
   */
  constructor({ model, engine, parts }: MechanismContext, up: Uint8Array) {
    this.firstDomain = parts.firstDomain;
    this.up = up;
    const groups = new Map<string | number, RequirementGroup>();
    let count = 0;
    this.groupOf = Array.from({ length: parts.firstQuorum }, (_, part) => {
      const { requirements = [] } = model.hosts[part] ?? model.domains[part - parts.firstDomain] ?? {};
      const key = requirements.some(({ after }) => after !== undefined)
        ? part
        : requirements.map(({ effect, need, domains }) => `${effect} ${need} ${domains}`).join();
      let group = groups.get(key);
      if (group === undefined) {
        group = { requirements, first: count, moment: -1, shortfall: NO_SHORTFALL };
        groups.set(key, group);
        count += requirements.length;
      }
      return group;
    });
    this.isInEffect = engine.arrays.uint8(count);
  }

  /**
   * Records whether a lost dependency has outlasted its grace period, such as the time that a host survives
   * without cooling. `part` is the host or domain, and `position` is the dependency's index in that
   * component's `requirements`.
   */
  setInEffect(part: number, position: number, isInEffect: boolean): void {
    this.isInEffect[this.groupOf[part].first + position] = isInEffect ? 1 : 0;
  }

  /**
   * Returns the dependencies, such as power, network or storage, that the host or failure domain `part`
   * lacks. The result is cached until `moment` changes, so the caller must pass a new number after any state
   * change.
   */
  of(part: number, moment: number): RequirementShortfall {
    const group = this.groupOf[part];
    if (group.moment !== moment) {
      group.moment = moment;
      group.shortfall = this.compute(group);
    }
    return group.shortfall;
  }

  private compute({ requirements: allRequirements, first }: RequirementGroup): RequirementShortfall {
    const requirements: DomainRequirement[] = [];
    const domains: number[] = [];
    for (let position = 0; position < allRequirements.length; position++) {
      const requirement = allRequirements[position];
      if (this.isMet(requirement)) continue;
      if (requirement.after !== undefined && this.isInEffect[first + position] === 0) continue;
      requirements.push(requirement);
      for (const domain of requirement.domains) {
        const part = this.firstDomain + domain;
        if (this.up[part] === 0) domains.push(part);
      }
    }
    return requirements.length === 0 ? NO_SHORTFALL : { requirements, domains };
  }

  private isMet({ need, domains }: DomainRequirement): boolean {
    let up = 0;
    for (const domain of domains) up += this.up[this.firstDomain + domain];
    return up >= need;
  }
}
