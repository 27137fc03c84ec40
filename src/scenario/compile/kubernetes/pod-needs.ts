/** Compiles what pods need in order to start and to serve. */

import type { PodStartDependency, Workload } from "../../../model/kubernetes.ts";
import type { KeyPath } from "../../paths.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import type { AnyInstanceGroupSpec } from "../../schema/workloads.ts";
import type { Compilation } from "../compilation.ts";
import { instanceGroupsOf } from "../groups.ts";
import { reachableFrom } from "../reach.ts";
import { diskReleaseOf, volumeNeedsOf } from "./volume-needs.ts";

/**
 * Adds to each workload the dependencies that its pods need in order to start and to serve. Call this after
 * the services have been added.
 */
export function addPodNeeds(compilation: Compilation): void {
  const { scenario } = compilation;
  const specs = Object.keys(scenario.clusters).flatMap((cluster) =>
    instanceGroupsOf(scenario, cluster).map(({ key, spec }) => ({
      spec: spec as AnyInstanceGroupSpec,
      path: ["clusters", cluster, "instances", key],
    })),
  );
  specs.forEach(({ spec, path }, group) => {
    const { needsToStart = [], needs = [] } = spec.workload ?? {};
    const startNeeds = [
      ...needsToStart.flatMap((need) =>
        "newPods" in need
          ? need.newPods.flatMap((name) => needsOf(compilation, group, name, true))
          : needsOf(compilation, group, need, false),
      ),
      ...needs
        .flatMap((name) => agentsOf(compilation, group, name))
        .map((agent): PodStartDependency => ({ ...agent, isForServing: true })),
      ...(spec.workload ? volumeNeedsOf(compilation, group, spec.workload) : []),
    ];
    if (startNeeds.length > 0) change(compilation, group, { startNeeds });
    const diskRelease = spec.workload && diskReleaseOf(compilation, group, spec.workload);
    if (diskRelease) change(compilation, group, { diskRelease });
    if (servesItself(compilation, group))
      compilation.report(
        [...path, "needs"],
        "circular dependency: the DaemonSet needs itself, directly or indirectly",
      );
    if (needs.length > 0 || compilation.groups[group].workload?.hasShareManager)
      addBlockages(compilation, group, path);
  });
}

function servesItself({ groups, instances }: Compilation, group: number): boolean {
  const agents = (each: number): number[] =>
    (groups[each].workload?.startNeeds ?? []).flatMap(({ index, isForServing }) =>
      isForServing ? instances[index].group : [],
    );
  return [...reachableFrom(agents(group), agents)].includes(group);
}

function change({ groups }: Compilation, group: number, keys: Partial<Workload>): void {
  groups[group] = { ...groups[group], workload: { ...(groups[group].workload as Workload), ...keys } };
}

function needsOf(
  compilation: Compilation,
  group: number,
  name: NameAtPath,
  isForNewPods: boolean,
): PodStartDependency[] {
  const { names } = compilation;
  if (!names.has(name.name, ["service", "domain"]) && names.has(name.name, ["instance"]))
    return agentsOf(compilation, group, name).map((agent) => ({ ...agent, isForNewPods }));
  const found = names.find(name, ["service", "domain"], "service or domain");
  return found?.indices.map((index) => ({ kind: found.kind, index, isForNewPods })) ?? [];
}

/**
 * Returns a dependency on each pod of the DaemonSet `name`. Reports an error unless `name` is another
 * DaemonSet of the same cluster, with a pod on every node that the workload `group` may use.
 */
function agentsOf(compilation: Compilation, group: number, name: NameAtPath): PodStartDependency[] {
  const { names, groups, instances, clusters, hosts, limits } = compilation;
  const { cluster, workload } = groups[group];
  const pods = names.find(name, ["instance"], "DaemonSet")?.indices ?? [];
  const sets = [...new Set(pods.map((pod) => instances[pod].group))];
  if (
    sets.some((set) => set === group || !groups[set].workload?.isDaemon || groups[set].cluster !== cluster)
  ) {
    compilation.report(
      name.path,
      `"${name.name}" is not another DaemonSet of this cluster; depend on it through a service`,
    );
    return [];
  }
  limits.take("ties", pods.length, name.path);
  const agents = pods.map(
    (index): PodStartDependency => ({
      kind: "instance",
      index,
      isForNewPods: false,
      node: instances[index].beginsOn?.[0],
    }),
  );
  const served = new Set(agents.map(({ node }) => node));
  const unserved = clusters[cluster].hosts.find(
    (node) => workload?.allowed?.[node] !== 0 && !served.has(node),
  );
  if (pods.length > 0 && unserved !== undefined)
    compilation.report(
      name.path,
      `"${name.name}" has no pod on ${hosts[unserved].name}, where this workload may run; give both the same "in"`,
    );
  // The DaemonSet is marked as needing no Service, because pods reach the DaemonSet pod on their own node
  // directly.
  for (const set of sets) change(compilation, set, { isDirect: true });
  return agents;
}

function addBlockages(compilation: Compilation, group: number, path: KeyPath): void {
  const { names, groups, instances } = compilation;
  const cause = compilation.cause("pod dependency");
  const blockages = names.indicesOf(groups[group].name, ["instance"]).map((subject) =>
    compilation.addProcess(path, {
      name: `${instances[subject].name} lost dependency`,
      owner: "instance",
      subject,
      cause,
      scope: "process",
    }),
  );
  change(compilation, group, { blockages });
}
