import { wrap } from "../../report/terminal/wrap.ts";

/** Says what is wrong with the input. On a terminal long lines are broken between words; editors and scripts get each error on one. */
export function printError({ message }: Error): void {
  const width = process.stderr.columns || Infinity;
  // What is indented quotes a file.
  const lines = message
    .split("\n")
    .map((line) =>
      line.length <= width || line.startsWith(" ") ? line : wrap(line, width - 2).join("\n  "),
    );
  process.stderr.write(`${lines.join("\n")}\n`);
}
