/** This module makes untrusted text safe to display, by escaping and shortening it. */

/** Matches control characters and bidirectional overrides, except for tabs and line endings. */
const UNSAFE_CHARACTERS = /(?!\t|\r?\n)[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/**
 * Escapes control characters and bidirectional overrides in the form `\u001b`. Inside a quoted JSON or YAML
 * string, the escape has the same meaning as the character.
 */
export function escapeUnsafeCharacters(text: string): string {
  return text.replace(
    UNSAFE_CHARACTERS,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * Escapes `text` as `escapeUnsafeCharacters` does, puts it on one line and truncates it to `maxLength`
 * characters.
 */
export function escapeAndTruncate(text: string, maxLength: number): string {
  const line = escapeUnsafeCharacters(text.slice(0, maxLength + 1).replaceAll("\n", "\\n"));
  return line.length > maxLength ? `${line.slice(0, maxLength - 1).replace(/[\ud800-\udbff]$/, "")}…` : line;
}

/** Returns the size of `text` in UTF-8, in bytes. */
export function utf8ByteLength(text: string): number {
  return new TextEncoder().encode(text).length;
}
