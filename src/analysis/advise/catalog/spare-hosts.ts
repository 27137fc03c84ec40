/** Proposes buying one more host for a cluster, or one for each of the cluster's locations. */
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";
import { largestHostGroup } from "./patches/resizing.ts";

export const spareHosts: ChangeCatalogEntry = {
  id: "spare-hosts",
  title: "Add hosts",
  kind: "purchase",
  sideEffects: "The added hosts need licenses, power and patching, and help only as long as they stay spare.",
  propose: (site) =>
    site.vmClusters.flatMap((cluster) => {
      const group = largestHostGroup(site, cluster);
      if (group === undefined) return [];
      return {
        subject: cluster.name,
        title: `Add ${formatCountWithNoun(group.step, "host")} to ${cluster.name}`,
        patch: group.resized(group.hosts + group.step),
        setting: procedureInstructions(
          `Add ${group.step > 1 ? "one host in each location" : "a host"}, of the same size as the others.`,
        ),
      };
    }),
};
