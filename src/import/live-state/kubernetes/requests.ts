/**
 * Expresses everything that a pod occupies on its node as resource requests, including host ports and
 * attached volumes.
 */
import { POD_SLOT_RESOURCE } from "../../../analysis/whatif/site.ts";
import type { ReplicaOverrides } from "../../../model/instances.ts";
import { podResourceRequest, requestsBesidesCpuAndMemory } from "../../formats/workloads/requests.ts";
import type { PodManifest, PodTemplateSpec } from "../../formats/workloads/schemas.ts";
import type { LiveCluster } from "./live-cluster.ts";

export type PodRequests = ReadonlyMap<string, number>;

/**
 * The prefix of the resource names that stand for host ports. It is followed by the port number and, unless
 * it is TCP, the protocol. Each node offers one unit of each port.
 */
export const HOST_PORT_PREFIX = "free host port ";
/**
 * The prefix of the resource names that stand for the number of volumes that a node can attach. The name of
 * the CSI driver follows the prefix.
 */
export const VOLUME_ATTACHMENT_PREFIX = "a free attachment for ";

/**
 * Returns all resources that a pod occupies on its node. `spec` is the spec of either `pod` or its successor,
 * which has the same claims.
 */
export function resourcesOccupiedByPod(
  cluster: LiveCluster,
  spec: PodTemplateSpec,
  pod: PodManifest,
): PodRequests {
  const requests = new Map([
    ...["cpu", "memory"].map((name) => [name, podResourceRequest(spec, name)] as const),
    ...requestsBesidesCpuAndMemory(spec),
    ...hostPortsOf(spec).map((port) => [HOST_PORT_PREFIX + port, 1] as const),
    [POD_SLOT_RESOURCE, 1],
  ]);
  if (cluster.manifests.rawOf("CSINode").size > 0)
    for (const { csiDriver } of cluster.claimsOf(pod).values())
      if (csiDriver)
        requests.set(
          VOLUME_ATTACHMENT_PREFIX + csiDriver,
          1 + (requests.get(VOLUME_ATTACHMENT_PREFIX + csiDriver) ?? 0),
        );
  return requests;
}

function hostPortsOf({ containers, initContainers, hostNetwork }: PodTemplateSpec): string[] {
  return [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === "Always")]
    .flatMap(({ ports }) => ports)
    .flatMap(({ hostPort, containerPort, protocol }) => {
      const port = hostPort || (hostNetwork && containerPort);
      return port ? `${port}${protocol && protocol !== "TCP" ? `/${protocol}` : ""}` : [];
    });
}

/** Converts a pod's requests to the size of a replica in the model. */
export function replicaSizeOfRequests(requests: PodRequests): ReplicaOverrides {
  const { cpu, memory, ...others } = Object.fromEntries(requests);
  return {
    reservedCpu: cpu,
    reservedMemory: memory,
    workload: { resources: new Map(Object.entries(others)) },
  };
}

/**
 * Converts the size of a replica in the model to a pod's requests. It is the inverse of {@link
 * replicaSizeOfRequests}.
 */
export function requestsOfReplicaSize({
  reservedCpu = 0,
  reservedMemory = 0,
  workload,
}: ReplicaOverrides = {}): PodRequests {
  return new Map([["cpu", reservedCpu], ["memory", reservedMemory], ...(workload?.resources ?? [])]);
}
