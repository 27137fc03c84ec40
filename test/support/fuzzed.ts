import { failureText, fuzz } from "../../fuzz/supervise.ts";

/** Tries the cases from one number to below another. */
export async function tried(from: number, to: number, home: string) {
  const result = { finds: [] as string[], accepted: 0, seconds: 0 };
  for await (const outcome of fuzz(from, to, home)) {
    if (outcome.fault !== undefined) result.finds.push(failureText(outcome));
    result.accepted += Number(outcome.ended?.code !== 2);
    result.seconds += outcome.ended?.seconds ?? 0;
  }
  return result;
}
