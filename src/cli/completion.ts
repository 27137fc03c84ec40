/** `quorate completion`: prints a shell script for tab completion of commands, options, files and names. */
import { Argument, type Command } from "commander";
import { COMPLETION_SCRIPTS } from "./completion/scripts.ts";

export function register(program: Command): void {
  program
    .command("completion")
    .description("print a tab-completion script for bash, zsh or fish")
    .addArgument(
      new Argument("<shell>", "shell to print the script for").choices(Object.keys(COMPLETION_SCRIPTS)),
    )
    .addHelpText("after", HELP)
    .action((shell: keyof typeof COMPLETION_SCRIPTS) => {
      process.stdout.write(COMPLETION_SCRIPTS[shell]);
    });
  program
    .command("complete", { hidden: true })
    .description("print the completions for a command line (used by the completion scripts)")
    .argument("[words...]", "the command line after the program name")
    .action((words: string[]) => complete(program, words));
}

const HELP = `
To enable completion in the current shell:
  source <(quorate completion bash)
  source <(quorate completion zsh)
  quorate completion fish | source

To enable it permanently (for zsh, also add the folder to $fpath and call
compinit in .zshrc):
  dir=~/.local/share/bash-completion/completions
  mkdir -p $dir && quorate completion bash > $dir/quorate
  mkdir -p ~/.zsh/completions ~/.config/fish/completions
  quorate completion zsh > ~/.zsh/completions/_quorate
  quorate completion fish > ~/.config/fish/completions/quorate.fish`;

async function complete(program: Command, words: readonly string[]): Promise<void> {
  const { completionsFor } = await import("./completion/candidates.ts");
  const found = await completionsFor(program, words);
  const lines =
    typeof found === "string"
      ? [`:${found}`]
      : found.map(({ text, description }) => (description === undefined ? text : `${text}\t${description}`));
  process.stdout.write(lines.map((line) => `${line}\n`).join(""));
}
