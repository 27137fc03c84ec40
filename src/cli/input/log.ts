/** A log that is given on the command line. */
import { decoded } from "../../text/decoded.ts";
import { UsageError } from "../../usage-error.ts";

/** What `read` makes of the text of a file. UsageError with file, line and column of what is wrong in it. */
export async function fromLogFile<T>(file: string, read: (text: string) => T): Promise<T> {
  const { LogError } = await import("../../text/logs/problems.ts");
  const { givenFile } = await import("../../scenario/readable.ts");
  try {
    return read(decoded(givenFile(file)));
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    const lines = error.problems.map(({ line, column, message }) => `${file}:${line}:${column} ${message}`);
    throw new UsageError(lines.join("\n"));
  }
}
