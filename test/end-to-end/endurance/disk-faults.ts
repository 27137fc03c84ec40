/**
 * Injects disk faults by intercepting, within this process, every file system call that quorate uses to
 * write.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const CALLS = [
  "openSync",
  "writeSync",
  "writeFileSync",
  "fsyncSync",
  "closeSync",
  "renameSync",
  "mkdirSync",
  "mkdtempSync",
  "rmSync",
  "rmdirSync",
] as const;

type Call = (...args: unknown[]) => unknown;

/**
 * Runs `work`, and calls `before` ahead of each file system call that changes or syncs something in `folder`.
 * If `before` throws, the file system call throws that error.
 */
export async function withDisk<T>(
  folder: string,
  before: (call: string) => void,
  work: () => Promise<T>,
): Promise<T> {
  const calls = fs as unknown as Record<string, Call>;
  const real = Object.fromEntries(CALLS.map((name) => [name, calls[name]]));
  const descriptors = new Set<unknown>();
  let isInside = false;
  const watched = (name: string, args: unknown[]) => {
    const [target, flags] = args;
    const isOurs = descriptors.has(target) || String(target).startsWith(folder);
    // Files that are only read are not intercepted. Folders are, because they are opened in order to be
    // synced.
    const isRead = name === "openSync" && flags === "r" && !fs.existsSync(`${target}/`);
    if (!isOurs || isRead) return real[name](...args);
    // A descriptor is closed even if closing fails.
    if (name === "closeSync" && descriptors.delete(target)) {
      real[name](target);
      return before(name);
    }
    before(name);
    const result = real[name](...args);
    if (name === "openSync") descriptors.add(result);
    return result;
  };
  for (const name of CALLS) {
    calls[name] = (...args) => {
      if (isInside) return real[name](...args);
      isInside = true;
      try {
        return watched(name, args);
      } finally {
        isInside = false;
      }
    };
  }
  syncBuiltinESMExports();
  try {
    return await work();
  } finally {
    Object.assign(calls, real);
    syncBuiltinESMExports();
  }
}

export function diskFull(call: string): Error {
  return Object.assign(new Error(`ENOSPC: no space left on device, ${call}`), {
    code: "ENOSPC",
    syscall: call,
  });
}
