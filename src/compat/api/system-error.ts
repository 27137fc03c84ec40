/** In 0.1.0 `loadScenario` threw the system's error for a file that it could not read. */
import { accessSync, constants, readFileSync, statSync } from "node:fs";

/** Returns what `read` returns. If it throws, the error gets the `code`, `errno`, `syscall` and `path` of the system's error. */
export function withSystemError(path: string, read: (path: string) => string): string {
  try {
    return read(path);
  } catch (error) {
    throw Object.assign(error as Error, systemErrorAt(path));
  }
}

/** Opens no file: reading a device or a pipe can have effects. */
function systemErrorAt(path: string): Partial<NodeJS.ErrnoException> {
  try {
    accessSync(path, constants.R_OK);
    if (statSync(path).isDirectory()) readFileSync(path);
    return {};
  } catch (error) {
    const { code, errno, syscall } = error as NodeJS.ErrnoException;
    return { code, errno, syscall: syscall === "access" ? "open" : syscall, path };
  }
}
