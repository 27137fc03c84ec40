/** The completion scripts in the shells they are for. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { hasProgram } from "../support/tools.ts";
import { PROGRAM, quorate, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** What bash itself completes when it is left to it. */
const FILES = "(files)";

/** A shell, for which `quorate` is the built program. */
function run(shell: string, args: readonly string[]): string[] {
  const env = { ...process.env, PATH: `${inFolder("bin")}:${process.env.PATH}` };
  const output = execFileSync(shell, args, { cwd: inFolder(), encoding: "utf8", env });
  return output.split("\n").filter((line) => line !== "");
}

const printed = (...args: string[]) =>
  execFileSync(process.execPath, [PROGRAM, ...args], { encoding: "utf8" });

/** What becomes of the last word of a line when Tab is pressed: all candidates, or the word itself if there are none. */
function inBash(line: string): string {
  // As bash splits it: "=" is a word of its own.
  const words = line.split(/ |(=)/).filter((word) => word !== undefined);
  const driver = `source ./script; files='${FILES}'; compopt() { files=; }
    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _quorate; printf '%s\\n' "\${COMPREPLY[@]}" $files`;
  return run("bash", ["-c", driver, "bash", ...words]).join(" ") || lastWord(line);
}

function inFish(line: string): string {
  const found = run("fish", ["--no-config", "-c", "source script; complete -C $argv[1]", line]);
  return found.map((candidate) => candidate.split("\t")[0]).join(" ") || lastWord(line);
}

function lastWord(line: string): string {
  return line.split(" ").at(-1) ?? "";
}

/** Types each of the lines into an interactive zsh and presses Tab: what becomes of their last words. */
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

/** A line, and what becomes of its last word. What can stand where is tested in test/unit/cli/completion. */
const COMPLETED: [line: string, word: string][] = [
  ["quorate plat", "platforms"],
  ["quorate run -n 5 --quiet --js", "--json"],
  ["quorate replay run --worst two", "two-of-three"],
  ["quorate init site.yaml --example kind-l", "kind-laptop"],
  // Nothing is known, and files are no answer.
  ["quorate run --seed si", "si"],
  ["quorate schema si", "si"],
];

/** Bash completes files by itself. */
const COMPLETED_FILES: [line: string, word: string][] = [
  ["quorate run --quiet site.yaml si", "site.yaml"],
  ["quorate play run --out si", "site.yaml"],
  ["quorate run site.yaml --out ru", "run/"],
];

describe.each(["bash", "zsh", "fish"] as const)("%s", (shell) => {
  const isInstalled = hasProgram(shell);
  const script = printed("completion", shell);
  const become = (lines: readonly string[]) =>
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

  test("no mistakes of syntax", () => {
    expect(run(shell, ["-n", "script"])).toEqual([]);
  });

  test("commands, options and names are completed, and files only where they belong", () => {
    const expected = [
      ...COMPLETED,
      ...COMPLETED_FILES.map(([line, word]) => [line, shell === "bash" ? FILES : word]),
    ];
    const words = become(expected.map(([line]) => line));
    expect(expected.map(([line], i) => [line, words[i]])).toEqual(expected);
  });

  test("a value after = as well", () => {
    const [word] = become(["quorate init --platform=nut"]);
    expect(word).toBe(shell === "bash" ? "nutanix" : "--platform=nutanix");
  });
});

test("2 for a shell it does not know", async () => {
  const { code, stdout, stderr } = await quorate(["completion", "tcsh"], inFolder());
  expect(stderr).toContain("bash, zsh, fish");
  expect([code, stdout]).toEqual([2, ""]);
});
