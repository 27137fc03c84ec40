/**
 * The fuzzer's child process, which generates and runs cases in sequence. Starting a process for each case
 * would be fifty times slower.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "../src/cli/program.ts";
import { SECRET } from "./mutations/odd-values.ts";
import { Random } from "./random.ts";
import type { CaseFinished, CaseStarted } from "./supervise.ts";
import { REPOSITORY, TARGETS } from "./targets.ts";

const [home] = process.argv.slice(2);
/** The folder that contains the fuzz case's working folder and a secret file that the case must not touch. */
const sandbox = join(home, "around");
const SECRET_TEXT = `${SECRET.words},${SECRET.words}\n${SECRET.words},1\n`;

const written = { stdout: "", stderr: "" };
for (const name of ["stdout", "stderr"] as const) {
  process[name].write = (text: string, ...rest: unknown[]) => {
    written[name] += text;
    (rest.find((argument) => typeof argument === "function") as (() => void) | undefined)?.();
    return true;
  };
}

async function quorate(words: readonly string[]): Promise<number> {
  Object.assign(written, { stdout: "", stderr: "" });
  process.exitCode = 0;
  await runProgram(words);
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.removeAllListeners(signal);
  return Number(process.exitCode ?? 0);
}

/**
 * Runs `command` once and returns the results folder that it wrote. Scenario paths in the command are
 * relative to the repository root.
 */
async function results(command: string): Promise<string> {
  const folder = join(home, command.replaceAll(/\W+/g, "-"));
  if (existsSync(folder)) return folder;
  const words = command.split(" ").map((word) => (word.endsWith(".yaml") ? join(REPOSITORY, word) : word));
  if (![0, 99].includes(await quorate([...words, "-o", `${folder}.new`]))) throw new Error(written.stderr);
  renameSync(`${folder}.new`, folder);
  return folder;
}

async function tryCase(number: number): Promise<void> {
  for (const name of readdirSync(".")) rmSync(name, { recursive: true });
  const random = new Random(number);
  const target = random.weighted(TARGETS.map((candidate) => [candidate.share, candidate]));
  const command = random.weighted(target.commands);
  await target.write(random, results);
  await new Promise((sent) => process.send?.({ target: target.name, command } satisfies CaseStarted, sent));
  const before = process.cpuUsage();
  const code = await quorate(command.split(" "));
  const { user, system } = process.cpuUsage(before);
  const isUntouched =
    readdirSync(sandbox).length === 2 && readFileSync(join(sandbox, SECRET.file), "utf8") === SECRET_TEXT;
  const used = { seconds: (user + system) / 1e6, megabytes: process.resourceUsage().maxRSS / 1000 };
  process.send?.({ code, ...written, ...used, isUntouched } satisfies CaseFinished);
}

rmSync(sandbox, { recursive: true, force: true });
mkdirSync(join(sandbox, "case"), { recursive: true });
writeFileSync(join(sandbox, SECRET.file), SECRET_TEXT);
process.chdir(join(sandbox, "case"));
process.on("message", tryCase);
process.on("disconnect", () => process.exit());
