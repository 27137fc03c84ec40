/**
 * Defines the hazards that several changes share. A hazard is an event that a change can make worse, such as
 * an outage of the management network.
 */
import type { HazardScript } from "./entry.ts";
import type { CatalogDesignView, SiteCluster } from "./site.ts";

/** The default limit on the number of components for which a hazard is simulated. */
const EXAMPLES_MAX = 4;

/** Returns up to `most` evenly spaced items. */
export function pickEvenlySpaced<T>(items: readonly T[], most = EXAMPLES_MAX): T[] {
  const count = Math.min(items.length, most);
  return Array.from({ length: count }, (_, i) => items[Math.floor((i * items.length) / count)]);
}

/**
 * Returns a hazard that strikes one of the smallest locations of `cluster`, such as a rack. If the cluster
 * does not span several locations, it strikes a host.
 */
export function hostOrLocationHazard(
  cluster: SiteCluster,
  what: string,
  effect: string,
  minutes: number,
): HazardScript {
  const smallest = cluster.locations.at(-1);
  const names =
    smallest?.places.map(({ name }) => name) ?? cluster.hostNames.map((host) => `${cluster.name}/${host}`);
  const subject = smallest?.level ?? (cluster.kubernetes ? "node" : "host");
  return {
    event: `a ${subject} ${what} for ${minutes} min`,
    lines: pickEvenlySpaced(names).map((fail) => ({ fail, effect, for: `${minutes}m` })),
  };
}

/**
 * Returns a hazard in which only the management network fails, which automatic recovery mistakes for a host
 * failure. Returns undefined if the scenario already models such failures for the cluster. The duration is an
 * assumption.
 */
export function managementOutageHazard(
  { model }: CatalogDesignView,
  cluster: SiteCluster,
  minutes = 20,
): HazardScript | undefined {
  const hosts = new Set([...cluster.hosts, ...(cluster.below?.hosts ?? [])]);
  const ofDomains = [...hosts].flatMap((host) => model.hosts[host].requirements);
  const ofHosts = model.processes.filter(({ owner, subject }) => owner === "host" && hosts.has(subject));
  if ([...ofDomains, ...ofHosts].some(({ effect }) => effect === "isolate")) return undefined;
  return hostOrLocationHazard(cluster, "loses only its management network", "isolated", minutes);
}
