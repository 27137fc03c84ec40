/** `quorate completion`: what makes the Tab key complete commands, options, files and names. */
import { Argument, type Command } from "commander";
import { SCRIPTS } from "./completion/scripts.ts";

export function register(program: Command): void {
  program
    .command("completion")
    .description("print a script with which your shell completes commands, options and names")
    .addArgument(new Argument("<shell>", "your shell").choices(Object.keys(SCRIPTS)))
    .addHelpText("after", HELP)
    .action((shell: keyof typeof SCRIPTS) => {
      process.stdout.write(SCRIPTS[shell]);
    });
  program
    .command("complete", { hidden: true })
    .description("print what can stand at the end of a command line; the scripts call it")
    .argument("[words...]", "the words after quorate")
    .action((words: string[]) => complete(program, words));
}

const HELP = `
In one shell only:
  source <(quorate completion bash)
  source <(quorate completion zsh)
  quorate completion fish | source

In all to come (zsh: $fpath holds the folder, and .zshrc calls compinit):
  dir=~/.local/share/bash-completion/completions
  mkdir -p $dir && quorate completion bash > $dir/quorate
  mkdir -p ~/.zsh/completions ~/.config/fish/completions
  quorate completion zsh > ~/.zsh/completions/_quorate
  quorate completion fish > ~/.config/fish/completions/quorate.fish`;

async function complete(program: Command, words: readonly string[]): Promise<void> {
  const { candidatesFor } = await import("./completion/candidates.ts");
  const found = await candidatesFor(program, words);
  const lines =
    typeof found === "string"
      ? [`:${found}`]
      : found.map(({ text, description }) => (description === undefined ? text : `${text}\t${description}`));
  process.stdout.write(lines.map((line) => `${line}\n`).join(""));
}
