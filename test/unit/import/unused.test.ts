/** Tests that the import names the input that a format does not read, without the format's cooperation. */

import { describe, expect, test } from "vitest";
import { z } from "zod";
import { workbook } from "../../../bench/inputs/workbook.ts";
import { parseMatchingItems } from "../../../src/import/files/listing.ts";
import { rowReadersOf } from "../../../src/import/files/table.ts";
import type { ImportFormat } from "../../../src/import/formats/format.ts";
import { noteProblemAndRemedy } from "../../../src/import/notes/wording.ts";
import { readInventoryFiles } from "../../../src/import/read-files.ts";
import { type Files, useImport } from "./imported.ts";

const { write, imported } = useImport();

const BOX = z.object({
  box: z.string(),
  disks: z.array(z.object({ size: z.number() })).optional(),
  labels: z.record(z.string(), z.string()).optional(),
});

/** A format that reads what it needs and never reports anything. */
const acme: ImportFormat = {
  title: "Acme",
  unusedNote: "not-used-netbox",
  knowsTable: ({ header }) => header.includes("Box") || header.includes("Fan"),
  knowsListing: ({ items }) => items.some((item) => "box" in item),
  read({ tables, listings }) {
    for (const table of tables.filter(({ header }) => header.includes("Box")))
      for (const row of rowReadersOf(table, { name: ["Box"], cores: ["Cores"] }))
        if (row.text("name") !== undefined) row.number("cores");
    parseMatchingItems(listings, (item) => "box" in item, BOX);
  },
};

async function notesOn(files: Files, format = acme, isAnonymous = false): Promise<string[]> {
  const { inventory } = await readInventoryFiles(write(files), isAnonymous, [format]);
  return inventory.notes.map((note) => noteProblemAndRemedy(note, ""));
}

const TABLES = {
  "a.xlsx": workbook({
    Boxes: [
      ["Box", "Cores", "Pinned", "Blank"],
      ["b1", 4, "yes"],
      ["", 8],
    ],
    Fans: [["Fan"], ["f1"]],
    Power: [["Watts"], [5]],
  }),
  "fans.csv": "Fan,Speed\nf2,900",
};
const LISTING = {
  "a.json": {
    items: [
      {
        kind: "Box",
        box: "b1",
        disks: [{ size: 1, shared: true }],
        labels: { a: "b" },
        pin: { to: "h1" },
        tags: [],
      },
      { kind: "Rule", apart: ["b1"] },
      { other: 1 },
    ],
    spares: [{ box: "b2" }],
  },
};

describe("a format that reports nothing itself", () => {
  test("has its unread files, sheets, columns and rows named, except empty columns", async () => {
    expect(await notesOn(TABLES)).toEqual([
      "Not used from NetBox: 1 file (fans.csv), 2 sheets (Fans, Power), 1 column (Pinned) and 1 row (Boxes:3).",
    ]);
  });

  test("has its unread objects, nested fields and other lists named, except empty fields", async () => {
    expect(await notesOn(LISTING)).toEqual([
      "Not used from NetBox: 2 object types (Rule, unrecognized entries in a.json) and 3 fields (disks.shared, pin, spares).",
    ]);
  });

  test("has a column named with its file if another file's column of that name is read", async () => {
    const format: ImportFormat = {
      ...acme,
      read: ({ tables }) => {
        for (const [i, table] of tables.entries()) table.rows()[0].cell(i);
      },
    };
    expect(await notesOn({ "a.csv": "Box,Cores\nb1,4", "b.csv": "Box,Fan\nb1,f1" }, format)).toEqual([
      "Not used from NetBox: 2 columns (Cores, Box of b.csv).",
    ]);
  });

  test("gets no note if it reads everything", async () => {
    expect(await notesOn({ "a.csv": "Box,Cores\nb1,4", "a.json": [{ box: "b1" }] })).toEqual([]);
  });

  test("gets only counts in an anonymous import", async () => {
    expect(await notesOn({ ...TABLES, ...LISTING }, acme, true)).toEqual([
      "Not used from NetBox: 1 file, 2 sheets, 1 column, 1 row, 2 object types and 3 fields.",
    ]);
  });

  test("gets one short warning for many columns, and the full list for the estate", async () => {
    const extra = Array.from({ length: 90 }, (_, i) => `Column ${i} of many`);
    const [short, full] = await notesOn({ "a.csv": `Box,${extra}\nb1,${extra}` });
    expect(short).toMatch(/^Not used from NetBox: 90 columns \(.{0,100} and 86 others\)\. estate.yaml lists/);
    for (const heading of extra) expect(full).toContain(heading);
  });
});

