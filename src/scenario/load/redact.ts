/**
 * Redacts error messages about included files. An untrusted scenario can include any file below its folder,
 * so an error must describe the problem without revealing the file's content.
 */
import { type Document, isNode, isScalar, visit } from "yaml";
import { definedNamePredicate, isScenarioVocabulary, WORD_PATTERN } from "./public-words.ts";

/** Matches quoted text in an error message, even if the text was truncated. */
const IN_QUOTES = /"((?:[^"\\]|\\.)+?)(?:"|\\?\.\.\.)/g;
/** Matches the text before the quoted name in a message of the form `there is no … "name"`. */
const BEFORE_INVALID = /^there is no [^";]*$/;
/** The minimum length of a word to redact. Shorter words, such as "of" or "2", can occur in any message. */
const REDACTED_LENGTH_MIN = 4;
/**
 * The maximum number of keys and values to scan at the position of an error. No error message is long enough
 * to quote more than this number.
 */
const NEAR_MAX = 200;

interface FileWords {
  /** The words in the file's values, any of which could be a secret. */
  readonly values: ReadonlySet<string>;
  readonly isDefined: (name: string) => boolean;
}

/** Caches the words of each file, because one file can have thousands of errors. */
const FILE_WORDS = new WeakMap<Document, FileWords>();

/**
 * Returns `message` with any text from the included `document` replaced by ellipses. It keeps quorate's own
 * vocabulary and the names that the file's `data` defines. `value` is the YAML node at the error's position,
 * and `key` is its key node if the key is invalid.
 */
export function redactIncludedText(
  message: string,
  document: Document,
  data: unknown,
  key: unknown,
  value: unknown,
): string {
  const words = FILE_WORDS.get(document) ?? {
    values: valuesOf(document),
    isDefined: definedNamePredicate(data),
  };
  FILE_WORDS.set(document, words);
  const { values, isDefined } = words;
  const near = wordsIn([key, value]);
  const isPublic = (word: string): boolean => isScenarioVocabulary(word) || isDefined(word);
  const isHidden = (word: string): boolean =>
    word.length >= REDACTED_LENGTH_MIN && (values.has(word) || near.has(word)) && !isPublic(word);
  const isInvalid = (text: string, at: number): boolean =>
    at === 0 ? isScalar(value) && value.source === text : BEFORE_INVALID.test(message.slice(0, at));
  const isShown = (text: string, at: number): boolean =>
    isDefined(text) || (text.split(/:? |\./).every(isPublic) && !isInvalid(text, at));
  return message
    .replace(IN_QUOTES, (whole, text, at) => (isShown(text, at) ? whole : '"…"'))
    .replace(WORD_PATTERN, (word) => (isHidden(word) ? "…" : word))
    .replace(/^-?\d\S*/, "…");
}

/**
 * Returns the words in all values of `document`. The values of `title` and `gaps` are skipped, because errors
 * about other settings never quote them. Inside a node with a YAML anchor, the words of keys are included
 * too, because an alias can reuse that node as a value.
 */
function valuesOf(document: Document): ReadonlySet<string> {
  const words = new Set<string>();
  const prose = new Set<unknown>(["title", "gaps"].map((key) => document.get(key, true)));
  visit(document, {
    Scalar(role, scalar, above) {
      const isAnchored = [scalar, ...above].some((node) => isNode(node) && node.anchor !== undefined);
      if (isAnchored || (role !== "key" && ![scalar, ...above].some((node) => prose.has(node))))
        for (const word of scalar.source?.match(WORD_PATTERN) ?? []) words.add(word);
    },
  });
  return words;
}

function wordsIn(nodes: readonly unknown[]): ReadonlySet<string> {
  const texts: string[] = [];
  for (const node of nodes.filter(isNode))
    visit(node, {
      Scalar: (_, { source = "" }) => (texts.push(source) > NEAR_MAX ? visit.BREAK : undefined),
    });
  return new Set(texts.join(" ").match(WORD_PATTERN));
}
