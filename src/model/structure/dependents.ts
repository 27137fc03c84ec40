/**
 * The reverse dependency graph: which hosts and failure domains depend on each failure domain, and how far
 * the effect of a domain's failure propagates.
 */
import type { Domain, DomainRequirement } from "../domains.ts";
import type { Host } from "../hosts.ts";

/**
 * A k-of-n dependency on failure domains (a `DomainRequirement`), together with the host or domain that has
 * this dependency.
 */
export interface RequirementWithDependent {
  readonly owner: "host" | "domain";
  readonly subject: number;
  /** The index of `requirement` in the dependent host's or domain's list of requirements. */
  readonly position: number;
  readonly requirement: DomainRequirement;
}

/**
 * Returns, for each failure domain, the requirements through which hosts and other domains depend on that
 * domain.
 */
export function dependentRequirementsByDomain(
  domains: readonly Domain[],
  hosts: readonly Host[],
): RequirementWithDependent[][] {
  const dependents: RequirementWithDependent[][] = domains.map(() => []);
  const add = (
    owner: RequirementWithDependent["owner"],
    { requirements }: Domain | Host,
    subject: number,
  ): void => {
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
 * Returns whether a failure's effect, such as loss of power, passes from the domain `affected` to something
 * that depends on it. `failed` is the domain where the failure began, and may be `affected` itself. For
 * example, a room (`failed`) loses power, and so does a storage array in it (`affected`). For a host in
 * another room that uses the array, the result is false. That host loses its storage, but not its power.
 */
export function propagatesFailureEffect(
  failed: Domain,
  affected: Domain,
  { isIn }: DomainRequirement,
): boolean {
  return failed.isPlace !== true || affected.isPlace === true || isIn === true;
}