test("parts that a format declares irrelevant are not named", async () => {
  const parts = { sheets: ["fans"], columns: ["PINNED"], kinds: ["Rule"], fields: ["disks", /^spa/] };
  const format = { ...acme, irrelevant: [{ reason: "They only serve this test.", ...parts }] };
  expect(await notesOn({ ...TABLES, ...LISTING }, format)).toEqual([
    "Not used from NetBox: 1 sheet (Power), 1 row (Boxes:3), 1 object type (unrecognized entries in a.json) and 1 field (pin).",
  ]);
});

test("an unused column is named in the warnings and in estate.yaml", async () => {
  const { checks, comments } = await imported({
    "vms.csv": "VM,CPUs,Memory,Host\nweb,2,4096,h1",
    "places.csv": "Host,Rack,Chassis\nh1,r1,c1",
  });
  const note = "Not used from the location table: 1 column (Chassis).";
  expect(checks).toContain(note);
  expect(comments).toContain(note);
});

describe("pages", () => {
  const boxes = (...names: string[]) => names.map((box) => ({ box }));
  const [first, second, third] = [boxes("a", "b"), boxes("c", "d"), boxes("e")];
  const url = "https://acme.example.com/boxes?limit=2&offset=";
  const filesOf = (pages: readonly object[]) =>
    Object.fromEntries(pages.map((page, i) => [`${i}.json`, page]));
  const INCOMPLETE = "The Acme export is incomplete. Add the remaining pages.";
  const only = (count: number) => `The Acme export has only ${count} of 5 entries. Add the remaining pages.`;
  const NETBOX = [
    { count: 5, next: `${url}2`, previous: null, results: first },
    { count: 5, next: `${url}4`, previous: `${url}0`, results: second },
    { count: 5, next: null, previous: `${url}2`, results: third },
  ];

  test.each<[string, object[], string]>([
    ["count and next", NETBOX, only(2)],
    [
      "continue",
      [
        { metadata: { continue: "x" }, items: first },
        { metadata: { continue: "" }, items: second },
      ],
      INCOMPLETE,
    ],
    [
      "remainingItemCount",
      [
        { metadata: { continue: "x", remainingItemCount: 3 }, items: first },
        { metadata: {}, items: [...second, ...third] },
      ],
      only(2),
    ],
    [
      "a link with rel next",
      [{ boxes: first, boxes_links: [{ rel: "next", href: url }] }, { boxes: [] }],
      INCOMPLETE,
    ],
    [
      "totalAvailableResults",
      [first, second, third].map((data) => ({ data, metadata: { totalAvailableResults: 5 } })),
      only(2),
    ],
    [
      "has_more",
      [
        { data: first, has_more: true },
        { data: second, has_more: false },
      ],
      INCOMPLETE,
    ],
    [
      "_links",
      [
        { items: first, _links: { next: { href: url } } },
        { items: second, _links: {} },
      ],
      INCOMPLETE,
    ],
  ])("marked by %s give a note only if one is missing", async (_, pages, note) => {
    expect(await notesOn(filesOf(pages.slice(0, 1)))).toEqual([note]);
    expect((await notesOn(filesOf(pages))).filter((text) => !/^Found no entries/.test(text))).toEqual([]);
    expect(await notesOn({ "all.json": pages.map((page) => JSON.stringify(page)).join("") })).toEqual([]);
  });

  test("are missed at the start and in the middle, and overlapping pages count once", async () => {
    expect(await notesOn(filesOf(NETBOX.slice(1)))).toEqual([only(3)]);
    expect(await notesOn(filesOf([NETBOX[0], NETBOX[2]]))).toEqual([only(3)]);
    expect(await notesOn(filesOf([NETBOX[0], { ...NETBOX[1], results: first }, NETBOX[2]]))).toEqual([
      only(3),
    ]);
  });

  test("of one list do not complete another list", async () => {
    const pageOf = (resourceVersion: string, token: string) => ({
      metadata: { resourceVersion, continue: token },
      items: first,
    });
    expect(await notesOn(filesOf([pageOf("7", "x"), pageOf("9", "")]))).toEqual([INCOMPLETE]);
  });
});
