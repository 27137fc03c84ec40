/** Makes KubeVirt live-migrate the VMs of a draining node, instead of restarting them. */
import { patchAt } from "../../patch.ts";
import { kubectlPatchCommand } from "../commands/kubectl.ts";
import { perVmInstructions } from "../commands/kubevirt.ts";
import type { ChangeCatalogEntry } from "../entry.ts";

export const migrateOnDrain: ChangeCatalogEntry = {
  id: "migrate-on-drain",
  title: "Live-migrate VMs during drains",
  kind: "setting",
  sideEffects:
    "Migration needs ReadWriteMany volumes and no bridge binding on the pod network. Drains take longer. A drain still stops each VM that has not restarted since the change.",
  propose: ({ vmClusters, vmGroups }) =>
    vmClusters.flatMap((cluster) => {
      const groups = vmGroups.filter(
        (group) => group.cluster === cluster && group.eviction === "restart" && group.migratable,
      );
      if (cluster.product !== "kubevirt" || !cluster.migration.enabled || groups.length === 0) return [];
      return {
        subject: cluster.name,
        title: `Live-migrate the VMs of ${cluster.name} during drains`,
        patch: Object.assign({}, ...groups.map(({ path }) => patchAt(path, { eviction: "migrate" }))),
        setting: perVmInstructions("evictionStrategy: LiveMigrate", groups, (vm) => [
          kubectlPatchCommand(vm, "merge", {
            spec: { template: { spec: { evictionStrategy: "LiveMigrate" } } },
          }),
        ]),
      };
    }),
};
