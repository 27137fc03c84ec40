/** Proposes a second uplink where services, hosts or locations depend on a single one. */
import { valueAt } from "../../../scenario/paths.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";
import { COMMON_CAUSE_SHARE, redundantDevicePatch } from "./patches/pairing.ts";

export const secondUplink: ChangeCatalogEntry = {
  id: "second-uplink",
  title: "Make uplinks redundant",
  kind: "purchase",
  sideEffects: `Each uplink must carry the whole load. The saving assumes that traffic fails over at once, and that ${COMMON_CAUSE_SHARE} of the failures take down both.`,
  propose: (site) =>
    site.keysAt("domains").flatMap((name) => {
      const patch =
        valueAt(site.effective, ["domains", name, "kind"]) === "network" && redundantDevicePatch(site, name);
      if (!patch) return [];
      return {
        subject: name,
        title: name === "uplink" ? "Add a second uplink" : `Add a second uplink beside ${name}`,
        patch,
        setting: procedureInstructions(
          "Install a second uplink on another route, with automatic failover such as BGP.",
        ),
      };
    }),
};
