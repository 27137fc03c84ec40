/** What no input may make a command do. */
import { SECRET } from "./mutations/odd-values.ts";
import type { Ended } from "./supervise.ts";

/** CPU seconds and resident memory of a case, and bytes of all it says on stderr. */
export const MOST = { seconds: 30, megabytes: 1500, message: 4000 };

/** Written apart from src/text/visible.ts, which it checks. */
const UNSEEN = /[^\P{Cc}\t\n\r]|\r(?!\n)|[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/u;

/** What is wrong with how a command ended; undefined if nothing. */
export function faultOf(command: string, ended: Ended): string | undefined {
  const { code, stdout, stderr } = ended;
  if (![0, 2, 99].includes(code)) return `exit code ${code}: ${stderr.split("\n")[0].slice(0, 200)}`;
  if (/^\s+at .*:\d+:\d+/m.test(stderr)) return "a stack trace";
  if (Buffer.byteLength(stderr) > MOST.message) return "a message that is too long";
  if (UNSEEN.test(stdout + stderr)) return "a control character or change of direction";
  if ((stdout + stderr).includes(SECRET.words)) return "told what is outside of its folder";
  if (!ended.isUntouched) return "wrote outside of its folder";
  if (ended.seconds > MOST.seconds) return "took too long";
  if (ended.megabytes > MOST.megabytes) return "took too much memory";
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
