/**
 * docs/reference/results.md has a table of all files, below the heading of each file its columns, as the schemas have them, and all
 * metrics, as their definitions have them. UPDATE_DOCS=1 writes them anew and leaves the text around them alone.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { deprecatedColumns } from "../../src/compat/results/old-columns.ts";
import { COST_ITEMS, DOWNTIME_COST, PAID } from "../../src/experiment/metrics/cost.ts";
import type { Catalogue, Family } from "../../src/experiment/metrics/metric.ts";
import { PLATFORM_METRICS } from "../../src/experiment/metrics/platform.ts";
import { RULE_METRICS } from "../../src/experiment/metrics/rule.ts";
import { SERVICE_FAMILIES, SERVICE_METRICS } from "../../src/experiment/metrics/service/index.ts";
import { DOWNTIME_SHARES } from "../../src/experiment/metrics/service/shares.ts";
import { SET_METRICS } from "../../src/experiment/metrics/service-set.ts";
import type { Column, Table } from "../../src/results/table.ts";
import { DOWNTIME_PER_YEAR } from "../../src/results/tables/outages.ts";
import { OUTAGES, TABLES, TIMELINE } from "../../src/results/tables.ts";

const FILE = "docs/reference/results.md";
const DOCUMENTED: readonly Table[] = [...TABLES, TIMELINE];

/** By the heading it is under. */
const generated = new Map([
  ["## Files", filesTable(DOCUMENTED)],
  ...DOCUMENTED.map((table) => [`## ${table.file}`, columnsTable(table)] as const),
  ["### Metrics of a service", metricsTable(SERVICE_METRICS, { ...DOWNTIME_SHARES, ...SERVICE_FAMILIES })],
  ["### Metrics of services alike", metricsTable(SET_METRICS)],
  ["### Metrics of the platform", metricsTable(PLATFORM_METRICS)],
  ["### Metrics of placement rules", metricsTable(RULE_METRICS, {}, "/RULE")],
  ["### Metrics of costs", metricsTable({ ...PAID, ...DOWNTIME_COST }, COST_ITEMS)],
]);

function filesTable(tables: readonly Table[]): string {
  const rows = tables.map(({ file, description }) => `| [${file}](#${anchor(file)}) | ${description} |`);
  return ["| file | a row is |", "|---|---|", ...rows].join("\n");
}

function columnsTable(table: Table): string {
  const { description } = table;
  const columns = [
    ...table.columns,
    ...deprecatedColumns(table).map(({ column }) => column),
    ...(table === OUTAGES ? [DOWNTIME_PER_YEAR] : []),
  ];
  const row = ({ name, type, nullable, unit, description }: Column) =>
    `| ${name} | ${type}${nullable ? ", may be null" : ""} | ${unit ?? ""} | ${description} |`;
  const head = ["| column | type | unit | meaning |", "|---|---|---|---|"];
  return [description, "", ...head, ...columns.map(row)].join("\n");
}

/** `each` is what there is one of every metric for. */
function metricsTable(
  catalogue: Catalogue<never>,
  families: Readonly<Record<string, Family<never>>> = {},
  each = "",
): string {
  const row = (name: string, { unit, description }: { unit: string; description: string }) =>
    `| ${name} | ${unit} | ${description} |`;
  return [
    "| metric | unit | what it is |",
    "|---|---|---|",
    ...Object.entries(catalogue).map(([name, metric]) => row(`${name}${each}`, metric)),
    ...Object.entries(families).map(([name, family]) => row(`${name}/${family.each}`, family)),
  ].join("\n");
}

/** As GitHub makes it of a heading. */
function anchor(heading: string): string {
  return heading.replaceAll(".", "");
}

/** Puts content in place of all from a heading to the end of the first table of its section, which may not be there yet. */
function updated(text: string, heading: string, content: string): string {
  const sections = text.split(/^(?=###? )/m);
  const index = sections.findIndex((section) => section.startsWith(`${heading}\n`));
  if (index < 0) throw new Error(`${FILE} has no heading "${heading}"; add it where it belongs`);
  const [, prose] = /^(?:[\s\S]*?\n(?:\|.*\n)+|.*\n)([\s\S]*)$/.exec(sections[index]) ?? [];
  return sections.with(index, `${heading}\n\n${content}\n${prose}`).join("");
}

test(`${FILE} has the files and columns of all tables`, () => {
  const text = readFileSync(FILE, "utf8");
  const whole = [...generated].reduce(
    (before, [heading, content]) => updated(before, heading, content),
    text,
  );
  if (process.env.UPDATE_DOCS !== undefined) writeFileSync(FILE, whole);
  else expect(text).toBe(whole);
});
