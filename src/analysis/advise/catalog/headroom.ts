/** Enlarges a pool of VMs so that it survives the loss of a location, a host or one VM. */

import { clusterApiScaleInstructions, usesClusterApi } from "./commands/cluster-api.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "./entry.ts";
import { resizingPatch } from "./patches/resizing.ts";
import { isRedundant } from "./site.ts";

/** The maximum factor by which a pool may grow. Adding a single VM is always allowed. */
const GROWTH_MAX = 1.5;

export const headroom: ChangeCatalogEntry = {
  id: "headroom",
  title: "Add VMs to pools",
  kind: "project",
  dependsOnPlacement: true,
  sideEffects:
    "The added VMs use capacity and licenses, and help only as long as the load does not grow into them. The saving assumes that they join the placement rules of the pool.",
  propose: (site) =>
    site.vmGroups
      .filter((group) => !group.areMembers && isRedundant(group))
      .flatMap((group): ChangeProposal[] => {
        const { label, need, instances, cluster, areNodes } = group;
        const size = instances.length;
        const counts = [...cluster.locations.map(({ places }) => places.length), cluster.hosts.length];
        const enough = counts.map((places) => need + Math.ceil(need / (places - 1)));
        const count = enough.find((each) => each > size && each <= GROWTH_MAX * size) ?? size + 1;
        return [
          {
            subject: label,
            title: `Run ${count} VMs in ${label} instead of ${size}`,
            patch: resizingPatch(site, group, count),
            setting:
              areNodes && usesClusterApi(site.model, group)
                ? clusterApiScaleInstructions("MachineDeployment", group, count)
                : procedureInstructions("Create the VMs like the others, and add them to the service."),
          },
        ];
      }),
};
