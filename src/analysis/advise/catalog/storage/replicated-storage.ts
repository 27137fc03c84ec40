/** Moves instances from local disks to storage that is replicated on the hosts. */

import { patchAt } from "../../patch.ts";
import { procedureInstructions } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { POWER_OFF_WARNING } from "../kubernetes/lost-nodes.ts";

const PRODUCTS: Readonly<Record<string, readonly [key: string, title: string]>> = {
  vsphere: ["vsan", "vSAN"],
  openstack: ["ceph", "Ceph"],
  proxmox: ["ceph", "Ceph"],
  kubevirt: ["longhorn", "Longhorn"],
  kubernetes: ["longhorn", "Longhorn"],
};

export const replicatedStorage: ChangeCatalogEntry = {
  id: "replicated-storage",
  title: "Replace local disks with replicated storage",
  kind: "purchase",
  precondition: `A lost host needs fencing before its volumes move. ${POWER_OFF_WARNING}`,
  sideEffects:
    "The copies need two or three times the disk space and a fast network, and writes are slower. Faults of the storage software count only with platformSoftware.",
  propose: (site) =>
    site.groups.flatMap((group) => {
      const { cluster, path, areMembers, instances, need, workload } = group;
      const [storage, title] =
        PRODUCTS[cluster.platform === "openshift" ? "openstack" : cluster.product] ?? [];
      // A quorum or database with several members replicates its own data, so it needs no replicated storage.
      const isExposed = areMembers ? instances.length === 1 : need > 0 && !workload?.isDaemon;
      if (workload && !group.matters) return [];
      if (!isExposed || !storage || cluster.hosts.length < 3 || site.storageOf(group).name !== "local")
        return [];
      const isStranded = cluster.kubernetes !== undefined && !cluster.kubernetes.healthCheck;
      return {
        subject: cluster.name,
        title: `Move the local disks of ${cluster.name} to ${title}`,
        patch: {
          ...patchAt(path, { storage }),
          ...(isStranded && patchAt(cluster.path, { recovery: "people" })),
        },
        setting: procedureInstructions(
          `Deploy ${title} on the hosts, and move the volumes there.${isStranded ? " Responders then taint a lost node as out of service." : ""}`,
        ),
      };
    }),
};
