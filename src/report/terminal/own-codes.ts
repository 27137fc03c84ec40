/**
 * Tells our own colours and repainting from those that a file has smuggled into a text: ours follow a mark that no file can know.
 * The mark looks like a colour, so that whatever measures coloured text takes it for one.
 */
import { visible } from "../../text/visible.ts";

const SECRET = crypto.getRandomValues(new Uint32Array(2)).join("");
const MARK = `\u001b[9${SECRET}m`;
const MARKED = new RegExp(`\u001b\\[9${SECRET}m(\r?\u001b\\[\\d+[mK])`);

/** Marks the codes of a text that has nothing in it from outside. */
export function own(codes: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it is about
  return codes.replace(/\r?\u001b/g, `${MARK}$&`);
}

/** What a terminal gets: our own codes as they are meant, all others made visible. */
export function forTerminal(text: string): string {
  return text
    .split(MARKED)
    .map((piece, i) => (i % 2 === 1 ? piece : visible(piece)))
    .join("");
}
