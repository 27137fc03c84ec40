/** Something about an output folder or a result file that the person at the terminal can put right. */
export class ResultsError extends Error {
  override readonly name = "ResultsError";
}

/** What to say of a file that is not as it was written. */
export function damaged(path: string, why: string, cause?: unknown): ResultsError {
  return new ResultsError(`${path} is damaged: ${why}`, { cause });
}

const WHY: Readonly<Record<string, string>> = {
  EACCES: "that is not allowed",
  EPERM: "that is not allowed",
  EROFS: "it is on a disk that may only be read",
  ENOENT: "there is no such file or folder",
  ENOSPC: "the disk is full",
  EDQUOT: "the quota is used up",
  EIO: "the disk reports an error",
  EISDIR: "there is a folder of that name",
  ENAMETOOLONG: "the name is too long",
  ELOOP: "it is a link that leads back to itself",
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
