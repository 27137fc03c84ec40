/** The scenario keys that have a deprecated spelling. */
import type { KeyPath } from "./paths.ts";

export const FORMERLY = { coldStandby: "standby", restore: "rebuild", rebuildDelay: "awaits" } as const;

/** Returns the other spelling of `key` in the map at `path`, so that setting one can replace the other. */
export function otherSpelling(path: KeyPath, key: string): string | undefined {
  const isService = path.length === 2 && path[0] === "services";
  const isDatastore = path.length >= 4 && path.length % 2 === 0 && path.at(-2) === "storage";
  return Object.entries(FORMERLY)
    .find((pair) => pair.includes(key) && (pair[0] === "coldStandby" ? isService : isDatastore))
    ?.find((spelling) => spelling !== key);
}
