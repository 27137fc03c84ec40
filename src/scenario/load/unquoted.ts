/** A scenario may be somebody else's, and include any file below its folder: an error says what is wrong there, but not what stands there. */
import { type Document, isNode, visit } from "yaml";

const WORD = /[\p{L}\p{N}_](?:[\p{L}\p{N}_.%-]*[\p{L}\p{N}_%])?/gu;
/** What is long has been cut short. What is missing does not stand in the file. */
const IN_QUOTES = /"(?:[^"\\]|\\.)+?(?:"( is missing)?|\\?\.\.\.)/g;
/** Shorter words of a value, as "of" or "2", are those of any sentence. */
const TELLING = 4;
/** Keys and values at one place that are looked at; a message has room for fewer. */
const NEAR_MAX = 200;

/** A file can have thousands of problems. */
const VALUES = new WeakMap<Document, ReadonlySet<string>>();

/** A message with … for what it quotes, for the values of a document, and for the keys in some nodes of it. */
export function unquoted(message: string, document: Document, nodes: readonly unknown[]): string {
  const [values, near] = [valuesOf(document), wordsIn(nodes)];
  const isWritten = (word: string) => values.has(word) || near.has(word);
  return message
    .replace(IN_QUOTES, (whole, isMissing) => (isMissing ? whole : '"…"'))
    .replace(WORD, (word) => (word.length >= TELLING && isWritten(word) ? "…" : word))
    .replace(/^-?\d\S*/, "…");
}

/** Their words. Keys below an anchor count as values: an alias can bring them anywhere. */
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
