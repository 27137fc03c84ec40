/**
 * Finds the kinds of shared failure domains (such as racks) that the exports do not describe, and generates
 * commented-out YAML that the user can enable to add those domains.
 */

import { valueAt } from "../../scenario/paths.ts";
import { UNKNOWN_LOCATION } from "../../scenario/schema/places.ts";
import { expandNameRange } from "../../scenario/schema/reference.ts";
import type { ImportNote } from "../inventory.ts";
import { createNote } from "../notes/add.ts";
import type { WrittenCluster } from "./cluster.ts";
import type { EstateDomains } from "./domains.ts";
import { scalarOrList, yamlEntryLines } from "./lines.ts";
import { toNameRanges } from "./names.ts";

/** The kinds of failure domain that the exports do not describe, with the YAML that would add them. */
export interface MissingDomains {
  /** The missing kinds of failure domains as plural nouns, such as "racks" and "power feeds". */
  readonly kinds: readonly MissingKind[];
  /**
   * The YAML lines that add the missing failure domains to the scenario. The domain counts in these lines are
   * only examples.
   */
  readonly lines: readonly string[];
}

/**
 * Finds the kinds of failure domain that the estate lacks. `links` has the YAML for missing links between the
 * sites of a stretched cluster.
 */
export function missingDomainsIn(
  clusters: readonly WrittenCluster[],
  domains: EstateDomains,
  links: readonly string[],
): MissingDomains {
  const [racks, switches, feeds] = (["rack", "switch", "feed"] as const).map((kind) => !domains.has(kind));
  const arrays = clusters.some(({ isShared }) => isShared);
  const needs = [...domains.rackNeeds, ...(switches ? ["1 of switch"] : []), ...(feeds ? ["1 of feed"] : [])];
  // The commented-out YAML offers the user two example racks only if the exports describe no failure domains
  // at all. If rooms or zones are known, the user must supply a table of host locations to say where the
  // racks are.
  const isBare = racks && domains.written().length === 0;
  const domainLines = [
    ...(racks
      ? yamlEntryLines(1, "rack", { ...(isBare ? { count: 2 } : {}), needs: scalarOrList(needs) })
      : []),
    ...(!racks && (switches || feeds) ? yamlEntryLines(1, "rack", { needs: scalarOrList(needs) }) : []),
    ...(switches
      ? yamlEntryLines(1, "switch", racks && !isBare ? { count: 2 } : { count: 2, per: "rack" })
      : []),
    ...(feeds ? yamlEntryLines(1, "feed", { count: 2 }) : []),
    ...(arrays ? yamlEntryLines(1, "array", {}) : []),
    ...links,
  ].filter((line) => isBare || !racks || !line.startsWith("  rack:"));
  const clusterLines = clusters.flatMap(({ name, hosts, isShared }) => {
    const hostLines = hosts.flatMap(({ name: group, written }) => {
      if (isBare)
        return yamlEntryLines(3, group, { in: inTwoRacks(valueAt(written, ["in", UNKNOWN_LOCATION])) });
      return racks && (switches || feeds)
        ? yamlEntryLines(3, group, { needs: scalarOrList([written.needs ?? [], needs].flat()) })
        : [];
    });
    const settingLines = [
      ...(isShared ? yamlEntryLines(2, "storage", "array") : []),
      ...(hostLines.length > 0 ? [...yamlEntryLines(2, "hosts"), ...hostLines] : []),
    ];
    return settingLines.length === 0 ? [] : [...yamlEntryLines(1, name), ...settingLines];
  });
  const isMissing: Record<MissingKind, boolean> = {
    racks,
    switches,
    "power feeds": feeds,
    "storage arrays": arrays,
    "links between sites": links.length > 0,
  };
  const kinds = (Object.keys(isMissing) as MissingKind[]).filter((kind) => isMissing[kind]);
  const sections = Object.entries({ domains: domainLines, clusters: clusterLines });
  return {
    kinds,
    lines: sections.flatMap(([key, lines]) =>
      lines.length === 0 ? [] : [...yamlEntryLines(0, key), ...lines],
    ),
  };
}

/**
 * The code of the import note for each kind of missing domain, keyed by the plural noun that the import
 * prints.
 */
const MISSING_NOTES = {
  racks: "missing-racks",
  switches: "missing-switches",
  "power feeds": "missing-power-feeds",
  "storage arrays": "missing-storage-arrays",
  "links between sites": "missing-links-between-sites",
} as const;

type MissingKind = keyof typeof MISSING_NOTES;

/**
 * Returns an import note for each missing kind of failure domain. The note applies until the user adds such a
 * domain to the scenario.
 */
export function notesOnMissingDomains({ kinds }: MissingDomains): ImportNote[] {
  return kinds.map((kind) => createNote(MISSING_NOTES[kind]));
}

function inTwoRacks(rows: unknown): object {
  const names = [rows]
    .flat()
    .map(String)
    .flatMap((row) => expandNameRange(row));
  const half = Math.ceil(names.length / 2);
  return {
    "rack-1": toNameRanges(names.slice(0, half)),
    "rack-2": names.length > 1 ? toNameRanges(names.slice(half)) : undefined,
  };
}
