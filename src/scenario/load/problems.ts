/**
 * Turns the errors of the YAML parser, the schema and the compiler into messages for the user. Each gives the
 * position (file:line:column and path), the problem, a suggestion and the invalid value with a caret. Nothing
 * else from the file is shown, because it could hold secrets.
 */

import {
  type Document,
  isAlias,
  isNode,
  isScalar,
  isSeq,
  isMap as isYamlMap,
  type LineCounter,
  type Node,
  type Pair,
  type YAMLError,
  type YAMLMap,
} from "yaml";
import { InputError } from "../../input-error.ts";
import { escapeAndTruncate, utf8ByteLength } from "../../text/visible.ts";
import { formatKeyPath, type KeyPath } from "../paths.ts";
import type { Diagnostic } from "../schema/config-node.ts";
import { redactIncludedText } from "./redact.ts";

/** An error in a scenario, with its line and column counted from 1. */
export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly path: string;
  readonly message: string;
  /**
   * The name of the scenario variant that has the problem. It is set only if the reported position lies
   * outside that variant's own section of the file.
   */
  readonly variant?: string;
  /** True if the problem is in an included file, whose contents are never quoted. */
  readonly included?: true;
  readonly quote?: Quote;
}

/** The invalid value, list item or key as it appears in the file, shortened and escaped. */
interface Quote {
  readonly key?: string;
  readonly wrong: string;
}

/**
 * The text of a scenario file, with the syntax tree and line index that are needed to report positions in it.
 */
export interface ScenarioSource {
  /** Returns extra advice to append to the message of an error at `path`, if there is any. */
  readonly hintAt?: (path: KeyPath) => string | undefined;
  readonly fileName: string;
  readonly text: string;
  readonly document: Document;
  readonly lines: LineCounter;
  readonly variant?: string;
  /**
   * Maps a path in the effective scenario to the path where the user wrote it. By default the two are equal.
   */
  readonly writtenAt?: (path: KeyPath) => KeyPath;
  /** Returns the source of the included file if the value at `path` was written there. */
  readonly includedAt?: (path: KeyPath) => ScenarioSource | undefined;
  readonly isIncluded?: boolean;
  /** The unvalidated data of an included file. */
  readonly data?: unknown;
}

/** The scenario is invalid. The message describes up to ten problems, and `problems` lists all of them. */
export class ScenarioError extends InputError {
  readonly problems: readonly Problem[];
  /** The system's error code, such as ENOENT, if the file itself cannot be read. */
  declare readonly code?: string;

  constructor(problems: readonly Problem[], code?: string) {
    super(formatScenarioProblems(problems));
    this.name = "ScenarioError";
    this.problems = problems;
    if (code !== undefined) this.code = code;
  }
}

/** The maximum number of problems in one message. Further problems are mostly consequences of the first. */
const PRINTED_MAX = 10;
/** The maximum total size of the printed problems, in bytes. The first problem is always printed. */
const PRINTED_BYTES_MAX = 3300;

/** Formats the first few `problems`, followed by the number that were left out. */
export function formatScenarioProblems(problems: readonly Problem[]): string {
  const texts = problems.slice(0, PRINTED_MAX).map(formatProblem);
  while (texts.length > 1 && utf8ByteLength(texts.join("\n")) > PRINTED_BYTES_MAX) texts.pop();
  const more = problems.length - texts.length;
  return [...texts, ...(more > 0 ? [`... and ${more} more`] : [])].join("\n");
}

/**
 * Calls all `tasks` and returns their results. If any throws a ScenarioError, throws one that combines the
 * distinct problems of all tasks.
 */
export function runAllOrThrowProblems<T>(tasks: readonly (() => T)[]): T[] {
  const problems = new Map<string, Problem>();
  const results = tasks.flatMap((task) => {
    try {
      return [task()];
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      for (const problem of error.problems) {
        const { file, line, column, message } = problem;
        const key = `${file}:${line}:${column} ${message}`;
        if (!problems.has(key)) problems.set(key, problem);
      }
      return [];
    }
  });
  if (problems.size > 0) throw new ScenarioError([...problems.values()].sort(byPosition));
  return results;
}

