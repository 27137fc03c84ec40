/**
 * Checks that docs/reference/results.md matches the table schemas, the metric definitions and the schema of
 * run.json. `npm run docs:update results` regenerates its column and metric tables and keeps the text that
 * follows them.
 */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { DESIGN_NUMBER_COLUMN } from "../../../src/analysis/sweep/output/tables.ts";
import {
  COST_ITEM_METRIC_FAMILIES,
  COST_TOTAL_METRICS,
  DOWNTIME_COST_METRICS,
} from "../../../src/metrics/definitions/cost.ts";
import type { MetricCatalog, MetricFamily } from "../../../src/metrics/definitions/metric.ts";
import { PLATFORM_METRICS } from "../../../src/metrics/definitions/platform.ts";
import { QUORUM_METRIC_FAMILIES, QUORUM_METRICS } from "../../../src/metrics/definitions/quorum.ts";
import { ROLLOUT_METRICS } from "../../../src/metrics/definitions/rollout.ts";
import { PLACEMENT_RULE_METRICS } from "../../../src/metrics/definitions/rule.ts";
import { SERVICE_METRIC_FAMILIES, SERVICE_METRICS } from "../../../src/metrics/definitions/service/index.ts";
import { DOWNTIME_SHARE_METRIC_FAMILIES } from "../../../src/metrics/definitions/service/shares.ts";
import { SERVICE_SET_METRICS } from "../../../src/metrics/definitions/service-set.ts";
import { TOTAL_METRIC_FAMILIES, TOTAL_METRICS } from "../../../src/metrics/definitions/total.ts";
import { RUN_MANIFEST_SCHEMA } from "../../../src/metrics/estimates/manifest.ts";
import { ENGINE_VERSION, STORED_FORMAT } from "../../../src/storage/provenance.ts";
import * as shared from "../../../src/tables/schemas/columns.ts";
import { DOWNTIME_PER_YEAR_COLUMN } from "../../../src/tables/schemas/outages.ts";
import type { ColumnDefinition, TableDefinition } from "../../../src/tables/table.ts";
import {
  ACTIVITY_TABLE,
  DESIGNS_TABLE,
  OUTAGES_TABLE,
  RESULT_TABLES,
  SLO_VERDICTS_TABLE,
  TIMELINE_TABLE,
} from "../../../src/tables/tables.ts";
import { expectGenerated } from "../../support/generated-files.ts";

const FILE = "docs/reference/results.md";
const INPUT: ColumnDefinition = {
  name: "PATH",
  type: "float64",
  nullable: true,
  description:
    "One column for [each input that differs](../guides/analyze.md#load-a-study), in SI units; null if the design lacks it. Counts are int32, flags are bool, and other values are names.",
};

const DOCUMENTED: readonly TableDefinition[] = [...RESULT_TABLES, SLO_VERDICTS_TABLE, TIMELINE_TABLE];

/** The columns that are described once, under "Common columns". The section of each table only names them. */
const COMMON: readonly ColumnDefinition[] = [
  shared.VARIANT_COLUMN,
  shared.REPLICATION_COLUMN,
  shared.BRANCH_COLUMN,
  shared.WEIGHT_COLUMN,
  shared.SERVICE_COLUMN,
  shared.OUTAGE_COLUMN,
  shared.INCIDENT_COLUMN,
  shared.CAUSE_COLUMN,
  shared.COMPONENT_COLUMN,
  shared.UNIT_COLUMN,
  shared.METHOD_COLUMN,
];

/** The generated content of each section, by heading. */
const generated = new Map([
  ["## Common columns", columnsTable(COMMON)],
  ...DOCUMENTED.map((table) => [`## ${table.file}`, tableSection(table)] as const),
  [
    "### Metrics of a service",
    metricsTable(SERVICE_METRICS, { ...DOWNTIME_SHARE_METRIC_FAMILIES, ...SERVICE_METRIC_FAMILIES }),
  ],
  ["### Metrics of a service set", metricsTable(SERVICE_SET_METRICS)],
  ["### Metrics of a total", metricsTable(TOTAL_METRICS, TOTAL_METRIC_FAMILIES)],
  ["### Metrics of the platform", platformTable()],
  ["### Metrics of a quorum", metricsTable(QUORUM_METRICS, QUORUM_METRIC_FAMILIES)],
  ["### Metrics of a change", metricsTable(ROLLOUT_METRICS, {}, "/CHANGE")],
  ["### Metrics of placement rules", metricsTable(PLACEMENT_RULE_METRICS, {}, "/RULE")],
  [
    "### Metrics of costs",
    metricsTable({ ...COST_TOTAL_METRICS, ...DOWNTIME_COST_METRICS }, COST_ITEM_METRIC_FAMILIES),
  ],
]);

