/**
 * Compares and rewrites the committed files that tests generate. `npm run docs:update` and `npm run
 * docs:check` run the tests that have the tag `docs`, in the files that scripts/docs/pages.mjs lists.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { expect, TestRunner } from "vitest";

/** Returns which of the two commands is running, or undefined in any other test run. */
export function docsMode(): "update" | "check" | undefined {
  const mode = process.env.QUORATE_DOCS;
  return mode === "update" || mode === "check" ? mode : undefined;
}

/** A diff of longer text, such as the playground's bundled script, would flood the terminal. */
const DIFF_CHARACTERS_MAX = 200_000;

function requireTag(): void {
  if (!TestRunner.getCurrentTest()?.tags?.includes("docs"))
    throw new Error('This test generates a file, so give it the option { tags: ["docs"] }.');
}

/** Asserts that the file at `path` equals `text`. `npm run docs:update` writes the file instead. */
export function expectGenerated(path: string, text: string): void {
  requireTag();
  if (docsMode() === "update") writeFileSync(path, text);
  const committed = readFileSync(path, "utf8");
  const message = `${relative(".", path)} is outdated. Regenerate it with npm run docs:update NAME`;
  if (text.length > DIFF_CHARACTERS_MAX) expect(committed === text, message).toBe(true);
  else expect(committed, message).toBe(text);
}

/**
 * Like `expectGenerated`, but only `npm run docs:check` compares the file. Use it for simulation results that
 * are too slow to regenerate with every change of the engine.
 */
export function expectGeneratedAtRelease(path: string, text: string): void {
  requireTag();
  if (docsMode() !== undefined) expectGenerated(path, text);
}
