/** Services to begin with: API and workers of each Kubernetes cluster; without any, all VMs of each cluster. */

import type { RawMap } from "../../scenario/paths.ts";
import { grouped } from "../../text/format/grouped.ts";
import type { Role } from "../inventory.ts";
import type { WrittenCluster } from "./cluster.ts";
import type { Frame } from "./frame.ts";
import { amountOf, oneOrAll } from "./lines.ts";
import { byName } from "./names.ts";

const WORKERS = "80%";

export function proposedServices(
  clusters: readonly WrittenCluster[],
  { names, prefixOf }: Pick<Frame, "names" | "prefixOf">,
): [string, RawMap][] {
  const nodes = clusters.flatMap(({ name: cluster, hosts, instances }) =>
    [...hosts, ...instances].flatMap(({ name, node }) =>
      node === undefined ? [] : [{ node, group: `${cluster}/${name}` }],
    ),
  );
  if (nodes.length === 0)
    return clusters.map(({ name, instances }) => {
      const groups = instances.map((group) => `${name}/${group.name}`);
      return groups.length === 0
        ? [names.free(`${name}-hosts`), { needs: `all of ${name}` }]
        : [names.free(`${name}-vms`), { needs: needsOf("all", groups) }];
    });
  return byName(
    grouped(nodes, ({ node }) => prefixOf(node)),
    ([prefix]) => prefix,
  ).flatMap(([prefix, own]) => {
    const groupsOf = (...roles: Role["role"][]) =>
      own.filter(({ node }) => roles.includes(node.role)).map(({ group }) => group);
    const [voters, servers, workers] = [
      groupsOf("control-plane", "etcd-member"),
      groupsOf("control-plane", "api-server"),
      groupsOf("worker"),
    ];
    const api = {
      quorum: voters.length === 0 ? undefined : { [`${prefix}etcd`]: oneOrAll(voters) },
      needs: servers.length === 0 || String(servers) === String(voters) ? undefined : needsOf("1", servers),
    };
    const services: [string, RawMap][] = voters.length + servers.length === 0 ? [] : [["api", api]];
    // Without workers the control planes do the work.
    services.push([
      "workers",
      {
        needs: needsOf(WORKERS, workers.length > 0 ? workers : own.map(({ group }) => group)),
      },
    ]);
    return services.map(([name, service]): [string, RawMap] => [
      names.free(`${prefix || "kubernetes-"}${name}`),
      service,
    ]);
  });
}

/** The long form stands in a list, which a user's `needs` replaces. A map would be merged with it key by key. */
function needsOf(amount: string, groups: readonly string[]): string | RawMap[] {
  const reference = amountOf(amount, groups);
  return typeof reference === "string" ? reference : [reference];
}
