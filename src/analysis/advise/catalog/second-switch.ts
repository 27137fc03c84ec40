/** Doubles a switch or router on which hosts depend without redundancy. */
import { isMap, pathText, valueAt } from "../../../scenario/paths.ts";
import { type Patch, patchAt } from "../patch.ts";
import type { CatalogEntry } from "./entry.ts";
import { powerCliScript } from "./powercli.ts";
import { procedure } from "./settings.ts";
import type { SiteView } from "./site.ts";

/** The share of failures that take down both devices of a pair. It is an assumption. */
const BETA = "10%";

const TEAMING = [
  "$policy = Get-VDPortgroup | Select-Named 'PORTGROUP' |",
  "  Get-VDUplinkTeamingPolicy",
  "$active = @($policy.ActiveUplinkPort) + 'NEW_UPLINK'",
  "$policy | Set-VDUplinkTeamingPolicy -ActiveUplinkPort $active",
];

export const secondSwitch: CatalogEntry = {
  id: "second-switch",
  title: "Make switches redundant",
  kind: "purchase",
  sideEffects: `Each host needs an uplink to both devices. The saving assumes that ${BETA} of the failures take down both.`,
  propose: (site) =>
    site.keysAt("domains").flatMap((name) => {
      const kind = valueAt(site.effective, ["domains", name, "kind"]);
      const needs = eitherOf(site, name);
      const pairs =
        (kind === "switch" || kind === "router") && Object.keys(needs).length > 0 && doubled(site, name);
      if (!pairs) return [];
      const summary = "a second device, with an active uplink from every host to each";
      const isVsphere = site.vmClusters.every(({ product }) => product === "vsphere");
      return {
        subject: name,
        title: `Pair each ${name} with a second one`,
        patch: { ...pairs, ...needs },
        setting:
          isVsphere && kind === "switch"
            ? powerCliScript(summary, TEAMING)
            : procedure(`Install ${summary}.`),
      };
    }),
};

/** Returns the patch that turns each dependency on `name` into one on either device of a pair. */
function eitherOf(site: SiteView, name: string): Patch {
  const hosts = site.clusters.flatMap(({ path }) =>
    site.keysAt(...path, "hosts").map((key) => [...path, "hosts", key]),
  );
  const owners = [...site.keysAt("domains").map((key) => ["domains", key]), ...hosts];
  const entries = owners.flatMap((owner) => {
    const needs = site.at(owner, "needs");
    const index = [needs].flat().indexOf(name);
    return index < 0
      ? []
      : [[pathText([...owner, "needs", ...(Array.isArray(needs) ? [index] : [])]), `1 of ${name}`]];
  });
  return Object.fromEntries(entries);
}

/** Returns the patch that doubles the devices, or undefined unless each dependent has exactly one. */
function doubled(site: SiteView, name: string): Patch | undefined {
  const path = ["domains", name];
  const { domains, hosts } = site.model;
  const isDevice = (domain: number): boolean =>
    domains[domain].name.replace(/-\d+$/, "") === name || domains[domain].name === name;
  const uses = hosts.map(
    ({ requirements }) => requirements.flatMap((each) => each.domains).filter(isDevice).length,
  );
  const place = site.at(path, "per") ?? site.at(path, "in");
  const devices = [...domains.keys()].filter(isDevice).length;
  if (uses.some((count) => count > 1) || (devices > 1 && typeof place !== "string")) return undefined;
  const hits = { beta: BETA, ...(devices > 1 && { among: place }) };
  const failures = valueAt(site.effective, [...path, "failures"]);
  const modes = Object.entries(isMap(failures) ? failures : {}).filter(
    ([, mode]) => isMap(mode) && !mode.hits && !mode.chance,
  );
  const count = site.at(path, "per") === undefined ? 2 * devices : 2;
  return Object.assign(
    patchAt(path, { count }),
    ...modes.map(([mode]) => patchAt([...path, "failures", mode], { hits })),
  );
}
