/** How many random cases a test looks at: so many in `npm test`, ten times as many in `npm run prove`. */
import { inject, test } from "vitest";

declare module "vitest" {
  interface ProvidedContext {
    /** Set in vitest.config.ts and prove/vitest.config.ts. */
    thoroughness: number;
    /** True in `npm run prove`, also in a sample of it. */
    isProving?: boolean;
  }
}

export function cases(count: number): number {
  return count * inject("thoroughness");
}

/** A test of `npm run prove` alone, beside one in `npm test` that notices the same faults of what has many forms. */
export const provedTest = test.runIf(inject("isProving"));
