/**
 * Manages the folder that a command writes to. The new result is staged in a subfolder, and replaces the old
 * one only when it is complete.
 */

import { accessSync, constants, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { finalNameOfTemporary } from "../atomic-file.ts";
import { ResultsError, withFileErrorContext } from "../results-error.ts";
import {
  CHECKPOINT_NAME_PATTERN,
  REQUEST_FILE,
  RUN_MANIFEST_FILE,
  SCENARIO_PATHS_FILE,
  TABLE_FILE_NAMES,
  UNFINISHED_FOLDER,
} from "../run-folder.ts";
import { replaceBatchFiles, whyFolderCannotHoldBatch } from "./batch-files.ts";
import { entryExists, isFolder, makeFolders, removeEmptyFolders } from "./entries.ts";
import { LOCK_FILE_PATTERN, type LockPurpose, ResultsFolderLock } from "./lock.ts";
import { checksummedFiles, replaceResult } from "./replace.ts";
import { commandOfStoredResult, folderOccupiedMessage } from "./stored-command.ts";

const STAGED = /^next-\w{6}$/;
/** The staging folder of a complete result that waits for the other scenarios of its batch. */
const HELD = "next-result";
/**
 * Matches the names of a pilot run's files: its saved result (`.pilot`), or the file with which a process
 * announces that it is running the pilot (`.claim`).
 */
const PILOT = /^[0-9a-f]+\.(pilot|\d+\.claim)$/;

/**
 * A locked results folder. A command writes its result to `staged`, calls `publish` to replace the old
 * result, and then calls `close`.
 */
export class LockedResultsFolder {
  readonly folder: string;
  readonly unfinished: string;
  /** True if the folder already contains a result. */
  readonly replaces: boolean;
  readonly #lock: ResultsFolderLock;
  readonly #replace: typeof replaceResult;
  #staged: string | undefined;

  private constructor(folder: string, lock: ResultsFolderLock, replace: typeof replaceResult) {
    this.#replace = replace;
    this.folder = folder;
    this.unfinished = join(folder, UNFINISHED_FOLDER);
    this.replaces = entryExists(join(folder, RUN_MANIFEST_FILE));
    this.#lock = lock;
  }

  /**
   * Prepares and locks `folder`. The caller must call `close`. Rejects with a ResultsError if the folder is
   * unusable or in use.
   */
  static async open(
    folder: string,
    purpose: LockPurpose,
    variants: readonly string[] = [],
  ): Promise<LockedResultsFolder> {
    prepareRunFolder(folder, variants);
    return new LockedResultsFolder(
      folder,
      await ResultsFolderLock.take(join(folder, UNFINISHED_FOLDER), purpose),
      replaceResult,
    );
  }

  /** Like `open`, but for a batch, which replaces only its own files and leaves all subfolders alone. */
  static async openBatch(folder: string, purpose: LockPurpose): Promise<LockedResultsFolder> {
    makeFolders(folder);
    const reason = whyFolderCannotHoldBatch(folder);
    if (reason !== undefined) throw new ResultsError(reason);
    const unfinished = join(folder, UNFINISHED_FOLDER);
    withFileErrorContext(folder, "written", () => {
      accessSync(folder, constants.W_OK);
      if (entryExists(unfinished)) checkSubfolder(folder, UNFINISHED_FOLDER);
    });
    return new LockedResultsFolder(
      folder,
      await ResultsFolderLock.take(unfinished, purpose),
      replaceBatchFiles,
    );
  }

  /**
   * The staging folder for the new result. The first access creates it, and removes staging folders that
   * killed runs left behind.
   */
  get staged(): string {
    this.#staged ??= withFileErrorContext(this.folder, "written", () => {
      this.removeUnfinished((name) => STAGED.test(name));
      return mkdtempSync(join(this.unfinished, "next-"));
    });
    return this.#staged;
  }

  /** Replaces the old result with the staged one, which must be complete. */
  publish(): void {
    this.#lock.check();
    withFileErrorContext(this.folder, "written", () => this.#replace(this.staged, this.folder));
  }

  /** Keeps the staged result beyond `close`, so that `endRerun` can publish it. */
  hold(): void {
    withFileErrorContext(this.folder, "written", () => renameSync(this.staged, join(this.unfinished, HELD)));
  }

  /** Ends any rerun in `folder`. With `publishes`, the result that `hold` has kept replaces the old one. */
  static async endRerun(folder: string, purpose: LockPurpose, publishes: boolean): Promise<void> {
    if (!entryExists(join(folder, UNFINISHED_FOLDER, publishes ? HELD : REQUEST_FILE))) return;
    const output = await LockedResultsFolder.open(folder, purpose);
    try {
      output.#staged = join(output.unfinished, HELD);
      if (publishes) output.publish();
      output.clearUnfinished();
    } finally {
      output.close();
    }
  }

  /** Removes all work in progress. request.json goes last, so that checkpoints never exist without it. */
  clearUnfinished(): void {
    this.removeUnfinished((name) => name !== REQUEST_FILE);
    this.removeUnfinished(() => true);
  }

  /**
   * Removes the entries that `shouldRemove` selects from the work-in-progress subfolder `unfinished`. Lock
   * files are never removed.
   */
  removeUnfinished(shouldRemove: (name: string) => boolean): void {
    withFileErrorContext(this.unfinished, "written", () => {
      for (const name of readdirSync(this.unfinished).filter(
        (entry) => belongsInUnfinished(entry) && shouldRemove(entry),
      ))
        if (!LOCK_FILE_PATTERN.test(name))
          rmSync(join(this.unfinished, name), { recursive: true, force: true });
    });
  }

  close(): void {
    withFileErrorContext(this.unfinished, "written", () => {
      try {
        if (this.#staged !== undefined) rmSync(this.#staged, { recursive: true, force: true });
      } finally {
        this.#lock.release();
      }
    });
    removeEmptyFolders(this.unfinished);
  }
}

/**
 * Prepares `folder` and the subfolders of `variants` for a result, and creates `folder` if necessary. An
 * existing folder must be empty, or contain an earlier result or the remains of an unfinished run. Throws a
 * ResultsError if the folder contains anything else or cannot be created.
 */
export function prepareRunFolder(folder: string, variants: readonly string[] = []): void {
  makeFolders(folder);
  withFileErrorContext(folder, "written", () => {
    accessSync(folder, constants.W_OK);
    checkReplaceable(folder, variants);
  });
}

function refusal(what: string): ResultsError {
  return new ResultsError(`${what}; specify a new or empty folder with --out`);
}

function checkSubfolder(folder: string, name: string): void {
  const path = join(folder, name);
  if (!isFolder(path)) throw refusal(`${path} must be a folder, but is a symbolic link or a file`);
  if (name !== UNFINISHED_FOLDER) checkReplaceable(path, []);
  else if (!readdirSync(path).every(belongsInUnfinished))
    throw refusal(`${path} contains files that quorate did not write`);
}

function checkReplaceable(folder: string, variants: readonly string[]): void {
  if (commandOfStoredResult(folder) === "batch")
    throw new ResultsError(folderOccupiedMessage(folder, "batch"));
  const entries = readdirSync(folder);
  const subfolders = [UNFINISHED_FOLDER, ...variants].filter((name) => entries.includes(name));
  for (const name of subfolders) checkSubfolder(folder, name);
  // Leftovers are the files that an unfinished run may have written. scenario.yaml does not count as a
  // leftover, because it may be the user's own file.
  const isLeftover = (entry: string) =>
    [...TABLE_FILE_NAMES, SCENARIO_PATHS_FILE, ...subfolders].includes(finalNameOfTemporary(entry));
  if (
    !entries.includes(RUN_MANIFEST_FILE) &&
    !entries.every(isLeftover) &&
    !checksummedFiles(folder).includes(RUN_MANIFEST_FILE)
  )
    throw refusal(`${folder} is not empty and contains no earlier run (${RUN_MANIFEST_FILE} is missing)`);
}

/**
 * Returns whether the file name `entry` is expected in the work-in-progress subfolder `unfinished`. Hidden
 * files from NFS and macOS are tolerated.
 */
function belongsInUnfinished(entry: string): boolean {
  const name = finalNameOfTemporary(entry);
  return (
    name === REQUEST_FILE ||
    [CHECKPOINT_NAME_PATTERN, LOCK_FILE_PATTERN, STAGED, PILOT, /^\.(nfs|DS_)/].some((pattern) =>
      pattern.test(name),
    )
  );
}
