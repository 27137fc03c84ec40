/**
 * Chooses controller hosts as an installer would, for a cluster that names none. The choice follows from the
 * site's structure. Host names only break ties between equivalent hosts, and the order of the hosts has no
 * effect.
 */
import { mean } from "../../kernel/distributions.ts";
import type { ClusterSpec } from "../schema/clusters.ts";
import type { Compilation } from "./compilation.ts";
import { locationsOf, withAncestorDomains } from "./domains/domain-graph.ts";

interface ControllerCandidate {
  readonly host: number;
  /** The failure domains that the host is in or depends on, except its own parts, such as power supplies. */
  readonly domains: readonly number[];
  /** The domains that the host is located in. */
  readonly locations: readonly number[];
  /**
   * The tie-breaking criteria for hosts that share equally many domains with the controllers chosen so far.
   * They are compared in order, and lower values win.
   */
  readonly preference: readonly number[];
}

/**
 * Chooses `count` controllers from `hosts`, and returns their indexes in ascending order. Each choice is the
 * host that shares the fewest locations, and then the fewest other domains, with the controllers already
 * chosen. Ties go to the host with the fewest assigned instances, then the least memory and fewest cores,
 * then the lowest failure rate, and then the most hosts in its domains.
 */
export function chooseDefaultControllerHosts(
  compilation: Compilation,
  cluster: string,
  spec: ClusterSpec,
  hosts: readonly number[],
  count: number,
): number[] {
  const candidates = candidatesOf(compilation, cluster, spec, hosts, count);
  const controllersIn = new Int32Array(compilation.domains.length);
  const controllersAt = new Int32Array(compilation.domains.length);
  const keyOf = ({ locations, domains, preference }: ControllerCandidate): number[] => [
    locations.reduce((sum, domain) => sum + controllersAt[domain], 0),
    domains.reduce((sum, domain) => sum + controllersIn[domain], 0),
    ...preference,
  ];
  const chosen: number[] = [];
  while (chosen.length < count) {
    const keys = candidates.map(keyOf);
    const best = keys.reduce((least, key, i) => (compareKeys(key, keys[least]) < 0 ? i : least), 0);
    const [{ host, domains, locations }] = candidates.splice(best, 1);
    chosen.push(host);
    for (const domain of domains) controllersIn[domain]++;
    for (const domain of locations) controllersAt[domain]++;
  }
  return chosen.sort((a, b) => a - b);
}

/**
 * Returns a controller candidate for each of `hosts`. Among equivalent candidates, the one listed first is
 * chosen.
 */
function candidatesOf(
  compilation: Compilation,
  cluster: string,
  spec: ClusterSpec,
  hosts: readonly number[],
  count: number,
): ControllerCandidate[] {
  const ownParts = new Set([...compilation.perHostDomains.values()].flat());
  const ordered = withEvenlySpacedFirst(compilation, hosts, count);
  const domainsOf = ordered.map((host) => {
    const direct = compilation.hosts[host].requirements.flatMap(({ domains }) => domains);
    return withAncestorDomains(compilation, direct).filter((domain) => !ownParts.has(domain));
  });
  const hostsIn = new Int32Array(compilation.domains.length);
  for (const domains of domainsOf) for (const domain of domains) hostsIn[domain]++;
  const assigned = assignedInstances(compilation, cluster, spec);
  const [hostRates, domainRates] = [failureRates(compilation, "host"), failureRates(compilation, "domain")];
  return ordered.map((host, i) => {
    const { memory, cores, cpuClass, hugePages, numaNodes, bandwidth, boot } = compilation.hosts[host];
    const domains = domainsOf[i];
    const total = (amounts: ArrayLike<number>) => domains.reduce((sum, domain) => sum + amounts[domain], 0);
    const hardware = [memory, cores, hostRates[host], cpuClass, hugePages, numaNodes, bandwidth, mean(boot)];
    const location = [-total(hostsIn), total(domainRates), domains.length, ...domains];
    const locations = locationsOf(compilation.domains, compilation.hosts[host].requirements);
    return { host, domains, locations, preference: [assigned[host], ...hardware, ...location] };
  });
}

/**
 * Sorts `members` by host name, or by backing VM if they are nested hosts. Then moves `count` evenly spaced
 * hosts to the front. In a cluster of identical hosts, scripts written for earlier releases expect these
 * hosts to be the controllers.
 */
function withEvenlySpacedFirst({ hosts }: Compilation, members: readonly number[], count: number): number[] {
  const sorted = members.toSorted((a, b) => {
    const [x, y] = [hosts[a], hosts[b]];
    const byVm = (x.nestedIn ?? -1) - (y.nestedIn ?? -1);
    return byVm || x.name.length - y.name.length || (x.name < y.name ? -1 : 1);
  });
  const spaced = Array.from({ length: count }, (_, i) => sorted[Math.floor((i * sorted.length) / count)]);
  return [...new Set([...spaced, ...sorted])];
}

/**
 * Returns, for each host, the number of instances that the scenario key `in` assigns to it. Instances
 * assigned to a host group are divided evenly among its hosts.
 */
function assignedInstances({ names, hosts }: Compilation, cluster: string, spec: ClusterSpec): Float64Array {
  const assigned = new Float64Array(hosts.length);
  for (const { in: places, count } of Object.values(spec.instances ?? {})) {
    const only = (places?.only ?? []).map((place) => ({ place, count }));
    for (const { place, count: instances } of [...only, ...(places?.begin ?? [])]) {
      const matched = names.indicesOf(`${cluster}/${place.name.replace(`${cluster}/`, "")}`, ["host"]);
      for (const host of matched) assigned[host] += instances / matched.length;
    }
  }
  return assigned;
}

/** Returns the failures per second of each host or each domain. */
function failureRates({ processes, hosts, domains }: Compilation, kind: "host" | "domain"): Float64Array {
  const rates = new Float64Array(kind === "host" ? hosts.length : domains.length);
  for (const { owner, subject, lifetime } of processes)
    if (owner === kind) rates[subject] += 1 / mean(lifetime);
  return rates;
}

function compareKeys(a: readonly number[], b: readonly number[]): number {
  const first = a.findIndex((value, i) => value !== b[i]);
  return first < 0 ? 0 : a[first] - b[first];
}
