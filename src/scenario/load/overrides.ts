/** Changes of a scenario by path: variants, sweeps, options of the command line. */
import { isMap, NO_KEYS, parsePath, type RawMap } from "../paths.ts";
import { DEEPEST, LONGEST } from "./yaml.ts";

/**
 * Sets values at paths, making maps on the way; null takes away what is there. Returns a new tree. SyntaxError for a path that
 * cannot be read or leads nowhere.
 */
export function applyOverrides(written: RawMap, overrides: Readonly<Record<string, unknown>>): RawMap {
  const raw = copyTree(written) as RawMap;
  for (const [text, value] of Object.entries(overrides)) {
    const path = parsePath(text);
    check(path, value);
    const key = path.pop() ?? "";
    let parent: unknown = raw;
    path.forEach((step, i) => {
      if (typeof parent === "object" && parent !== null)
        parent = inside(parent as RawMap, step, path[i + 1] ?? key);
    });
    if (typeof parent !== "object" || parent === null)
      throw new SyntaxError(`${text} cannot be set, because one of its parents is not a map`);
    if (value === null) delete (parent as RawMap)[key];
    else (parent as RawMap)[key] = copyTree(value);
  }
  return raw;
}

/** Changes can come from the folder of a run: they hold nothing that the text of a scenario could not. */
function check(path: readonly string[], value: unknown): void {
  const forbidden = path.find((step) => NO_KEYS.includes(step));
  if (forbidden !== undefined) throw new SyntaxError(`"${forbidden}" cannot be overridden`);
  if (path.length > DEEPEST) throw new SyntaxError("nested too deeply");
  if ([...path, value].some((one) => typeof one === "string" && one.length > LONGEST))
    throw new SyntaxError("a key or value is too long");
  if (typeof value === "object")
    for (const [key, inner] of Object.entries(value ?? {})) check([...path, key], inner);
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
