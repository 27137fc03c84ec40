import { escapeUnsafeCharacters, utf8ByteLength } from "../../text/visible.ts";
import { wrapText } from "../../text/wrap.ts";

/**
 * The maximum size of an error message in bytes, however much of an input file it quotes. With the line
 * breaks that a narrow terminal adds, the output stays below 4 kB.
 */
const MESSAGE_MAX = 3400;
/**
 * The number of characters kept at each end of an oversized message. At up to three bytes per character, both
 * ends together fit in `MESSAGE_MAX`.
 */
const KEPT_AT_EACH_END = 500;

/**
 * Prints an error message on stderr. On a terminal, long lines are wrapped between words. Otherwise each
 * error stays on one line, for editors and scripts.
 */
export function printError({ message }: Pick<Error, "message">): void {
  const width = process.stderr.columns || Infinity;
  // Indented lines quote an input file, so they are not wrapped.
  const lines = truncateMiddle(escapeUnsafeCharacters(message))
    .split("\n")
    .map((line) =>
      line.length <= width || line.startsWith(" ") ? line : wrapText(line, width - 2).join("\n  "),
    );
  process.stderr.write(`${lines.join("\n")}\n`);
}

/** Prints a note on stderr, wrapped between words to 80 columns. */
export function printNote(note: string): void {
  process.stderr.write(`${wrapText(escapeUnsafeCharacters(note), 78).join("\n  ")}\n`);
}

/**
 * Cuts the middle out of an oversized message. The start locates the error, and the end says how to fix it.
 */
function truncateMiddle(message: string): string {
  return utf8ByteLength(message) <= MESSAGE_MAX
    ? message
    : `${message.slice(0, KEPT_AT_EACH_END)} … ${message.slice(-KEPT_AT_EACH_END)}`;
}
