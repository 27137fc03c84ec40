/** Checks the convention for the columns since format 18, which docs/reference/results.md states. */
import { expect, test } from "vitest";
import { RESULT_TABLES } from "../../../src/tables/tables.ts";

/** The number of columns that each table had in format 17. */
const OLDER = {
  metrics: 10,
  risks: 14,
  causes: 12,
  years: 5,
  designs: 1,
  differences: 18,
  replications: 8,
  inputs: 5,
  activity: 29,
  quorums: 5,
  outages: 29,
  losses: 11,
  degraded: 6,
  unforced: 8,
  samples: 5,
  chains: 7,
  cut_sets: 9,
  importance: 21,
  parts: 8,
  violations: 9,
  incidents: 15,
  migrations: 13,
  contingencies: 6,
  recoveries: 16,
  sensitivity: 10,
  observations: 5,
  advice: 21,
  sizes: 13,
  materials: 21,
};

/** The list of names that each key column indexes. */
const KEYS = {
  variant: "variants",
  service: "services",
  quorum: "quorums",
  instance: "instances",
  host: "hosts",
  cause: "causes",
  part: "parts",
};

const COLUMNS = RESULT_TABLES.flatMap((table) =>
  table.columns.slice(OLDER[table.name] ?? 0).map((column) => [`${table.name}.${column.name}`, column]),
);

test.each(COLUMNS)("%s follows the convention", (_, { name, unit, dictionary, description }) => {
  expect(name).toMatch(/^[a-z]+(_[a-z0-9]+)*$/);
  const suffix = /_per_year_s$|_s_per_year$|_s$|_bytes$/.exec(name)?.[0];
  expect(suffix).toBe({ s: "_s", "s/year": "_per_year_s", bytes: "_bytes" }[unit]);
  expect(name.startsWith("weighted_")).toBe(description.startsWith("Weighted sum"));
  if (name in KEYS) expect(dictionary).toBe(KEYS[name]);
  else if (dictionary !== "parts") expect(Object.values(KEYS)).not.toContain(dictionary);
});
