/**
 * Corrects a model in which NotReady nodes take the Kubernetes API down, although the export proves that the
 * API was up. Static pods use the network of their host, so they also work on a node whose network plugin is
 * not ready.
 */
import { isPodReady } from "../../formats/workloads/pods.ts";
import type { PodManifest } from "../../formats/workloads/schemas.ts";
import { upAtExportPredicate } from "../working-services.ts";
import type { LiveCluster } from "./live-cluster.ts";

/**
 * If the model would start with the API down, treats each NotReady node as running, provided that its control
 * plane pods are ready. `api` is the index of the API's service, and `podsOn` has the control plane's static
 * pods by node.
 */
export function assumeApiIsInitiallyUp(
  cluster: LiveCluster,
  api: number,
  podsOn: ReadonlyMap<string | undefined, readonly PodManifest[]>,
): void {
  const { draft } = cluster;
  if (upAtExportPredicate(draft)({ kind: "service", index: api })) return;
  for (const [{ name, isNotReady }, node] of cluster.nodes) {
    if (!isNotReady || !podsOn.get(name)?.every(isPodReady)) continue;
    // Clear the NotReady fault on every host with this name, because the model has a KubeVirt node twice: as
    // a node and as a hypervisor.
    for (const [index, host] of draft.hosts.entries())
      if (host.name === name && host.broken === "NotReady")
        draft.hosts[index] = { ...host, broken: undefined, closed: "NotReady", staysClosed: true };
    const workloads = new Set(cluster.movablePods.flatMap((pod) => (pod.node === node ? pod.imported : [])));
    draft.gaps.push({
      text: `${name} is NotReady, but its control plane pods are ready. Its other pods may neither work nor stop.`,
      check: "quorum",
      hosts: [node],
      instances: cluster.pods.flatMap(({ imported, replica }) => (workloads.has(imported) ? replica : [])),
    });
  }
}
