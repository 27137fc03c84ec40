/** Changes of a scenario by path: variants, sweeps, options of the command line. */
import { isMap, parsePath, type RawMap } from "../paths.ts";

/**
 * Sets values at paths, making maps on the way; null takes away what is there. Returns a new tree. SyntaxError for a path that
 * cannot be read or leads nowhere.
 */
export function applyOverrides(written: RawMap, overrides: Readonly<Record<string, unknown>>): RawMap {
  const raw = copyTree(written) as RawMap;
  for (const [text, value] of Object.entries(overrides)) {
    const path = parsePath(text);
    if (path.includes("__proto__")) throw new SyntaxError(`"__proto__" cannot be overridden`);
    const key = path.pop() ?? "";
    let parent: unknown = raw;
    path.forEach((step, i) => {
      if (typeof parent === "object" && parent !== null)
        parent = inside(parent as RawMap, step, path[i + 1] ?? key);
    });
    if (typeof parent !== "object" || parent === null)
      throw new SyntaxError(`${text} leads through something that is no map`);
    if (value === null) delete (parent as RawMap)[key];
    else (parent as RawMap)[key] = copyTree(value);
  }
  return raw;
}

/** What is under a key, made where there is nothing; what is written short gets room: `ha` becomes `{ha: {}}`, 5 `{count: 5}`. */
function inside(parent: RawMap, key: string, next: string): unknown {
  if (!Object.hasOwn(parent, key) || parent[key] === null) parent[key] = {};
  if (typeof parent[key] === "number") parent[key] = { count: parent[key] };
  if (key === "failures" && typeof parent[key] === "string") parent[key] = { from: parent[key] };
  if (parent[key] === next) parent[key] = { [next]: {} };
  return parent[key];
}

/** A deep copy without sharing: YAML aliases become copies, so that a change of one does not show in the other. */
function copyTree(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyTree);
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, copyTree(child)]));
}
