import { expect, test } from "vitest";
import { readRows } from "../../../src/storage/read-rows.ts";
import { readTable } from "../../../src/storage/read-table.ts";
import { writeRows } from "../../../src/storage/write-rows.ts";
import { normalizeRow } from "../../../src/tables/row.ts";
import { DIFFERENCES_TABLE, SENSITIVITY_TABLE } from "../../../src/tables/tables.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

const KNOWN = {
  service: "api",
  metric: "downtime_per_year",
  unit: "s/year",
  variant: "b",
  than: "a",
  estimate: -60.5,
  lower: -90,
  upper: -30,
  confidence: 0.95,
  comparisons: 1,
  verdict: "better",
  chance_better: Number.NaN,
  correlation: 0.5,
  variance_saved: 0.25,
  replications: 10,
  replications_needed: 400,
  method: "given",
  order_chance: 0.5,
} as const;

test("rows are read back unchanged, and a missing value is NaN or an infinite bound in memory and null in the file", async () => {
  const nonFinite = { correlation: Infinity, variance_saved: -Infinity, replications_needed: Infinity };
  const rows = [KNOWN, { ...KNOWN, ...nonFinite, lower: Number.NaN, upper: Number.NaN }].map((row) =>
    normalizeRow(DIFFERENCES_TABLE, row),
  );
  expect(rows).toEqual([
    KNOWN,
    {
      ...KNOWN,
      lower: -Infinity,
      upper: Infinity,
      correlation: Number.NaN,
      variance_saved: Number.NaN,
      replications_needed: Number.NaN,
    },
  ]);
  const path = inFolder("differences.arrow");
  await writeRows(path, DIFFERENCES_TABLE, rows, {});
  expect(await readRows(path, DIFFERENCES_TABLE)).toEqual(rows);
  const { columns } = await readTable(path, DIFFERENCES_TABLE);
  expect([columns.lower[1], columns.replications_needed[1]]).toEqual([Number.NaN, -1]);
});

test("a missing name is read back as null", async () => {
  const { service, unit, estimate, lower, upper, confidence, method } = KNOWN;
  const subject = { service, parameter: "a.b", measure: "change", unit } as const;
  const interval = { estimate, lower, upper, confidence, method };
  const rows = ["5h", null].map((value) =>
    normalizeRow(SENSITIVITY_TABLE, { ...subject, value, ...interval }),
  );
  const path = inFolder("sensitivity.arrow");
  await writeRows(path, SENSITIVITY_TABLE, rows, {});
  expect((await readRows(path, SENSITIVITY_TABLE)).map(({ value }) => value)).toEqual(["5h", null]);
});

test("a null in a required name column is rejected as damage", async () => {
  const lax = {
    ...DIFFERENCES_TABLE,
    columns: DIFFERENCES_TABLE.columns.map((column) => ({ ...column, nullable: true })),
  };
  const path = inFolder("differences.arrow");
  await writeRows(path, lax, [{ ...KNOWN, method: null }], {});
  await expect(readRows(path, DIFFERENCES_TABLE)).rejects.toThrow('is damaged: column "method"');
});
