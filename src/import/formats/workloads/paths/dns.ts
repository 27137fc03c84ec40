/** Finds the cluster's DNS, and the services that need it. */
import { type InventoryService, withRequiredCallees } from "../../../applications.ts";
import type { WorkloadIndex } from "../workload-index.ts";
import { isClusterDns } from "./products.ts";
import type { ServiceGraph } from "./service-graph.ts";

export function clusterDnsOf(
  { backends }: ServiceGraph,
  { workloads }: WorkloadIndex,
): InventoryService | undefined {
  const ids = [...workloads.keys()].filter((id) => isClusterDns(workloads[id]));
  return backends.of(ids, { metadata: { name: "cluster-dns", namespace: undefined } });
}

/**
 * Adds a required call to cluster DNS to every service that has a required or assumed call to another
 * workload. Only `whatif` does this; in an estate, only entry points call DNS. The `webhooks` and their
 * callees are exempt, because they and new DNS pods would otherwise wait for each other forever.
 */
export function addInternalDnsCalls(
  graph: ServiceGraph,
  index: WorkloadIndex,
  webhooks: readonly InventoryService[],
): void {
  const dns = clusterDnsOf(graph, index);
  if (dns === undefined) return;
  const spared = withRequiredCallees([dns, ...webhooks]);
  for (const { members, calls } of graph.backends.services.filter((each) => !spared.has(each))) {
    const isOther = (callee: InventoryService): boolean => !callee.members.some((id) => members.includes(id));
    if ([...calls].some(([callee, { need }]) => need !== "optional" && isOther(callee)))
      calls.set(dns, { source: "DNS", need: "required" });
  }
}
