/** Hosts that carry a platform's own control plane, and whether they take instances besides. */
import type { Cluster } from "../schema/clusters.ts";
import type { Names } from "./names.ts";

/** Of a cluster that names none. */
const CONTROLLERS = 3;

/**
 * Hosts beside them without which there is no use in keeping instances off the controllers. OpenShift's manual: two compute
 * machines at least, or none, and then the control plane runs all.
 */
const LEAST_OTHERS = 2;

/** A group of hosts by such a name carries the control plane: `controllers`, `control-plane`, `master`. */
const CALLED = /(^|[^a-z])(control|controllers?|masters?)([^a-z]|$)/i;

/**
 * The group that is called so; otherwise three of the hosts, as far apart as they are dealt out; all if there are fewer.
 * `hosts` are those of the cluster that are there from the beginning.
 */
export function controllersOf(
  names: Names,
  cluster: string,
  given: Cluster,
  hosts: readonly number[],
): readonly number[] {
  if (!given.isSelfManaged || given.on.management?.controllers === undefined) return [];
  const called = calledControllers(given).flatMap((group) =>
    names.indicesOf(`${cluster}/${group}`, ["host"]),
  );
  if (called.length > 0) return called;
  const count = Math.min(CONTROLLERS, hosts.length);
  return Array.from({ length: count }, (_, i) => hosts[Math.floor((i * hosts.length) / count)]);
}

/** Whether the controllers take no instances; those of a cluster too small to spare them do. */
export function areApart(given: Cluster, controllers: number, hosts: number): boolean {
  const { on, isSelfManaged } = given;
  const least = calledControllers(given).length > 0 ? 1 : LEAST_OTHERS;
  return isSelfManaged && on.management?.controllers === "apart" && hosts - controllers >= least;
}

/** Groups of hosts whose name says so. */
export function calledControllers({ hosts }: Cluster): string[] {
  return Object.hasOwn(hosts, "controllers")
    ? ["controllers"]
    : Object.keys(hosts).filter((group) => CALLED.test(group));
}
