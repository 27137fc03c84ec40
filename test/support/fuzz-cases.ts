import { failureText, fuzz } from "../../fuzz/supervise.ts";

/**
 * Runs the fuzz cases numbered from `from` to `to` (exclusive). Returns the faults found, the number of
 * inputs that were accepted, and the total time in seconds.
 */
export async function runFuzzCases(from: number, to: number, home: string) {
  const result = { finds: [] as string[], accepted: 0, seconds: 0 };
  for await (const outcome of fuzz(from, to, home)) {
    if (outcome.fault !== undefined) result.finds.push(failureText(outcome));
    result.accepted += Number(outcome.ended?.code !== 2);
    result.seconds += outcome.ended?.seconds ?? 0;
  }
  return result;
}