function tableSection(table: TableDefinition): string {
  const common = [...table.columns.filter((column) => COMMON.includes(column))];
  const specific = [
    ...table.columns.filter((column) => !COMMON.includes(column)),
    ...(table === OUTAGES_TABLE ? [DOWNTIME_PER_YEAR_COLUMN] : []),
    ...(table === DESIGNS_TABLE
      ? [
          { ...DESIGN_NUMBER_COLUMN, description: `${DESIGN_NUMBER_COLUMN.description} Only in a sweep.` },
          INPUT,
        ]
      : []),
  ];
  const shares = common.length === 0 ? "" : `Common columns: ${nameList(common)}.\n\n`;
  return `${table.description}\n\n${shares}${columnsTable(specific)}`;
}

/**
 * Formats `columns` as a Markdown table. The two bounds of an interval share the row of the estimate that
 * precedes them.
 */
function columnsTable(columns: readonly ColumnDefinition[]): string {
  const rows = columns.flatMap((column, i) => {
    if (isBound(column)) return [];
    const { type, nullable, unit, description } = column;
    const bounds = columns[i + 1] !== undefined && isBound(columns[i + 1]) ? columns.slice(i + 1, i + 3) : [];
    const typeAndUnit = `${type}${nullable ? "?" : ""}${unit === undefined ? "" : `, ${unit}`}`;
    return `| ${nameList([column, ...bounds])} | ${typeAndUnit} | ${description} |`;
  });
  return ["| Column | Type | Description |", "|---|---|---|", ...rows].join("\n");
}

function isBound({ missing }: ColumnDefinition): boolean {
  return missing === Number.NEGATIVE_INFINITY || missing === Number.POSITIVE_INFINITY;
}

function nameList(items: readonly { readonly name: string }[]): string {
  return items.map(({ name }) => `\`${name}\``).join(", ");
}

/** Formats a catalog of metrics as a Markdown table, with `suffix` appended to each metric's name. */
function metricsTable(
  catalog: MetricCatalog<never>,
  families: Readonly<Record<string, MetricFamily<never>>> = {},
  suffix = "",
): string {
  const row = (name: string, { unit, description }: { unit: string; description: string }) =>
    `| \`${name}\` | ${unit} | ${description} |`;
  return [
    "| Metric | Unit | Description |",
    "|---|---|---|",
    ...Object.entries(catalog).map(([name, metric]) => row(`${name}${suffix}`, metric)),
    ...Object.entries(families).map(([name, family]) => row(`${name}/${family.each}`, family)),
  ].join("\n");
}

/**
 * Formats the platform's metrics as a Markdown table. The annual rates of the counters in activity.arrow
 * share one row, because that table's section describes each counter.
 */
function platformTable(): string {
  const isRate = (metric: string) => ACTIVITY_TABLE.columns.some(({ name }) => metric === `${name}_per_year`);
  const rates = Object.keys(PLATFORM_METRICS).filter(isRate);
  const others = Object.entries(PLATFORM_METRICS).filter(([name]) => !isRate(name));
  const description = "Annual rate of the corresponding column of [activity.arrow](#activityarrow).";
  const names = nameList(rates.map((name) => ({ name })));
  return `${metricsTable(Object.fromEntries(others))}\n| ${names} | 1/year | ${description} |`;
}

/**
 * Replaces everything from `heading` to the end of the first table in its section with `content`. The table
 * may not exist yet.
 */
function updated(text: string, heading: string, content: string): string {
  const sections = text.split(/^(?=###? )/m);
  const index = sections.findIndex((section) => section.startsWith(`${heading}\n`));
  if (index < 0) throw new Error(`${FILE} has no heading "${heading}"; add it where it belongs`);
  const [, prose] = /^(?:[\s\S]*?\n(?:\|.*\n)+|.*\n)([\s\S]*)$/.exec(sections[index]) ?? [];
  return sections.with(index, `${heading}\n\n${content}\n${prose}`).join("");
}

const text = readFileSync(FILE, "utf8");

test(`${FILE} describes every column and metric`, { tags: ["docs"] }, () => {
  const whole = [...generated].reduce(
    (before, [heading, content]) => updated(before, heading, content),
    text,
  );
  expectGenerated(FILE, whole);
});

test(`${FILE} links to the section of every table`, () => {
  const files = DOCUMENTED.map(({ file }) => file);
  expect(files.filter((file) => !text.includes(`](#${file.replace(".", "")})`))).toEqual([]);
});

test(`${FILE} describes every field of run.json`, () => {
  const [section] = /^## run\.json\n[\s\S]*?^## /m.exec(text) ?? [""];
  expect(Object.keys(RUN_MANIFEST_SCHEMA.shape).filter((field) => !section.includes(`\`${field}\``))).toEqual(
    [],
  );
});

test("the upgrade guide gives the current stored format and engine version", { tags: ["docs"] }, () => {
  const guide = "docs/guides/upgrade.md";
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  const row = `| ${version} | this version | ${STORED_FORMAT} | ${ENGINE_VERSION} |`;
  const whole = readFileSync(guide, "utf8").replace(/^.*\| this version \|.*$/m, row);
  expect(whole).toContain(row);
  expectGenerated(guide, whole);
});
