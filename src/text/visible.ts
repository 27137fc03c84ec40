/** Text from anywhere, made fit to be shown. */

/** What tells a terminal to do something, or turns the text around; not tabs and ends of lines. */
const UNSEEN = /(?!\t|\r?\n)[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Control characters and changes of direction as `\u001b`: within quotes of JSON and YAML that means the same. */
export function visible(text: string): string {
  return text.replace(UNSEEN, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** `visible`, on one line, and of at most so many characters. */
export function shortened(text: string, most: number): string {
  const line = visible(text.slice(0, most + 1).replaceAll("\n", "\\n"));
  return line.length > most ? `${line.slice(0, most - 1).replace(/[\ud800-\udbff]$/, "")}…` : line;
}

/** Bytes of a text in UTF-8. */
export function bytesOf(text: string): number {
  return new TextEncoder().encode(text).length;
}
