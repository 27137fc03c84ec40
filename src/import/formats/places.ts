/**
 * Reads a table of host locations. It has a host column and any of the columns site, zone, room, row, rack,
 * switches and feeds.
 */
import { basename } from "node:path";
import {
  type ColumnHeadings,
  columnOf,
  type InputTable,
  normalizeHeading,
  rowReadersOf,
} from "../files/table.ts";
import { addNote, type Inventory, LEVELS, type Level, type Place, type Supply } from "../inventory.ts";
import type { Format } from "./format.ts";

const COLUMNS: ColumnHeadings<"host" | Level> = {
  host: ["host", "host name", "hypervisor", "server", "node", "device", "name", "fqdn"],
  site: ["site", "datacenter", "datacentre", "dc", "building"],
  zone: ["zone", "availability zone", "az"],
  room: ["room", "hall", "location"],
  row: ["row"],
  rack: ["rack", "cabinet"],
};

/**
 * The patterns of the column headings for switches and power feeds. A host's switches or feeds can be listed
 * in one cell or in several columns, such as "feed A" and "feed B".
 */
const SUPPLY_HEADINGS: Readonly<Record<Supply, RegExp>> = {
  switch: /^(switch(es)?|tor|torswitch(es)?)[a-d1-4]?$/,
  feed: /^(feeds?|power|powerfeeds?|pdus?)[a-d1-4]?$/,
};

const PLACES = [...LEVELS, "zone"] as const;

export const places: Format = {
  title: "a location table",
  knowsTable: ({ header }) =>
    columnOf(header, COLUMNS.host) >= 0 &&
    (PLACES.some((level) => columnOf(header, COLUMNS[level]) >= 0) ||
      header.some((heading) =>
        Object.values(SUPPLY_HEADINGS).some((pattern) => pattern.test(normalizeHeading(heading))),
      )),
  read({ tables }, inventory) {
    for (const table of tables) addPlaces(table, inventory);
  },
};

function addPlaces(table: InputTable, inventory: Inventory): void {
  const known = new Map<string, Place>();
  const rows = table.rows();
  addNote(
    inventory,
    "check",
    [rows.length === 0 ? [{ name: basename(table.file) }] : [], "file"],
    (files) => `Found no entries in ${files}.`,
  );
  const columnsOf = (supply: Supply) =>
    table.header.flatMap((heading, column) =>
      SUPPLY_HEADINGS[supply].test(normalizeHeading(heading)) ? [column] : [],
    );
  const [switches, feeds] = [columnsOf("switch"), columnsOf("feed")];
  for (const [i, fields] of rowReadersOf({ ...table, rows: () => rows }, COLUMNS).entries()) {
    const host = fields.text("host");
    if (host === undefined) continue;
    const namesIn = (columns: number[]) =>
      columns
        .flatMap((column) => String(rows[i].cell(column) ?? "").split(/[,;+|&\n]| \/ /))
        .flatMap((name) => unlessPlaceholder(name.trim()) ?? []);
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
}

/** Returns `text`, or undefined if it is empty or a placeholder such as "n/a" or "tbd". */
function unlessPlaceholder(text: string | undefined): string | undefined {
  return /^(|-+|\?+|n\/a|none|null|unknown|tbd)$/i.test(text ?? "") ? undefined : text;
}
