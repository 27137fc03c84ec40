import { mkdirSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { tablesInResultsFolder } from "../../../../src/storage/export/tables-of-run.ts";
import { writeManifestAndChecksums } from "../../../../src/storage/folder/checksums.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

function makeRun(folder: string, files: readonly string[]): void {
  mkdirSync(folder, { recursive: true });
  for (const file of files) writeFileSync(`${folder}/${file}`, "");
  writeManifestAndChecksums(folder, {});
}

test("lists only the known tables that the run itself wrote", () => {
  makeRun(inFolder("run"), ["outages.arrow", "mine.arrow", "scenario.yaml"]);
  writeFileSync(inFolder("run", "metrics.arrow"), "");
  expect(tablesInResultsFolder(inFolder("run"))).toEqual([
    { name: "outages", variant: "", path: inFolder("run", "outages.arrow") },
  ]);
});

test("includes the tables of a comparison's variants, but not those of other subfolders", () => {
  makeRun(inFolder("run", "b"), ["metrics.arrow"]);
  makeRun(inFolder("run", "a"), ["metrics.arrow"]);
  makeRun(inFolder("run"), ["differences.arrow"]);
  makeRun(inFolder("run", "later"), ["outages.arrow"]);
  const tables = tablesInResultsFolder(inFolder("run"));
  expect(tables.map(({ variant, name }) => [variant, name])).toEqual([
    ["", "differences"],
    ["a", "metrics"],
    ["b", "metrics"],
  ]);
  expect(() => tablesInResultsFolder(inFolder("run"), ["none"])).toThrow(
    /available tables: differences, metrics$/,
  );
  expect(tablesInResultsFolder(inFolder("run"), ["metrics"]).map(({ variant }) => variant)).toEqual([
    "a",
    "b",
  ]);
});

test("finds runs in subfolders without a run.json in the parent folder", () => {
  makeRun(inFolder("a"), ["run.json", "metrics.arrow"]);
  expect(tablesInResultsFolder(inFolder())).toEqual([
    { name: "metrics", variant: "a", path: inFolder("a", "metrics.arrow") },
  ]);
});

test("rejects a folder that does not exist or contains no run", () => {
  expect(() => tablesInResultsFolder(inFolder("none"))).toThrow(/none is not a folder/);
  expect(() => tablesInResultsFolder(inFolder())).toThrow(/contains no run \(run\.json is missing\)/);
});

test("rejects an unknown table name and lists the available tables", () => {
  makeRun(inFolder("run"), ["run.json", "outages.arrow", "metrics.arrow"]);
  expect(() => tablesInResultsFolder(inFolder("run"), ["metrics", "outage"])).toThrow(
    'unknown table "outage"; available tables: metrics, outages',
  );
});
