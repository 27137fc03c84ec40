/**
 * Adds the platform's built-in management plane to clusters that lack the scenario key `management`. The
 * plane is added as defaults, so a scenario can override it key by key. A plane that manages several
 * clusters, as vCenter does, runs in the first of those clusters. The copies of a cluster share only the
 * plane of an earlier cluster.
 */

import { STACKED_ETCD } from "../../catalog/platforms/etcd.ts";
import { MACHINE_PLATFORMS } from "../../catalog/platforms/index.ts";
import { type DefaultTree, mergeDefaults, sourced } from "../../catalog/sourced-default.ts";
import { isMap, mapValues, type RawMap, valueAt } from "../paths.ts";

const NAME = "management-plane";

/**
 * Returns whether `service` is named `management-plane` or `*-management-plane`. The name alone identifies a
 * management plane, because users and imports use it to override the built-in service.
 */
export function isManagementPlaneName(service: string): boolean {
  return service === NAME || service.endsWith(`-${NAME}`);
}

/**
 * Returns the default scenario entries, such as a `management-plane` service, that model each cluster's
 * management plane. The argument is the parsed but unvalidated scenario.
 */
export function managementPlaneDefaults({ clusters, services }: RawMap): DefaultTree {
  const shared = new Map<string, string>();
  let defaults: DefaultTree = {};
  const kubernetesApis: Record<string, DefaultTree> = {};
  for (const [cluster, written] of Object.entries(isMap(clusters) ? clusters : {})) {
    if (!isMap(written)) continue;
    const name = isMap(written.platform) ? Object.keys(written.platform)[0] : written.platform;
    const platform = MACHINE_PLATFORMS.find((known) => known.name === name);
    const own = written.management;
    if (typeof own === "string" && hasEtcd(valueAt(services, [own, "quorum"])))
      kubernetesApis[own] = STACKED_ETCD;
    if (platform?.management === undefined) continue;
    const { isShared, instances = {}, controllers, needs, quorum = {}, settings } = platform.management;
    const members = controllers === undefined ? cluster : `${cluster}/controllers`;
    const { per } = written;
    const service: DefaultTree = {
      ...(typeof per === "string" && { per: sourced(per, "each copy of the cluster has its own plane") }),
      ...(needs
        ? { needs: sourced(`${cluster}/${needs.value}`, needs.source) }
        : { quorum: mapValues(quorum, (source) => sourced(members, source)), ...settings }),
    };
    const known = shared.get(platform.name);
    const management = known ?? (Object.hasOwn(defaults, "services") ? `${cluster}-${NAME}` : NAME);
    // Skip the built-in management service if the cluster's `management` key names a different service. Also
    // skip it if the key names the built-in service, but the user has defined their own service under that
    // name (`isDefined`).
    const isDefined = isOwnPlane(valueAt(services, [management]), needs ? [] : Object.keys(quorum));
    if (written.management !== undefined && (written.management !== management || isDefined)) continue;
    if (hasEtcd(quorum)) kubernetesApis[management] = STACKED_ETCD;
    if (isShared && (per === undefined || known !== undefined)) shared.set(platform.name, management);
    defaults = mergeDefaults(defaults, {
      clusters: {
        [cluster]: {
          management: sourced(management, `the built-in management plane of ${platform.title}`),
          ...(known === undefined && { instances }),
        },
      },
      ...(known === undefined && { services: { [management]: service } }),
    });
  }
  return Object.keys(kubernetesApis).length === 0
    ? defaults
    : mergeDefaults(defaults, { services: kubernetesApis });
}

/**
 * Returns whether the user's `service` replaces the built-in management plane, whose quorums are named in
 * `quorums`. A service that only changes the members of those quorums is not a replacement, and keeps the
 * platform's timeouts.
 */
function isOwnPlane(service: unknown, quorums: readonly string[]): boolean {
  if (valueAt(service, ["needs"]) !== undefined) return true;
  if (valueAt(service, ["quorum"]) === undefined) return false;
  return quorums.length === 0 || quorums.some((name) => valueAt(service, ["quorum", name]) === undefined);
}

function hasEtcd(quorums: unknown): boolean {
  return isMap(quorums) && Object.keys(quorums).some((name) => /etcd/i.test(name));
}

/** Returns the service that manages `cluster`, if the unvalidated `scenario` or its `defaults` define one. */
export function managementPlaneOf(
  cluster: string,
  scenario: RawMap,
  defaults: DefaultTree,
): string | undefined {
  const builtIn = valueAt(defaults, ["clusters", cluster, "management", "value"]);
  if (typeof builtIn === "string") return builtIn;
  const named = valueAt(scenario, ["clusters", cluster, "management"]);
  return typeof named === "string" && isMap(valueAt(scenario, ["services", named])) ? named : undefined;
}
