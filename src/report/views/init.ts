/** The output of `quorate init`. */

import { quoteForShell } from "../../text/shell-word.ts";
import { type Blocks, code, table, text } from "../document/document.ts";

/** Reports a new scenario `file`. `notes` describe what was written; `commands` are the ones to try next. */
export function createdScenarioView(
  file: string,
  notes: readonly string[],
  commands: readonly string[],
): Blocks {
  const lines = commands.map((command) => `quorate ${command} ${quoteForShell(file)}`);
  return [text(...notes), text("Next steps:"), code(lines.join("\n"))];
}

export function examplesView(examples: readonly { readonly name: string; readonly title: string }[]): Blocks {
  return [
    table("Example scenarios", examples, [
      ["example", ({ name }) => name],
      ["description", ({ title }) => title],
    ]),
    text("To copy an example, run: quorate init FILE --example NAME"),
  ];
}
