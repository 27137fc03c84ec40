/**
 * Who works in a folder. Each says so with a file and then looks for those of others, so that two never both believe to be alone; that needs
 * no more of a shared file system than that files appear. A lock is void once its process is gone or has given no sign for a minute.
 */
import { randomBytes } from "node:crypto";
import { lstatSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { codeOf, onDisk, ResultsError } from "../results-error.ts";
import { isThere, makeFolders } from "./entries.ts";

/** ms */
const SIGN_EVERY = 5_000;
const VOID_AFTER = 60_000;

/** Two that come at once both step back, for a random time up to so long, ms, and so often. */
const BACK_OFF = 60;
const TRIES = 5;

export const LOCK_NAME = /^(result|part)\.([0-9a-f]+)\.(\d+)\.([\w-]*)\.[0-9a-f]{8}\.lock$/;

const HOST = hostname().replaceAll(/[^\w-]/g, "_");

/** Any number can add parts to one run; one at a time makes its result. */
export interface Purpose {
  readonly makes: "result" | "part";
  /** Of the run; hex. */
  readonly key: string;
}

export class Lock {
  readonly #path: string;
  readonly #signs: NodeJS.Timeout;

  private constructor(path: string) {
    this.#path = path;
    this.#signs = setInterval(() => this.#sign(), SIGN_EVERY).unref();
  }

  /** `unfinished` is made if need be. Rejects with a ResultsError when the folder above it is in use. */
  static async take(unfinished: string, purpose: Purpose): Promise<Lock> {
    const name = [purpose.makes, purpose.key, process.pid, HOST, randomBytes(4).toString("hex"), "lock"];
    const path = join(unfinished, name.join("."));
    for (let tries = 1; ; tries++) {
      makeFolders(unfinished);
      const other = onDisk(dirname(unfinished), "written", () => announce(path, purpose));
      if (other === undefined) return new Lock(path);
      if (tries === TRIES) {
        const wait = other.host === HOST ? "" : " (if it was killed, its lock expires after one minute)";
        throw new ResultsError(
          `${dirname(unfinished)} is in use by process ${other.pid} on ${other.host}; wait for it to finish${wait}, or specify another folder with --out`,
        );
      }
      await sleep(Math.random() * BACK_OFF);
    }
  }

  /** ResultsError if another has taken this process for dead, as after a long sleep. */
  check(): void {
    this.#sign();
    if (!isThere(this.#path))
      throw new ResultsError(
        `another process took over ${dirname(dirname(this.#path))} while this run was suspended; run the command again, or specify another folder with --out`,
      );
  }

  release(): void {
    clearInterval(this.#signs);
    rmSync(this.#path, { force: true });
  }

  /** By writing, so that its time is that of the file system, whatever the clocks of machines say. */
  #sign(): void {
    try {
      writeFileSync(this.#path, "\n", { flag: "r+" });
    } catch {
      // `check` tells, when it matters.
    }
  }
}

/** Returns who is in the way, if anybody is, and leaves no file then. */
function announce(path: string, { makes, key }: Purpose) {
  const folder = dirname(path);
  writeFileSync(path, "\n", { flag: "wx" });
  const now = lstatSync(path).mtimeMs;
  for (const entry of readdirSync(folder)) {
    const [, theyMake, theirKey, pid, host] = LOCK_NAME.exec(entry) ?? [];
    const theirs = join(folder, entry);
    const isBeside = theirKey === key && (makes === "part" || theyMake === "part");
    if (theyMake === undefined || theirs === path) continue;
    const sign = lstatSync(theirs, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    const isVoid = Math.abs(now - sign) > VOID_AFTER || (host === HOST && !isAlive(Number(pid)));
    if (isVoid) rmSync(theirs, { force: true });
    if (isVoid || isBeside) continue;
    rmSync(path);
    return { pid, host };
  }
  return undefined;
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) === "EPERM";
  }
}
