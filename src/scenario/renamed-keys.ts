/** Maps each renamed scenario key to its deprecated spelling. */
import type { KeyPath } from "./paths.ts";

export const DEPRECATED_KEY_SPELLINGS = {
  coldStandby: "standby",
  restore: "rebuild",
  rebuildDelay: "awaits",
} as const;

/**
 * Returns the deprecated spelling of a renamed `key` in the map at `path`, or the current spelling of a
 * deprecated one, so that setting one can replace the other. Returns undefined for any other key.
 */
export function otherSpellingOfRenamedKey(path: KeyPath, key: string): string | undefined {
  const isService = path.length === 2 && path[0] === "services";
  const isDatastore = path.length >= 4 && path.length % 2 === 0 && path.at(-2) === "storage";
  return Object.entries(DEPRECATED_KEY_SPELLINGS)
    .find((pair) => pair.includes(key) && (pair[0] === "coldStandby" ? isService : isDatastore))
    ?.find((spelling) => spelling !== key);
}
