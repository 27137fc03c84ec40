/**
 * Parses JSON input files into documents, and finds the position of a value in a JSON or YAML document for
 * error messages.
 */
import { isNode, parseDocument } from "yaml";
import { lineAndColumnAt } from "../../text/csv.ts";
import { jsonDocumentsFromText, type ParsedDocument } from "../../text/json/documents.ts";
import { UsageError } from "../../usage-error.ts";

export type { ParsedDocument };

/** Returns the JSON documents in `text`. Throws a UsageError with the position of the first syntax error. */
export function parseJsonDocuments(file: string, text: string): ParsedDocument[] {
  const advice = "save the complete output of the command, without other text";
  return jsonDocumentsFromText(
    text,
    (offset) =>
      new UsageError(`${formatFilePosition(file, text, offset)} the JSON is invalid or truncated; ${advice}`),
  );
}

/** Returns `file:line:column` for a character offset in the file's `text`. */
export function formatFilePosition(file: string, text: string, offset: number): string {
  const { line, column } = lineAndColumnAt(text, offset);
  return `${file}:${line}:${column}`;
}

/**
 * The maximum length of a document, in characters, that is searched for the position of a value. Searching a
 * longer one takes too long, and the value's path locates the error anyway.
 */
const SEARCHED_MAX = 2e6;

/**
 * Returns the offset in `text` of the value at `path` or, if that value is missing, of its nearest ancestor.
 * For a very long document, it returns the start of the document.
 */
export function offsetOfPath(
  text: string,
  { start, end }: ParsedDocument,
  path: readonly (string | number)[],
): number {
  if (end - start > SEARCHED_MAX) return start;
  const document = parseDocument(text.slice(start, end), { uniqueKeys: false, prettyErrors: false });
  const node = path.map((_, i) => document.getIn(path.slice(0, i + 1), true)).findLast(isNode);
  return start + (node?.range?.[0] ?? 0);
}
