/** Compiles the hosts of a cluster: their names, locations, capacity and failure processes. */
import { fixed } from "../../kernel/distributions.ts";
import type { DomainRequirement } from "../../model/domains.ts";
import type { Host } from "../../model/hosts.ts";
import type { KeyPath } from "../paths.ts";
import type { ClusterSpec } from "../schema/clusters.ts";
import type { HostGroupSpec } from "../schema/hosts.ts";
import type { Compilation } from "./compilation.ts";
import { isWitnessGroup, selectControllerHosts } from "./controllers.ts";
import { declaredItemCount, hostKey } from "./counts.ts";
import {
  dedupeRequirements,
  enclosingLocationIndexes,
  inheritedRequirementsOf,
  locationRequirement,
  requirementsForNeeds,
} from "./dependencies.ts";
import { withAncestorDomains } from "./domains/domain-graph.ts";
import { interSiteLinkRequirements } from "./domains/links.ts";
import { checkSingleLocation } from "./domains/several-locations.ts";
import { addFailureProcesses } from "./failures/processes.ts";
import { expandHostOrDomainGroup, type HostOrDomainMember } from "./members.ts";
import { type BackingInstance, backingInstancesOf } from "./nesting.ts";
import { isStorageArray } from "./stores.ts";

/** Adds the hosts of a cluster, registers their names and returns their indices. */
export function addHosts(
  compilation: Compilation,
  clusterName: string,
  cluster: ClusterSpec,
): readonly number[] {
  const { hosts, names, clusters, perHostDomains } = compilation;
  const path = ["clusters", clusterName, "hosts"];
  const taken = new Set<string>();
  const expanded = Object.entries(cluster.hosts).map(([group, stated]) => {
    const at = [...path, group];
    const spec = isWitnessGroup(cluster, group) ? { ...stated, reserved: undefined, disk: 0 } : stated;
    const backingInstances = spec.instances && backingInstancesOf(compilation, spec.instances);
    compilation.limits.take("hosts", backingInstances?.length ?? 0, at);
    const members = expandHostOrDomainGroup(
      backingInstances?.length ?? declaredItemCount(compilation.scenario, spec),
      spec.in,
      (number) => `${group}-${String(number).padStart(2, "0")}`,
    );
    return { group, spec, at, backingInstances, members };
  });
  // The hosts that take the cluster's location are spread over it as one group.
  const pooled = expanded.flatMap(({ spec, members }) =>
    cluster.hostsIn !== undefined && spec.in?.distributed === cluster.hostsIn ? members : [],
  );
  const positions = new Map(pooled.map((member, index) => [member, { ...member, index, of: pooled.length }]));
  const groups = expanded.map(({ group, spec, at, backingInstances, members }) => {
    if (spec.count !== undefined && spec.in?.explicit !== undefined && spec.count !== members.length)
      compilation.report(
        [...at, "count"],
        `"count" is ${spec.count}, but "in" lists ${members.length} hosts; correct or remove "count"`,
      );
    const indices = members.map((member, i) => {
      const name = `${clusterName}/${member.name}`;
      if (taken.has(name))
        compilation.report(at, `two hosts would be named ${JSON.stringify(member.name)}; rename one`, true);
      taken.add(name);
      const perHost = perHostDomains.get(hostKey(clusterName, group, i)) ?? [];
      const requirements = requirementsOf(
        compilation,
        cluster,
        spec,
        positions.get(member) ?? member,
        perHost,
      );
      const host = makeHost(compilation, spec, backingInstances?.[i], at);
      const index = hosts.push({ name, cluster: clusters.length, ...host, requirements }) - 1;
      addFailureProcesses(compilation, "host", index, "host", spec, at);
      return index;
    });
    checkSingleLocation(
      compilation,
      indices.map((host) => hosts[host]),
      at,
    );
    return { name: `${clusterName}/${group}`, indices };
  });
  const clusterHosts = groups.flatMap(({ indices }) => indices);
  if (groups.length > 0 && Object.keys(cluster.hosts).every((group) => isWitnessGroup(cluster, group)))
    compilation.report(path, "all hosts are witnesses; add hosts that can run instances");
  if (groups.length === 0) compilation.report(path, "a cluster needs at least one host");
  if (clusterHosts.length > 0 && clusterHosts.every((host) => hosts[host].joins !== undefined))
    compilation.report(path, "all hosts join later; at least one must be present from the start");
  const oldest = clusterHosts.reduce(
    (least, host) => Math.min(least, hosts[host].cpuClass),
    Number.POSITIVE_INFINITY,
  );
  if (cluster.evc) for (const host of clusterHosts) hosts[host] = { ...hosts[host], cpuClass: oldest };

  for (const host of clusterHosts) names.add("host", hosts[host].name, [host]);
  for (const { name, indices } of groups) names.add("host", name, indices);
  names.add("host", clusterName, clusterHosts, clusters.length);
  addStoppedVms(compilation, clusterName, cluster);
  const initialHosts = clusterHosts.filter((host) => hosts[host].joins === undefined);
  const controllers = selectControllerHosts(compilation, clusterName, cluster, initialHosts);
  if (controllers.length > 0) names.add("host", `${clusterName}/controllers`, controllers);
  return clusterHosts;
}

