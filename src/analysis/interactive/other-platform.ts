/** Moves a scenario to a different virtualization platform. */

import type { Cluster } from "../../model/clusters.ts";
import type { Model } from "../../model/model.ts";
import type { ReloadableScenario } from "../../model/uncertainty/uncertain-parameters.ts";
import { compile } from "../../scenario/compile/compile.ts";
import { readScenario } from "../../scenario/load/load.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { formatKeyPath, parseKeyPath, valueAt } from "../../scenario/paths.ts";
import { translateStretchedStorage } from "../../scenario/translation/settings.ts";

/** The keys of clusters and instance groups whose allowed values depend on the platform. */
const CHOICES = ["recovery", "rebalancing", "storage", "eviction", "proactive"];

/** Returns the clusters that can change their platform: those that run VMs, not pods, on physical hosts. */
export function clustersAbleToChangePlatform({ clusters, hosts }: Model): Cluster[] {
  return clusters.filter(
    (cluster) =>
      cluster.kubernetes === undefined &&
      cluster.instances.length > 0 &&
      cluster.hosts.some((host) => hosts[host].nestedIn === undefined),
  );
}

/**
 * Sets `platform` on every cluster that runs VMs on physical hosts. Settings that the platform does not
 * support revert to its defaults and are listed in `leftOut`, except for stretched storage, which is replaced
 * by the platform's equivalent and listed in `converted`. Throws a ScenarioError if the scenario is still
 * invalid.
 */
export function moveScenarioToPlatform(
  written: ReloadableScenario,
  platform: string,
): { written: ReloadableScenario; leftOut: string[]; converted: string[] } {
  const resolved = readScenario(written);
  const model = compile(resolved);
  const overrides = { ...written.overrides };
  for (const { name } of clustersAbleToChangePlatform(model))
    overrides[formatKeyPath(["clusters", name, "platform"])] = platform;
  const leftOut: string[] = [];
  const converted = new Map<string, string>();
  for (;;) {
    try {
      compile(readScenario({ ...written, overrides }));
      return { written: { ...written, overrides }, leftOut, converted: [...converted.values()] };
    } catch (error) {
      const unsupported =
        error instanceof ScenarioError ? error.problems.flatMap(({ path }) => choiceAt(path)) : [];
      const next = unsupported.find((path) => !leftOut.includes(path));
      if (next === undefined) throw error;
      const equivalent = converted.delete(next)
        ? undefined
        : translateStretchedStorage(platform, valueAt(resolved.written, parseKeyPath(next)));
      if (equivalent === undefined) leftOut.push(next);
      else converted.set(next, `${Object.keys(equivalent)[0]} for ${next}`);
      overrides[next] = equivalent ?? null;
    }
  }
}

/**
 * Finds the scenario key at or above `path` whose allowed values depend on the platform. For example, any
 * path under `clusters.prod.recovery` gives `["clusters.prod.recovery"]`. Returns an empty list if there is
 * no such key.
 */
function choiceAt(path: string): string[] {
  if (!path.startsWith("clusters.")) return [];
  const keys = parseKeyPath(path);
  const depth = keys[2] === "instances" ? 4 : 2;
  return CHOICES.includes(keys[depth]) ? [formatKeyPath(keys.slice(0, depth + 1))] : [];
}
