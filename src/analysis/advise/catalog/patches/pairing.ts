/** Builds the patch that gives each network device or uplink a partner. */
import { listedHostNames } from "../../../../scenario/load/resized-hosts.ts";
import { asMap, isMap, valueAt } from "../../../../scenario/paths.ts";
import { type Patch, patchAt } from "../../patch.ts";
import type { CatalogDesignView } from "../site.ts";
import { replaceNeedsPatch } from "./needs.ts";
import { domainKeyOf } from "./third-location.ts";

/** The share of failures that take down both devices of a pair. It is an assumption. */
export const COMMON_CAUSE_SHARE = "10%";

/**
 * Returns the patch that gives each device of the domain `name` a redundant partner, or undefined if nothing
 * depends on such a device without redundancy.
 */
export function redundantDevicePatch(site: CatalogDesignView, name: string): Patch | undefined {
  const listed = listedHostNames({ [name]: site.at(["domains", name]) });
  const needs = replaceNeedsPatch(site, (need) => {
    const device = need.replace(/^(1|all) of /, "");
    if (listed.includes(device)) return `1 of ${device} + ${partnerOf(device)}`;
    return device === name ? `1 of ${name}` : undefined;
  });
  const pairs = Object.keys(needs).length > 0 && doubled(site, name, listed);
  return pairs ? { ...pairs, ...needs } : undefined;
}

const partnerOf = (device: string): string => `${device}-partner`;

/**
 * Returns the patch that doubles the number of devices of the domain `name`. Returns undefined unless each
 * dependent host or service uses exactly one of the devices.
 */
function doubled(site: CatalogDesignView, name: string, listed: readonly string[]): Patch | undefined {
  const path = ["domains", name];
  const { domains, hosts, services } = site.model;
  const isDevice = (domain: number): boolean =>
    domains[domain].name.replace(/-\d+$/, "") === name || [name, ...listed].includes(domains[domain].name);
  const uses = hosts.map(
    ({ requirements }) => requirements.flatMap((each) => each.domains).filter(isDevice).length,
  );
  const isRedundant = services.some(({ terms }) =>
    terms.some(
      ({ need, parts }) =>
        need < parts.length && parts.some(({ kind, index }) => kind === "domain" && isDevice(index)),
    ),
  );
  const places = Object.keys(asMap(site.at(path, "in")));
  if (isRedundant || places.length !== listed.length) return undefined;
  const place =
    places.length > 0 ? domainKeyOf(site, places[0]) : (site.at(path, "per") ?? site.at(path, "in"));
  const devices = [...domains.keys()].filter(isDevice).length;
  if (uses.some((count) => count > 1) || (devices > 1 && typeof place !== "string")) return undefined;
  const hits = { beta: COMMON_CAUSE_SHARE, ...(devices > 1 && { among: place }) };
  const failures = valueAt(site.effective, [...path, "failures"]);
  const modes = Object.entries(isMap(failures) ? failures : {}).filter(
    ([, mode]) => isMap(mode) && !mode.hits && !mode.chance,
  );
  const count = site.at(path, "per") === undefined ? 2 * devices : 2;
  return Object.assign(
    patchAt(path, { count }),
    listed.length > 0 &&
      patchAt(path, {
        in: Object.fromEntries(listed.map((device, i) => [places[i], [device, partnerOf(device)]])),
      }),
    ...modes.map(([mode]) => patchAt([...path, "failures", mode], { hits })),
  );
}
