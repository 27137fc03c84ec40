/**
 * Problems with a scenario, for a person: where (file:line:column and path), what is wrong, what would be right, and the
 * wrong value with a caret: nothing else of the file, which may be somebody's secrets. Whatever finds a problem (YAML, the schema, the compiler) ends up here.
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
  type YAMLMap,
} from "yaml";
import { bytesOf, shortened } from "../../text/visible.ts";
import { type Path, pathText } from "../paths.ts";
import type { Finding } from "../schema/given.ts";
import { unquoted } from "./unquoted.ts";

/** An error in a scenario, with its line and column counted from 1. */
export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly path: string;
  readonly message: string;
  /** The variant that makes this setting invalid, if the setting itself is outside that variant. */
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

/** A scenario's text and what is needed to point into it. */
export interface Source {
  readonly fileName: string;
  readonly text: string;
  readonly document: Document;
  readonly lines: LineCounter;
  readonly variant?: string;
  /** Where a person wrote what is at a path; as it is unless given. */
  readonly writtenAt?: (path: Path) => Path;
  /** The included file, if that is where a path is written. */
  readonly includedAt?: (path: Path) => Source | undefined;
  readonly isIncluded?: boolean;
}

/** The scenario is invalid. The message describes up to ten problems, and `problems` lists all of them. */
export class ScenarioError extends Error {
  readonly problems: readonly Problem[];
  /** The system's error code, such as ENOENT, if the file itself cannot be read. */
  declare readonly code?: string;

  constructor(problems: readonly Problem[], code?: string) {
    super(problemsText(problems));
    this.name = "ScenarioError";
    this.problems = problems;
    if (code !== undefined) this.code = code;
  }
}

/** Of more problems most follow from the first. */
const TOLD_MAX = 10;
/** Bytes of all that are told; the first always is. */
const TOLD_BYTES = 3300;

/** The first problems, and how many more there are. */
export function problemsText(all: readonly Problem[]): string {
  const told = all.slice(0, TOLD_MAX).map(printed);
  while (told.length > 1 && bytesOf(told.join("\n")) > TOLD_BYTES) told.pop();
  const more = all.length - told.length;
  return [...told, ...(more > 0 ? [`... and ${more} more`] : [])].join("\n");
}

