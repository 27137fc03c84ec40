/** The same site on another platform. */

import type { Written } from "../../model/unknowns.ts";
import { compile } from "../../scenario/compile/compile.ts";
import { readScenario } from "../../scenario/load/load.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { parsePath, pathText } from "../../scenario/paths.ts";

/** Keys of clusters and instances whose choices belong to a platform. */
const CHOICES = ["recovery", "rebalancing", "storage", "eviction", "proactive"];

/**
 * All clusters with instances on physical hosts get the platform. What was chosen that it does not have gives way to its defaults, and
 * is named by path in `leftOut`. ScenarioError if that is not enough.
 */
export function onPlatform(written: Written, platform: string): { written: Written; leftOut: string[] } {
  const model = compile(readScenario(written));
  const overrides = { ...written.overrides };
  for (const { name, hosts, instances } of model.clusters) {
    if (instances.length > 0 && hosts.some((host) => model.hosts[host].nestedIn === undefined))
      overrides[pathText(["clusters", name, "platform"])] = platform;
  }
  const leftOut: string[] = [];
  for (;;) {
    try {
      compile(readScenario({ ...written, overrides }));
      return { written: { ...written, overrides }, leftOut };
    } catch (error) {
      const wrong =
        error instanceof ScenarioError ? error.problems.flatMap(({ path }) => choiceAt(path)) : [];
      const next = wrong.find((path) => !leftOut.includes(path));
      if (next === undefined) throw error;
      leftOut.push(next);
      overrides[next] = null;
    }
  }
}

/** The path of the choice that a path leads into, if any. */
function choiceAt(path: string): string[] {
  if (!path.startsWith("clusters.")) return [];
  const keys = parsePath(path);
  const depth = keys[2] === "instances" ? 4 : 2;
  return CHOICES.includes(keys[depth]) ? [pathText(keys.slice(0, depth + 1))] : [];
}
