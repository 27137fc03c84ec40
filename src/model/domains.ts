/** Failure domains: the locations and shared equipment that hosts and other domains depend on. */
import type { Distribution } from "../kernel/distributions.ts";
import type { FailureEffect, SlowedHostCapacity } from "./effects.ts";
import type { ComponentRef, ServiceRequirement } from "./services.ts";

/**
 * A k-of-n dependency of a host or failure domain: unless at least `need` of `domains` are up, the dependent
 * component suffers `effect`, such as losing power or its network.
 */
export interface DomainRequirement {
  readonly effect: FailureEffect;
  readonly need: number;
  readonly domains: readonly number[];
  /**
   * Set if the component that has this dependency is located in the failure domain, as a host is in a rack.
   * Unset if it merely depends on the domain, as on a power feed.
   */
  readonly isIn?: true;
  /**
   * The ride-through time, such as a UPS provides: how long the requirement may be unmet before the dependent
   * component is affected, in seconds. By default, the component is affected immediately.
   */
  readonly after?: Distribution;
  /**
   * The batteries that provide the ride-through time (`after`), as indexes of failure domains. The
   * ride-through ends early if all of them have failed.
   */
  readonly batteries?: readonly number[];
  /**
   * Set if a host that loses this dependency, such as its power supply, first shuts its instances down
   * gracefully.
   */
  readonly inOrder?: true;
  /**
   * Set if the ride-through time is a shutdown timer that keeps running when the dependency returns. The
   * component is then power-cycled when the timer expires.
   */
  readonly isIrrevocable?: true;
  /**
   * The time to recharge the battery or other ride-through reserve, as a multiple of the time for which the
   * reserve was used. By default, it recharges instantly.
   */
  readonly recharge?: number;
  /** The severity of the slowdown, if `effect` is "slow". */
  readonly slow?: SlowedHostCapacity;
}

/** A failure domain: a site, room, rack, switch, power feed, array or other shared dependency. */
export interface Domain {
  readonly name: string;
  /** The kind of domain, such as "rack", "feed" or "software". */
  readonly level: string;
  /**
   * Set if the domain is a location, such as a site, room or rack, rather than equipment that serves hosts.
   */
  readonly isPlace?: true;
  readonly effect: FailureEffect;
  /**
   * For a link, the two locations that it joins. The locations are partitioned while all links between them
   * are down.
   */
  readonly between?: readonly [number, number];
  /** For a link whose failures only slow it, the fraction of its bandwidth that remains. */
  readonly slowsTo?: number;
  /**
   * The time that the domain takes to start once its requirements are met again, in seconds. By default, it
   * starts instantly.
   */
  readonly start?: Distribution;
  /**
   * The domain's dependencies on other failure domains. The domain is down while any of these dependencies is
   * unmet.
   */
  readonly requirements: readonly DomainRequirement[];
  /**
   * The hosts, VMs or pods that provide an array or a witness, such as an NFS server. The domain is down
   * while any of these requirements is unmet.
   */
  readonly backedBy?: readonly ServiceRequirement[];
}

/** Returns the hosts and instances that back any of `domains`. */
export function domainServersOf(domains: readonly Domain[]): ComponentRef[] {
  return domains.flatMap(({ backedBy = [] }) => backedBy.flatMap(({ parts }) => parts));
}

/**
 * The kind of domain that represents a cluster's storage software, either of a replicated datastore or of
 * shared storage that the scenario does not name.
 */
export const STORAGE_SOFTWARE_DOMAIN_KIND = "datastore-software";

/**
 * The kind of domain that stands for several others: the arrays and networks that one disk needs, or a
 * location with its supplies. It has no failures of its own.
 */
export const COMPOSITE_DOMAIN_KIND = "composite";

/** Returns whether a domain stands for software, such as a control plane, and not for equipment. */
export function isSoftwareDomain({ level }: Domain): boolean {
  return level === "software" || level === STORAGE_SOFTWARE_DOMAIN_KIND;
}

/** Returns the name of the array that is assumed to hold the undescribed shared storage of `cluster`. */
export function assumedArrayName(cluster: string): string {
  return `${cluster}-assumed-array`;
}

export function isAssumedArray({ name, level }: Domain): boolean {
  return level === "array" && name.endsWith(assumedArrayName(""));
}
