/** Parses the console blocks of a Markdown page, and replaces their output. */

/** A fenced block that begins with one command of quorate, which may continue over several lines. */
export interface ConsoleBlock {
  readonly text: string;
  /** The opening fence and the command. */
  readonly head: string;
  readonly args: string[];
}

const BLOCK = /(```console.*\n\$ quorate ((?:.*\\\n)*.*)\n)[\s\S]*?```\n/g;

export function consoleBlocksIn(page: string): ConsoleBlock[] {
  return [...page.matchAll(BLOCK)].map(([text, head, command]) => ({ text, head, args: wordsOf(command) }));
}

/** Splits a command into its arguments, some of which are in single quotes. */
function wordsOf(command: string): string[] {
  const words = command.replaceAll("\\\n", " ").matchAll(/'([^']*)'|(\S+)/g);
  return [...words].map(([, quoted, plain]) => quoted ?? plain);
}

/** Returns `page` with `output` below the command of `block`. */
export function withOutput(page: string, block: ConsoleBlock, output: string): string {
  return page.replace(block.text, () => `${block.head}${output}\n\`\`\`\n`);
}

/** Returns the finding and the table with which a sweep begins, without the title. */
export function findingAndTable(stdout: string): string {
  const [finding, table] = stdout.slice(stdout.indexOf("\n") + 1).split("\n\n");
  return `${finding}\n\n${table}`;
}
