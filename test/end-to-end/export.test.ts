import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { tableFromIPC } from "apache-arrow";
import { afterAll, beforeAll, expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { queryWithDuckDb, quoted } from "../unit/storage/duckdb.ts";
import { quorate, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** Service names that need quoting or escaping in exported files. */
const SERVICES = ['=HYPERLINK("x")', "-2+3", 'two, of "three" 😀'];

const scenario = `${twoOfThree()}${SERVICES.map(
  (name) => `  ${JSON.stringify(name)}: {needs: 2 of host}\n`,
).join("")}`;

/** The folder with the single run that each test copies. */
let original = "";
beforeAll(async () => {
  original = mkdtempSync(join(tmpdir(), "quorate-export-"));
  writeScenario(join(original, "small.yaml"), scenario);
  const args = [
    "run",
    "small.yaml",
    "-n",
    "1",
    "-o",
    "run",
    "--tables",
    "migrations",
    "--seed",
    "seven",
    "-q",
  ];
  const { stderr } = await quorate(args, original);
  expect(stderr).toBe("");
});
afterAll(() => rmSync(original, { recursive: true, force: true }));

function copyRun(folder: string): string {
  cpSync(join(original, "run"), folder, { recursive: true });
  return folder;
}

/** Returns the names of the Arrow tables in `folder`. */
const tablesIn = (folder: string) =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".arrow"))
    .map((name) => name.slice(0, -".arrow".length));

async function exportAs(folder: string, format: string): Promise<void> {
  const { code, stderr } = await quorate(["export", folder, "--format", format], inFolder());
  expect([code, stderr]).toEqual([0, ""]);
}

test("tables have the same rows in Arrow, Parquet, CSV and JSON", async () => {
  const run = copyRun(inFolder("run"));
  await Promise.all(["parquet", "csv", "json"].map((format) => exportAs(run, format)));
  const services = new Set<unknown>();
  for (const name of tablesIn(run)) {
    const arrow = tableFromIPC(readFileSync(join(run, `${name}.arrow`)));
    const rows = arrow.toArray().map((row) => row.toArray());
    const json: object[] = JSON.parse(readFileSync(join(run, "json", `${name}.json`), "utf8"));
    expect(json.map((row) => Object.values(row))).toEqual(rows);
    const parquet = quoted(join(run, "parquet", `${name}.parquet`));
    expect(await queryWithDuckDb(`FROM ${parquet}`)).toEqual(rows);
    const csv = `read_csv(${quoted(join(run, "csv", `${name}.csv`))}, header = true, allow_quoted_nulls = false)`;
    // In CSV, text that could start a formula has a leading apostrophe.
    const columns = arrow.schema.fields.map(({ name: column, type }) =>
      /Utf8/.test(String(type)) ? `regexp_replace("${column}", '^([-=+@])', '''\\1')` : `"${column}"`,
    );
    const differing = `SELECT ${columns.join(", ")} FROM ${parquet} EXCEPT ALL FROM ${csv}`;
    const counts = `(SELECT count(*) FROM ${csv}), (SELECT count(*) FROM (${differing}))`;
    expect(await queryWithDuckDb(`SELECT ${counts}`)).toEqual([[BigInt(rows.length), 0n]]);
    if (name === "replications")
      for (const { service } of json as { service: string }[]) services.add(service);
  }
  expect(services).toEqual(new Set(["two-of-three", "any", ...SERVICES]));
});

test("the metadata of Arrow and Parquet tables identifies their run", async () => {
  const run = copyRun(inFolder("run"));
  await exportAs(run, "parquet");
  const { quorate: version, scenario } = JSON.parse(readFileSync(join(run, "run.json"), "utf8"));
  for (const name of tablesIn(run)) {
    const { schema } = tableFromIPC(readFileSync(join(run, `${name}.arrow`)));
    const expected = {
      table: name,
      scenario: "small",
      scenario_hash: scenario.sha256,
      seed: "seven",
      version,
    };
    expect(Object.fromEntries(schema.metadata)).toMatchObject(expected);
    const file = quoted(join(run, "parquet", `${name}.parquet`));
    const pairs = await queryWithDuckDb(
      `SELECT decode(key), decode(value) FROM parquet_kv_metadata(${file})`,
    );
    expect(Object.fromEntries(pairs as [string, string][])).toMatchObject(expected);
  }
});

test("exports the selected tables of side-by-side runs to the --out folder", async () => {
  const both = inFolder("both");
  for (const name of ["one", "two"]) copyRun(join(both, name));
  const args = ["export", "both", "-f", "csv", "-o", "deep/out", "--tables", "metrics, outages"];
  const { stdout } = await quorate(args, inFolder());
  const files = readdirSync(inFolder("deep", "out"), { recursive: true }).map(String).sort();
  expect(files).toEqual(
    ["one", "two"].flatMap((run) => [
      run,
      ...[".quorate-csv.sha256", "metrics.csv", "outages.csv"].map((file) => join(run, file)),
    ]),
  );
  const rows = readFileSync(inFolder("deep", "out", "one", "metrics.csv"), "utf8").split("\r\n").length - 2;
  expect(stdout).toMatch(new RegExp(`^deep.out.one.metrics\\.csv: ${rows} rows, \\d+ kB\\n`));
  expect(stdout.trimEnd().split("\n")).toHaveLength(4);
  expect(existsSync(join(both, "csv"))).toBe(false);
});

test("reports invalid input and writes nothing", async () => {
  const run = copyRun(inFolder("run"));
  mkdirSync(inFolder("empty"));
  mkdirSync(join(run, "csv"));
  writeFileSync(join(run, "csv", "run.json"), "{}");
  truncateSync(join(run, "violations.arrow"), 500);
  const invalidCases: [string[], RegExp][] = [
    [["none", "-f", "csv"], /^none is not a folder; specify the results folder of a run/],
    [
      ["empty", "-f", "csv"],
      /^empty contains no run \(run.json is missing\); specify a folder written by quorate run\n$/,
    ],
    [["run"], /option '-f, --format <format>' not specified/],
    [["run", "-f", "xlsx"], /xlsx.*Allowed choices are csv, parquet, json/],
    [["run", "-f", "csv", "--tables", "metrics,"], /Expected comma-separated table names/],
    [
      ["run", "-f", "json", "--tables", "metric"],
      /^unknown table "metric"; available tables: activity, .*metrics/,
    ],
    [
      ["run", "-f", "json"],
      /^run.violations\.arrow is damaged: its checksum does not match SHA256SUMS \(it was modified, or belongs to another run\);/,
    ],
    [
      ["run", "-f", "json", "--tables", "metrics", "-o", "run/run.json/below"],
      /run\.json is a file, not a folder/,
    ],
    [
      ["run", "-f", "csv", "--tables", "metrics"],
      /^run.csv contains the results of a variant or scenario; specify another folder with --out\n$/,
    ],
  ];
  const before = readdirSync(inFolder(), { recursive: true });
  await Promise.all(
    invalidCases.map(async ([args, message]) => {
      const { code, stdout, stderr } = await quorate(["export", ...args], inFolder());
      expect([code, stdout]).toEqual([2, ""]);
      expect(stderr).toMatch(message);
      expect(stderr).not.toMatch(/\n {4}at /);
    }),
  );
  expect(readdirSync(inFolder(), { recursive: true })).toEqual(before);
});
