import { closeSync, type OpenMode, openSync } from "node:fs";

interface Closable {
  close(): void;
}

/**
 * Runs `work` and then closes `resource`, even if `work` fails. If both throw, the error of `work` is
 * reported.
 */
export async function runAndClose<T>(resource: Closable, work: () => Promise<T>): Promise<T> {
  const done = await work().catch((error) => closeAndThrow(resource, error));
  resource.close();
  return done;
}

/**
 * Closes `resource` after a failure and throws `error`, which takes precedence over an error from closing.
 */
export function closeAndThrow(resource: Closable, error: unknown): never {
  try {
    resource.close();
  } catch {}
  throw error;
}

/**
 * Opens a file to read, for a `using` declaration. An error in closing it loses no data, and is ignored,
 * because it would hide an earlier error.
 */
export function openFile(path: string, flags: OpenMode): { readonly descriptor: number } & Disposable {
  const descriptor = openSync(path, flags);
  const close = (): void => {
    try {
      closeSync(descriptor);
    } catch {}
  };
  return { descriptor, [Symbol.dispose]: close };
}
