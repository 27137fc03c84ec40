/** Finds the hosts that depend on each failure domain. */
import type { Model } from "./model.ts";

/**
 * Returns, for each domain, the hosts that depend on it, in ascending order. Indirect and redundant
 * dependencies count. The function follows each host's own dependencies, because testing every host for every
 * domain takes quadratic time if each host has domains of its own, such as power supplies.
 */
export function dependentHostsByDomain({ hosts, domains }: Pick<Model, "hosts" | "domains">): number[][] {
  const dependents = domains.map((): number[] => []);
  for (const [host, { requirements }] of hosts.entries()) {
    const pending = [...requirements];
    for (let next = pending.pop(); next !== undefined; next = pending.pop())
      for (const domain of next.domains) {
        if (dependents[domain].at(-1) === host) continue;
        dependents[domain].push(host);
        pending.push(...domains[domain].requirements);
      }
  }
  return dependents;
}
