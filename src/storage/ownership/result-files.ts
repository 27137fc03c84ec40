/** Tells the files of a stored result from the user's files in the same folder. */
import { basename, join } from "node:path";
import * as tables from "../../tables/tables.ts";
import { finalNameOfTemporary } from "../atomic-file.ts";
import {
  checksummedFiles,
  checksumOf,
  readResultChecksums,
  verifiedResultFilePath,
} from "../folder/checksums.ts";
import { entryExists } from "../folder/entries.ts";
import type { StoredCommand } from "../folder/stored-command.ts";
import { unlessDamaged } from "../results-error.ts";
import * as files from "../run-folder.ts";
import { isInput, isOwnFile, type OverwritePolicy, type OwnFileTest, requireReplaceable } from "./rule.ts";
import { isDamagedOutput, isGeneratedPage } from "./signatures.ts";

/** What a command may overwrite in a results folder. */
export interface ResultsOverwritePolicy extends OverwritePolicy {
  /** Whether the command will add report.html to the result. */
  readonly addsReport?: boolean;
}

function namesOf(...definitions: readonly { readonly file: string }[]): string[] {
  return definitions.map(({ file }) => file);
}

const SCENARIO_FILES = [files.SCENARIO_FILE, files.REFERENCED_FILES_BUNDLE];
const STUDY_TABLES = namesOf(tables.METRICS_TABLE, tables.CAUSES_TABLE, tables.DESIGNS_TABLE);

/** The files that each command can write, besides run.json, request.json and SHA256SUMS. */
const FILES_BY_COMMAND: Readonly<Record<StoredCommand, readonly string[]>> = {
  run: [
    ...SCENARIO_FILES,
    ...namesOf(...tables.RUN_TABLES),
    files.SAMPLING_PLAN_FILE,
    files.RESOLVED_INPUTS_FILE,
    files.WORST_TIMELINE_FILE,
  ],
  compare: [...STUDY_TABLES, tables.DIFFERENCES_TABLE.file],
  batch: [...STUDY_TABLES, tables.SLO_VERDICTS_TABLE.file],
  sweep: [
    ...SCENARIO_FILES,
    ...STUDY_TABLES,
    ...namesOf(tables.DIFFERENCES_TABLE, tables.SENSITIVITY_TABLE, tables.OBSERVATIONS_TABLE),
    files.SWEEP_FILE,
    files.KEPT_REPLICATIONS_FILE,
    files.KEPT_ANALYSES_FILE,
  ],
  contingency: [...SCENARIO_FILES, ...namesOf(tables.CONTINGENCIES_TABLE, tables.DISASTER_RECOVERIES_TABLE)],
  advise: [
    ...SCENARIO_FILES,
    tables.ADVICE_TABLE.file,
    files.KEPT_REPLICATIONS_FILE,
    files.ADVISED_SCENARIO_FILE,
    files.ADVISED_OUTAGE_LOG_FILE,
  ],
  size: [
    ...SCENARIO_FILES,
    ...namesOf(tables.SIZED_DESIGNS_TABLE, tables.BILL_OF_MATERIALS_TABLE),
    ...Object.values(files.SIZE_OUTPUT_FILES),
    files.KEPT_REPLICATIONS_FILE,
  ],
};

/** Returns the names of the files that `command` can write to its results folder, apart from the report. */
export function filesWrittenBy(command: StoredCommand): string[] {
  return [files.RUN_MANIFEST_FILE, files.REQUEST_FILE, ...FILES_BY_COMMAND[command], files.CHECKSUMS_FILE];
}

/**
 * Returns the test for the files of the result in `folder`: those that match its SHA256SUMS or are
 * recognizably damaged, its reports, and the temporary files of an interrupted write.
 */
export function resultFileTest(folder: string): OwnFileTest {
  const checksums = checksumsOfResult(folder);
  return (path) => {
    const name = finalNameOfTemporary(basename(path));
    if (!files.RESULT_FILE_NAMES.includes(name)) return false;
    if (name !== basename(path)) return true;
    if (name === files.REPORT_FILE || name === files.ORIGINAL_REPORT_FILE) return isGeneratedPage(path);
    if (name === files.CHECKSUMS_FILE) return checksums.size > 0;
    const checksum = checksums.get(name);
    if (checksum === undefined) return false;
    return checksum === null || checksum === checksumOf(path) || isDamagedOutput(path);
  };
}

/** Returns no checksums if the SHA256SUMS in `folder` is damaged, or is a list that the user made. */
function checksumsOfResult(folder: string): ReadonlyMap<string, string | null> {
  const checksums = unlessDamaged(() => readResultChecksums(folder));
  const isOfResult = (name: string): boolean => files.RESULT_FILE_NAMES.includes(basename(name));
  return checksums?.has(files.RUN_MANIFEST_FILE) && [...checksums.keys()].every(isOfResult)
    ? checksums
    : new Map();
}

/**
 * Throws a ResultsError if a file that must be kept has one of the `names` in `folder`. A file of the earlier
 * result may be replaced even if it is an input, as it is for `resume`.
 */
export function requireReplaceableResult(
  folder: string,
  names: readonly string[],
  policy: OverwritePolicy,
): void {
  const isOwn = resultFileTest(folder);
  for (const name of names) {
    const path = join(folder, name);
    if (!entryExists(path) || isOwnFile(path, isOwn)) continue;
    // A command that reads the result needs it intact, so it reports the damage.
    if (isInput(path, policy) && checksummedFiles(folder).includes(name))
      verifiedResultFilePath(folder, name);
    requireReplaceable(path, () => false, policy);
  }
}
