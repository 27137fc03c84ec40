import { wrap } from "../../report/terminal/wrap.ts";
import { bytesOf, visible } from "../../text/visible.ts";

/** Bytes of a message, whatever a file has made it say; with the breaks of a narrow terminal it stays below 4 kB. */
const MESSAGE_MAX = 3400;
/** Characters that are kept of each end of a longer one, of up to three bytes each. */
const END = 500;

/** Says what is wrong with the input. On a terminal long lines are broken between words; editors and scripts get each error on one. */
export function printError({ message }: Pick<Error, "message">): void {
  const width = process.stderr.columns || Infinity;
  // What is indented quotes a file.
  const lines = withinBounds(visible(message))
    .split("\n")
    .map((line) =>
      line.length <= width || line.startsWith(" ") ? line : wrap(line, width - 2).join("\n  "),
    );
  process.stderr.write(`${lines.join("\n")}\n`);
}

/** The beginning says where, the end what to do. */
function withinBounds(message: string): string {
  return bytesOf(message) <= MESSAGE_MAX ? message : `${message.slice(0, END)} … ${message.slice(-END)}`;
}
