/** The hosts of one cluster: names, places, capacity, failures. */
import { fixed } from "../../kernel/distributions.ts";
import type { Requirement } from "../../model/domains.ts";
import type { Host } from "../../model/hosts.ts";
import type { Path } from "../paths.ts";
import type { Cluster } from "../schema/clusters.ts";
import type { Hosts } from "../schema/hosts.ts";
import type { Compilation } from "./compilation.ts";
import { controllersOf } from "./controllers.ts";
import { around, lastWord, needsOf, needsOfPlaces, placesOf, standingIn } from "./domains.ts";
import { type Member, membersOf } from "./members.ts";
import { type Nest, nestsOf } from "./nesting.ts";
import { hostKey, numberOf } from "./per.ts";
import { addProcesses } from "./processes.ts";
import { isArray } from "./stores.ts";

/** Adds the hosts of a cluster and their names; returns their indices. */
export function addHosts(compilation: Compilation, clusterName: string, cluster: Cluster): readonly number[] {
  const { hosts, names, clusters, ownDomains } = compilation;
  const path = ["clusters", clusterName, "hosts"];
  const taken = new Set<string>();
  const groups = Object.entries(cluster.hosts).map(([group, given]) => {
    const at = [...path, group];
    const inner = given.instances && nestsOf(compilation, given.instances);
    compilation.limits.take("hosts", inner?.length ?? 0, at);
    const members = membersOf(
      inner?.length ?? numberOf(compilation.scenario, given),
      given.in,
      (number) => `${group}-${String(number).padStart(2, "0")}`,
    );
    if (given.count !== undefined && given.in?.told !== undefined && given.count !== members.length)
      compilation.report(
        [...at, "count"],
        `"count" is ${given.count}, but "in" lists ${members.length} hosts; correct or remove "count"`,
      );
    const indices = members.map((member, i) => {
      const name = `${clusterName}/${member.name}`;
      if (taken.has(name))
        compilation.report(at, `two hosts would be named ${JSON.stringify(member.name)}; rename one`, true);
      taken.add(name);
      const own = ownDomains.get(hostKey(clusterName, group, i)) ?? [];
      const requirements = requirementsOf(compilation, cluster, given, member, own);
      const host = makeHost(compilation, given, inner?.[i], at);
      const index = hosts.push({ name, cluster: clusters.length, ...host, requirements }) - 1;
      addProcesses(compilation, "host", index, "host", given, at);
      return index;
    });
    return { name: `${clusterName}/${group}`, indices };
  });
  const all = groups.flatMap(({ indices }) => indices);
  if (groups.length === 0) compilation.report(path, "a cluster needs at least one host");
  if (all.length > 0 && all.every((host) => hosts[host].joins !== undefined))
    compilation.report(path, "all hosts join later; at least one must be present from the start");
  const oldest = all.reduce((least, host) => Math.min(least, hosts[host].cpuClass), Number.POSITIVE_INFINITY);
  if (cluster.evc) for (const host of all) hosts[host] = { ...hosts[host], cpuClass: oldest };

  for (const host of all) names.add("host", hosts[host].name, [host]);
  for (const { name, indices } of groups) names.add("host", name, indices);
  names.add("host", clusterName, all, clusters.length);
  const fromTheBeginning = all.filter((host) => hosts[host].joins === undefined);
  const controllers = controllersOf(names, clusterName, cluster, fromTheBeginning);
  if (controllers.length > 0) names.add("host", `${clusterName}/controllers`, controllers);
  return all;
}

/** `own`: domains it has of its own. The places a host is in, what these need, the array of the cluster, and what the host needs itself. */
function requirementsOf(
  compilation: Compilation,
  { storage }: Cluster,
  given: Hosts,
  member: Member,
  own: readonly number[],
): Host["requirements"] {
  const inside = placesOf(compilation, given.in, member, true);
  const places = around(compilation, inside);
  const array = isArray(storage, compilation.names) ? [{ names: [storage.name], path: storage.path }] : [];
  const all = [
    ...inside.map((domain) => standingIn(compilation, domain)),
    ...needsOfPlaces(compilation, places),
    ...needsOf(compilation, [...array, ...(given.needs ?? [])], places, own),
  ];
  const kept = lastWord(all);
  return [...kept, ...withoutNetwork(compilation, kept)];
}

/** Whoever has no network, or not that of an array, is without the array, where it is reached over networks. */
function withoutNetwork({ reachedOver }: Compilation, needs: readonly Requirement[]): Requirement[] {
  const networks = needs.flatMap(({ domains }) => domains.flatMap((domain) => reachedOver.get(domain) ?? []));
  if (networks.length === 0) return [];
  const own = needs.filter(({ effect }) => effect === "cut-off");
  return lastWord([...own, ...networks]).map((one) => ({ ...one, effect: "stall" }));
}

type Made = Omit<Host, "name" | "cluster" | "requirements">;

function makeHost(compilation: Compilation, given: Hosts, nest: Nest | undefined, path: Path): Made {
  const { joins, start, hugePages, reserved } = given;
  const size = { cpu: given.cpu ?? nest?.cpu ?? 0, memory: given.memory ?? nest?.memory ?? 0 };
  for (const kind of ["cpu", "memory"] as const) {
    if (nest !== undefined && size[kind] > nest[kind])
      compilation.report([...path, kind], "a nested host cannot be larger than the instance that it runs on");
    if (size[kind] <= (reserved?.[kind] ?? 0))
      compilation.report([...path, kind], `"reserved" leaves no ${kind} for instances`);
  }
  const memory = size.memory - (reserved?.memory ?? 0);
  if (hugePages > Math.max(memory, 0))
    compilation.report(
      [...path, "hugePages"],
      '"hugePages" exceeds the memory that is available to instances',
    );
  if (nest !== undefined && joins !== undefined)
    compilation.report([...path, "joins"], 'a nested host cannot join later; remove "joins"');
  return {
    cores: size.cpu - (reserved?.cpu ?? 0),
    memory,
    numaNodes: given.numa,
    hugePages,
    bandwidth: given.network,
    cpuClass: given.generation,
    boot: start ?? nest?.start ?? fixed(0),
    ...(joins !== undefined && { joins }),
    ...(nest !== undefined && { nestedIn: nest.instance }),
  };
}
