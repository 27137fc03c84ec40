/** The process in which cases are made and tried, one after the other: to start one for each would take fifty times as long. */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "../src/cli/program.ts";
import { SECRET } from "./mutations/odd-values.ts";
import { Random } from "./random.ts";
import type { Begun, Ended } from "./supervise.ts";
import { REPOSITORY, TARGETS } from "./targets.ts";

const [home] = process.argv.slice(2);
/** Has the folder of a case, and a file that is none of its business. */
const around = join(home, "around");
const SECRET_TEXT = `${SECRET.words},${SECRET.words}\n${SECRET.words},1\n`;

const written = { stdout: "", stderr: "" };
for (const name of ["stdout", "stderr"] as const) {
  process[name].write = (text: string, ...rest: unknown[]) => {
    written[name] += text;
    (rest.find((one) => typeof one === "function") as (() => void) | undefined)?.();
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

/** The folder that a command writes, whose files are named from the top of the repository. */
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
  const target = random.weighted(TARGETS.map((one) => [one.share, one]));
  const command = random.weighted(target.commands);
  await target.write(random, results);
  await new Promise((sent) => process.send?.({ target: target.name, command } satisfies Begun, sent));
  const before = process.cpuUsage();
  const code = await quorate(command.split(" "));
  const { user, system } = process.cpuUsage(before);
  const isUntouched =
    readdirSync(around).length === 2 && readFileSync(join(around, SECRET.file), "utf8") === SECRET_TEXT;
  const used = { seconds: (user + system) / 1e6, megabytes: process.resourceUsage().maxRSS / 1000 };
  process.send?.({ code, ...written, ...used, isUntouched } satisfies Ended);
}

rmSync(around, { recursive: true, force: true });
mkdirSync(join(around, "case"), { recursive: true });
writeFileSync(join(around, SECRET.file), SECRET_TEXT);
process.chdir(join(around, "case"));
process.on("message", tryCase);
process.on("disconnect", () => process.exit());
