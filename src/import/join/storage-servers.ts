/** Finds the host, VM, node or pods that answer at the address of a storage server. */
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { servicesNamedBy } from "../formats/workloads/paths/addresses.ts";
import type { Inventory, InventoryKubernetesCluster, StorageServer } from "../inventory.ts";

/** The default ranges of cluster IPs: those of kubeadm, K3s and RKE2, OpenShift, Kubespray and MicroK8s. */
const DEFAULT_SERVICE_RANGE = /^(10\.(9[6-9]|10\d|11[01]|43|233|152\.183)|172\.30)\./;

/** Returns a function that lists the machines that have an address or name. */
export function machineFinder({ clusters }: Inventory): (address: string) => StorageServer[] {
  const entries = clusters.flatMap(({ hosts, vms, nodes = [] }) => {
    const nodeNamed = new Map(nodes.map((node) => [node.name, node]));
    return [
      ...hosts.map((host) => ({
        server: { name: host.name, host },
        // The machine of a KubeVirt node is also a bare-metal host in `whatif`, and counts once.
        names: host.node?.of.hypervisors
          ? []
          : [host.name, ...((host.node?.object ?? nodeNamed.get(host.name))?.addresses ?? [])],
      })),
      ...vms.map((vm) => ({
        server: { name: vm.name, vm },
        names: [vm.name, ...(vm.addresses ?? []), ...(vm.node?.object.addresses ?? [])],
      })),
    ];
  });
  const byName = new Map(
    groupByKey(
      entries.flatMap(({ server, names }) => names.map((name) => ({ name: name.toLowerCase(), server }))),
      ({ name }) => name,
    ),
  );
  const spellings = hostNameMatcher(byName.keys());
  return (address) => [
    ...new Set(spellings(address).flatMap((name) => byName.get(name)?.map(({ server }) => server) ?? [])),
  ];
}

/**
 * Returns the pods behind the Service at `address`. It returns "unexported" if the address seems to be that
 * of a Service whose pods the exports lack, and undefined if it is no Service's.
 */
export function podsAt(
  { workloads: all }: Inventory,
  address: string,
  own: InventoryKubernetesCluster | undefined,
): StorageServer | "unexported" | undefined {
  const named = servicesNamedBy(address).find(({ isFull }) => isFull);
  for (const [of, { endpoints }] of all) {
    // A cluster IP or the name of a Service has a meaning only inside its cluster.
    const endpoint = endpoints.find(({ name, namespace, addresses, clusterIp }) =>
      named
        ? of === own && named.name === name && named.namespace === namespace
        : addresses.includes(address) && (of === own || address !== clusterIp),
    );
    if (endpoint === undefined) continue;
    const workloads = endpoint.workloads();
    if (workloads.length === 0) return "unexported";
    return { name: `${endpoint.namespace}/${endpoint.name}`, of, workloads };
  }
  if (own === undefined) return undefined;
  const rangeOf = (ip: string): string | undefined => /^\d+\.\d+\./.exec(ip)?.[0];
  const ranges = new Set(all.get(own)?.endpoints.flatMap(({ clusterIp = "" }) => rangeOf(clusterIp) ?? []));
  const isNearNodes = own.nodes.some(({ addresses }) =>
    addresses.some((ip) => rangeOf(ip) === rangeOf(address)),
  );
  const isInRange = ranges.has(rangeOf(address) ?? "") || DEFAULT_SERVICE_RANGE.test(address);
  return named || (isInRange && !isNearNodes) ? "unexported" : undefined;
}
