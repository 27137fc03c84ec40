/** What the files do not tell and hosts fail by together, as lines of a scenario that only lack the removal of their `#`. */

import { valueAt } from "../../scenario/paths.ts";
import { NO_PLACE } from "../../scenario/schema/places.ts";
import { namesBetween } from "../../scenario/schema/reference.ts";
import type { WrittenCluster } from "./cluster.ts";
import type { Domains } from "./domains.ts";
import { entry, oneOrAll } from "./lines.ts";
import { inRows } from "./names.ts";

export interface Missing {
  /** "racks", "power feeds" */
  readonly kinds: readonly string[];
  /** YAML that adds them to the estate, with numbers that are examples. */
  readonly lines: readonly string[];
}

export function missingIn(clusters: readonly WrittenCluster[], domains: Domains): Missing {
  const [racks, switches, feeds] = (["rack", "switch", "feed"] as const).map((kind) => !domains.has(kind));
  const arrays = clusters.some(({ isShared }) => isShared);
  const needs = [...domains.rackNeeds, ...(switches ? ["1 of switch"] : []), ...(feeds ? ["1 of feed"] : [])];
  // Hosts that are in rooms or zones already need racks in these, which a list of places tells best.
  const isBare = racks && domains.written().length === 0;
  const ofDomains = [
    ...(racks ? entry(1, "rack", { ...(isBare ? { count: 2 } : {}), needs: oneOrAll(needs) }) : []),
    ...(!racks && (switches || feeds) ? entry(1, "rack", { needs: oneOrAll(needs) }) : []),
    ...(switches ? entry(1, "switch", racks && !isBare ? { count: 2 } : { count: 2, per: "rack" }) : []),
    ...(feeds ? entry(1, "feed", { count: 2 }) : []),
    ...(arrays ? entry(1, "array", {}) : []),
  ].filter((line) => isBare || !racks || !line.startsWith("  rack:"));
  const ofClusters = clusters.flatMap(({ name, hosts, isShared }) => {
    const ofHosts = hosts.flatMap(({ name: group, written }) => {
      if (isBare) return entry(3, group, { in: inTwoRacks(valueAt(written, ["in", NO_PLACE])) });
      return racks && (switches || feeds)
        ? entry(3, group, { needs: oneOrAll([written.needs ?? [], needs].flat()) })
        : [];
    });
    const own = [
      ...(isShared ? entry(2, "storage", "array") : []),
      ...(ofHosts.length > 0 ? [...entry(2, "hosts"), ...ofHosts] : []),
    ];
    return own.length === 0 ? [] : [...entry(1, name), ...own];
  });
  const kinds = Object.entries({ racks, switches, "power feeds": feeds, "storage arrays": arrays }).flatMap(
    ([kind, isMissing]) => (isMissing ? [kind] : []),
  );
  const sections = Object.entries({ domains: ofDomains, clusters: ofClusters });
  return {
    kinds,
    lines: sections.flatMap(([key, lines]) => (lines.length === 0 ? [] : [...entry(0, key), ...lines])),
  };
}

function inTwoRacks(rows: unknown): object {
  const names = [rows]
    .flat()
    .map(String)
    .flatMap((row) => namesBetween(row));
  const half = Math.ceil(names.length / 2);
  return {
    "rack-1": inRows(names.slice(0, half)),
    "rack-2": names.length > 1 ? inRows(names.slice(half)) : undefined,
  };
}
