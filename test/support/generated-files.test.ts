import { readFileSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { expectGenerated, expectGeneratedAtRelease } from "./generated-files.ts";
import { useTemporaryFolder } from "./temporary-folder.ts";

const inFolder = useTemporaryFolder();
const page = () => inFolder("page.md");
beforeEach(() => writeFileSync(page(), "3.9 h"));
afterEach(() => vi.unstubAllEnvs());

describe("an outdated page", { tags: ["docs"] }, () => {
  test.each([expectGenerated, expectGeneratedAtRelease])("fails docs:check, and is kept (%o)", (compare) => {
    vi.stubEnv("QUORATE_DOCS", "check");
    for (const text of ["4.0 h", "4.0 h".repeat(100_000)])
      expect(() => compare(page(), text)).toThrow("page.md is outdated");
    expect(() => compare(page(), "3.9 h")).not.toThrow();
  });

  test.each([expectGenerated, expectGeneratedAtRelease])("is rewritten by docs:update (%o)", (compare) => {
    vi.stubEnv("QUORATE_DOCS", "update");
    compare(page(), "4.0 h");
    expect(readFileSync(page(), "utf8")).toBe("4.0 h");
  });

  test("fails other test runs only if it must always be current", () => {
    expect(() => expectGeneratedAtRelease(page(), "4.0 h")).not.toThrow();
    expect(() => expectGenerated(page(), "4.0 h")).toThrow("page.md is outdated");
  });
});

test("a test without the tag cannot generate a file, because docs:update would skip it", () => {
  expect(() => expectGeneratedAtRelease(page(), "3.9 h")).toThrow('tags: ["docs"]');
});
