/**
 * Proposes the initial services: the API and the workers of each Kubernetes cluster or, without Kubernetes,
 * all VMs of each cluster.
 */

import type { RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryKubernetesCluster, NodeRole } from "../inventory.ts";
import type { WrittenCluster } from "./cluster.ts";
import type { ClusterWriteContext } from "./context.ts";
import { kOfNText, scalarOrList } from "./lines.ts";
import { sortByName } from "./names.ts";

const WORKERS = "80%";

/**
 * The name and scenario keys of a proposed service. If the service is a Kubernetes API, `apiOf` is its
 * cluster.
 */
export type ProposedService = [name: string, service: RawMap, apiOf?: InventoryKubernetesCluster];

export function proposedServices(
  clusters: readonly WrittenCluster[],
  { names, prefixOf }: Pick<ClusterWriteContext, "names" | "prefixOf">,
  runsPods: (group: { node: NodeRole }) => boolean,
): ProposedService[] {
  const nodes = clusters.flatMap(({ name: cluster, hosts, instances }) =>
    [...hosts, ...instances].flatMap(({ name, node }) =>
      node === undefined ? [] : [{ node, group: `${cluster}/${name}` }],
    ),
  );
  if (nodes.length === 0)
    return clusters.map(({ name, instances }) => {
      const groups = instances.map((group) => `${name}/${group.name}`);
      return groups.length === 0
        ? [names.reserve(`${name}-hosts`), { needs: `all of ${name}` }]
        : [names.reserve(`${name}-vms`), { needs: needsOf("all", groups) }];
    });
  return sortByName(
    groupByKey(nodes, ({ node }) => prefixOf(node)),
    ([prefix]) => prefix,
  ).flatMap(([prefix, nodeGroups]) => {
    const groupsOf = (...roles: NodeRole["role"][]) =>
      nodeGroups.filter(({ node }) => roles.includes(node.role)).map(({ group }) => group);
    const [etcdMembers, servers, workers] = [
      groupsOf("control-plane", "etcd-member"),
      groupsOf("control-plane", "api-server"),
      groupsOf("worker"),
    ];
    const store = nodeGroups.some(({ node }) => node.object.datastore === "dqlite") ? "dqlite" : "etcd";
    const api = {
      quorum: etcdMembers.length === 0 ? undefined : { [`${prefix}${store}`]: scalarOrList(etcdMembers) },
      needs:
        servers.length === 0 || String(servers) === String(etcdMembers) ? undefined : needsOf("1", servers),
    };
    const services: [string, RawMap][] = etcdMembers.length + servers.length === 0 ? [] : [["api", api]];
    // In a cluster without workers, the control plane nodes run the workloads.
    services.push([
      "workers",
      {
        role: runsPods(nodeGroups[0]) ? "internal" : undefined,
        needs: needsOf(WORKERS, workers.length > 0 ? workers : nodeGroups.map(({ group }) => group)),
      },
    ]);
    return services.map(
      ([name, service]): ProposedService => [
        names.reserve(`${prefix || "kubernetes-"}${name}`),
        service,
        name === "api" ? nodeGroups[0].node.of : undefined,
      ],
    );
  });
}

/**
 * Returns the value of the scenario key `needs` that requires `amount` of `groups`, such as "80% of a + b".
 * If that text is too long, returns the form `[{ "80% of": ["a", "b"] }]`. The outer list matters when a user
 * overrides the generated `needs`. An override replaces a list, but would be merged with a bare map.
 */
function needsOf(amount: string, groups: readonly string[]): string | RawMap[] {
  const reference = kOfNText(amount, groups);
  return typeof reference === "string" ? reference : [reference];
}
