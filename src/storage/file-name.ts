/** Derives safe file and folder names from arbitrary text. */
import { join } from "node:path";

const LENGTH_MAX = 120;

/**
 * Converts `text` to a file name of at most 120 letters, digits, dots, hyphens and underscores that does not
 * start with a dot.
 */
export function safeFileName(text: string): string {
  return text
    .replaceAll(/[^\p{L}\p{N}._-]+/gu, "_")
    .replace(/^\.+/, "_")
    .slice(0, LENGTH_MAX);
}

/** Returns the default results folder for the scenario called `name`. */
export function defaultResultsFolder(name: string): string {
  return join("results", safeFileName(name));
}
