/** A table of where hosts are: host, and any of site, zone, room, row, rack, switches, feeds. */
import { basename } from "node:path";
import { asHeading, type Columns, columnOf, fieldsOf, type Table } from "../files/table.ts";
import { type Inventory, LEVELS, type Level, noteOn, type Place, type Supply } from "../inventory.ts";
import type { Format } from "./format.ts";

const COLUMNS: Columns<"host" | Level> = {
  host: ["host", "host name", "hypervisor", "server", "node", "device", "name", "fqdn"],
  site: ["site", "datacenter", "datacentre", "dc", "building"],
  zone: ["zone", "availability zone", "az"],
  room: ["room", "hall", "location"],
  row: ["row"],
  rack: ["rack", "cabinet"],
};

/** Several stand in one cell, or in several columns: feed A, feed B. */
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
      header.some((one) => Object.values(SUPPLY_HEADINGS).some((is) => is.test(asHeading(one))))),
  read({ tables }, inventory) {
    for (const table of tables) addPlaces(table, inventory);
  },
};

function addPlaces(table: Table, inventory: Inventory): void {
  const known = new Map<string, Place>();
  const rows = table.rows();
  noteOn(
    inventory,
    "check",
    [rows.length === 0 ? [{ name: basename(table.file) }] : [], "file"],
    (files) => `Found no entries in ${files}.`,
  );
  const columnsOf = (supply: Supply) =>
    table.header.flatMap((one, column) => (SUPPLY_HEADINGS[supply].test(asHeading(one)) ? [column] : []));
  const [switches, feeds] = [columnsOf("switch"), columnsOf("feed")];
  for (const [i, fields] of fieldsOf({ ...table, rows: () => rows }, COLUMNS).entries()) {
    const host = fields.text("host");
    if (host === undefined) continue;
    const namesIn = (columns: number[]) =>
      columns
        .flatMap((column) => String(rows[i].cell(column) ?? "").split(/[,;+|&\n]| \/ /))
        .flatMap((name) => given(name.trim()) ?? []);
    const own = Object.fromEntries(
      PLACES.flatMap((level) => (given(fields.text(level)) ? [[level, fields.text(level)]] : [])),
    );
    const before = known.get(host.toLowerCase()) ?? {};
    const other = PLACES.find(
      (level) => own[level] && before[level] && own[level].toLowerCase() !== before[level].toLowerCase(),
    );
    if (other !== undefined)
      throw fields.wrong(
        other,
        `conflicts with an earlier row for this host; a host can be in only one ${other}`,
      );
    known.set(host.toLowerCase(), { ...before, ...own });
    inventory.places.push({ host, place: { ...own, switch: namesIn(switches), feed: namesIn(feeds) } });
  }
}

/** What people write where they do not know is no name. */
function given(text: string | undefined): string | undefined {
  return /^(|-+|\?+|n\/a|none|null|unknown|tbd)$/i.test(text ?? "") ? undefined : text;
}
