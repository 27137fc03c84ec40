/**
 * Freezes the names of gaps, and generates their reference page with `npm run docs:update gaps`. Users write
 * the names into their scenarios, as in `gaps: {missing-dns: accepted}`, so a released name must never
 * change.
 */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createNote } from "../../../src/import/notes/add.ts";
import { NOTE_CATALOG, NOTES_BY_SUBJECT } from "../../../src/import/notes/catalog.ts";
import { HANDLED_EFFECTS, PREMISES } from "../../../src/import/notes/verdict-effects.ts";
import { noteProblemSentence, noteSentencesOfKind, remedyOf } from "../../../src/import/notes/wording.ts";
import { importGapYamlLines } from "../../../src/import/write/gaps.ts";
import { expectGenerated } from "../../support/generated-files.ts";

const PAGE = "docs/reference/gaps.md";
/** The public name of each entry of the catalog. Add new entries, and never change a name. */
const FROZEN = JSON.parse(readFileSync("test/unit/import/gap-names.json", "utf8"));

/** An example of every value that a text quotes. */
const DETAILS = {
  ...{ copies: 3, count: 50, factor: 2, format: "NetBox", gigabytes: 100, instead: "shared" },
  ...{ level: "rack", limit: 100, listed: 80, needs: "a majority", nouns: "racks", parts: "…" },
  ...{ field: "Shared Bus", value: "7", known: "…", erasure: "4+2" },
  ...{ topics: "…", total: 60, used: 96, webhook: "policy" },
};

function example(code) {
  const quotesSource = typeof NOTE_CATALOG[code].remedy === "function";
  return createNote(code, { details: quotesSource ? "the sheet or output that has it" : DETAILS });
}

function namesOf(notes) {
  return importGapYamlLines(notes, [], [], false).flatMap((line) => /^ {2}([\w-]+):/.exec(line)?.[1] ?? []);
}

test("every entry of the catalog has its frozen name", () => {
  const names = Object.entries(NOTE_CATALOG).map(([code, { gapName = code }]) => [code, gapName]);
  expect(Object.fromEntries(names)).toEqual(FROZEN);
});

test("no code is defined twice", () => {
  expect(Object.values(NOTES_BY_SUBJECT).flatMap(Object.keys)).toEqual(Object.keys(NOTE_CATALOG));
});

test("the estate stores a gap under its public name, whatever its wording", () => {
  const note = example("unknown-topology-key");
  const reworded = { ...note, definition: { ...note.definition, text: () => "Other words." } };
  expect([namesOf([note]), namesOf([reworded])]).toEqual([
    ["no-node-topology-key"],
    ["no-node-topology-key"],
  ]);
});

test("gaps that share a name keep their numbers when one is reworded", () => {
  const [first, second] = [example("proxmox-threads"), example("openstack-threads")];
  const reworded = { ...second, definition: { ...second.definition, text: () => "A thread is a core." } };
  expect(importGapYamlLines([reworded, first], [], [], false).join("\n")).toMatch(
    /threads-as-cores-2:\s+text: "?A thread/,
  );
});

test("entries that share a name have different variants", () => {
  const keys = Object.entries(NOTE_CATALOG).map(
    ([code, { gapName = code, variant }]) => `${gapName} ${variant}`,
  );
  expect(new Set(keys).size).toBe(keys.length);
});

test("a note that can change only a drain is no gap of the estate", () => {
  expect(namesOf([example("missing-webhook-servers"), example("missing-dns")])).toEqual(["missing-dns"]);
});

test("a constraint that is only preferred cannot change a drain", () => {
  expect(createNote("namespace-selector").verdict).toEqual({ touches: "objects" });
  expect(createNote("namespace-selector", { isHarmless: true }).verdict).toBe("irrelevant");
});

// A premise lets a verdict be safe without evidence, so a new one needs a decision.
test("a safe verdict rests on these premises alone", () => {
  const used = Object.values(NOTE_CATALOG).flatMap(({ verdict }) => verdict.premise ?? []);
  const expected =
    "addresses calls database joins mirroring omitted replicas supplies unused voters witnesses".split(" ");
  expect([[...new Set(used)].sort(), Object.keys(PREMISES).sort()]).toEqual([expected, expected]);
});

test("one sentence counts each kind of object by its own noun", () => {
  const notes = [
    { ...createNote("conflicting-openstack-entries", { noun: "hypervisor" }), names: ["hv1", "hv2"] },
    { ...createNote("conflicting-openstack-entries", { noun: "flavor" }), names: ["m1"] },
  ];
  expect(noteSentencesOfKind(notes, "check", false)).toEqual([
    expect.stringContaining("about 2 hypervisors (hv1, hv2) and 1 flavor (m1), and"),
  ]);
});

const UNKNOWN_EFFECTS = {
  objects: "A question that disturbs the gap's objects is unknown.",
  domains: "A question that names a failure domain is unknown.",
  locations: "A question that names a room, zone or site is unknown.",
  callees: "A question is unknown if `--ignore` hides an outage in the namespace of the gap's services.",
};

function effectOf({ verdict }) {
  if (typeof verdict === "string") return verdict;
  const { touches, step, isWaivable, premise } = verdict;
  return [touches && `unknown: ${touches}`, step, isWaivable && "waivable", premise && `premise: ${premise}`]
    .filter(Boolean)
    .join(", ");
}

const LEGEND = [
  ...Object.entries(UNKNOWN_EFFECTS).map(([name, text]) => [`unknown: ${name}`, text]),
  ["failure", "Only a failure is unknown, and no drain."],
  ["waivable", "No export can close the gap. `--ignore` with its name declares it harmless."],
  ...Object.entries(HANDLED_EFFECTS),
  ...Object.entries(PREMISES).map(([name, text]) => [`premise: ${name}`, `A safe verdict holds if ${text}.`]),
];

function rowOf(code) {
  const note = example(code);
  const { gapName = code, affects } = note.definition;
  const subject =
    note.noun === undefined ? "" : `*${note.noun.replace(/((?<![aeiou])y)?$/, (y) => (y ? "ies" : "s"))}*`;
  const text = [noteProblemSentence(note, subject), remedyOf(note) ?? []].flat().join(" ");
  return `| \`${gapName}\` | ${affects.join(", ")} | ${effectOf(note)} | ${text.replaceAll("|", "\\|")} |`;
}

test(`${PAGE} lists every gap`, { tags: ["docs"] }, () => {
  const rows = Object.entries(NOTES_BY_SUBJECT).flatMap(([subject, entries]) => [
    `| **${subject}** ||||`,
    ...Object.keys(entries).map(rowOf).sort(),
  ]);
  const text = readFileSync(PAGE, "utf8");
  const head = "| effect on `whatif` | meaning |\n|---|---|\n";
  const legend = LEGEND.map(([name, meaning]) => `| ${name} | ${meaning} |\n`).join("");
  const gaps = `| gap | can change | effect on \`whatif\` | text and remedy |\n|---|---|---|---|\n${rows.join("\n")}`;
  expectGenerated(PAGE, `${text.slice(0, text.indexOf(head))}${head}${legend}\n${gaps}\n`);
});
