/** Reads a log file that is named on the command line. */
import { decodeText } from "../../text/decode.ts";
import { UsageError } from "../../usage-error.ts";

/**
 * Decodes `file` and returns the result of `read` on its text. Rethrows a LogError as a UsageError that gives
 * the file, line and column of each problem.
 */
export async function fromLogFile<T>(file: string, read: (text: string) => T): Promise<T> {
  const { LogError } = await import("../../text/logs/problems.ts");
  const { readInputFile } = await import("../../scenario/input-files.ts");
  try {
    return read(decodeText(readInputFile(file)));
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    const lines = error.problems.map(({ line, column, message }) => `${file}:${line}:${column} ${message}`);
    throw new UsageError(lines.join("\n"));
  }
}
