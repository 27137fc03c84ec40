/** A results folder or file cannot be read or written. The message gives the path and the reason. */
export class ResultsError extends Error {
  override readonly name = "ResultsError";
}

/** What to say of a file that is not as it was written. */
export function damaged(path: string, why: string, cause?: unknown): ResultsError {
  return new ResultsError(`${path} is damaged: ${why}; restore it, or repeat the run in a new folder`, {
    cause,
  });
}

const WHY: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EPERM: "the operation is not permitted",
  EROFS: "the file system is read-only",
  ENOENT: "no such file or folder",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is exceeded",
  EIO: "the disk reported an I/O error",
  EISDIR: "it is a folder",
  ENAMETOOLONG: "the name is too long",
  ELOOP: "too many levels of symbolic links",
};

/** What the file system says, for a person. */
export function reasonOf(error: unknown): string {
  return WHY[codeOf(error)] ?? (error instanceof Error ? error.message : String(error));
}

/** `ENOENT` and its like; empty for other errors. */
export function codeOf(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}

/** Does something with a file or folder; what the file system refuses is a ResultsError. */
export function onDisk<T>(path: string, done: "read" | "written", step: () => T): T {
  try {
    return step();
  } catch (error) {
    if (codeOf(error) === "") throw error;
    throw new ResultsError(`${path} cannot be ${done}: ${reasonOf(error)}`, { cause: error });
  }
}
