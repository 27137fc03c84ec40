/** Defines the wording of the warnings about a design that `translate` has made. See catalog.ts. */
import { formatCountWithNoun } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";

type Names = readonly string[];

function names(all: Names): string {
  return formatAbridgedNameList(all, 3, " and ");
}

/** Names the dropped `items` of a cluster's cost, such as "its licenses". */
export function droppedPriceText(items: Names, cluster: string): string {
  return items.length > 0 ? `its ${names(items)}` : `the cluster ${cluster}`;
}

export const TRANSLATION_WARNINGS = {
  "translation-lacks-price": {
    description: "A translation dropped the cost of a cluster, and the design states none in its place.",
    message: (items: Names, { platform, cluster }: { platform: string; cluster: string }) =>
      `The design on ${platform} has no price for ${droppedPriceText(items, cluster)}, so its cost is a lower bound. ` +
      `State one with clusters.${cluster}.cost, even if it is zero.`,
  },
  "translation-prices-hosts": {
    description: "The controllers that a translation added have an assumed price.",
    message: (groups: Names, { cluster }: { cluster: string }) =>
      `Each added controller is assumed to cost as much as a host of ${names(groups)}. ` +
      `State its price with clusters.${cluster}.hosts.controllers.cost.`,
  },
  "translation-drops-gap": {
    description: "A translation replaced a measured network gap with a default.",
    message: (clusters: Names, { platform }: { platform: string }) =>
      `The default of ${platform} replaces the network gap of live migrations that was measured for ${names(clusters)}. ` +
      "Measure it there too, and set networkGap.",
  },
  "translation-leaves-vms": {
    description: "A translated design runs fewer VMs, because VMware's appliances stay behind.",
    message: (vms: Names, { services }: { services: string }) =>
      `The design runs ${formatCountWithNoun(vms.length, "VM")} fewer, because VMware's appliances stay behind (${names(vms)}).` +
      (services === "" ? "" : ` That changes the needs of ${services}.`),
  },
  translated: {
    description: "Everything that a translation has converted, dropped or assumed.",
    message: (_: Names, { platform, notes }: { platform: string; notes: string }) =>
      `The scenario is translated to ${platform}. ${notes}`,
  },
};
