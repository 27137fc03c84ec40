/** Doubles a switch or router on which hosts or services depend without redundancy. */

import { valueAt } from "../../../scenario/paths.ts";
import { powerCliScript } from "./commands/powercli.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";
import { COMMON_CAUSE_SHARE, redundantDevicePatch } from "./patches/pairing.ts";

const TEAMING = [
  "$policy = Get-VDPortgroup | Select-Named 'PORTGROUP' |",
  "  Get-VDUplinkTeamingPolicy",
  "$active = @($policy.ActiveUplinkPort) + 'NEW_UPLINK'",
  "$policy | Set-VDUplinkTeamingPolicy -ActiveUplinkPort $active",
];

export const secondSwitch: ChangeCatalogEntry = {
  id: "second-switch",
  title: "Make switches redundant",
  kind: "purchase",
  sideEffects: `Each host needs an uplink to both devices. The saving assumes that ${COMMON_CAUSE_SHARE} of the failures take down both.`,
  propose: (site) =>
    site.keysAt("domains").flatMap((name) => {
      const kind = valueAt(site.effective, ["domains", name, "kind"]);
      if (kind !== "switch" && kind !== "router") return [];
      const patch = redundantDevicePatch(site, name);
      if (patch === undefined) return [];
      const summary = "a second device, with an active uplink from every host to each";
      const isVsphere = site.vmClusters.every(({ product }) => product === "vsphere");
      return {
        subject: name,
        title: `Pair each ${name} with a second one`,
        patch,
        setting:
          isVsphere && kind === "switch"
            ? powerCliScript(summary, TEAMING)
            : procedureInstructions(`Install ${summary}.`),
      };
    }),
};
