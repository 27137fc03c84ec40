/** A folder that a command writes its result to: made beside what is there, and put in its place when it is complete. */
import { accessSync, constants, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { onDisk, ResultsError } from "../results-error.ts";
import { REQUEST_FILE, RUN_FILE, SOURCE_FILE, TABLE_FILES, UNFINISHED } from "../run-folder.ts";
import { finalName } from "../whole-file.ts";
import { isFolder, isThere, makeFolders, removeIfEmpty } from "./entries.ts";
import { LOCK_NAME, Lock, type Purpose } from "./lock.ts";
import { PART_NAME } from "./part-file.ts";
import { listedIn, replaceResult } from "./replace.ts";

const STAGED = /^next-\w{6}$/;

export class Output {
  readonly folder: string;
  readonly unfinished: string;
  /** It holds an earlier result. */
  readonly replaces: boolean;
  readonly #lock: Lock;
  #staged: string | undefined;

  private constructor(folder: string, lock: Lock) {
    this.folder = folder;
    this.unfinished = join(folder, UNFINISHED);
    this.replaces = isThere(join(folder, RUN_FILE));
    this.#lock = lock;
  }

  /** Whoever opens one closes it. Rejects as `createRunFolder` throws, and when the folder is in use. */
  static async open(folder: string, purpose: Purpose, variants: readonly string[] = []): Promise<Output> {
    createRunFolder(folder, variants);
    return new Output(folder, await Lock.take(join(folder, UNFINISHED), purpose));
  }

  /** An empty folder at first, for the new result; those that killed runs have left make room for it. */
  get staged(): string {
    this.#staged ??= onDisk(this.folder, "written", () => {
      this.removeUnfinished((name) => STAGED.test(name));
      return mkdtempSync(join(this.unfinished, "next-"));
    });
    return this.#staged;
  }

  /** Puts the new result, which is complete, in the place of the old. */
  publish(): void {
    this.#lock.check();
    onDisk(this.folder, "written", () => replaceResult(this.staged, this.folder));
  }

  /** Of all but locks those that are meant. */
  removeUnfinished(isMeant: (name: string) => boolean): void {
    onDisk(this.unfinished, "written", () => {
      for (const name of readdirSync(this.unfinished).filter((one) => isOfUnfinished(one) && isMeant(one)))
        if (!LOCK_NAME.test(name)) rmSync(join(this.unfinished, name), { recursive: true, force: true });
    });
  }

  close(): void {
    onDisk(this.unfinished, "written", () => {
      try {
        if (this.#staged !== undefined) rmSync(this.#staged, { recursive: true, force: true });
      } finally {
        this.#lock.release();
      }
    });
    removeIfEmpty(this.unfinished);
  }
}

/**
 * Makes a folder ready to hold a result: creates it, or accepts an empty one, an earlier result, or what a run that never finished has left.
 * So are the folders of `variants` in it. ResultsError if it holds anything else, or cannot be made.
 */
export function createRunFolder(folder: string, variants: readonly string[] = []): void {
  makeFolders(folder);
  onDisk(folder, "written", () => {
    accessSync(folder, constants.W_OK);
    checkOurs(folder, variants);
  });
}

function checkOurs(folder: string, variants: readonly string[]): void {
  const refusal = (what: string) => new ResultsError(`${what}; specify a new or empty folder with --out`);
  const entries = readdirSync(folder);
  const ownFolders = [UNFINISHED, ...variants].filter((name) => entries.includes(name));
  for (const name of ownFolders) {
    const path = join(folder, name);
    if (!isFolder(path)) throw refusal(`${path} must be a folder, but is a symbolic link or a file`);
    if (name !== UNFINISHED) checkOurs(path, []);
    else if (!readdirSync(path).every(isOfUnfinished))
      throw refusal(`${path} contains files that quorate did not write`);
  }
  // A scenario.yaml may be someone's own.
  const isLeftover = (entry: string) =>
    [...TABLE_FILES, SOURCE_FILE, ...ownFolders].includes(finalName(entry));
  if (!entries.includes(RUN_FILE) && !entries.every(isLeftover) && !listedIn(folder).includes(RUN_FILE))
    throw refusal(`${folder} is not empty and contains no earlier run (${RUN_FILE} is missing)`);
}

/** Hidden files are those of file systems and desktops. */
function isOfUnfinished(entry: string): boolean {
  const name = finalName(entry);
  return (
    name === REQUEST_FILE || [PART_NAME, LOCK_NAME, STAGED, /^\.(nfs|DS_)/].some((own) => own.test(name))
  );
}
