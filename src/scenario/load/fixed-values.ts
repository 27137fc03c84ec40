/** Marks the values of a resolved scenario that the user cannot set, either in a file or with `--set`. */

import { parse } from "yaml";
import { formatKeyPath, parseKeyPath, valueAt } from "../paths.ts";
import type { ExplainedValue } from "../schema/config-node.ts";
import { STATED_TIMINGS } from "../schema/quorums.ts";
import { SETTABLE_POLICIES } from "../schema/stated-policies.ts";
import { type ResolvedScenario, readWithOverrides } from "./load.ts";
import { ScenarioError } from "./problems.ts";

export interface ValueWithUnsettableFlag extends ExplainedValue {
  /** True if the path cannot be set, either in a scenario file or with `--set`. */
  readonly fixed?: true;
  /**
   * The path of the key that controls this value instead. It is set only if `fixed` is true and such a key
   * exists.
   */
  readonly setWith?: string;
}

/** Maps each timing parameter of a quorum to the key that sets it in a service's scenario entry. */
const KEY_OF_TIMING: ReadonlyMap<string, string> = new Map([
  ["electionTimeout", "election-timeout"],
  ["heartbeat", "heartbeat-interval"],
  ["replacement", "replacement"],
  ["restore", "rebuild"],
]);

/**
 * Returns the resolved values of a scenario, with `fixed` set on each value whose path the user cannot set.
 */
export function valuesWithUnsettableFlags(resolved: ResolvedScenario): ValueWithUnsettableFlag[] {
  const isRefused = refusalTest(resolved);
  return resolved.values.flatMap((row): ValueWithUnsettableFlag | [] => {
    const path = parseKeyPath(row.path);
    const [section, name, inner] = path;
    if (section === "services" && inner === "quorum" && path.length === 5) {
      const key = KEY_OF_TIMING.get(path[4]);
      // If the scenario sets `rebuild`, that key has its own row, so the row of the unused built-in restore
      // time is dropped.
      if (key === "rebuild" && valueAt(resolved.written, [section, name, key]) !== undefined) return [];
      const isStated = STATED_TIMINGS.some((timing) => timing === path[4]);
      const keys = key ? [key] : isStated && ["timings", ...path.slice(3)];
      return { ...row, fixed: true, ...(keys && { setWith: formatKeyPath([section, name, ...keys]) }) };
    }
    if (section === "clusters" && inner === "storage" && hasShadowedDatastore(resolved, name)) {
      // A plain name selects the domain, which has none of the settings of a datastore.
      if (resolved.scenario.clusters[name].storage.isName) return path.length === 3 ? row : [];
      if (path.length === 3 && row.origin !== "set by you") return { ...row, value: `{${row.value}: {}}` };
    }
    const isConditional = section === "services" && inner === "failover";
    const isPrivate = isEngineParameterPath(row.path) && !isSettablePolicy(path, resolved);
    return isPrivate || (isConditional && isRefused(row)) ? { ...row, fixed: true } : row;
  });
}

/** Returns whether a domain has the name of the datastore of `cluster`. */
function hasShadowedDatastore({ scenario }: ResolvedScenario, cluster: string): boolean {
  const { name, store } = scenario.clusters[cluster].storage;
  return store !== undefined && scenario.domains?.[name] !== undefined;
}

/** Kubernetes has no `policies`, and a list can be set only as a whole. */
function isSettablePolicy(
  [, name, inner, policy, key, item]: readonly string[],
  { scenario }: ResolvedScenario,
): boolean {
  if (scenario.clusters[name].on.name === "kubernetes" || /^\d+$/.test(item ?? "")) return false;
  return inner === "policies" && [valueAt(SETTABLE_POLICIES, [policy])].flat().includes(key);
}

/**
 * Returns whether `path` leads to an engine parameter under the `policies` of a cluster or its storage.
 */
export function isEngineParameterPath(path: string): boolean {
  if (!path.includes(".policies.")) return false;
  const [section, , inner, ...rest] = parseKeyPath(path);
  return (
    section === "clusters" && (inner === "policies" || (inner === "storage" && rest.includes("policies")))
  );
}

/**
 * Returns a predicate that tests whether `--set` would reject the path of a value. The predicate tries the
 * override, because the path alone does not tell: the valid `failover` keys depend on the service's other
 * keys.
 */
function refusalTest({ asWritten }: ResolvedScenario): (row: ExplainedValue) => boolean {
  return ({ path, value }) => {
    try {
      readWithOverrides(asWritten, { ...asWritten.overrides, [path]: parse(value) });
      return false;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      // An error at a key nested under `path` means that `path` itself is accepted, and only the value needs
      // a different notation.
      return !error.problems.some((problem) => problem.path.startsWith(`${path}.`));
    }
  };
}
