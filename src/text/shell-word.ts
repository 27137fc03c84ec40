/** Quotes `text`, if necessary, so that a POSIX shell reads it as a single word. */
export function quoteForShell(text: string): string {
  return /^[\w./:@%+,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
