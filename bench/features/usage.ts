/** Measures the CPU time and the peak memory of a command or of a call of the library, in a new process. */
import { spawnSync } from "node:child_process";
import { resolve } from "node:path";

export interface Usage {
  readonly cpuSeconds: number;
  readonly peakBytes: number;
}

/** The slowest row, `advise`, takes about 35 s on its usual input, and may take 12 times as long. */
export const TIME_LIMIT_S = 600;

/** The exit codes of a complete command. The second reports a missed SLO or a failed check. */
const COMPLETE: readonly (number | null)[] = [0, 99];

/** Returns undefined if the program exceeds `TIME_LIMIT_S`. */
function run(
  program: string,
  args: readonly string[],
  cwd: string,
): { usage: Usage; stdout: string } | undefined {
  const { status, signal, output } = spawnSync(
    process.execPath,
    ["--require", resolve("bench/answers/usage.cjs"), resolve(program), ...args],
    {
      cwd,
      stdio: ["ignore", "pipe", "pipe", "ignore", "pipe"],
      encoding: "utf8",
      maxBuffer: 1 << 28,
      timeout: 1000 * TIME_LIMIT_S,
      killSignal: "SIGKILL",
    },
  );
  if (signal === "SIGKILL") return undefined;
  const [, stdout, stderr, , usage] = output.map((text) => text ?? "");
  if (!COMPLETE.includes(status)) throw new Error(`${args.join(" ")} failed:\n${stderr}`);
  return { usage: JSON.parse(usage), stdout };
}

export function usageOfCommand(line: string, cwd: string): Usage | undefined {
  return run("dist/src/cli/main.js", line.split(" "), cwd)?.usage;
}

/** The CPU time is that of the call alone, and the memory that of its process. */
export function usageOfCall(name: string, cwd: string): Usage | undefined {
  const finished = run("dist/bench/features/call.js", [name], cwd);
  return finished && { ...finished.usage, cpuSeconds: Number(finished.stdout) };
}
