/**
 * Problems with a scenario, for a person: where (file:line:column and path), what is wrong, what would be right, and the
 * line itself with a caret. Whatever finds a problem (YAML, the schema, the compiler) ends up here.
 */
import {
  type Document,
  isAlias,
  isScalar,
  isSeq,
  isMap as isYamlMap,
  type LineCounter,
  type Node,
  type Pair,
  type YAMLMap,
} from "yaml";
import { bytesOf, shortened, visible } from "../../text/visible.ts";
import type { Finding } from "../language/given.ts";
import { type Path, pathText } from "../paths.ts";

/** A problem with its position, 1-based. */
export interface Problem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly path: string;
  readonly message: string;
  /** It is wrong only in this variant, though it does not stand there. */
  readonly variant?: string;
  /** Its file is one that the scenario includes, of which no line is quoted. */
  readonly included?: true;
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

/** The scenario is wrong; the message is the text for a person, with the first ten problems. */
export class ScenarioError extends Error {
  readonly problems: readonly Problem[];
  readonly text: string;

  constructor(problems: readonly Problem[], text: string) {
    super(problemsText([{ problems, text }]));
    this.name = "ScenarioError";
    this.problems = problems;
    this.text = text;
  }
}

/** Of more problems most follow from the first. */
const TOLD_MAX = 10;
/** Bytes of all that are told; the first always is. */
const TOLD_BYTES = 3300;

/** The first problems of some files, and how many more they have. */
export function problemsText(files: readonly Pick<ScenarioError, "problems" | "text">[]): string {
  const all = files.flatMap(({ problems, text }) => problems.map((problem) => ({ problem, text })));
  const told = all.slice(0, TOLD_MAX).map(({ problem, text }) => printed(problem, text));
  while (told.length > 1 && bytesOf(told.join("\n")) > TOLD_BYTES) told.pop();
  const more = all.length - told.length;
  return [...told, ...(more > 0 ? [`... and ${more} more`] : [])].join("\n");
}

/** What all of these make of one file; ScenarioError with the problems of all, each once. */
export function allRight<T>(makers: readonly (() => T)[]): T[] {
  const problems = new Map<string, Problem>();
  let text = "";
  const made = makers.flatMap((make) => {
    try {
      return [make()];
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      text = error.text;
      for (const problem of error.problems) {
        const { file, line, column, message } = problem;
        const key = `${file}:${line}:${column} ${message}`;
        if (!problems.has(key)) problems.set(key, problem);
      }
      return [];
    }
  });
  if (problems.size > 0) throw new ScenarioError([...problems.values()].sort(inOrder), text);
  return made;
}

function inOrder(a: Problem, b: Problem): number {
  return Number(a.included ?? false) - Number(b.included ?? false) || a.line - b.line || a.column - b.column;
}

/** Findings with positions, in the order of the file. */
export function scenarioError(source: Source, findings: readonly Finding[]): ScenarioError {
  const problems = findings.map((finding) => placed(source, finding));
  problems.sort(inOrder);
  const unique = [...new Map(problems.map((problem) => [printed(problem, ""), problem])).values()];
  return new ScenarioError(unique, source.text);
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
  const remedy = isList ? "of several write 1 of feed + battery, without [ ]" : YAML_REMEDIES[code];
  return errorAt(source, pos[0], remedy ?? shortened(message, MESSAGE_MAX));
}

/** A problem at an offset of the text. */
export function errorAt(source: Omit<Source, "document">, offset: number, message: string): ScenarioError {
  const position = positionOf(source, offset);
  return new ScenarioError([{ file: source.fileName, ...position, path: "", message }], source.text);
}

/** Line and column of an offset, from 1. */
function positionOf({ lines }: Pick<Source, "lines">, offset: number): { line: number; column: number } {
  const { line, col } = lines.linePos(offset);
  return { line: Math.max(1, line), column: Math.max(1, col) };
}

/** A finding with its position. */
export function placed(source: Source, { path: found, message, atKey }: Finding): Problem {
  const path = source.writtenAt?.(found) ?? found;
  const written = source.includedAt?.(path) ?? source;
  const position = positionOf(written, offsetOf(written, path, atKey ?? false));
  const { variant } = source;
  const isElsewhere = variant !== undefined && path[0] !== "variants";
  return {
    file: written.fileName,
    ...position,
    path: pathText(path),
    message: shortened(message, WHOLE_MAX),
    ...(isElsewhere && { variant }),
    ...(written.isIncluded && { included: true }),
  };
}

/** Where a path is in the text; where it ends early (a key is missing), the key of what should hold it. */
function offsetOf({ document }: Source, path: Path, atKey: boolean): number {
  let node: unknown = document.contents;
  let offset = startOf(node) ?? 0;
  for (const step of path) {
    const { key, value } = child(isAlias(node) ? node.resolve(document) : node, step);
    if (key === undefined) return offset;
    offset = startOf(key) ?? offset;
    node = value;
  }
  // A list or map starts on a line of its own, and YAML makes a missing value null: the key says more.
  const isBlock = (isYamlMap(node) || isSeq(node)) && node.flow !== true;
  const isEmpty = isScalar(node) && node.value === null;
  return atKey || isBlock || isEmpty ? offset : (startOf(node) ?? offset);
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

/** Characters of a line that are quoted, so that it fits 80 columns; and of a path and a message, whatever a file makes them say. */
const QUOTED = 72;
const PATH_MAX = 120;
const MESSAGE_MAX = 320;
/** Of a message where it is data, as in JSON. */
const WHOLE_MAX = 1000;

/** `file:line:col path: message`, the source line, and a caret under the column. */
function printed({ file, line, column, path, message, variant, included }: Problem, text: string): string {
  const where = variant === undefined ? "" : `in the variant ${shortened(variant, PATH_MAX)}: `;
  const head = `${file}:${line}:${column} ${where}${path === "" ? "" : `${shortened(path, PATH_MAX)}: `}${shortened(message, MESSAGE_MAX)}`;
  const written = text.split(/\r?\n/, line)[line - 1];
  if (included || written === undefined || written.trim() === "") return head;
  const gutter = `${String(line).padStart(5)} | `;
  const before = visible(written.slice(Math.max(0, column - 1 - QUOTED), column - 1));
  const sourceLine = before + visible(written.slice(column - 1, column + QUOTED));
  const first = Math.max(0, Math.min(before.length + 1 - QUOTED / 2, sourceLine.length - QUOTED));
  const quoted = shortened(first === 0 ? sourceLine : `…${sourceLine.slice(first + 1)}`, QUOTED);
  // Tabs stay tabs above the caret.
  const indent = quoted.slice(0, before.length - first).replaceAll(/[^\t]/g, " ");
  return `${head}\n${gutter}${quoted}\n${" ".repeat(gutter.length - 2)}| ${indent}^`;
}
