/** The dependency graph read from a domain outwards: what requires it, and how far the effect of its failure passes. */
import type { Domain, Requirement } from "./domains.ts";
import type { Host } from "./hosts.ts";

/** One requirement of a host or domain. */
export interface Dependent {
  readonly owner: "host" | "domain";
  readonly subject: number;
  /** Index into the requirements of the owner. */
  readonly position: number;
  readonly requirement: Requirement;
}

/** For each domain, the requirements that name it. */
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
 * Whether the effect with which `failed` fails passes through a requirement on `affected`, which is that domain or one that
 * the effect has reached. The effect of a place stays inside it: a host elsewhere that needs its array only loses the array.
 */
export function passesEffect(failed: Domain, affected: Domain, { isIn }: Requirement): boolean {
  return failed.isPlace !== true || affected.isPlace === true || isIn === true;
}
