/** What is right in a scenario and perhaps not meant, for a person at a terminal. */
import type { Problem } from "../../scenario/index.ts";
import { wrap } from "./wrap.ts";

export interface Warning extends Problem {
  /** Of its file, if it is about one. */
  readonly variant?: string;
}

/** `file:line:column path: what is so`, as errors are told. */
export function warningLine({ file, line, column, path, message, variant }: Warning): string {
  return `${file}:${line}:${column} ${path}${variant === undefined ? "" : ` (${variant})`}: ${message}`;
}

/** Each behind an exclamation mark. `width`: characters a line may have. */
export function warningsText(texts: readonly string[], width: number): string {
  return texts
    .flatMap((text) => wrap(text, width - 2).map((line, row) => `${row === 0 ? "!" : " "} ${line}\n`))
    .join("");
}
