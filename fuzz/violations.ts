/** Defines the invariants that every command must satisfy, whatever its input. */
import { SECRET } from "./mutations/odd-values.ts";
import type { CaseFinished } from "./supervise.ts";

/**
 * The limits for a fuzz case: CPU time in seconds, resident memory in megabytes, and stderr output in bytes.
 */
export const CASE_LIMITS = { seconds: 30, megabytes: 1500, message: 4000 };

/**
 * Matches control and bidirectional formatting characters. It is deliberately independent of
 * src/text/visible.ts, which it tests.
 */
const INVISIBLE = /[^\P{Cc}\t\n\r]|\r(?!\n)|[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/u;

/**
 * Returns a description of the invariant that a finished command violated, or undefined if it violated none.
 */
export function violationOf(command: string, ended: CaseFinished): string | undefined {
  const { code, stdout, stderr } = ended;
  if (![0, 2, 99].includes(code)) return `exit code ${code}: ${stderr.split("\n")[0].slice(0, 200)}`;
  if (/^\s+at .*:\d+:\d+/m.test(stderr)) return "a stack trace";
  if (Buffer.byteLength(stderr) > CASE_LIMITS.message) return "a message that is too long";
  if (INVISIBLE.test(stdout + stderr)) return "a control character or change of direction";
  if ((stdout + stderr).includes(SECRET.words)) return "told what is outside of its folder";
  if (!ended.isUntouched) return "wrote outside of its folder";
  if (ended.seconds > CASE_LIMITS.seconds) return "took too long";
  if (ended.megabytes > CASE_LIMITS.megabytes) return "took too much memory";
  if (command.includes("--json") && stdout !== "") return isJson(stdout) ? undefined : "printed no JSON";
  return code === 2 && stderr === "" ? "refused without a word" : undefined;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
