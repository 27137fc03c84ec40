/** Marks the values of a scenario whose paths cannot be set. */

import { parse } from "yaml";
import { parsePath, pathText, valueAt } from "../paths.ts";
import type { ExplainedValue } from "../schema/config-node.ts";
import { type Resolved, readWithOverrides } from "./load.ts";
import { ScenarioError } from "./problems.ts";

export interface MarkedValue extends ExplainedValue {
  /** True if no scenario and no `--set` can use the path. */
  readonly fixed?: true;
  /** The path of the key that sets such a value, if there is one. */
  readonly setWith?: string;
}

/** The key of a service that sets each timing of its quorums. */
const KEY_OF_TIMING: ReadonlyMap<string, string> = new Map([
  ["electionTimeout", "election-timeout"],
  ["heartbeat", "heartbeat-interval"],
  ["restore", "rebuild"],
]);

export function markedValues(resolved: Resolved): MarkedValue[] {
  const isRefused = refusalTest(resolved);
  return resolved.values.flatMap((row): MarkedValue | [] => {
    const path = parsePath(row.path);
    const [section, name, inner] = path;
    if (section === "services" && inner === "quorum" && path.length === 5) {
      const key = KEY_OF_TIMING.get(path[4]);
      // The key `rebuild` has its own row, and the built-in time is then unused.
      if (key === "rebuild" && valueAt(resolved.written, [section, name, key]) !== undefined) return [];
      return { ...row, fixed: true, ...(key && { setWith: pathText([section, name, key]) }) };
    }
    const isConditional = resolved.legacy !== undefined || (section === "services" && inner === "failover");
    return isInternalPath(row.path) || (isConditional && isRefused(row)) ? { ...row, fixed: true } : row;
  });
}

/** Returns whether `path` leads to a parameter of the engine, which the platform's options determine. */
export function isInternalPath(path: string): boolean {
  if (!path.includes(".policies.")) return false;
  const [section, , inner, next] = parsePath(path);
  return section === "clusters" && (inner === "policies" || (inner === "storage" && next === "policies"));
}

/**
 * Returns a test of whether the scenario refuses the path of a row. That depends on other keys for a
 * failover, and on the old language for a 0.1.0 scenario, so the test tries it.
 */
function refusalTest({ asWritten }: Resolved): (row: ExplainedValue) => boolean {
  return ({ path, value }) => {
    try {
      readWithOverrides(asWritten, { ...asWritten.overrides, [path]: parse(value) });
      return false;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      // A problem inside the value only means that it needs another notation.
      return !error.problems.some((problem) => problem.path.startsWith(`${path}.`));
    }
  };
}
