/** A scenario may be somebody else's, and include any file below its folder: an error says what is wrong there, but not what stands there. */
import { isNode, visit } from "yaml";

const WORD = /[\p{L}\p{N}_](?:[\p{L}\p{N}_.%-]*[\p{L}\p{N}_%])?/gu;
/** What is long has been cut short. */
const IN_QUOTES = /"((?:[^"\\]|\\.)+?)(?:…?"|\\?\.\.\.)/g;
/** Shorter words of a value, as "of" or "2", are those of any sentence. */
const TELLING = 4;

/** A message with … for the keys and values in some nodes of YAML. */
export function unquoted(message: string, nodes: readonly unknown[]): string {
  const values: string[] = [];
  for (const node of nodes.filter(isNode)) {
    visit(node, {
      Scalar(_, { source }) {
        if (source) values.push(source);
      },
    });
  }
  const all = JSON.stringify(values);
  const words = new Set(values.flatMap((value) => value.match(WORD) ?? []));
  return message
    .replace(IN_QUOTES, (whole, inner) => (all.includes(inner) ? '"…"' : whole))
    .replace(WORD, (word, at) => (words.has(word) && (at === 0 || word.length >= TELLING) ? "…" : word));
}
