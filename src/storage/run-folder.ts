/** What the folder of a run holds besides its tables. */
import { join } from "node:path";
import { TABLES } from "../tables/tables.ts";
import { writeWhole } from "./whole-file.ts";

/** Present in every folder that holds a result; a folder with it may be written again. */
export const RUN_FILE = "run.json";
/** Of all files of the result, as `sha256sum` writes and checks them. */
export const CHECKSUMS_FILE = "SHA256SUMS";
/** What was asked for, to go on with it. */
export const REQUEST_FILE = "request.json";
/** The scenario as it was run. */
export const SCENARIO_FILE = "scenario.yaml";
/** Texts of the files the scenario names, if it names any, by their names: a JSON object. */
export const FILES_FILE = "files.json";
/** The plan by which branches left the histories, where failures were forced: a JSON object. */
export const BRANCHES_FILE = "branches.json";
/** Every input value that was in force, with its origin, and the services and rules of the model. */
export const RESOLVED_FILE = "resolved.json";
/** The worst timeline, as the report shows it. */
export const WORST_FILE = "worst.json";
/** Which files the results are of, where nobody named the folder. */
export const SOURCE_FILE = "source.txt";
export const REPORT_FILE = "report.html";
/** The report that an older release wrote, which is kept when `quorate report` replaces it. */
export const ORIGINAL_REPORT_FILE = "report-original.html";
/** The folder of all that is no result yet: parts, what they are of, and who works on them. */
export const UNFINISHED = "unfinished";

/** The points of a sweep; its columns depend on the parameters. */
export const SWEEP_FILE = "sweep.arrow";

export const TABLE_FILES = [...TABLES.map((table) => table.file), SWEEP_FILE];
/** All that a result is made of. */
export const RUN_FILES = [
  RUN_FILE,
  REPORT_FILE,
  ORIGINAL_REPORT_FILE,
  ...TABLE_FILES,
  FILES_FILE,
  BRANCHES_FILE,
  RESOLVED_FILE,
  WORST_FILE,
  SCENARIO_FILE,
  REQUEST_FILE,
  CHECKSUMS_FILE,
];

/** Writes a value as indented JSON, whole or not at all. */
export function writeJson(folder: string, name: string, value: unknown): void {
  writeWhole(join(folder, name), [`${JSON.stringify(value, null, 2)}\n`]);
}

/** Writes a scenario and what it read besides itself. */
export function writeScenario(
  folder: string,
  { text, files }: { readonly text: string; readonly files: Readonly<Record<string, string>> },
): void {
  writeWhole(join(folder, SCENARIO_FILE), [text]);
  if (Object.keys(files).length > 0) writeJson(folder, FILES_FILE, files);
}