function byPosition(a: Problem, b: Problem): number {
  return Number(a.included ?? false) - Number(b.included ?? false) || a.line - b.line || a.column - b.column;
}

/**
 * Returns a ScenarioError for `diagnostics`, sorted by position. Messages about an included file are
 * redacted.
 */
export function errorFromDiagnostics(
  source: ScenarioSource,
  diagnostics: readonly Diagnostic[],
): ScenarioError {
  const problems = diagnostics.map((diagnostic) => {
    const [located, hint] = [locateDiagnostic(source, diagnostic, true), source.hintAt?.(diagnostic.path)];
    const problem = hint
      ? { ...located, message: `${located.message.replace(/(?<!\?)$/, ".")} ${hint}` }
      : located;
    DIAGNOSTIC_CODES.set(problem, diagnostic.code);
    return problem;
  });
  return new ScenarioError(sortedUnique(problems));
}

/** The diagnostic code of each problem. It is not a field of `Problem`, because that type is public. */
const DIAGNOSTIC_CODES = new WeakMap<Problem, Diagnostic["code"]>();

/** Returns the code of the diagnostic that `problem` was created from, if it has a code. */
export function diagnosticCodeOf(problem: Problem): Diagnostic["code"] {
  return DIAGNOSTIC_CODES.get(problem);
}

/**
 * Adds a file position to each diagnostic, and returns the resulting problems in file order. Unlike
 * `errorFromDiagnostics`, it does not hide text from included files, which could be secret. Use it only for
 * warnings and for messages that repeat nothing from the file.
 */
export function locateDiagnostics(source: ScenarioSource, diagnostics: readonly Diagnostic[]): Problem[] {
  return sortedUnique(diagnostics.map((diagnostic) => locateDiagnostic(source, diagnostic)));
}

function sortedUnique(problems: Problem[]): Problem[] {
  return [...new Map(problems.sort(byPosition).map((problem) => [formatProblem(problem), problem])).values()];
}

/** The number of characters in which the next line is sought. */
const LINES_MAX = 1000;

/** Replacements, by error code, for messages of the YAML parser that are aimed at programmers. */
const YAML_MESSAGES: Readonly<Record<string, string>> = {
  BLOCK_AS_IMPLICIT_KEY:
    "a line can have only one key; put a nested key on its own line or in braces, or quote a value with a colon",
  NON_STRING_KEY: "a key must be a name, not a map or list",
};

