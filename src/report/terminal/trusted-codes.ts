/**
 * Distinguishes quorate's own terminal escape codes from codes that an input file injects. Each of quorate's
 * codes is prefixed with a random marker, which looks like a color code so that width measurements ignore it.
 */
import { escapeUnsafeCharacters } from "../../text/visible.ts";

const SECRET = crypto.getRandomValues(new Uint32Array(2)).join("");
const MARK = `\u001b[9${SECRET}m`;
const MARKED = new RegExp(`\u001b\\[9${SECRET}m(\r?\u001b\\[\\d+[mKJA])`);

/** Marks the escape codes in `codes` as trusted. The string must not contain any external input. */
export function markEscapeCodesTrusted(codes: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: The pattern matches terminal escape codes.
  return codes.replace(/\r?\u001b/g, `${MARK}$&`);
}

/** Sanitizes `text` for a terminal: trusted escape codes pass, and all others become visible text. */
export function sanitizeForTerminal(text: string): string {
  return text
    .split(MARKED)
    .map((piece, i) => (i % 2 === 1 ? piece : escapeUnsafeCharacters(piece)))
    .join("");
}
