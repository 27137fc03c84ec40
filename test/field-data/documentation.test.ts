/** docs/reference/field-data.md has a section per data set with every value; UPDATE_DOCS=1 writes them anew. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type Facts, isFact } from "../../src/field-data/fact.ts";
import { FIELD_DATA, type FieldData } from "../../src/field-data/index.ts";
import { shortText } from "../../src/scenario/language/type.ts";

const FILE = "docs/reference/field-data.md";
const BEGIN = "<!-- The sections below are written by test/field-data/documentation.test.ts. -->\n";

/** Rows of a table: the path of each fact, its value and where it is from. */
function rowsOf(facts: Facts, path: readonly string[]): string[] {
  return Object.entries(facts).flatMap(([key, child]) => {
    if (!isFact(child)) return rowsOf(child, [...path, key]);
    const [kind, failure, ...field] = [...path, key];
    const from = `${child.isAssumed ? "**assumption:** " : ""}${child.source}`;
    return [`| ${kind} | ${failure} | ${field.join(".")} | ${shortText(child.value)} | ${from} |`];
  });
}

function section({ name, title, citation, says, leavesOut, kinds }: FieldData): string {
  return [
    `## ${name}`,
    "",
    `${capital(title)}. ${citation}.`,
    "",
    "What it says:",
    ...says.map((line) => `- ${line}`),
    "",
    "What is left out or simplified:",
    ...leavesOut.map((line) => `- ${line}`),
    "",
    "| of a | failure | key | value | from |",
    "|---|---|---|---|---|",
    ...rowsOf(kinds, []),
    "",
  ].join("\n");
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

test(`${FILE} lists every data set with its values and sources`, () => {
  const text = readFileSync(FILE, "utf8");
  const head = text.slice(0, text.indexOf(BEGIN) + BEGIN.length);
  expect(head).toContain(BEGIN);
  const whole = `${head}\n${FIELD_DATA.map(section).join("\n")}`;
  if (process.env.UPDATE_DOCS !== undefined) writeFileSync(FILE, whole);
  else expect(text).toBe(whole);
});
