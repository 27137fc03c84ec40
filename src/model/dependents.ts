/**
 * The reverse dependency graph: which hosts and domains require each failure domain, and how far the effect
 * of its failure propagates.
 */
import type { Domain, Requirement } from "./domains.ts";
import type { Host } from "./hosts.ts";

/** A requirement, together with the host or domain that has it. */
export interface Dependent {
  readonly owner: "host" | "domain";
  readonly subject: number;
  /** The index of `requirement` among the requirements of its host or domain. */
  readonly position: number;
  readonly requirement: Requirement;
}

/** Returns, for each domain, the requirements of hosts and other domains that refer to it. */
export function dependentsOf(domains: readonly Domain[], hosts: readonly Host[]): Dependent[][] {
  const dependents: Dependent[][] = domains.map(() => []);
  const add = (owner: Dependent["owner"], { requirements }: Domain | Host, subject: number): void => {
    for (const [position, requirement] of requirements.entries()) {
      const dependent = { owner, subject, position, requirement };
      for (const domain of requirement.domains) dependents[domain].push(dependent);
    }
  };
  for (const [subject, domain] of domains.entries()) add("domain", domain, subject);
  for (const [subject, host] of hosts.entries()) add("host", host, subject);
  return dependents;
}

/**
 * Returns whether the effect of the failure of `failed` propagates through a requirement on `affected`, which
 * is either `failed` itself or a domain that the effect has already reached. The effect of a location stays
 * inside that location: a host elsewhere that needs an array there only loses the array.
 */
export function passesEffect(failed: Domain, affected: Domain, { isIn }: Requirement): boolean {
  return failed.isPlace !== true || affected.isPlace === true || isIn === true;
}
