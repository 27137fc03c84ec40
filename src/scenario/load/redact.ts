/**
 * Redacts error messages about included files. An untrusted scenario can include any file below its folder,
 * so an error must describe the problem without revealing the file's content.
 */
import { type Document, isNode, visit } from "yaml";

const WORD = /[\p{L}\p{N}_](?:[\p{L}\p{N}_.%-]*[\p{L}\p{N}_%])?/gu;
/**
 * Matches quoted text in an error message, even if the text was truncated. A following " is missing" is
 * captured so that such a key is not redacted, since the name of a missing key reveals nothing about the
 * file.
 */
const IN_QUOTES = /"(?:[^"\\]|\\.)+?(?:"( is missing)?|\\?\.\.\.)/g;
/** The minimum length of a word to redact. Shorter words, such as "of" or "2", can occur in any message. */
const REDACTED_LENGTH_MIN = 4;
/**
 * The maximum number of YAML keys and values near an error to scan for words to redact from its message. A
 * message is too short to quote more.
 */
const NEAR_MAX = 200;

/**
 * Caches the words in all values of each YAML file, for `redact`. A file that the scenario includes may hold
 * secrets, and any value could be one, so error messages must not repeat these words. One file can have
 * thousands of errors, so the words are collected only once.
 */
const VALUES = new WeakMap<Document, ReadonlySet<string>>();

/**
 * Redacts an error message so that it cannot leak the contents of a file that the scenario includes. An
 * ellipsis replaces text in quotation marks, and words from any value in that file (`document`). It also
 * replaces words from the keys at the error's position, whose YAML syntax nodes are `nodes`. An invalid key
 * can be any text from the file, including a secret.
 */
export function redact(message: string, document: Document, nodes: readonly unknown[]): string {
  const [values, near] = [valuesOf(document), wordsIn(nodes)];
  const isWritten = (word: string) => values.has(word) || near.has(word);
  return message
    .replace(IN_QUOTES, (whole, isMissing) => (isMissing ? whole : '"…"'))
    .replace(WORD, (word) => (word.length >= REDACTED_LENGTH_MIN && isWritten(word) ? "…" : word))
    .replace(/^-?\d\S*/, "…");
}

/**
 * Returns the words in all values of the YAML `document`. Keys inside a node with a YAML anchor are included,
 * because an alias can reuse that node as a value.
 */
function valuesOf(document: Document): ReadonlySet<string> {
  const known = VALUES.get(document);
  if (known !== undefined) return known;
  const words = new Set<string>();
  visit(document, {
    Scalar(role, { source = "", anchor }, above) {
      if (
        role !== "key" ||
        anchor !== undefined ||
        above.some((node) => isNode(node) && node.anchor !== undefined)
      )
        for (const word of source.match(WORD) ?? []) words.add(word);
    },
  });
  VALUES.set(document, words);
  return words;
}

function wordsIn(nodes: readonly unknown[]): ReadonlySet<string> {
  const texts: string[] = [];
  for (const node of nodes.filter(isNode))
    visit(node, {
      Scalar: (_, { source = "" }) => (texts.push(source) > NEAR_MAX ? visit.BREAK : undefined),
    });
  return new Set(texts.join(" ").match(WORD));
}
