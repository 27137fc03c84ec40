/** Names the servers of storage, once all clusters are written. */
import type { ClusterWriteContext } from "./context.ts";
import type { ServerReferences } from "./served-storage.ts";
import type { GeneratedKubernetesCluster } from "./workloads.ts";

export function serverReferences(
  referenceTo: ClusterWriteContext["referenceTo"],
  withPods: readonly GeneratedKubernetesCluster[],
): ServerReferences {
  return (server) => {
    if (!("of" in server)) return [referenceTo("vm" in server ? server.vm : server.host) ?? []].flat();
    const cluster = withPods.find(({ source }) => source === server.of);
    if (cluster === undefined) return [];
    const names =
      "node" in server
        ? [cluster.nodeNames.get(server.node) ?? []].flat()
        : cluster.groupNames.filter((_, i) => server.workloads.includes(cluster.workloads[i].id));
    return names.map((name) => `${cluster.name}/${name}`);
  };
}
