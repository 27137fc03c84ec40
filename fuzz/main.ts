/**
 * The fuzzer's entry point. `npm run fuzz -- 4711` reruns one case and keeps its files. `npm run fuzz -- 0
 * 100000` runs a range of cases and prints their timings.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { failureText, fuzz, type Outcome } from "./supervise.ts";

const [from = 0, to = from + 1] = process.argv.slice(2).map(Number);
const home = mkdtempSync(join(tmpdir(), "quorate-fuzz-"));
const tallies: Record<
  string,
  { cases: number; accepted: number; seconds: number; slowest: number; "its number": number }
> = {};

function count({ number, target, command, ended }: Outcome): void {
  if (ended === undefined) return;
  const kind = `${target}: ${command.split(" ")[0]}`;
  tallies[kind] ??= { cases: 0, accepted: 0, seconds: 0, slowest: 0, "its number": number };
  const tally = tallies[kind];
  tally.cases++;
  tally.accepted += Number(ended.code !== 2);
  tally.seconds = Number((tally.seconds + ended.seconds).toFixed(3));
  if (ended.seconds > tally.slowest) Object.assign(tally, { slowest: ended.seconds, "its number": number });
}

for await (const outcome of fuzz(from, to, home)) {
  const { command, ended, fault } = outcome;
  count(outcome);
  if (to === from + 1)
    console.log(`cd ${join(home, "around/case")}; quorate ${command}\n${ended?.stdout}${ended?.stderr}`);
  if (fault === undefined) continue;
  console.log(failureText(outcome));
  process.exitCode = 1;
}
if (to > from + 1) {
  console.table(Object.fromEntries(Object.entries(tallies).sort()));
  rmSync(home, { recursive: true });
}
