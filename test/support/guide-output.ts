/** Runs the commands in the console blocks of a guide. */
import { quorate } from "../end-to-end/quorate.ts";

/** Matches a console block with the number of lines to show and the command. */
const BLOCK = /```console (\d+)\n\$ quorate (.*)\n[\s\S]*?```\n/g;

/** Returns the guide `text` with the output of each command, which runs in `folder`. */
export async function withConsoleOutput(
  text: string,
  folder: string,
  checkErrors: (command: string, stderr: string) => void,
): Promise<string> {
  let shown = text;
  for (const [block, lines, command] of text.matchAll(BLOCK)) {
    const { stdout, stderr } = await quorate([...command.split(" "), "--quiet"], folder);
    checkErrors(command, stderr);
    const printed = [...block.split("\n", 2), ...stdout.split("\n", Number(lines)), "[...]", "```", ""];
    shown = shown.replace(block, () => printed.join("\n"));
  }
  return shown;
}
