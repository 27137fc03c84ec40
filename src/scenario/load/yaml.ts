/** What YAML can hold and a scenario cannot, and how much of it: found before anything is made of it. */
import {
  Composer,
  isAlias,
  isCollection,
  isNode,
  isPair,
  isScalar,
  Lexer,
  LineCounter,
  type Node,
  Parser,
  type Scalar,
} from "yaml";
import { NO_KEYS } from "../paths.ts";
import { errorAt, errorIn, type Source } from "./problems.ts";

/** Words, signs and blanks of a text, of which the parser needs 300 bytes and 3 us each. */
const TOKENS_MAX = 1_000_000;
/** Values and keys once all aliases are written out; a long one counts once more for so many characters. */
const VALUES_MAX = 500_000;
const LONG = 50;
const ALIASES_MAX = 10_000;
/** Maps and lists in each other. */
export const DEEPEST = 40;
/** Characters of a key or value: patterns are tried on them that take more than proportional time. */
export const LONGEST = 1000;

const TOO_DEEP = "nested too deeply";

/** As `parseDocument` of the library, which would overflow its stack, or its memory. ScenarioError for a text that is too much. */
export function parsed(text: string, fileName: string): Source {
  const lines = new LineCounter();
  lines.addNewLine(0);
  const parser = new Parser(lines.addNewLine);
  const wrong = (message: string) => errorAt({ fileName, lines }, parser.offset, message);
  function* tokens() {
    let count = 0;
    for (const word of new Lexer().lex(text)) {
      if (++count > TOKENS_MAX)
        throw wrong('the scenario exceeds the size limit here; use "count" for identical components');
      if (parser.stack.length > 2 * DEEPEST) throw wrong(TOO_DEEP);
      for (const token of parser.next(word)) {
        yield token;
        // Only the first is told.
        if (token.type === "error") return yield* parser.end();
      }
    }
    yield* parser.end();
  }
  const composer = new Composer({ merge: true, stringKeys: true, uniqueKeys: false });
  const [document, second] = composer.compose(tokens(), true, text.length);
  if (second !== undefined && document.errors.length === 0)
    throw errorAt(
      { fileName, lines },
      second.range[0],
      "a scenario file must contain a single YAML document; remove this line",
    );
  return { fileName, text, document, lines };
}

/** Of a node with its aliases written out. */
interface Extent {
  readonly values: number;
  readonly depth: number;
}

/** Throws a ScenarioError for the first thing in a document that a scenario cannot hold. Takes time in proportion to the text. */
export function checkDocument(source: Source): void {
  const wrong = (node: Node, message: string) => errorIn(source, node, message);
  /** Undefined while it is not at its end. */
  const anchors = new Map<string, Extent | undefined>();
  let aliases = 0;

  function extentOf(node: unknown, above: number): Extent {
    if (!isNode(node)) return { values: 0, depth: 0 };
    if (above > DEEPEST) throw wrong(node, TOO_DEEP);
    if (node.anchor !== undefined) anchors.set(node.anchor, undefined);
    const extent = ownExtent(node, above);
    if (above + extent.depth > DEEPEST) throw wrong(node, TOO_DEEP);
    if (extent.values > VALUES_MAX)
      throw wrong(
        node,
        `this has more than ${VALUES_MAX.toLocaleString("en-US")} values after YAML aliases are expanded`,
      );
    if (node.anchor !== undefined) anchors.set(node.anchor, anchors.get(node.anchor) ?? extent);
    return extent;
  }

  function ownExtent(node: Node, above: number): Extent {
    if (isAlias(node)) {
      const meant = anchors.get(node.source);
      if (meant === undefined) throw wrong(node, "this alias has no anchor; define it earlier with &name");
      if (++aliases > ALIASES_MAX)
        throw wrong(node, 'there are too many YAML aliases; use "count" for identical components');
      return meant;
    }
    if (node.tag !== undefined && !/:(map|seq|str|int|float|bool|null|merge)$|^!$/.test(node.tag))
      throw wrong(node, "this YAML tag (!!) is not supported; remove it");
    if (!isCollection(node)) {
      const { length } = String(node.value);
      if (length > LONGEST)
        throw wrong(
          node,
          `this value is too long; the maximum is ${LONGEST.toLocaleString("en-US")} characters`,
        );
      return { values: 1 + Math.floor(length / LONG), depth: 0 };
    }
    const keys = new Set<unknown>();
    let [values, depth] = [1, 0];
    for (const item of node.items) {
      if (isPair(item) && isScalar(item.key)) checkKey(item.key, keys);
      for (const child of isPair(item) ? [item.key, item.value] : [item]) {
        const extent = extentOf(child, above + 1);
        values += extent.values;
        depth = Math.max(depth, 1 + extent.depth);
      }
    }
    return { values, depth };
  }

  /** The parser would compare each key with all before it. */
  function checkKey(key: Scalar, before: Set<unknown>): void {
    if (NO_KEYS.includes(key.value)) throw wrong(key, `"${key.value}" cannot be a key`);
    if (before.has(key.value))
      throw wrong(
        key,
        /^[\d.]+\s*%/.test(String(key.value))
          ? 'a percentage cannot be used as a key twice; use "rest" for the last one: {50%: 4m, rest: 5h}'
          : "duplicate key; names must be unique",
      );
    before.add(key.value);
  }

  extentOf(source.document.contents, 0);
}
