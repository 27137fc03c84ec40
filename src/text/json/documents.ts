/** Parses a file with one JSON document or several, as in JSON Lines or the output of `cat page-*.json`. */

export interface ParsedDocument {
  readonly value: unknown;
  /** The character offsets at which the document starts and ends in the file's text. */
  readonly start: number;
  readonly end: number;
}

/**
 * A function that creates the error for a problem at a character offset. That error is thrown instead of the
 * one from `JSON.parse`, whose message would quote the file's contents.
 */
type JsonErrorAt = (offset: number, fault: "invalid" | "truncated" | "too many") => Error;

/**
 * Parses the JSON documents in `text`. On a syntax error or truncated input, it throws the error that
 * `errorAt` creates. A list of more than `objectsMax` objects is rejected before parsing allocates memory for
 * them.
 */
export function jsonDocumentsFromText(
  text: string,
  errorAt: JsonErrorAt,
  objectsMax = Infinity,
): ParsedDocument[] {
  const starts = documentStarts(text, errorAt, objectsMax);
  const first = text.search(/\S/);
  if (first >= 0 && first !== starts[0]) throw errorAt(first, "invalid");
  return starts.map((start, i) => {
    // Trimming also removes the byte order mark of the next file in a concatenation.
    const json = text.slice(start, starts[i + 1]).trimEnd();
    try {
      return { value: JSON.parse(json), start, end: start + json.length };
    } catch (error) {
      const offset = start + errorOffset(json, (error as Error).message);
      throw errorAt(offset, offset >= text.trimEnd().length ? "truncated" : "invalid");
    }
  });
}

/**
 * The maximum length, in characters, of a document in which `errorOffset` searches for a syntax error that
 * `JSON.parse` reported without a position.
 */
const SEARCHED_MAX = 10e6;

/** Returns the offset of the syntax error that `JSON.parse` reported for `json` with this `message`. */
function errorOffset(json: string, message: string): number {
  if (/end of JSON/.test(message)) return json.length;
  if (!message.startsWith("Unexpected token")) return Number(/at position (\d+)/.exec(message)?.[1] ?? 0);
  // An "Unexpected token" message has no position, so a binary search finds the longest prefix of `json` that
  // does not produce that error.
  let [good, bad] = [0, json.length > SEARCHED_MAX ? 0 : json.length];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (hasUnexpectedToken(json.slice(0, middle))) bad = middle;
    else good = middle;
  }
  return good;
}

function hasUnexpectedToken(json: string): boolean {
  try {
    JSON.parse(json);
    return false;
  } catch (error) {
    return (error as Error).message.startsWith("Unexpected token");
  }
}

const [QUOTE, BACKSLASH, OPEN_OBJECT, CLOSE_OBJECT, OPEN_LIST, CLOSE_LIST] = [...'"\\{}[]'].map((character) =>
  character.charCodeAt(0),
);

/**
 * Returns the offset of each top-level object or list. Throws if a list contains more than `objectsMax`
 * objects.
 */
function documentStarts(text: string, errorAt: JsonErrorAt, objectsMax: number): number[] {
  const starts: number[] = [];
  const outerCounts: number[] = [];
  let count = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      for (at++; at < text.length && text.charCodeAt(at) !== QUOTE; at++)
        if (text.charCodeAt(at) === BACKSLASH) at++;
    } else if (code === OPEN_OBJECT || code === OPEN_LIST) {
      if (code === OPEN_OBJECT && ++count > objectsMax) throw errorAt(at, "too many");
      if (outerCounts.push(count) === 1) starts.push(at);
      count = 0;
    } else if (code === CLOSE_OBJECT || code === CLOSE_LIST) count = outerCounts.pop() ?? count;
  }
  return starts;
}