function addStoppedVms(
  { names, hosts }: Compilation,
  cluster: string,
  { stopped = {}, overcommit }: ClusterSpec,
): void {
  for (const [name, sizes] of Object.entries(stopped)) {
    const path = ["clusters", cluster, "stopped", name];
    const vms = sizes.map(({ cpu = 0, memory = 0 }) => ({
      cpu,
      memory,
      reservedCpu: cpu / overcommit.cpu,
      reservedMemory: memory / overcommit.memory,
    }));
    for (const host of names.find({ name: `${cluster}/${name}`, path }, ["host"], "host")?.indices ?? [])
      hosts[host] = { ...hosts[host], stopped: [...(hosts[host].stopped ?? []), ...vms] };
  }
}

/**
 * Returns what one host depends on: the locations that contain it (such as its rack), their own dependencies,
 * the cluster's storage array and the domains listed under the scenario key `needs`. `perHost` lists the
 * domains that belong to this host alone, such as power supplies.
 */
function requirementsOf(
  compilation: Compilation,
  { storage }: ClusterSpec,
  spec: HostGroupSpec,
  member: HostOrDomainMember,
  perHost: readonly number[],
): Host["requirements"] {
  const inside = enclosingLocationIndexes(compilation, spec.in, member, true);
  const places = withAncestorDomains(compilation, inside);
  const array = isStorageArray(storage, compilation.names)
    ? [{ names: [storage.name], path: storage.path }]
    : [];
  const combined = [
    ...inside.map((domain) => locationRequirement(compilation, domain)),
    ...inheritedRequirementsOf(compilation, places),
    ...requirementsForNeeds(compilation, [...array, ...(spec.needs ?? [])], places, perHost),
  ];
  const kept = dedupeRequirements(combined);
  return [
    ...kept,
    ...storageNetworkRequirements(compilation, kept),
    ...interSiteLinkRequirements(compilation, kept),
  ];
}

/**
 * Returns the extra requirements of a host whose storage array is reached over networks: its storage stalls
 * when it loses either its own network or the array's.
 */
function storageNetworkRequirements(
  { arrayNetworks }: Compilation,
  needs: readonly DomainRequirement[],
): DomainRequirement[] {
  const networks = needs.flatMap(({ domains }) =>
    domains.flatMap((domain) => arrayNetworks.get(domain) ?? []),
  );
  if (networks.length === 0) return [];
  const hostNetworks = needs.filter(({ effect }) => effect === "cut-off");
  return dedupeRequirements([...hostNetworks, ...networks]).map((network) => ({
    ...network,
    effect: "stall",
  }));
}

type HostProperties = Omit<Host, "name" | "cluster" | "requirements">;

function makeHost(
  compilation: Compilation,
  spec: HostGroupSpec,
  backing: BackingInstance | undefined,
  path: KeyPath,
): HostProperties {
  const { joins, start, hugePages, reserved } = spec;
  const size = { cpu: spec.cpu ?? backing?.cpu ?? 0, memory: spec.memory ?? backing?.memory ?? 0 };
  for (const kind of ["cpu", "memory"] as const) {
    if (backing !== undefined && size[kind] > backing[kind])
      compilation.report([...path, kind], "a nested host cannot be larger than the instance that it runs on");
    if (size[kind] <= (reserved?.[kind] ?? 0)) {
      const remedy = `raise "${kind}", or lower "reserved.${kind}", which may be a default of the platform`;
      compilation.report([...path, kind], `"reserved" leaves no ${kind} for instances; ${remedy}`);
    }
  }
  const memory = size.memory - (reserved?.memory ?? 0);
  if (hugePages > Math.max(memory, 0))
    compilation.report(
      [...path, "hugePages"],
      '"hugePages" exceeds the memory that is available to instances',
    );
  if (backing !== undefined && joins !== undefined)
    compilation.report([...path, "joins"], 'a nested host cannot join later; remove "joins"');
  return {
    cores: size.cpu - (reserved?.cpu ?? 0),
    memory,
    size: { threads: size.cpu * (spec.threadsPerCore ?? 1), memory: size.memory },
    ...((reserved?.cpu || reserved?.memory) && {
      reserved: { cores: reserved.cpu ?? 0, memory: reserved.memory ?? 0 },
    }),
    numaNodes: spec.numa,
    hugePages,
    bandwidth: spec.network,
    cpuClass: spec.generation,
    boot: start ?? backing?.start ?? fixed(0),
    ...(joins !== undefined && { joins }),
    ...(spec.disk !== undefined && { disk: spec.disk }),
    ...(backing !== undefined && { nestedIn: backing.instance }),
  };
}
