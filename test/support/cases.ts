/** Lets `npm run prove` test more thoroughly than `npm test`, with extra tests and more random cases. */
import { inject, test } from "vitest";

declare module "vitest" {
  interface ProvidedContext {
    /**
     * The factor on the number of random cases. It is set in vitest.config.ts and test/slow/vitest.config.ts.
     */
    thoroughness: number;
    /** True in `npm run prove`. */
    isProving?: boolean;
  }
}

/** Returns the number of random cases: `count`, or ten times as many in `QUORATE_TENFOLD=1 npm run prove`. */
export function cases(count: number): number {
  return count * inject("thoroughness");
}

/**
 * Declares a test that runs only in `npm run prove`. Use it for a test that takes more than about half a second,
 * provided that `npm test` keeps a check of the same kind. CI runs those in test/end-to-end/.
 */
export const provedTest = test.runIf(inject("isProving"));