/** Matches a line up to a space from a web page, in its indentation or after a key, a comma or a dash. */
const ODD_SPACE = /^(?:[ -]*|[^\n#"']*?[:,])([\u00a0\u2000-\u200b\u202f\u205f\u3000])/m;

/**
 * Returns the first error or warning of the YAML parser, if any, since later ones usually follow from it. An
 * error about a non-string key is usually a side effect too, so it is returned only if there is no other.
 */
export function firstYamlSyntaxError(source: ScenarioSource): ScenarioError | undefined {
  const errors = [...source.document.errors, ...source.document.warnings];
  const first = errors.find(({ code }) => code !== "NON_STRING_KEY") ?? errors[0];
  if (first === undefined) return undefined;
  const { pos, message, code } = first;
  const space = ODD_SPACE.exec(source.text);
  if (space !== null) {
    const code = `U+${space[1].charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}`;
    const kind = /[\u00a0\u2007\u202f]/.test(space[1]) ? "a no-break space" : "an invisible character";
    const advice = `this is ${kind} (${code}), which YAML does not read as a space; replace it with an ordinary one`;
    return scenarioErrorAtOffset(source, space.index + space[0].length - 1, advice);
  }
  const indented = overindentedKeyAt(source.text, first);
  if (indented !== undefined) {
    const { offset, key } = indented;
    const advice = "this key is indented too far; align it with the key above, or remove that key's value";
    const [problem] = scenarioErrorAtOffset(source, offset, advice).problems;
    const quote = { wrong: escapeAndTruncate(key, QUOTED_KEY_MAX) };
    return new ScenarioError([{ ...problem, ...(!source.isIncluded && { quote }) }]);
  }
  const isList = source.text.endsWith(" of [", pos[0] + 1);
  const advice = isList
    ? 'brackets are not allowed after "of"; join the names with +, as in 1 of feed + battery'
    : YAML_MESSAGES[code];
  // Drop everything after the colon, where the parser quotes the rest of the source line.
  return scenarioErrorAtOffset(
    source,
    pos[0],
    advice ?? escapeAndTruncate(message.replace(/(?<=\w): .*/s, ""), MESSAGE_MAX),
  );
}

/**
 * Finds a key that is indented under a key with a value. The parser joins it to that value, and so blames
 * the line above.
 */
function overindentedKeyAt(
  text: string,
  { code, pos }: YAMLError,
): { offset: number; key: string } | undefined {
  if (code !== "BLOCK_AS_IMPLICIT_KEY") return undefined;
  const [, before, key] = /^([^\n:]*\n\s*)([\w./-]+):\s/.exec(text.slice(pos[0], pos[0] + LINES_MAX)) ?? [];
  return key === undefined ? undefined : { offset: pos[0] + before.length, key };
}

/** Returns a ScenarioError at the character `offset` of the source text. */
export function scenarioErrorAtOffset(
  source: Pick<ScenarioSource, "fileName" | "lines">,
  offset: number,
  message: string,
  code?: Diagnostic["code"],
): ScenarioError {
  const problem = { file: source.fileName, ...positionOf(source, offset), path: "", message };
  DIAGNOSTIC_CODES.set(problem, code);
  return new ScenarioError([problem]);
}

/** Returns a ScenarioError that points at and quotes the YAML node `invalid`. */
export function errorAtNode(source: ScenarioSource, invalid: Node, message: string): ScenarioError {
  const [problem] = scenarioErrorAtOffset(source, startOf(invalid) ?? 0, message).problems;
  const quote = invalid === source.document.contents ? undefined : quoteOf(source, { invalid });
  return new ScenarioError([{ ...problem, ...(quote && { quote }) }]);
}

/** Returns the line and column of a character `offset`, both counted from 1. */
function positionOf(
  { lines }: Pick<ScenarioSource, "lines">,
  offset: number,
): { line: number; column: number } {
  const { line, col } = lines.linePos(offset);
  return { line: Math.max(1, line), column: Math.max(1, col) };
}

/**
 * Adds the file, line and column to a diagnostic. If `isError` is set and the problem is in an included file,
 * text from that file is removed from the message.
 */
export function locateDiagnostic(
  source: ScenarioSource,
  { path: found, message, atKey = false }: Diagnostic,
  isError = false,
): Problem {
  const merged = source.writtenAt?.(found) ?? found;
  const included = source.includedAt?.(merged);
  const path = included?.writtenAt?.(merged) ?? merged;
  const written = included ?? source;
  const spot = spotOf(written, path, atKey);
  const quote = written.isIncluded ? undefined : quoteOf(written, spot);
  const isHidden = isError && written.isIncluded;
  // Also treat the key as invalid if the message quotes it, so that a key from an included file stays hidden
  // even when `atKey` is not set.
  const isKeyInvalid = atKey || message.includes(`"${path.at(-1)}"`);
  const { variant } = source;
  const isElsewhere = variant !== undefined && path[0] !== "variants";
  return {
    file: written.fileName,
    ...positionOf(written, startOf(spot.invalid ?? written.document.contents) ?? 0),
    path: formatKeyPath(isHidden && isKeyInvalid ? path.slice(0, -1) : path),
    message: escapeAndTruncate(
      isHidden
        ? redactIncludedText(
            message,
            written.document,
            written.data,
            isKeyInvalid && (spot.key ?? spot.invalid),
            spot.value,
          )
        : message,
      STORED_MESSAGE_MAX,
    ),
    ...(isElsewhere && { variant }),
    ...(written.isIncluded && { included: true }),
    ...(quote && { quote }),
  };
}

/**
 * The YAML nodes that locate a problem in the file.
 * - `invalid`: the node that the error message points at, or undefined for the whole file.
 * - `key`: the key of that node, if the node is a value in a map.
 * - `value`: the value that the problem is about or, if that value is missing, the map that should contain
 *   it.
 */
interface Spot {
  readonly invalid?: unknown;
  readonly key?: unknown;
  readonly value?: unknown;
}

/**
 * Finds the YAML syntax nodes for the setting at `path`, which give an error its line and column. If the
 * setting is missing, the error goes on the nearest parent key. For example, a missing `hosts.esx.count` is
 * reported at `esx`.
 */
function spotOf({ document }: ScenarioSource, path: KeyPath, atKey: boolean): Spot {
  let node: unknown = document.contents;
  let key: unknown;
  for (const step of path) {
    const pair = child(isAlias(node) ? node.resolve(document) : node, step);
    if (pair.key === undefined) return { invalid: key, value: node };
    [key, node] = [pair.key, pair.value];
  }
  // Point at the key if the value is a block list or map, which starts on a later line, or if it is missing
  // (null).
  const isBlock = (isYamlMap(node) || isSeq(node)) && node.flow !== true;
  const isEmpty = startOf(node) === undefined || (isScalar(node) && node.value === null);
  const isKey = atKey || isBlock || isEmpty || key === undefined || key === node;
  return isKey ? { invalid: key, value: node } : { invalid: node, key, value: node };
}

/** Returns whether the file spells out `null` at `path`. YAML also reads an empty value as null. */
export function hasExplicitNullAt(source: ScenarioSource, path: KeyPath): boolean {
  const { value } = spotOf(source, path, false);
  return isScalar(value) && value.value === null && Boolean(value.source);
}

/**
 * The maximum length, in characters, of a key that an error message repeats from the file. The limit lets
 * `key: value` fit in 80 columns.
 */
const QUOTED_KEY_MAX = 20;
const QUOTED_VALUE_MAX = 50;

function quoteOf({ text }: ScenarioSource, spot: Spot): Quote | undefined {
  const [key, invalid] = [spot.key, spot.invalid].map((node) => {
    const written = isNode(node) && node.range ? text.slice(node.range[0], node.range[1]) : "\n";
    // A node that spans several lines is not quoted, because it can contain comments.
    return written.includes("\n") ? undefined : written;
  });
  if (!invalid) return undefined;
  return {
    ...(key && { key: escapeAndTruncate(key, QUOTED_KEY_MAX) }),
    wrong: escapeAndTruncate(invalid, QUOTED_VALUE_MAX),
  };
}

/** Returns the key and value nodes at `step` in a map. For a list item, both are the item itself. */
function child(node: unknown, step: string | number): Partial<Pair> {
  if (isYamlMap(node)) return pairsOf(node).get(String(step)) ?? {};
  const item = isSeq(node) ? node.items[Number(step)] : undefined;
  return { key: item, value: item };
}

/**
 * Caches an index of each map's keys, because a map with thousands of keys can have a problem at every key.
 */
const PAIRS = new WeakMap<YAMLMap, ReadonlyMap<unknown, Pair>>();

function pairsOf(map: YAMLMap): ReadonlyMap<unknown, Pair> {
  const pairs =
    PAIRS.get(map) ?? new Map(map.items.map((pair) => [isScalar(pair.key) && pair.key.value, pair]));
  PAIRS.set(map, pairs);
  return pairs;
}

function startOf(node: unknown): number | undefined {
  return (node as Node | null | undefined)?.range?.[0];
}

/**
 * The maximum length of a printed path, in characters, so that a file cannot cause arbitrarily long output.
 */
const PATH_MAX = 120;
/** The maximum length of a printed message, in characters. */
const MESSAGE_MAX = 320;
/** The maximum length of a message in structured output such as JSON, in characters. */
const STORED_MESSAGE_MAX = 1000;

/**
 * Formats a problem as `file:line:column path: message`, followed by the invalid value with a caret under it.
 */
function formatProblem({ file, line, column, path, message, variant, quote }: Problem): string {
  const where = variant === undefined ? "" : `in variant ${escapeAndTruncate(variant, PATH_MAX)}: `;
  const head = `${file}:${line}:${column} ${where}${path === "" ? "" : `${escapeAndTruncate(path, PATH_MAX)}: `}${escapeAndTruncate(message, MESSAGE_MAX)}`;
  if (quote === undefined) return head;
  const number = String(line).padStart(5);
  const key = quote.key === undefined ? "" : `${quote.key}: `;
  return `${head}\n${number} | ${key}${quote.wrong}\n${" ".repeat(number.length)} | ${" ".repeat(key.length)}^`;
}
