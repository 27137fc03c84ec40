/** Tests which locations, switches and feeds are read from location tables and from NetBox. */
import { describe, expect, test } from "vitest";
import { noteProblemAndRemedy } from "../../../src/import/notes/wording.ts";
import { readInventoryFiles } from "../../../src/import/read-files.ts";
import { type Files, useImport } from "./imported.ts";

const { write } = useImport();

async function read(files: Files) {
  const { inventory } = await readInventoryFiles(write(files));
  const notes = inventory.notes.map((note) => noteProblemAndRemedy(note, note.names.join()));
  return { places: inventory.places.map(({ host, place }) => ({ host, ...place })), notes };
}

describe("a location table", () => {
  test.each([
    "Server Name,Site Name,Room No.,Rack Name,Uplink Switch,Power Source",
    "ESXi Host,Data Center,Data Hall,Cabinet ID,Top-of-Rack Switch,PDU Name",
    "Exported: Monday\nOwner: operations\nnode_name,dc,hall,rack #,switch name,primary feed",
    "[Internal]\nhost,site,room,rack,switch,feed",
  ])("is read with the header %j", async (header) => {
    expect(await read({ "a.csv": `${header}\nh1,fra,2,r1,sw1,A` })).toEqual({
      places: [{ host: "h1", site: "fra", room: "2", rack: "r1", switch: ["sw1"], feed: ["A"] }],
      notes: [],
    });
  });

  test("does not treat different things as redundant, and names the columns that it skips", async () => {
    const header = "Host,Row No,Rack Unit,Switch ID,Switch Name,Switch Port,Feed,PDU";
    expect(await read({ "a.csv": `${header}\nh1,1,12,77,sw1,Gi0/1,A,pdu-1` })).toEqual({
      places: [{ host: "h1", switch: ["sw1"], feed: ["A"] }],
      notes: [
        "Not used from the location table: 5 columns (Row No, Rack Unit, Switch ID, Switch Port, PDU).",
      ],
    });
  });

  test("ignores invisible characters, and points out names that are nearly the same", async () => {
    const { places, notes } = await read({ "a.csv": "Host,Rack\nh1,R-01\nh2,R-01\u200b\0\nh3,r 1\nh4,R-10" });
    expect(places.map(({ rack }) => rack)).toEqual(["R-01", "R-01", "r 1", "R-10"]);
    expect(notes).toEqual([
      expect.stringMatching(/^The location table has "r-01","r 1" with nearly the same/),
    ]);
  });

  test.each<[string, string, string[], RegExp?]>([
    ["Feed", "A+B", ["A", "B"]],
    ["Feed", "ups-1, ups-2", ["ups-1", "ups-2"]],
    ["Feed", "UPS 1 (north, left), UPS 2 (north, left)", ["UPS 1 (north, left)", "UPS 2 (north, left)"]],
    ["Feed", "Hall 1, left; Hall 1, right", ["Hall 1, left", "Hall 1, right"]],
    ["Feed", "R&D;", ["R&D"]],
    ["Feed", "UPS+", ["UPS+"]],
    ["Feed A", "Hall 1, left", ["Hall 1, left"]],
    ["Feed", "Hall 1, left", ["Hall 1", "left"], /^Split "Hall 1, left" .* end it with a semicolon\.$/],
    ["Power", "750 W", [], /^Ignored "750 W" in the column "Power"/],
  ])("reads the column %s with the value %j as %j", async (heading, cell, feed, note) => {
    const { places, notes } = await read({ "a.csv": `Host,${heading}\nh1,"${cell}"` });
    expect(places[0].feed).toEqual(feed);
    expect(notes).toEqual(note ? [expect.stringMatching(note)] : []);
  });
});

describe("NetBox", () => {
  const HOSTS = { "vms.csv": "VM,CPUs,Memory,Host\na,1,1024,h1\nb,1,1024,h2" };
  const site = { id: 1, name: "fra" };
  const device = (name: string, rack: number, more = {}) => ({
    name,
    site,
    rack: { id: rack, name: "R" },
    ...more,
  });

  test("keeps racks and locations with the same name apart", async () => {
    const room = (id: number) => ({ location: { id, name: "Room A" } });
    const { places } = await read({
      "d.json": [device("h1", 1, room(1)), device("h2", 2, room(2)), device("h3", 3, room(2))],
    });
    expect(places.map(({ room, rack }) => `${room}/${rack}`)).toEqual([
      "Room A id1/R",
      "Room A id2/R id2",
      "Room A id2/R id3",
    ]);
  });

  test("does not guess among devices with the same name, unless only one is active", async () => {
    const elsewhere = { site: { id: 2, name: "ams" } };
    const retired = { ...elsewhere, status: { value: "decommissioning" } };
    const devices = [device("h1", 1), device("h1", 2, elsewhere), device("h2", 1), device("h2", 2, retired)];
    const { places, notes } = await read({ ...HOSTS, "d.json": devices });
    expect(places).toMatchObject([{ host: "h2", site: "fra" }]);
    expect(notes).toContainEqual(expect.stringMatching(/^NetBox has several devices for h1, /));
  });

  test("names unused switches, fields and objects, and does not mistake a power panel for a rack", async () => {
    const { places, notes } = await read({
      ...HOSTS,
      "d.json": [
        device("h1", 1, { serial: "X1", parent_device: { id: 9, name: "chassis" } }),
        device("sw1", 1, { role: { id: 1, name: "Access Switch" } }),
        { id: 1, name: "Panel", site, location: { id: 5, name: "Basement" }, powerfeed_count: 2 },
      ],
    });
    expect(places[0].room).toBeUndefined();
    expect(notes).toContainEqual(expect.stringMatching(/^Ignored sw1 in the racks of hosts/));
    expect(notes).toContain(
      "Not used from NetBox: 1 object type (unrecognized entries in d.json) and 1 field (parent_device).",
    );
  });
});