/** What all of these make of one file; ScenarioError with the problems of all, each once. */
export function allRight<T>(makers: readonly (() => T)[]): T[] {
  const problems = new Map<string, Problem>();
  const made = makers.flatMap((make) => {
    try {
      return [make()];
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
  if (problems.size > 0) throw new ScenarioError([...problems.values()].sort(inOrder));
  return made;
}

function inOrder(a: Problem, b: Problem): number {
  return Number(a.included ?? false) - Number(b.included ?? false) || a.line - b.line || a.column - b.column;
}

/** Findings with positions, in the order of the file; of an included file they repeat nothing that is wrong. */
export function scenarioError(source: Source, findings: readonly Finding[]): ScenarioError {
  return new ScenarioError(eachOnce(findings.map((finding) => placed(source, finding, true))));
}

/** The same as they are, for warnings and for what has no word of the file. */
export function located(source: Source, findings: readonly Finding[]): Problem[] {
  return eachOnce(findings.map((finding) => placed(source, finding)));
}

function eachOnce(problems: Problem[]): Problem[] {
  return [...new Map(problems.sort(inOrder).map((problem) => [printed(problem), problem])).values()];
}

/** What the YAML parser says to programmers, for whoever writes a scenario. */
const YAML_REMEDIES: Readonly<Record<string, string>> = {
  NON_STRING_KEY: "a key must be a name, not a map or list",
};

/** The first error or warning of the YAML parser; others, and what is taken for a key, are its consequences as a rule. */
export function syntaxError(source: Source): ScenarioError | undefined {
  const all = [...source.document.errors, ...source.document.warnings];
  const first = all.find(({ code }) => code !== "NON_STRING_KEY") ?? all[0];
  if (first === undefined) return undefined;
  const { pos, message, code } = first;
  const isList = source.text.endsWith(" of [", pos[0] + 1);
  const remedy = isList
    ? 'brackets are not allowed after "of"; join the names with +, as in 1 of feed + battery'
    : YAML_REMEDIES[code];
  // Behind a colon the parser repeats the text, to the end of the line.
  return errorAt(source, pos[0], remedy ?? shortened(message.replace(/(?<=\w): .*/s, ""), MESSAGE_MAX));
}

/** A problem at an offset of the text. */
export function errorAt(
  source: Pick<Source, "fileName" | "lines">,
  offset: number,
  message: string,
): ScenarioError {
  const position = positionOf(source, offset);
  return new ScenarioError([{ file: source.fileName, ...position, path: "", message }]);
}

/** A problem with a node of YAML. */
export function errorIn(source: Source, wrong: Node, message: string): ScenarioError {
  const [problem] = errorAt(source, startOf(wrong) ?? 0, message).problems;
  const quote = wrong === source.document.contents ? undefined : quoteOf(source, { wrong });
  return new ScenarioError([{ ...problem, ...(quote && { quote }) }]);
}

/** Line and column of an offset, from 1. */
function positionOf({ lines }: Pick<Source, "lines">, offset: number): { line: number; column: number } {
  const { line, col } = lines.linePos(offset);
  return { line: Math.max(1, line), column: Math.max(1, col) };
}

/** A finding with its position. */
export function placed(
  source: Source,
  { path: found, message, atKey = false }: Finding,
  isError = false,
): Problem {
  const path = source.writtenAt?.(found) ?? found;
  const written = source.includedAt?.(path) ?? source;
  const spot = spotOf(written, path, atKey);
  const quote = written.isIncluded ? undefined : quoteOf(written, spot);
  const isHidden = isError && written.isIncluded;
  const isKeyWrong = atKey || message.includes(`"${path.at(-1)}"`);
  const { variant } = source;
  const isElsewhere = variant !== undefined && path[0] !== "variants";
  return {
    file: written.fileName,
    ...positionOf(written, startOf(spot.wrong ?? written.document.contents) ?? 0),
    path: pathText(isHidden && isKeyWrong ? path.slice(0, -1) : path),
    message: shortened(
      isHidden
        ? unquoted(message, written.document, [isKeyWrong && (spot.key ?? spot.wrong), spot.value])
        : message,
      WHOLE_MAX,
    ),
    ...(isElsewhere && { variant }),
    ...(written.isIncluded && { included: true }),
    ...(quote && { quote }),
  };
}

/** Nodes of YAML: what is wrong, nothing if it is the whole file; its key, if it is the value of one; and the value that it is about, or that should hold it. */
interface Spot {
  readonly wrong?: unknown;
  readonly key?: unknown;
  readonly value?: unknown;
}

/** Where a path is in the text; where it ends early (a key is missing), the key of what should hold it. */
function spotOf({ document }: Source, path: Path, atKey: boolean): Spot {
  let node: unknown = document.contents;
  let key: unknown;
  for (const step of path) {
    const pair = child(isAlias(node) ? node.resolve(document) : node, step);
    if (pair.key === undefined) return { wrong: key, value: node };
    [key, node] = [pair.key, pair.value];
  }
  // A list or map starts on a line of its own, and YAML makes a missing value null: the key says more.
  const isBlock = (isYamlMap(node) || isSeq(node)) && node.flow !== true;
  const isEmpty = startOf(node) === undefined || (isScalar(node) && node.value === null);
  const isKey = atKey || isBlock || isEmpty || key === undefined || key === node;
  return isKey ? { wrong: key, value: node } : { wrong: node, key, value: node };
}

/** Characters of a key and of a value that are quoted, so that both fit 80 columns. */
const KEY_QUOTED = 20;
const WRONG_QUOTED = 50;

function quoteOf({ text }: Source, spot: Spot): Quote | undefined {
  const [key, wrong] = [spot.key, spot.wrong].map((node) => {
    const written = isNode(node) && node.range ? text.slice(node.range[0], node.range[1]) : "\n";
    // What goes over lines can have comments in it.
    return written.includes("\n") ? undefined : written;
  });
  if (!wrong) return undefined;
  return { ...(key && { key: shortened(key, KEY_QUOTED) }), wrong: shortened(wrong, WRONG_QUOTED) };
}

/** What a map has under a key; an item of a list is pointed at itself. */
function child(node: unknown, step: string | number): Partial<Pair> {
  if (isYamlMap(node)) return pairsOf(node).get(String(step)) ?? {};
  const item = isSeq(node) ? node.items[Number(step)] : undefined;
  return { key: item, value: item };
}

/** A map with thousands of keys can have a problem at each. */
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

/** Characters of a path and a message, whatever a file makes them say. */
const PATH_MAX = 120;
const MESSAGE_MAX = 320;
/** Of a message where it is data, as in JSON. */
const WHOLE_MAX = 1000;

/** `file:line:col path: message`, and what is wrong with a caret under it. */
function printed({ file, line, column, path, message, variant, quote }: Problem): string {
  const where = variant === undefined ? "" : `in variant ${shortened(variant, PATH_MAX)}: `;
  const head = `${file}:${line}:${column} ${where}${path === "" ? "" : `${shortened(path, PATH_MAX)}: `}${shortened(message, MESSAGE_MAX)}`;
  if (quote === undefined) return head;
  const number = String(line).padStart(5);
  const key = quote.key === undefined ? "" : `${quote.key}: `;
  return `${head}\n${number} | ${key}${quote.wrong}\n${" ".repeat(number.length)} | ${" ".repeat(key.length)}^`;
}
