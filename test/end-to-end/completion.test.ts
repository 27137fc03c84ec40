/** Tests the completion scripts in real shells. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { execFileSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { hasProgram } from "../support/tools.ts";
import { PROGRAM, quorate, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** A placeholder that stands for bash's own completion of file names. */
const FILES = "(files)";

/** Runs `shell` with the built `quorate` on its PATH, and returns the nonempty lines of its output. */
function run(shell: string, args: readonly string[]): string[] {
  const env = { ...process.env, PATH: `${inFolder("bin")}:${process.env.PATH}` };
  const output = execFileSync(shell, args, { cwd: inFolder(), encoding: "utf8", env });
  return output.split("\n").filter((line) => line !== "");
}

const printed = (...args: string[]) =>
  execFileSync(process.execPath, [PROGRAM, ...args], { encoding: "utf8" });

/**
 * Returns what bash offers for the last word of `line` on Tab: all candidates, or the word itself if there
 * are none.
 */
function inBash(line: string): string {
  // Split the line as bash does, with "=" as a separate word.
  const words = line.split(/ |(=)/).filter((word) => word !== undefined);
  const driver = `source ./script; files='${FILES}'; compopt() { files=; }
    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _quorate; printf '%s\\n' "\${COMPREPLY[@]}" $files`;
  return run("bash", ["-c", driver, "bash", ...words]).join(" ") || lastWord(line);
}

function inFish(line: string): string {
  const candidates = run("fish", ["--no-config", "-c", "source script; complete -C $argv[1]", line]);
  return candidates.map((candidate) => candidate.split("\t")[0]).join(" ") || lastWord(line);
}

function lastWord(line: string): string {
  return line.split(" ").at(-1) ?? "";
}

/** Types each of `lines` into an interactive zsh, presses Tab, and returns the completed last words. */
function inZsh(lines: readonly string[]): string[] {
  writeFileSync(inFolder("lines"), lines.join("\n"));
  writeFileSync(inFolder("driver"), ZSH);
  run("zsh", ["-f", "driver"]);
  return readFileSync(inFolder("out"), "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => lastWord(line.trimEnd()).replace(/=$/, ""));
}

const ZSH = `
zmodload zsh/zpty zsh/zselect
zpty -b shell zsh -f -i
zpty -w shell "cd \${(q)PWD}; unsetopt automenu listbeep; autoload -U compinit; compinit -u -D; source ./script"
zpty -w shell 'probe() { zle complete-word; print -r -- "$BUFFER" >> out; BUFFER= }; zle -N probe; bindkey "^T" probe; : > out'
until [[ -e out ]]; do zselect -t 2; done
n=0
for line in "\${(@f)$(< lines)}"; do
  zpty -n -w shell "$line"$'\\x14'
  ((n += 1))
  for ((i = 0; i < 500 && $(wc -l < out) < n; i++)); do zselect -t 2; done
done
zpty -d shell
`;

/**
 * Command lines and the expected completion of their last word. The rules for each position are tested in
 * test/unit/cli/completion.
 */
const COMPLETED: [line: string, word: string][] = [
  ["quorate plat", "platforms"],
  ["quorate run -n 5 --quiet --js", "--json"],
  ["quorate replay run --worst two", "two-of-three"],
  ["quorate init site.yaml --example kind-l", "kind-laptop"],
  // These positions have no candidates, and must not fall back to file names.
  ["quorate run --seed si", "si"],
  ["quorate schema si", "si"],
];

/** Command lines whose last word completes to a file name. Bash completes those by itself. */
const COMPLETED_FILES: [line: string, word: string][] = [
  ["quorate run --quiet site.yaml si", "site.yaml"],
  ["quorate play run --out si", "site.yaml"],
  ["quorate run site.yaml --out ru", "run/"],
];

describe.each(["bash", "zsh", "fish"] as const)("in %s", (shell) => {
  const isInstalled = hasProgram(shell);
  const script = printed("completion", shell);
  const complete = (lines: readonly string[]) =>
    shell === "zsh" ? inZsh(lines) : lines.map(shell === "bash" ? inBash : inFish);

  beforeEach(({ skip }) => {
    skip(!isInstalled, `${shell} is not installed`);
    writeFileSync(inFolder("script"), script);
    mkdirSync(inFolder("bin"));
    writeFileSync(inFolder("bin", "quorate"), `#!/bin/sh\nexec '${process.execPath}' '${PROGRAM}' "$@"\n`, {
      mode: 0o755,
    });
    mkdirSync(inFolder("run"));
    writeScenario(inFolder("run", "scenario.yaml"));
    writeScenario(
      inFolder("site.yaml"),
      `# services:\n${twoOfThree()}variants:\n  larger: {clusters.site.hosts.count: 5}\n`,
    );
  });

  test("the script has no syntax errors", () => {
    expect(run(shell, ["-n", "script"])).toEqual([]);
  });

  test("commands, options and names are completed, and files only where they belong", () => {
    const expected = [
      ...COMPLETED,
      ...COMPLETED_FILES.map(([line, word]) => [line, shell === "bash" ? FILES : word]),
    ];
    const words = complete(expected.map(([line]) => line));
    expect(expected.map(([line], i) => [line, words[i]])).toEqual(expected);
  });

  test("an option's value is completed after =", () => {
    const [word] = complete(["quorate init --platform=nut"]);
    expect(word).toBe(shell === "bash" ? "nutanix" : "--platform=nutanix");
  });
});

test("an unknown shell exits with 2", async () => {
  const { code, stdout, stderr } = await quorate(["completion", "tcsh"], inFolder());
  expect(stderr).toContain("bash, zsh, fish");
  expect([code, stdout]).toEqual([2, ""]);
});
