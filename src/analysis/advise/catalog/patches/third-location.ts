/** Adds a third location to a scenario, in which a witness can break the tie between the other two. */

import { listedHostNames } from "../../../../scenario/load/resized-hosts.ts";
import { isMap, type RawMap } from "../../../../scenario/paths.ts";
import { type Patch, patchAt } from "../../patch.ts";
import type { CatalogDesignView } from "../site.ts";

/** Returns `stem`, with a number appended if `stem` is already in `taken`. */
export function unusedName(stem: string, taken: readonly string[]): string {
  for (let number = 1; ; number++) {
    const name = number === 1 ? stem : `${stem}${number}`;
    if (!taken.includes(name)) return name;
  }
}

/** Returns the key under `domains` that defines the domain `place`. One key can define several domains. */
export function domainKeyOf(site: CatalogDesignView, place: string): string {
  const keys = site.keysAt("domains");
  if (keys.includes(place)) return place;
  const lists = (key: string): boolean =>
    listedHostNames({ [key]: site.at(["domains", key]) }).includes(place);
  return keys.find(lists) ?? place.replace(/-\d+$/, "");
}

/**
 * Returns the definition of a domain of the kind `level`, with the same failure modes as the existing
 * location `like`.
 */
function locationLike(site: CatalogDesignView, level: string, like: string): RawMap {
  const failures = site.at(["domains", domainKeyOf(site, like), "failures"]);
  return { kind: level, ...((isMap(failures) || typeof failures === "string") && { failures }) };
}

/** Returns the links from `places` to the new location `name`, if the scenario models links. */
function linksTo(site: CatalogDesignView, name: string, places: readonly string[]): RawMap {
  if (!site.model.domains.some(({ between }) => between !== undefined)) return {};
  const keys = [...new Set(places.map((place) => domainKeyOf(site, place)))];
  const link = (i: number): string =>
    unusedName(`${name}-${keys.length > 1 ? `${"ab"[i]}-` : ""}link`, site.keysAt("domains"));
  return Object.fromEntries(keys.map((key, i) => [link(i), { between: [key, name] }]));
}

/**
 * Returns a witness location of the kind `level` outside `places`, and the patch that adds it. All witnesses
 * of a plan share this location, so the patch is empty if the location already exists.
 */
export function proposeWitnessLocation(
  site: CatalogDesignView,
  level: string,
  places: readonly string[],
): { place: string; patch: Patch } {
  const stem = `witness-${level}`;
  if (site.at(["domains", stem, "kind"]) === level && !places.includes(stem))
    return { place: stem, patch: {} };
  const place = unusedName(stem, site.keysAt("domains"));
  const domains = { [place]: locationLike(site, level, places[0] ?? place), ...linksTo(site, place, places) };
  return { place, patch: patchAt(["domains"], domains) };
}
