/** Parses a file with one YAML document or several, in time and memory proportional to its size. */
import { Composer, isAlias, isMap, isPair, isScalar, Lexer, type Pair, type ParsedNode, Parser } from "yaml";
import { UsageError } from "../../usage-error.ts";
import { formatFilePosition, type ParsedDocument } from "./documents.ts";

/** The maximum length of a YAML file in characters. YAML takes far more time and memory than JSON. */
const YAML_MAX = 10e6;
/** The maximum total number of values that the YAML aliases in one file may expand to. */
const ALIASED_MAX = 1e6;
const DEPTH_MAX = 200;
/**
 * The maximum number of YAML tokens. It bounds the memory used for files that are much denser than kubectl's
 * output.
 */
const TOKENS_MAX = 2.5e6;

/** Kubernetes reads manifests as YAML 1.1, which has these further spellings of true and false. */
const [TRUE, FALSE] = [/^(y|Y|yes|Yes|YES|on|On|ON)$/, /^(n|N|no|No|NO|off|Off|OFF)$/];
/** Matches the keys of texts, and of maps of texts, where a tool for YAML 1.2 may have dropped the quotes. */
const TEXT_KEY =
  /^(name|namespace|key|value|(match)?labels|annotations|(node)?selector|data|parameters)$|.Name$/i;

/** Returns the non-empty documents in `text`. Throws a UsageError with the position of the first error. */
export function yamlDocuments(file: string, text: string): ParsedDocument[] {
  if (text.length > YAML_MAX)
    throw new UsageError(
      `${file}: a YAML file may have at most ${YAML_MAX / 1e6} MB; export it as JSON, for example with kubectl -o json`,
    );
  const errorAt = (offset: number, problem: string) =>
    new UsageError(`${formatFilePosition(file, text, offset)} ${problem}`);
  const converter = new Converter(errorAt);
  const documents: ParsedDocument[] = [];
  // The library's check for duplicate keys takes quadratic time, so the converter does that check.
  const composer = new Composer({ uniqueKeys: false, prettyErrors: false });
  // Support bundles redact values with `***HIDDEN***`, which YAML would parse as an alias, or which could
  // produce a repeated key. Each mark is replaced by a distinct text of the same length, so that offsets stay
  // valid.
  const unmarked = text.replaceAll(
    "***HIDDEN***",
    (_, offset) => `HIDDEN${offset.toString(36).padStart(6, "0")}`,
  );
  for (const { contents, errors, range } of composer.compose(tokensOf(unmarked, errorAt))) {
    if (errors.length > 0)
      throw errorAt(
        errors[0].pos[0],
        "the YAML is invalid or truncated; save the complete output of the command, without other text",
      );
    const value = converter.convertDocument(contents);
    if (value !== null) documents.push({ value, start: range[0], end: range[2] });
  }
  return documents;
}

type ErrorAt = (offset: number, problem: string) => UsageError;

/**
 * Yields the syntax tree of each document. Throws a UsageError as soon as the text has too many tokens or is
 * nested too deeply.
 */
function* tokensOf(text: string, errorAt: ErrorAt): ReturnType<Parser["parse"]> {
  const parser = new Parser();
  let count = 0;
  for (const lexeme of new Lexer().lex(text)) {
    if (++count > TOKENS_MAX) throw errorAt(parser.offset, "the YAML has too many values; export it as JSON");
    yield* parser.next(lexeme);
    if (parser.stack.length > DEPTH_MAX)
      throw errorAt(
        parser.offset,
        `the YAML is nested more than ${DEPTH_MAX} levels deep; check that it is an inventory export`,
      );
  }
  yield* parser.end();
}

/** Converts YAML nodes to plain values, and counts what aliases would expand to without expanding them. */
class Converter {
  readonly #errorAt: ErrorAt;
  readonly #anchors = new Map<string, { value: unknown; size: number }>();
  #values = 0;
  #aliased = 0;
  /**
   * The entries of the document's top-level map if the document is a Kubernetes object, and otherwise
   * undefined. Only the nested maps of such an object may repeat a key.
   */
  #manifest: readonly ParsedPair[] | undefined;

  constructor(errorAt: ErrorAt) {
    this.#errorAt = errorAt;
  }

  convertDocument(contents: ParsedNode | null): unknown {
    this.#anchors.clear();
    this.#manifest =
      isMap(contents) && contents.has("apiVersion") && contents.has("kind") ? contents.items : undefined;
    return this.#convert(contents);
  }

  /** `key` is the key under which `node` is. */
  #convert(node: ParsedNode | null, key = ""): unknown {
    if (node === null) return null;
    if (isAlias(node)) return this.#resolve(node.source, node.range[0]);
    const before = this.#values++;
    const value = isScalar(node)
      ? node.value
      : isMap(node)
        ? this.#mapOf(node.items, key)
        : node.items.map((item) => (isPair(item) ? this.#mapOf([item as ParsedPair]) : this.#convert(item)));
    if (node.anchor) this.#anchors.set(node.anchor, { value, size: this.#values - before });
    return value;
  }

  #booleanOf(node: ParsedNode | null, keys: readonly string[]): boolean | undefined {
    if (this.#manifest === undefined || !isScalar(node) || node.type !== "PLAIN" || node.tag)
      return undefined;
    const isTrue = TRUE.test(node.source);
    if (!isTrue && !FALSE.test(node.source)) return undefined;
    return keys.some((key) => TEXT_KEY.test(key)) ? undefined : isTrue;
  }

  #resolve(anchor: string, offset: number): unknown {
    const target = this.#anchors.get(anchor);
    if (target === undefined)
      throw this.#errorAt(
        offset,
        "this alias refers to no complete earlier value; quote text that begins with *",
      );
    this.#values += target.size;
    this.#aliased += target.size;
    if (this.#aliased > ALIASED_MAX)
      throw this.#errorAt(
        offset,
        `the aliases expand to more than ${ALIASED_MAX.toLocaleString("en-US")} values; export the file as JSON`,
      );
    return target.value;
  }

  #mapOf(pairs: readonly ParsedPair[], outerKey = ""): object {
    const entries = new Map<string, unknown>();
    const merged: [string, unknown][] = [];
    for (const pair of pairs) {
      const key = this.#convert(pair.key);
      // Under YAML 1.1, the library represents the merge key as a symbol.
      const name =
        typeof key === "symbol" ? "<<" : typeof key === "object" ? JSON.stringify(key) : String(key);
      const converted = this.#convert(pair.value, name);
      const value = this.#booleanOf(pair.value, [name, outerKey]) ?? converted;
      // Reject a repeated key, except in a Kubernetes object's nested maps: Helm charts often repeat a label,
      // and kubectl takes the last value. The error omits the key, which may be part of a secret.
      if (entries.has(name) && (this.#manifest ?? pairs) === pairs)
        throw this.#errorAt(
          pair.key?.range[0] ?? 0,
          'this key is repeated; separate the outputs of several commands with a line "---"',
        );
      if (name !== "<<") entries.set(name, value);
      else
        for (const map of [value].flat().reverse())
          for (const entry of Object.entries(map ?? {})) merged.push(entry);
    }
    return Object.fromEntries([...merged, ...entries]);
  }
}

type ParsedPair = Pair<ParsedNode, ParsedNode | null>;
