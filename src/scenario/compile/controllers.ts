/** Chooses the hosts that run a platform's control plane, and decides whether they also run instances. */
import type { ClusterSpec } from "../schema/clusters.ts";
import type { Compilation } from "./compilation.ts";
import { chooseDefaultControllerHosts } from "./controller-choice.ts";
import type { ScenarioNameTable } from "./names.ts";

/** The number of controller hosts in a cluster that names no controller group. */
const CONTROLLERS = 3;

/**
 * The minimum number of other hosts that a cluster needs for automatically chosen controller hosts to be
 * dedicated (run no instances). OpenShift's manual requires either at least two compute machines or none.
 * With none, the control plane runs all workloads.
 */
const OTHER_HOSTS_MIN = 2;

/**
 * Matches the names of host groups that run the control plane, such as `controllers`, `control-plane` or
 * `master`.
 */
export const CONTROLLER_GROUP_NAME = /(^|[^a-z])(control|controllers?|masters?)([^a-z]|$)/i;

/**
 * Selects the controller hosts of a cluster: the host groups that are named as controllers, or else up to
 * three of `hosts` in separate failure domains. `hosts` are the hosts that are present from the start.
 * Returns an empty list if the platform has no controllers or the cluster specifies another management plane.
 */
export function selectControllerHosts(
  compilation: Compilation,
  cluster: string,
  spec: ClusterSpec,
  hosts: readonly number[],
): readonly number[] {
  if (!spec.isSelfManaged || spec.on.management?.controllers === undefined) return [];
  const named = controllerGroupNames(spec).flatMap((group) =>
    compilation.names.indicesOf(`${cluster}/${group}`, ["host"]),
  );
  const witnesses = votingOnlyHosts(compilation.names, cluster, spec);
  if (named.length > 0) return [...new Set([...named, ...witnesses])];
  const others = hosts.filter((host) => !witnesses.includes(host));
  const count = Math.min(CONTROLLERS - witnesses.length, others.length);
  return [...chooseDefaultControllerHosts(compilation, cluster, spec, others, count), ...witnesses];
}

/** Returns whether the hosts of `group` only vote. Harvester calls such a node a witness. */
export function isWitnessGroup({ hosts, on }: ClusterSpec, group: string): boolean {
  return hosts[group].witness ?? (group === "witness" && on.name === "harvester");
}

export function votingOnlyHosts(names: ScenarioNameTable, cluster: string, spec: ClusterSpec): number[] {
  return Object.keys(spec.hosts).flatMap((group) =>
    isWitnessGroup(spec, group) ? names.indicesOf(`${cluster}/${group}`, ["host"]) : [],
  );
}

/**
 * Returns the hosts that run the control plane of `cluster`. If the scenario defines its own management
 * plane, these are the host groups that are named as controllers.
 */
export function controllerHosts(
  names: ScenarioNameTable,
  cluster: string,
  spec: ClusterSpec,
): readonly number[] {
  const hasControllers = spec.on.management?.controllers !== undefined && spec.management !== "none";
  const groups = spec.isSelfManaged || !hasControllers ? ["controllers"] : controllerGroupNames(spec);
  return groups.flatMap((group) => names.indicesOf(`${cluster}/${group}`, ["host"]));
}

/**
 * Returns whether the controller hosts are dedicated, which means that they run no instances. They are not
 * dedicated if the cluster has too few other hosts.
 */
export function areControllersDedicated(spec: ClusterSpec, controllers: number, hosts: number): boolean {
  const { on, isSelfManaged } = spec;
  const minOthers = controllerGroupNames(spec).length > 0 ? 1 : OTHER_HOSTS_MIN;
  return isSelfManaged && on.management?.controllers === "apart" && hosts - controllers >= minOthers;
}

/**
 * Returns the names of the host groups that act as controllers: the group `controllers` if it exists, and
 * otherwise every group whose name contains a word such as "control" or "master".
 */
export function controllerGroupNames({ hosts }: ClusterSpec): string[] {
  return Object.hasOwn(hosts, "controllers")
    ? ["controllers"]
    : Object.keys(hosts).filter((group) => CONTROLLER_GROUP_NAME.test(group));
}
