/** Lets `npm run prove` test more thoroughly than `npm test`, with extra tests and more random cases. */
import { inject, TestRunner, test } from "vitest";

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
 * Declares a test that runs only in `npm run prove`, and so not in CI. Use it for a long test, provided that
 * CI keeps a check of the same kind.
 */
export const provedTest = test.runIf(inject("isProving"));

/** Declares a test that is too slow for `npm test`. It has the tag "ci", by which a later step of CI runs it. */
export const ciTest = TestRunner.createTaskCollector(function (name, second, third) {
  const [options, body] =
    typeof second === "function" ? [third && { timeout: third }, second] : [second, third];
  provedTest.skipIf(this.skip)(name, { ...options, tags: [options?.tags ?? [], "ci"].flat() }, body);
});
