/** Edits the dependencies of hosts, domains and services. */

import { formatKeyPath } from "../../../../scenario/paths.ts";
import type { Patch } from "../../patch.ts";
import type { CatalogDesignView } from "../site.ts";

/**
 * Returns a patch that replaces each dependency under `needs` with the result of `replace`. A dependency is
 * kept if `replace` returns undefined.
 */
export function replaceNeedsPatch(
  site: CatalogDesignView,
  replace: (need: string) => string | undefined,
): Patch {
  const hosts = site.clusters.flatMap(({ path }) =>
    site.keysAt(...path, "hosts").map((key) => [...path, "hosts", key]),
  );
  const owners = [
    ...["domains", "services"].flatMap((section) => site.keysAt(section).map((key) => [section, key])),
    ...hosts,
  ];
  const entries = owners.flatMap((owner) => {
    const needs = site.at(owner, "needs");
    return [needs].flat().flatMap((need, index) => {
      const other = typeof need === "string" ? replace(need) : undefined;
      return other === undefined
        ? []
        : [[formatKeyPath([...owner, "needs", ...(Array.isArray(needs) ? [index] : [])]), other]];
    });
  });
  return Object.fromEntries(entries);
}
