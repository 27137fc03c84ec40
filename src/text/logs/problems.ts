/** What is wrong with a log. A scenario may be somebody else's and name any file: nothing of such a file is ever quoted. */
import { positionIn } from "../csv.ts";
import { nearest } from "../nearest.ts";
import { shortened } from "../visible.ts";

/** Who named the file, and so where the remedy is said. */
export type NamedBy = "command" | "scenario";

export interface LogProblem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

export class LogError extends Error {
  override readonly name = "LogError";
  readonly problems: readonly LogProblem[];
  /** It has no columns of starts and ends, and may be another kind of table. */
  readonly isNoLog: boolean;

  constructor(problems: readonly LogProblem[], isNoLog: boolean) {
    super(problems.map(({ line, column, message }) => `${line}:${column} ${message}`).join("\n"));
    this.problems = problems;
    this.isNoLog = isNoLog;
  }
}

/** A value, and where it stands in the text if that is known. */
export interface Cell {
  readonly text: string;
  readonly offset?: number;
}

const TOLD_MAX = 5;
const COUNTED_MAX = 1000;
const QUOTED_MAX = 40;
const COMPARED_MAX = 1000;

/** `"esx07"`: on one line, short, and harmless to a terminal. */
export function quoted(text: string): string {
  return `"${shortened(text, QUOTED_MAX)}"`;
}

/** `"a", "b", "c" and 38 more` */
export function someQuoted(names: readonly string[]): string {
  const told = names.slice(0, 3).map(quoted).join(", ");
  return names.length > 3 ? `${told} and ${names.length - 3} more` : told;
}

/** Collects problems, to say the first few at once. */
export class Problems {
  readonly #text: string;
  readonly #namedBy: NamedBy;
  readonly #told: LogProblem[] = [];
  #more = 0;

  constructor(text: string, namedBy: NamedBy) {
    this.#text = text;
    this.#namedBy = namedBy;
  }

  /** What a message calls a wrong value. */
  called({ text }: Cell): string {
    return this.#namedBy === "command" ? quoted(text) : "this value";
  }

  /** How something is told: `--dates us`, or `dates: us`. */
  option(key: string, value: string): string {
    return this.#namedBy === "command" ? `--${key} ${value}` : `${key}: ${value}`;
  }

  /** Throws LogError when there are so many that it is no use to read on. */
  add({ text, offset }: Cell, message: string): void {
    if (this.#more === COUNTED_MAX) throw this.#error(false);
    if (this.#told.length === TOLD_MAX) this.#more++;
    else {
      const at = offset ?? this.#text.indexOf(JSON.stringify(text.slice(0, QUOTED_MAX)).slice(0, -1));
      this.#told.push({ ...positionIn(this.#text, Math.max(0, at)), message });
    }
  }

  /** The error of a problem after which nothing more can be read. */
  fatal(cell: Cell, message: string, isNoLog = false): LogError {
    this.add(cell, message);
    return this.#error(isNoLog);
  }

  /** The error of a column that was told and is not among `names`. */
  noColumn(told: string, names: readonly string[]): LogError {
    const near = this.#namedBy === "command" ? nearest(told, names.slice(0, COMPARED_MAX)) : undefined;
    const remedy = near === undefined ? "" : `; did you mean ${quoted(near)}?`;
    return this.fatal(BEGINNING, `the file has no column ${quoted(told)}${remedy}`);
  }

  /** Throws LogError when something was found. */
  check(): void {
    if (this.#told.length > 0) throw this.#error(false);
  }

  #error(isNoLog: boolean): LogError {
    const told = this.#told.map((problem, i) =>
      i === TOLD_MAX - 1 && this.#more > 0
        ? {
            ...problem,
            message: `${problem.message} (and ${this.#more === COUNTED_MAX ? "at least " : ""}${this.#more} more)`,
          }
        : problem,
    );
    return new LogError(told, isNoLog);
  }
}

/** The place of what concerns a whole file. */
export const BEGINNING: Cell = { text: "", offset: 0 };
