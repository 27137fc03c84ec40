/**
 * Reads a table of host locations. It has a host column and any of the columns site, zone, room, row, rack,
 * switches and feeds.
 */

import { basename } from "node:path";
import { groupByKey } from "../../text/format/grouped.ts";
import {
  type ColumnHeadings,
  findColumnIndex,
  type InputTable,
  normalizeHeading,
  rowReadersOf,
} from "../files/table.ts";
import {
  type HostLocationAndSupplies,
  type HostSupplyKind,
  type Inventory,
  type LocationLevel,
  NESTED_LOCATION_LEVELS,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { ImportFormat } from "./format.ts";

/** Returns the headings, followed by their variants such as "rack name", in order of preference. */
function withSuffixes(
  headings: readonly string[],
  suffixes = ["name", "label", "code", "id", "number", "no", "nr", "#"],
): string[] {
  return [...headings, ...suffixes.flatMap((suffix) => headings.map((heading) => `${heading} ${suffix}`))];
}

const COLUMNS: ColumnHeadings<"host" | LocationLevel> = {
  host: withSuffixes(
    [
      "host",
      "host name",
      "hypervisor",
      "server",
      "node",
      "device",
      "name",
      "fqdn",
      "esxi host",
      "esx host",
      "esxi",
      "physical host",
      "machine",
    ],
    ["name", "host name", "fqdn"],
  ),
  site: withSuffixes(["site", "datacenter", "datacentre", "dc", "building"]),
  zone: withSuffixes(["zone", "availability zone", "az"]),
  room: withSuffixes(["room", "hall", "location", "data hall", "server room"]),
  // "Row number" and "Row ID" are not accepted, because they often count the rows of the table itself.
  row: withSuffixes(["row", "rack row"], ["name", "label"]),
  rack: withSuffixes(["rack", "cabinet", "server rack"]),
};

/**
 * The heading patterns for switch and power feed columns, in order of preference. Only the first matching
 * pattern is used. Otherwise a PDU and the feed that supplies it would be read as two redundant supplies,
 * although a host needs both.
 */
const SUPPLY_HEADINGS: Readonly<Record<HostSupplyKind, readonly RegExp[]>> = {
  switch: [
    "switch(?:es)?|tors?|(?:tor|topofrack)switch(?:es)?",
    "(?:uplink|leaf|access|network)switch(?:es)?",
  ].map(supplyHeading),
  feed: ["(?:power)?feeds?", "power", "pdus?", "power(?:source|circuit|panel)s?"].map(supplyHeading),
};

/**
 * Returns a pattern for headings such as "feed", "feed name", "feed A" or "primary feed". The capture groups
 * match qualifiers such as "primary" or "A", which mark the column as one of several.
 */
function supplyHeading(stem: string): RegExp {
  return new RegExp(`^(primary|secondary|backup|[ab])?(?:${stem})(?:names?|id)?(#?[a-d1-4])?(?:name)?$`);
}

/** Matches the values of a column "Power" that holds a power state or a power draw instead of a feed. */
const NOT_A_FEED = /^((powered ?)?(on|off)|[\d.,]+ ?k?(w|va|watts?)|\d{3,})$/i;

const PLACES = [...NESTED_LOCATION_LEVELS, "zone"] as const;

export const locationTableFormat: ImportFormat = {
  title: "a location table",
  unusedNote: "not-used-location-table",
  knowsTable: ({ header }) =>
    findColumnIndex(header, COLUMNS.host) >= 0 &&
    (PLACES.some((level) => findColumnIndex(header, COLUMNS[level]) >= 0) ||
      header.some((heading) =>
        Object.values(SUPPLY_HEADINGS)
          .flat()
          .some((pattern) => pattern.test(normalizeHeading(heading))),
      )),
  read({ tables }, inventory) {
    for (const table of tables) addPlaces(table, inventory);
  },
};

function addPlaces(table: InputTable, inventory: Inventory): void {
  const known = new Map<string, HostLocationAndSupplies>();
  const rows = table.rows();
  addNote(inventory, "empty-files", rows.length === 0 ? [{ name: basename(table.file) }] : []);
  const [switches, feeds] = [supplyColumns(table, "switch"), supplyColumns(table, "feed")];
  const doubtful = new Set<string>();
  const notFeeds = new Set<string>();
  for (const [i, fields] of rowReadersOf(table, COLUMNS).entries()) {
    const host = fields.text("host");
    if (host === undefined) continue;
    const namesIn = (columns: readonly SupplyColumn[]) =>
      columns.flatMap(({ column, isOneOfSeveral, isPower }) => {
        const cell = String(rows[i].cell(column) ?? "");
        if (isPower && NOT_A_FEED.test(cell)) {
          notFeeds.add(cell);
          return [];
        }
        const { names, isDoubtful } = splitNames(cell, isOneOfSeveral);
        if (isDoubtful) doubtful.add(cell);
        return names.flatMap((name) => unlessPlaceholder(name) ?? []);
      });
    const location = Object.fromEntries(
      PLACES.flatMap((level) => (unlessPlaceholder(fields.text(level)) ? [[level, fields.text(level)]] : [])),
    );
    const before = known.get(host.toLowerCase()) ?? {};
    const other = PLACES.find(
      (level) =>
        location[level] && before[level] && location[level].toLowerCase() !== before[level].toLowerCase(),
    );
    if (other !== undefined)
      throw fields.errorAt(
        other,
        `conflicts with an earlier row for this host; a host can be in only one ${other}`,
      );
    known.set(host.toLowerCase(), { ...before, ...location });
    inventory.places.push({ host, place: { ...location, switch: namesIn(switches), feed: namesIn(feeds) } });
  }
  const quoted = (cells: Iterable<string>) => [...cells].map((cell) => ({ name: `"${cell}"` }));
  addNote(inventory, "split-location-values", quoted(doubtful));
  addNote(inventory, "similar-location-names", quoted(similarNames([...known.values()])));
  addNote(inventory, "ignored-power-column", quoted(notFeeds));
}

/** Returns the location names that differ from another only in punctuation, spaces or leading zeros. */
function similarNames(locations: readonly HostLocationAndSupplies[]): string[] {
  const wordsOf = (name: string) => name.match(/\p{L}+|[1-9]\d*|0(?!\d)/gu)?.join(" ") ?? name;
  return PLACES.flatMap((level) => {
    const names = new Set(locations.flatMap((place) => place[level]?.toLowerCase() ?? []));
    return groupByKey([...names], wordsOf).flatMap(([, same]) => (same.length > 1 ? same : []));
  });
}

interface SupplyColumn {
  readonly column: number;
  readonly isOneOfSeveral: boolean;
  readonly isPower: boolean;
}

function supplyColumns({ header }: InputTable, supply: HostSupplyKind): SupplyColumn[] {
  const headings = header.map(normalizeHeading);
  const pattern = SUPPLY_HEADINGS[supply].find((candidate) =>
    headings.some((heading) => candidate.test(heading)),
  );
  const matching = headings.flatMap((heading, column) => {
    const match = pattern?.exec(heading);
    return match
      ? [{ column, isOneOfSeveral: Boolean(match[1] ?? match[2]), isPower: heading === "power" }]
      : [];
  });
  // Prefer name columns to ID columns, so that the ID and the name of one switch are not read as two
  // redundant switches.
  const named = matching.filter(({ column }) => !/id#?[a-d1-4]?$/.test(headings[column]));
  return named.length > 0 ? named : matching;
}

/**
 * Splits a cell into the names of switches or feeds. Semicolons, vertical bars and line breaks always
 * separate names. Commas, `+`, `&` and ` / ` can be part of a name. They separate names only outside
 * parentheses, and only if the cell has no other separator and `isOneOfSeveral` is false.
 */
function splitNames(cell: string, isOneOfSeveral: boolean): { names: string[]; isDoubtful: boolean } {
  const isClear = isOneOfSeveral || /[;|\n]/.test(cell);
  const names = cell
    .split(isClear ? /[;|\n]/ : /(?:,|[+&](?=.)| \/ )(?![^()]*\))/)
    .map((name) => name.trim());
  if (isClear) return { names, isDoubtful: false };
  // The names in a real list usually differ only in a number or a final letter, as in "sw1, sw2" or "A+B". If
  // they differ in more, the split is doubtful.
  const stems = new Set(
    names.map((name) =>
      name
        .toLowerCase()
        .replace(/\d+/g, "")
        .replace(/[a-d]$/, ""),
    ),
  );
  return { names, isDoubtful: stems.size > 1 };
}

/** Returns `text`, or undefined if it is empty or a placeholder such as "n/a" or "tbd". */
function unlessPlaceholder(text: string | undefined): string | undefined {
  return /^(|[-–—]+|\?+|#?n\/a|none|null|unknown|tbd)$/i.test(text ?? "") ? undefined : text;
}
